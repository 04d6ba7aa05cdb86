package dev.carabiner.internal.mesh;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.vertx.Channels;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between two members. Each end first sends a {@link Hello}, and then either
 * welcomes the other end or tells it why not. The dialler is the last to welcome, and only then do
 * messages flow.
 *
 * <p>Used only on the coordination context.
 */
final class MeshConnection {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());

    /** The most bytes in one write. */
    private static final int WRITE_LIMIT = 64 << 10;
    /**
     * The most bytes that are on their way into the socket. What comes later stays in the queue,
     * where urgent messages overtake it.
     */
    private static final int UNDER_WAY_LIMIT = 128 << 10;

    /**
     * How often a write lets other tasks go first. A request passes some tasks on its way from the
     * coordinator to the consensus, and what they send should share one system call.
     */
    private static final int FLUSH_ROUNDS = 5;

    /** The traffic that frames of each kind carry. */
    private static final @Nullable Traffic[] TRAFFIC = new Traffic[Frames.MORE];

    static {
        for (Traffic traffic : Traffic.values()) {
            TRAFFIC[traffic.kind()] = traffic;
        }
    }

    private final Context context;
    private final NetSocket socket;
    private final boolean dialled;
    private final Callbacks callbacks;
    private final FrameReader reader = new FrameReader(Hello.MAX_BYTES);
    private final SendQueue queue = new SendQueue();
    private final Map<Traffic, FrameAssembler> assemblers = new EnumMap<>(Traffic.class);

    private Optional<Hello> peer = Optional.empty();
    /** Whether the peer has said who it is since the connection opened. */
    private boolean current;

    private boolean accepted;
    private boolean welcomed;
    private boolean open;
    private boolean closed;
    private boolean refused;
    private Optional<String> peerRefusal = Optional.empty();

    /** Leaves with the next write, ahead of all messages. */
    private Optional<Buffer> heartbeat = Optional.empty();

    private boolean flushing;
    private boolean writing;
    private int underWayBytes;
    private long reads;
    private long readsAtBeat;
    private long silentNanos;
    private long peerStallNanos;

    /** Decides on connections, and takes what arrives on them. */
    interface Callbacks {
        /** The hello for one connection. */
        Hello hello();

        /**
         * Judges the hello of a peer. Calls {@link #verdict} at once or later.
         */
        void greeted(MeshConnection connection, Hello hello);

        /** The peer has told its notices, on a connection that is open. */
        void heard(MeshConnection connection, Hello hello);

        /** Both ends have welcomed each other. */
        void opened(MeshConnection connection);

        void message(MeshConnection connection, Traffic traffic, Buffer message);

        /**
         * The connection has ended, or was never open.
         *
         * @param reason for the log
         */
        void closed(MeshConnection connection, String reason);
    }

    MeshConnection(Context context, NetSocket socket, boolean dialled, Callbacks callbacks) {
        this.context = context;
        this.socket = socket;
        this.dialled = dialled;
        this.callbacks = callbacks;
        for (Traffic traffic : Traffic.values()) {
            assemblers.put(traffic, new FrameAssembler(traffic.maxBytes()));
        }
    }

    void start() {
        socket.exceptionHandler(failure -> close("broken: " + failure.getMessage()));
        socket.closeHandler(gone -> end("closed by the other end"));
        socket.handler(this::arrived);
        if (dialled) {
            sendNow(Frames.of(Frames.HELLO, callbacks.hello().toBuffer()));
        }
    }

    boolean isDialled() {
        return dialled;
    }

    boolean isOpen() {
        return open && !closed;
    }

    /** Counts how often something has come from the peer. */
    long reads() {
        return reads;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns the name of the peer; empty until it has said it. */
    String name() {
        return peer.map(Hello::name).orElse("");
    }

    /** Returns the id of this life of the peer; empty until it has said it. */
    String life() {
        return peer.map(Hello::life).orElse("");
    }

    /** Returns the newest {@link Format} that both ends know. */
    int format() {
        return peer.map(hello -> Math.min(hello.formats().newest(), Format.NEWEST))
                .orElse(Format.NEWEST);
    }

    /** Returns what the peer said last, or empty if that may have changed since. */
    Optional<Hello> hello() {
        return current ? peer : Optional.empty();
    }

    /** Whether the peer has said that it is a member of this cluster. */
    boolean isOfCluster(String cluster) {
        return peer.filter(hello -> hello.cluster().equals(cluster)).isPresent();
    }

    /** Whether one end has refused the other. */
    boolean isRefused() {
        return refused || peerRefusal.isPresent();
    }

    /** Returns why the peer has refused this member; empty if it has not. */
    Optional<String> peerRefusal() {
        return peerRefusal;
    }

    /**
     * Returns the certificate of the peer, then those of its issuers; empty if it has shown none.
     */
    List<X509Certificate> certificates() {
        try {
            return socket.peerCertificates().stream()
                    .filter(X509Certificate.class::isInstance)
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    /** Whether both ends are on one host. */
    boolean isLocal() {
        return socket.remoteAddress() != null
                && socket.localAddress() != null
                && socket.remoteAddress().host().equals(socket.localAddress().host());
    }

    boolean isOf(String life) {
        return life().equals(life);
    }

    String remote() {
        return socket.remoteAddress() == null
                ? "unknown"
                : socket.remoteAddress().toString();
    }

    private void arrived(Buffer bytes) {
        if (closed) {
            return;
        }
        reads++;
        try {
            reader.read(bytes, this::frame);
        } catch (FrameReader.BadFrame | IllegalArgumentException unreadable) {
            close("not understood: " + unreadable.getMessage());
        } catch (RuntimeException | Error failure) {
            // What the reader keeps may be half read: it must not read on.
            LOG.log(Level.ERROR, "A bug in the connections between members: reconnecting", failure);
            close("a bug");
        }
    }

    private boolean frame(int kind, Buffer content) {
        if (closed) {
            return false;
        }
        Traffic traffic = TRAFFIC[kind & ~Frames.MORE];
        if (open && traffic != null) {
            message(traffic, content, (kind & Frames.MORE) != 0);
        } else if (open && kind == Frames.HEARTBEAT && content.length() == Long.BYTES) {
            peerStallNanos = Math.max(0, content.getLong(0));
        } else if (kind == Frames.HELLO && peer.isEmpty()) {
            Hello hello = Hello.of(content);
            peer = Optional.of(hello);
            callbacks.greeted(this, hello);
        } else if (kind == Frames.HELLO && open) {
            hear(Hello.of(content));
        } else if (kind == Frames.WELCOME && peer.isPresent() && !welcomed) {
            welcomed = true;
            openIfAgreed();
        } else if (kind == Frames.REFUSED && !open) {
            String reason = RefusalLog.oneLine(content.toString());
            peerRefusal = Optional.of(reason);
            close("refused by the other end: " + reason);
        } else {
            throw new FrameReader.BadFrame("a frame of kind " + kind + " at this point");
        }
        return !closed;
    }

    private void hear(Hello again) {
        if (!isOf(again.life()) || !name().equals(again.name())) {
            throw new FrameReader.BadFrame("a greeting from another member");
        }
        peer = Optional.of(again);
        current = true;
        callbacks.heard(this, again);
    }

    private void message(Traffic traffic, Buffer content, boolean more) {
        FrameAssembler assembler = assemblers.get(traffic);
        if (assembler != null) {
            assembler.take(content, more).ifPresent(message -> callbacks.message(this, traffic, message));
        }
    }

    /** Carries out the verdict on the hello of the peer. */
    void verdict(Optional<String> refusal) {
        if (closed) {
            return;
        }
        Buffer answer = Buffer.buffer();
        if (!dialled) {
            answer.appendBuffer(Frames.of(Frames.HELLO, callbacks.hello().toBuffer()));
        }
        if (refusal.isPresent()) {
            refused = true;
            // Close only once the text is on its way, or the peer would not learn the reason.
            var unused = socket.write(answer.appendBuffer(Frames.of(Frames.REFUSED, Buffer.buffer(refusal.get()))))
                    .eventually(socket::close);
            end("refused: " + refusal.get());
            return;
        }
        accepted = true;
        if (!dialled) {
            sendNow(answer.appendBuffer(Frames.of(Frames.WELCOME, Buffer.buffer())));
        }
        openIfAgreed();
    }

    private void openIfAgreed() {
        if (!accepted || !welcomed || open) {
            return;
        }
        if (dialled) {
            sendNow(Frames.of(Frames.WELCOME, Buffer.buffer()));
        }
        open = true;
        reader.limit(Frames.MAX_CONTENT);
        sayHello();
        callbacks.opened(this);
    }

    /** Tells the peer the present notices of this member. */
    void sayHello() {
        sendNow(Frames.of(Frames.HELLO, callbacks.hello().toBuffer()));
    }

    /**
     * Sends a message, together with all others of this turn of the event loop. Returns false if
     * the queue is full.
     */
    boolean send(Traffic traffic, Buffer message) {
        if (!queue.add(traffic, message)) {
            return false;
        }
        flushSoon();
        return true;
    }

    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            Contexts.afterPendingTasks(context, FLUSH_ROUNDS, () -> {
                flushing = false;
                flush();
            });
        }
    }

    private void flush() {
        if (writing) {
            return; // A write has ended at once, and the loop below goes on.
        }
        writing = true;
        while (isOpen() && (heartbeat.isPresent() || !queue.isEmpty()) && underWayBytes < UNDER_WAY_LIMIT) {
            Buffer out = Buffer.buffer((int) Math.min(queue.bytes(), WRITE_LIMIT));
            heartbeat.ifPresent(out::appendBuffer);
            heartbeat = Optional.empty();
            queue.takeInto(out, WRITE_LIMIT);
            int bytes = out.length();
            underWayBytes += bytes;
            socket.write(out).onComplete(written -> {
                underWayBytes -= bytes;
                flush();
            });
        }
        writing = false;
    }

    /** Whether nothing waits to be sent. */
    boolean isIdle() {
        return queue.isEmpty() && underWayBytes == 0;
    }

    private void sendNow(Buffer frames) {
        if (!closed) {
            var unused = socket.write(frames); // If it fails, the socket closes, and that is heard.
        }
    }

    /**
     * Sends a sign of life, and counts how long the peer has been silent.
     *
     * @param passedNanos since the last call, as far as this member did not sleep itself
     * @param stallNanos by how much this member's event loop was late lately
     * @return how long the peer has said nothing
     */
    long beat(long passedNanos, long stallNanos) {
        silentNanos = reads != readsAtBeat ? 0 : silentNanos + passedNanos;
        readsAtBeat = reads;
        if (isOpen()) {
            heartbeat = Optional.of(
                    Frames.of(Frames.HEARTBEAT, Buffer.buffer(Long.BYTES).appendLong(stallNanos)));
            flushSoon();
        }
        return silentNanos;
    }

    /** Returns by how much the peer's event loop was late lately, as it says. */
    long peerStallNanos() {
        return peerStallNanos;
    }

    /** Closes the connection at once. What waits to be sent is lost. */
    void close(String reason) {
        // The socket's own close first sends what waits, which can take for ever if the peer
        // is cut off.
        var unused = Channels.of(socket).close();
        end(reason);
    }

    private void end(String reason) {
        if (!closed) {
            closed = true;
            callbacks.closed(this, reason);
        }
    }
}
