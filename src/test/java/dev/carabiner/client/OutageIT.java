package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Warnings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.shedlock.CarabinerLockProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a client whose only member refuses sockets for a while. */
@ExtendWith(VertxExtension.class)
final class OutageIT {
    private FakeMember member;

    @BeforeEach
    void start(Vertx vertx) {
        member = new FakeMember(vertx);
        member.answer(OutageIT::grant);
    }

    private static void grant(ServerWebSocket socket, JsonObject request) {
        FakeMember.succeed(socket, request, JsonObject.of("token", 7, "ttl", 600_000, "waited", 0));
    }

    private ClientOptions inBackground() {
        return ClientOptions.of(member.url()).connectingInBackground();
    }

    @Test
    void connect_inTheBackground_refusesTries_saysWhy_andServesLater() throws Exception {
        member.refuse(503);
        try (Warnings warnings = Warnings.open();
                BlockingClient client = BlockingClient.connect(inBackground())) {
            assertThatThrownBy(() -> client.locks().tryAcquire("early"))
                    .isInstanceOfSatisfying(
                            LockException.class, no -> assertThat(no.code()).isEqualTo("unavailable"));
            TestCluster.awaitUntil(
                    "the warning",
                    () -> !warnings.with("the client keeps trying").isEmpty());

            member.refuse(0);

            try (BlockingLease lease =
                    client.locks().acquire("late", LockOptions.defaults().waitingForEver())) {
                assertThat(lease.token()).isEqualTo(7);
            }
        }
    }

    @Test
    void connect_inTheBackgroundWithWrongCredentials_saysSoAndRecovers() {
        member.refuse(401);
        try (BlockingClient client = BlockingClient.connect(inBackground())) {
            TestCluster.awaitUntil("the refusal", () -> client.state() == ClientState.UNAUTHENTICATED);
            assertThat(client.checkHealth().reason()).contains("401");
            assertThatThrownBy(() -> client.locks().tryAcquire("jobs")).hasMessageContaining("401");

            member.refuse(0);
            TestCluster.awaitUntil("a connection", () -> client.state() == ClientState.CONNECTED);
        }
    }

    @Test
    void connect_inTheBackground_outlastsTheSourceOfItsCredential() throws Exception {
        Iterator<String> credentials = Stream.iterate("", unusable -> "secret").iterator();
        try (BlockingClient client = BlockingClient.connect(inBackground(), credentials::next)) {
            client.locks()
                    .acquire("jobs", LockOptions.defaults().waitingForEver())
                    .close();

            assertThat(member.credentials()).containsOnly("Bearer secret");
        }
    }

    @Test
    void connect_thatThrowsAnError_failsWithIt(Vertx vertx) {
        Future<CarabinerClient> connecting =
                CarabinerClient.connect(vertx, ClientOptions.of(member.url()).connectingFor(Duration.ofDays(1)), () -> {
                    throw new NoSuchFieldError("MISSING");
                });

        assertThatThrownBy(() -> connecting.await(60, TimeUnit.SECONDS))
                .hasMessageContaining("NoSuchFieldError: MISSING");
    }

    @Test
    void extend_ofAJob_isRepeatedUntilTheClusterAnswers() {
        Duration time = Duration.ofMinutes(10);
        try (BlockingClient client = BlockingClient.connect(member.url())) {
            SimpleLock lock = new CarabinerLockProvider(client.locks())
                    .lock(new LockConfiguration(Instant.now(), "job", time, Duration.ZERO))
                    .orElseThrow();
            Queue<String> refusals = new ConcurrentLinkedQueue<>(List.of("unavailable", "too_many", "internal"));
            member.answer((socket, request) -> Optional.ofNullable(refusals.poll())
                    .ifPresentOrElse(code -> FakeMember.fail(socket, request, code), () -> grant(socket, request)));

            lock.extend(time, Duration.ZERO).orElseThrow().unlock();

            assertThat(member.asked("lock.renew")).hasSize(4);
        }
    }
}
