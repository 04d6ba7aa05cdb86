package dev.carabiner.internal.mesh;

import dev.carabiner.TestAuthority;
import dev.carabiner.internal.mesh.MeshSettings.Sockets;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.PemKeyCertOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Measures round trips of the mesh between two processes, with 1 and 64 in flight on one
 * connection. Not part of the build; run with the class path of the tests. Argument: seconds for
 * each measurement (3). With {@code -Dcarabiner.load.tls=true}, the connection uses TLS 1.3.
 */
final class MeshLoad {
    private static final int BYTES = 200;
    private static final int ROUNDS = 4;
    private static final String TLS = "carabiner.load.tls";

    private final Mesh mesh;

    // Owned by the context of the mesh.
    private long[] nanos = {};
    private int count;
    private int inFlight;
    private long endNanos;
    private Promise<long[]> done = Promise.promise();

    private MeshLoad(Mesh mesh) {
        this.mesh = mesh;
    }

    public static void main(String[] args) throws Exception {
        if (args.length > 1) {
            answer(Endpoint.find(args[1]).orElseThrow());
            return;
        }
        long seconds = args.length > 0 ? Long.parseLong(args[0]) : 3;
        Mesh mesh = open(Vertx.vertx(), "asking");
        MeshLoad load = new MeshLoad(mesh);
        Future<Void> connected = load.connected();
        Process other = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-D" + TLS + "=" + Boolean.getBoolean(TLS),
                        "-cp",
                        System.getProperty("java.class.path"),
                        MeshLoad.class.getName(),
                        "0",
                        mesh.address().toString())
                .inheritIO()
                .start();
        try {
            connected.await(30, TimeUnit.SECONDS);
            for (int round = 0; round < ROUNDS; round++) {
                print(load.measure(1, seconds), 1, seconds, round);
                print(load.measure(64, seconds), 64, seconds, round);
            }
        } finally {
            other.destroy();
        }
        System.exit(0);
    }

    private static void print(long[] nanos, int inFlight, long seconds, int round) {
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "%2d in flight: %,9d/s, p50 %d us, p99 %d us%s%n",
                inFlight,
                nanos.length / seconds,
                nanos[nanos.length / 2] / 1000,
                nanos[(int) (nanos.length * 0.99)] / 1000,
                round == 0 ? " (warm-up)" : "");
    }

    private static Mesh open(Vertx vertx, String name) throws Exception {
        MeshSettings settings = new MeshSettings(
                address -> Hello.of("load", name, name, Map.of()),
                "127.0.0.1",
                "127.0.0.1",
                0,
                1,
                Duration.ofMillis(100),
                Duration.ofMillis(500),
                List.of(),
                Boolean.getBoolean(TLS) ? encrypted(name) : Sockets.inClearText());
        Mesh mesh =
                Mesh.open((VertxInternal) vertx, settings, new SystemTicker()).await(10, TimeUnit.SECONDS);
        return mesh;
    }

    /** Encrypts, and accepts all certificates: only the handshake would take longer otherwise. */
    private static Sockets encrypted(String name) {
        TestAuthority.Leaf leaf = TestAuthority.named(name).leaf(name);
        Sockets plain = Sockets.inClearText();
        plain.server()
                .setSsl(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addKeyValue(Buffer.buffer(leaf.key()))
                        .addCertValue(Buffer.buffer(leaf.certificate())));
        plain.client().setSsl(true).setTrustAll(true).setHostnameVerificationAlgorithm("");
        return plain;
    }

    /** Sends each message back, in a process of its own. */
    private static void answer(Endpoint to) throws Exception {
        Mesh mesh = open(Vertx.vertx(), "answering");
        mesh.context().runOnContext(now -> {
            mesh.onMessage(Traffic.LOCKS, (from, message) -> {
                var _ = mesh.send(from, Traffic.LOCKS, message.copy());
            });
            mesh.connectTo(List.of(new Peer("asking", "asking", to)));
        });
    }

    private Future<Void> connected() {
        Promise<Void> here = Promise.promise();
        mesh.context().runOnContext(now -> {
            mesh.onMessage(Traffic.LOCKS, (from, message) -> answered(message));
            mesh.context().owner().setPeriodic(10, look -> {
                if (mesh.connected().contains("answering")) {
                    here.tryComplete();
                }
            });
        });
        return here.future();
    }

    private long[] measure(int callers, long seconds) throws Exception {
        Promise<long[]> outcome = Promise.promise();
        mesh.context().runOnContext(now -> {
            nanos = new long[10_000_000];
            count = 0;
            done = outcome;
            inFlight = callers;
            endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            for (int i = 0; i < callers; i++) {
                ask();
            }
        });
        return outcome.future().await(60, TimeUnit.SECONDS);
    }

    private void ask() {
        Buffer message = Buffer.buffer(BYTES).appendLong(System.nanoTime()).appendBytes(new byte[BYTES - Long.BYTES]);
        if (!mesh.send("answering", Traffic.LOCKS, message)) {
            throw new IllegalStateException("queue full");
        }
    }

    private void answered(Buffer message) {
        long now = System.nanoTime();
        if (count < nanos.length) {
            nanos[count++] = now - message.getLong(0);
        }
        if (now - endNanos < 0) {
            ask();
        } else if (--inFlight == 0) {
            done.complete(Arrays.copyOf(nanos, count));
        }
    }
}
