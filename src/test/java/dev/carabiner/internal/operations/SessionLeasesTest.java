package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.values.LeaseId;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the leases of a session at {@code m2}, while {@code m1} owns the shard. */
final class SessionLeasesTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final SessionLeases leases = session();

    private SessionLeases session() {
        return new SessionLeases(
                cluster.member("m2"), new LockOperations(cluster.member("m2"), cluster.ringOf("m2")), loss -> {});
    }

    private static Future<Renewed> renew(SessionLeases leases, String id) {
        return leases.renew(
                new RenewArgs(LockTestCluster.LOCK, new LeaseId(id), Optional.empty(), Optional.empty()),
                Principal.ANYBODY);
    }

    @Test
    void closedByClient_whileARenewalIsUnanswered_endsTheLease() {
        cluster.now(leases.acquire(LockTestCluster.request("a"), 0, true));
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands);
        Future<Renewed> renewal = renew(leases, "a");
        cluster.time.passMillis(10);
        leases.closedByClient();
        leases.close();
        cluster.time.passMillis(10);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).isEmpty();
        assertThat(renewal.failed()).isTrue();
    }

    @Test
    void closedByClient_whileAnotherSocketRenews_leavesTheLeaseToIt() {
        cluster.now(leases.acquire(LockTestCluster.request("a"), 0, true));
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands);
        Future<Renewed> renewal = renew(session(), "a");
        leases.closedByClient();
        leases.close();
        cluster.time.passMillis(10);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).containsExactly("a");
        assertThat(renewal.succeeded()).isTrue();
    }
}
