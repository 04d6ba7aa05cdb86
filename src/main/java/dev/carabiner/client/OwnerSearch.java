package dev.carabiner.client;

import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.vertx.HostNames;
import io.vertx.core.Context;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Searches for the member that owns all locks, with a spare socket to one address after another. It
 * sends no request, and skips an address that fails. Owned by the context of the link.
 */
final class OwnerSearch implements MemberSocket.Listener {
    private static final int SOCKET_LIMIT = 16;

    private final Context context;
    private final SocketClients sockets;
    private final ClientOptions options;
    private final OwnCluster own;
    private final JsonObject currentWelcome;
    private final Runnable onFound;
    private final Deque<Address> addresses;

    private final Deque<Runnable> attempts = new ArrayDeque<>();
    private final List<String> greetings = new ArrayList<>();
    private Optional<MemberSocket> spare = Optional.empty();
    private int opened;
    private boolean found;
    private boolean closed;

    /**
     * @param options with the credential of the current socket
     * @param currentWelcome the welcome of that socket
     */
    OwnerSearch(
            Context context,
            SocketClients sockets,
            ClientOptions options,
            OwnCluster own,
            JsonObject currentWelcome,
            Runnable onFound) {
        this.context = context;
        this.sockets = sockets;
        this.options = options;
        this.own = own;
        this.currentWelcome = currentWelcome;
        this.onFound = onFound;
        this.addresses = new ArrayDeque<>(Address.allOf(options));
        next();
    }

    private void next() {
        dropSpare();
        if (closed || opened == SOCKET_LIMIT) {
            return;
        }
        if (!attempts.isEmpty()) {
            attempts.remove().run();
        } else if (!addresses.isEmpty()) {
            Address address = addresses.remove();
            HostNames.resolveAll(context, address.host()).otherwise(List.of()).onSuccess(resolved -> {
                resolved.forEach(ip -> attempts.add(() -> open(address, ip)));
                next();
            });
        }
    }

    private void open(Address address, String ip) {
        opened++;
        MemberSocket socket = sockets.begin(address, this);
        spare = Optional.of(socket);
        socket.connect(ip, options, Discovery.SUBPROTOCOLS);
    }

    @Override
    public void opened(MemberSocket socket) {}

    @Override
    public void onMessage(MemberSocket socket, String text) {
        ServerMessage message;
        try {
            message = ServerMessage.parse(text);
        } catch (IllegalArgumentException garbled) {
            next();
            return;
        }
        if (found) {
            if (message instanceof ServerMessage.Event event && event.name().equals(LeavingEvent.NAME)) {
                close();
            }
            return;
        }
        greetings.add(text);
        if (message instanceof ServerMessage.Event event && event.name().equals(Discovery.WELCOME)) {
            welcomed(event.data());
        } else if (greetings.size() > 1) {
            next(); // Only a hello comes before the welcome.
        }
    }

    private void welcomed(JsonObject welcome) {
        Object owner = welcome.getValue(WelcomeDocument.OWNER);
        if (own.isAnother(ClusterIdentity.of(welcome))) {
            next();
        } else if (owner == null || owner.equals(currentWelcome.getValue("member"))) {
            close();
        } else if (owner.equals(welcome.getValue("member"))) {
            found = true;
            onFound.run();
        } else {
            next();
        }
    }

    @Override
    public void ended(MemberSocket socket, CloseReason closeReason) {
        next();
    }

    /** Skips a member whose {@code welcome} is late; called periodically. */
    void tick(long nowNanos) {
        if (spare.filter(socket -> socket.age(nowNanos).compareTo(options.silence()) > 0)
                .isPresent()) {
            next();
        }
    }

    /** Ends the search, and passes on the owner's socket and its messages, if it is still open. */
    void take(BiConsumer<MemberSocket, List<String>> taker) {
        Optional<MemberSocket> taken = spare.filter(socket -> found);
        List<String> messages = List.copyOf(greetings);
        spare = spare.filter(socket -> !found);
        close();
        taken.ifPresent(socket -> taker.accept(socket, messages));
    }

    void close() {
        closed = true;
        dropSpare();
    }

    private void dropSpare() {
        spare.map(MemberSocket::close).ifPresent(closing -> {});
        spare = Optional.empty();
        greetings.clear();
        found = false;
    }
}
