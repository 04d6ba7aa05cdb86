package dev.carabiner.internal.lock.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/**
 * Tests callers with different subjects at {@code m2}, whose coordinator talks to {@code m1},
 * the owner.
 */
final class LockCoordinatorSubjectTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");

    private Future<Grant> acquire(String subject, String id, long waitMillis) {
        LeaseRequest request = LockTestCluster.request(id);
        return cluster.member("m2")
                .coordinator()
                .acquire(
                        new LeaseRequest(
                                request.key(),
                                request.mode(),
                                request.permits(),
                                request.limit(),
                                request.ttlMillis(),
                                subject + "'s",
                                request.metadata(),
                                subject),
                        waitMillis,
                        "connection");
    }

    @Test
    void acquire_underTheIdOfAnothersWait_isForbiddenAndChangesNothing() {
        cluster.hold("m1", "a");
        Future<Grant> alices = acquire("alice", "b", 30_000);
        cluster.time.passMillis(50);
        assertThat(LockTestCluster.code(acquire("bob", "b", 30_000))).isEqualTo(ErrorCode.FORBIDDEN);
        assertThat(LockTestCluster.code(acquire("", "b", 30_000))).isEqualTo(ErrorCode.FORBIDDEN);
        cluster.now(cluster.release("m1", "a"));
        assertThat(alices.succeeded()).isTrue();
    }

    @Test
    void acquire_underTheIdOfAnothersWithdrawal_doesNotStopThat() {
        cluster.hold("m1", "a");
        Future<Grant> alices = acquire("alice", "b", 30_000);
        cluster.time.passMillis(50);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.member("m2").coordinator().callerGone(LockTestCluster.key("b"), alices);
        cluster.time.passMillis(50);
        assertThat(LockTestCluster.code(acquire("bob", "b", 30_000))).isEqualTo(ErrorCode.FORBIDDEN);
        cluster.loseNothing();
        cluster.time.passMillis(3_000);
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
        cluster.now(cluster.release("m1", "a"));
        cluster.time.passMillis(100);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void cancelled_byOneWhoDoesNotSpeakForIt_leavesTheWait() {
        cluster.hold("m1", "a");
        Future<Grant> alices = acquire("alice", "b", 30_000);
        cluster.time.passMillis(50);
        cluster.member("m2").coordinator().onCancelled(LockTestCluster.key("b"), new Principal("bob", false));
        assertThat(alices.isComplete()).isFalse();
        cluster.member("m2").coordinator().onCancelled(LockTestCluster.key("b"), new Principal("ops", true));
        assertThat(LockTestCluster.code(alices)).isEqualTo(ErrorCode.LOST);
    }

    @Test
    void refusal_ofAHeldLock_showsIdsOfTheSameSubjectOnly() {
        cluster.now(acquire("alice", "secret", 0));
        Future<Grant> bobs = acquire("bob", "b", 0);
        Future<Grant> hers = acquire("alice", "c", 0);
        cluster.time.passMillis(50);
        assertThat(details(bobs)).contains("alice's").doesNotContain("secret");
        assertThat(details(hers)).contains("alice's").contains("secret");
    }

    private static String details(Future<Grant> refused) {
        assertThat(LockTestCluster.code(refused)).isEqualTo(ErrorCode.HELD);
        return ((OperationFailure) refused.cause()).details().encode();
    }

    private static boolean isWithdrawal(MemberMessage message) {
        return message instanceof Commands ask
                && ask.items().stream().anyMatch(item -> item.command() instanceof LockCommand.Withdraw);
    }
}
