package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests operations that callers request at {@code m2}, while {@code m1} owns the shard. */
final class LockOperationsTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final LockOperations operations = new LockOperations(cluster.member("m2"), cluster.ringOf("m2"));

    private Future<Broken> breakLeases(FencingToken... tokens) {
        return operations.breakLeases(new BreakArgs(LockTestCluster.LOCK, Optional.empty(), List.of(tokens), "stuck"));
    }

    private static boolean tellsOfABreak(MemberMessage message) {
        return message instanceof MemberMessage.Replies answer
                && answer.items().stream().anyMatch(item -> item.reply() instanceof LockReply.Broken);
    }

    @Test
    void breakLeases_answerLost_isRepeatedForTheSameHoldersAndSparesTheirSuccessors() {
        FencingToken broken = cluster.hold("m1", "a").token();
        cluster.acquire("m1", "b", 60_000);
        cluster.acquire("m1", "c", 60_000);
        cluster.time.passMillis(50);
        cluster.lose((to, message) -> tellsOfABreak(message));
        Future<Broken> breaking = breakLeases();
        cluster.time.passMillis(900);
        assertThat(cluster.holders()).containsExactly("b");
        cluster.loseNothing();
        cluster.time.passMillis(900);
        assertThat(breaking.result().leases()).containsExactly(new Broken.Lease(broken.value(), ""));
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void breakLeases_byTokensThatAPersonSaw_leavesWhoHoldsTheLockSince() {
        FencingToken seen = cluster.hold("m1", "a").token();
        cluster.now(cluster.release("m1", "a"));
        cluster.hold("m1", "b");
        assertThat(cluster.now(breakLeases(seen)).leases()).isEmpty();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void breakLeases_ofAFreeLock_breaksNothing() {
        assertThat(cluster.now(breakLeases()).leases()).isEmpty();
    }
}
