package dev.carabiner.client;

import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.RequestFrame;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;

/**
 * Presents a new credential on an open socket, which then outlives the old one and keeps its waits. It
 * watches for a change and not for the expiry, because a revocation has no date. One for each socket;
 * owned by the context of the link.
 */
final class CredentialRenewal {
    /** Below the ids of calls, and that of the {@link HealthProbe}. */
    static final long ID = -2;

    private static final System.Logger LOG = System.getLogger(CredentialRenewal.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * The least time between two requests. Members reload their tokens every 5 s, so a retry falls
     * between the reload that adds a token and the one that revokes its predecessor.
     */
    private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(3);

    private final MemberSocket socket;
    private final MemberProfile announced;
    private final Authentication authentication;

    private Optional<String> accepted;
    private Optional<String> inFlight = Optional.empty();
    private long dueNanos;
    private boolean warned;

    CredentialRenewal(MemberSocket socket, MemberProfile announced, Authentication authentication, long nowNanos) {
        this.socket = socket;
        this.announced = announced;
        this.authentication = authentication;
        this.accepted = socket.credential();
        this.dueNanos = nowNanos + CHECK_INTERVAL.toNanos();
    }

    /** Sends the credential if it has changed; called periodically. */
    void tick(long nowNanos) {
        if (inFlight.isEmpty() && nowNanos - dueNanos >= 0) {
            dueNanos = nowNanos + CHECK_INTERVAL.toNanos();
            authentication.replacementOf(accepted).ifPresent(next -> send(next, nowNanos));
        }
    }

    private void send(String credential, long nowNanos) {
        dueNanos = nowNanos + REQUEST_INTERVAL.toNanos();
        String request = OwnJson.text(
                JsonObject.of("id", ID, "op", RequestFrame.AUTH, "args", JsonObject.of("token", credential)));
        if (announced.takes(request.length())) {
            inFlight = Optional.of(credential);
            socket.send(request);
        } else {
            warn("credential: " + credential.length() + " bytes (expected: less than the frame limit)");
        }
    }

    void onResponse(ServerMessage response) {
        if (response instanceof ServerMessage.Failure refusal) {
            warn(CloseReason.printable(String.valueOf(refusal.failure().getMessage())));
        } else if (inFlight.isPresent()) {
            accepted = inFlight;
            warned = false;
            authentication.onRenewed(inFlight.get());
            LOG.log(Level.DEBUG, "{0} has taken the new credential", socket.address());
        }
        inFlight = Optional.empty();
    }

    private void warn(String reason) {
        if (!warned) {
            LOG.log(
                    Level.WARNING,
                    "{0} does not take the new credential, so this connection keeps the old one: {1}",
                    socket.address(),
                    reason);
        }
        warned = true;
    }
}
