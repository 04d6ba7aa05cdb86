package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.carabiner.BlockingLease;
import dev.carabiner.InitCluster;
import dev.carabiner.LockOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.access.NewToken;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a client against a cluster from {@code init}. */
final class TokenRotationIT {
    @Test
    void client_keepsItsLeaseThroughARotationAndARestart_andReportsALostQuorum(@TempDir Path folder) throws Exception {
        try (InitCluster cluster = new InitCluster(folder, Map.of())) {
            cluster.start(0, 1, 2);
            AtomicReference<String> token = new AtomicReference<>(cluster.token());
            try (BlockingClient client = BlockingClient.connect(cluster.options(), token::get)) {
                try (BlockingLease lease =
                        client.locks().acquire("kept", LockOptions.defaults().waitingFor(TestCluster.TIMEOUT))) {
                    rotate(cluster, client, token);
                    assertThat(lease.isHeld()).isTrue();
                }
                assertLostQuorumIsNamed(cluster, client);
            }
        }
    }

    private static void rotate(InitCluster cluster, BlockingClient client, AtomicReference<String> token)
            throws Exception {
        List<ClientState> states = new CopyOnWriteArrayList<>();
        client.onState(change -> states.add(change.state()));
        NewToken next = NewToken.of("admin", List.of("admin"), Optional.empty());
        next.addTo(cluster.file(0, "tokens.yaml"));
        next.addTo(cluster.file(1, "tokens.yaml"));
        token.set(next.token());
        for (int i : List.of(2, 0)) {
            cluster.member(i).terminate();
            assertThat(cluster.member(i).awaitExit(TestCluster.TIMEOUT)).isZero();
            cluster.start(i);
        }
        // The client is at n1 now. After a crash it tries the next address, and n2 lacks the new token.
        cluster.member(1).close();
        assertThat(cluster.member(1).awaitExit(TestCluster.TIMEOUT)).isNotZero();
        cluster.start(1);
        for (int i : List.of(2, 0, 1)) {
            Files.delete(cluster.file(i, "tokens.yaml"));
            next.addTo(cluster.file(i, "tokens.yaml"));
        }
        awaitHealth(client, ClientHealth.Status.UP);
        assertThat(states).contains(ClientState.UNAUTHENTICATED).doesNotContain(ClientState.CLOSED);
    }

    private static void assertLostQuorumIsNamed(InitCluster cluster, BlockingClient client)
            throws InterruptedException {
        cluster.member(1).close();
        cluster.member(2).close();
        TestCluster.awaitUntil("no quorum", () -> client.checkHealth().reason().startsWith("no quorum"));
        // While the client tries the two dead members, it has no member that could tell it so.
        TestCluster.awaitUntil(
                "an acquire that names the quorum",
                () -> String.valueOf(catchThrowable(() -> client.locks().acquire("other", LockOptions.defaults())))
                        .contains(": other: no quorum"));
        cluster.start(1);
        awaitHealth(client, ClientHealth.Status.UP);
    }

    private static void awaitHealth(BlockingClient client, ClientHealth.Status status) {
        TestCluster.awaitUntil(status.name(), () -> client.checkHealth().status() == status);
    }
}
