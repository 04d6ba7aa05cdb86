package dev.carabiner.internal.lock.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests what members do when the connection between them ends with all that was on the way. */
final class ClosedConnectionsTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");

    private void lose(Class<? extends MemberMessage> kind) {
        cluster.lose((to, message) -> kind.isInstance(message));
    }

    private long count(Predicate<MemberMessage> which) {
        return cluster.sent.stream().filter(which).count();
    }

    @Test
    void answerLost_callerHasItAtOnce() {
        lose(MemberMessage.Replies.class);
        Future<Grant> grant = cluster.acquire("m2", "a", 0);
        cluster.time.passMillis(50);
        cluster.loseNothing();
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(10);
        assertThat(grant.succeeded()).isTrue();
        assertThat(cluster.tokens()).containsExactly(grant.result().token());
    }

    @Test
    void grantFromTheQueueLost_isPushedAgainSoon() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = cluster.acquire("m2", "b", 30_000);
        cluster.time.passMillis(100);
        cluster.lose((to, message) -> message instanceof MemberMessage.Pushed pushed
                && pushed.pushes().stream().anyMatch(push -> push instanceof Push.GrantedFromQueue));
        Future<LockReply> released = cluster.release("m1", "a");
        cluster.time.passMillis(20);
        cluster.loseNothing();
        assertThat(released.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(120);
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void interestLost_isRepeatedSoon() {
        lose(MemberMessage.Watching.class);
        cluster.member("m2").watches().start((event, data) -> {}, new Topic.Lock(LockTestCluster.LOCK));
        cluster.time.passMillis(20);
        cluster.loseNothing();
        cluster.sent.clear();
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(120);
        assertThat(count(message -> message instanceof MemberMessage.Watching)).isEqualTo(1);
    }

    /**
     * A connection that cannot be made ends each time anew, and each repeat makes another attempt.
     */
    @Test
    void connectionClosesAgainAndAgain_waitsAndInterestAreNotRepeatedEachTime() {
        cluster.hold("m1", "a");
        cluster.acquire("m2", "b", 30_000);
        cluster.member("m2").watches().start((event, data) -> {}, new Topic.Lock(LockTestCluster.LOCK));
        cluster.time.passMillis(100);
        cluster.sent.clear();
        for (int i = 0; i < 400; i++) {
            cluster.disconnect("m1", "m2");
            cluster.time.passMillis(10);
        }
        assertThat(count(message -> message instanceof MemberMessage.Watching)).isBetween(2L, 8L);
        assertThat(count(message -> message instanceof MemberMessage.Commands ask
                        && ask.items().stream().anyMatch(item -> item.command() instanceof LockCommand.Reclaim)))
                .isBetween(2L, 8L);
    }

    @Test
    void claim_requestToHandOverLost_isAskedOnceMore() {
        cluster.hold("m1", "a");
        lose(MemberMessage.HandOver.class);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(50);
        cluster.loseNothing();
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(count(message -> message instanceof MemberMessage.HandedOver over
                        && over.handed().isPresent()))
                .as("an orderly handover")
                .isEqualTo(1);
    }

    @Test
    void claim_formerOwnerCannotBeReached_isNotWaitedFor() {
        lose(MemberMessage.HandOver.class);
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of("m1")));
        cluster.time.passMillis(50);
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m1");
        cluster.disconnect("m1", "m2");
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m2");
        // The former owner is alive and follows the claim, although its ring is old.
        Future<Grant> late = cluster.acquire("m1", "a", 0);
        assertThat(cluster.now(late).token()).isEqualTo(cluster.tokens().get(0));
        assertThat(cluster.holders()).containsExactly("a");
    }
}
