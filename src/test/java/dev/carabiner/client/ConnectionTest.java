package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.OperationFailure;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.holder.lease.ClientOwner;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.protocol.LeavingEvent;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a connection on manual time. Only its sockets are real. */
@ExtendWith(VertxExtension.class)
final class ConnectionTest {
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final ManualTime time = new ManualTime();
    private final Promise<Void> up = Promise.promise();
    private Context context;
    private Executor loop;
    private Connection connection;
    private int attempts;

    @BeforeEach
    void connect(Vertx vertx) {
        String first = new FakeMember(vertx).url();
        String second = new FakeMember(vertx).url();
        ClientOptions options = ClientOptions.of(first, second).withSilence(SILENCE);
        var credentials = new Credentials(options, Optional.of(() -> "token-" + ++attempts));
        // Always draws zero, so the pauses of the first round are as short as they can be.
        var rotation = new AddressRotation(
                options.addresses().stream().map(Address::parse).toList(), () -> 0L);
        context = vertx.getOrCreateContext();
        loop = task -> context.runOnContext(now -> task.run());
        connection = new Connection(
                new LinkLoop(vertx, context, time, time), options, credentials, rotation, new AwaitingUser());
        onContext(connection::open);
        TestCluster.await(up.future());
    }

    /** Runs the steps as one task, so that nothing arrives between them, not even a pong. */
    private void onContext(Runnable steps) {
        CompletableFuture.runAsync(steps, loop).join();
    }

    private void tickFor(Duration span) {
        for (long second = 0; second < span.toSeconds(); second++) {
            time.passMillis(1_000);
            connection.tick(time.nanoTime());
        }
    }

    @Test
    void tick_afterTheSilenceLimit_leavesTheMember() {
        onContext(() -> {
            tickFor(SILENCE.minusSeconds(1));
            assertThat(connection.isUp()).isTrue();

            tickFor(Duration.ofSeconds(2));
            assertThat(connection.lastCloseReason()).contains(CloseReason.broken("silent for 30000 ms"));
        });
    }

    @Test
    void onResponse_unavailableForOverASecond_leavesTheMember() {
        onContext(() -> {
            connection.onResponse(true);
            connection.onResponse(true);
            time.passMillis(1_000);
            connection.onResponse(true);
            assertThat(connection.isUp()).isTrue();

            time.passMillis(1);
            connection.onResponse(true);
            assertThat(connection.lastCloseReason()).contains(CloseReason.broken("it keeps refusing requests"));
        });
    }

    @Test
    void leave_triesTheNextMemberAfterAPause() {
        onContext(() -> {
            connection.leave("it is stuck");
            time.settle();
            assertThat(attempts).isEqualTo(1);

            time.passMillis(1);
            assertThat(attempts).isEqualTo(2);
        });
    }

    @Test
    void close_duringAPause_cancelsTheNextAttempt() {
        onContext(() -> {
            connection.leave("it is stuck");
            assertThat(time.pendingMillis()).hasSize(1);

            var _ = connection.close();
            assertThat(time.pendingMillis()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void refusedCredential_endsAClientAfterAMinute_unlessItIsEmbeddedOrNeverGivesUp(
            boolean embedded, boolean neverGivesUp, Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.refuse(401);
        ClientOptions options =
                ClientOptions.of(member.url()).withCredential("wrong").connectingInBackground();
        var rotation = new AddressRotation(List.of(Address.parse(URI.create(member.url()))), () -> 0L);
        var credentials = new Credentials(options, Optional.empty(), neverGivesUp);
        if (embedded) {
            context.put(ClientOwner.class, new ApprovingOwner());
        }
        AtomicBoolean ended = new AtomicBoolean();
        ConnectionListener user = new AwaitingUser() {
            @Override
            public void refused(OperationFailure refusal) {
                ended.set(true);
            }
        };
        connection = new Connection(new LinkLoop(vertx, context, time, time), options, credentials, rotation, user);
        onContext(connection::open);

        TestCluster.awaitUntil("the end, or five minutes of tries", () -> {
            onContext(() -> time.passMillis(30_000));
            return ended.get() || member.handshakes() > 10;
        });

        assertThat(ended.get()).isEqualTo(!embedded && !neverGivesUp);
    }

    private class AwaitingUser implements ConnectionListener {
        @Override
        public void up() {
            up.tryComplete();
        }

        @Override
        public void clusterChanged() {}

        @Override
        public void onMessage(ServerMessage message) {}

        @Override
        public MemberSocket.Listener leaving(LeavingEvent event) {
            throw new AssertionError("a member has sent " + event);
        }

        @Override
        public void down(CloseReason closeReason) {}

        @Override
        public void failed(ClientState state, OperationFailure why) {}

        @Override
        public void refused(OperationFailure refusal) {
            up.tryFail(refusal);
        }

        @Override
        public void threw(Throwable cause) {
            up.tryFail(cause);
        }
    }
}
