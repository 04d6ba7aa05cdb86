package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what callers at {@code m2} hear when the owner {@code m1} dies with its tombstones. */
final class OwnerCrashTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2", "m3");

    private void failOver() {
        cluster.kill("m1");
        cluster.loseNothing();
        cluster.ring(2, List.of("m3"), List.of("m2"));
        cluster.time.passMillis(1_000);
    }

    private Future<?> release(String id) {
        LeaseArgs lease = new LeaseArgs(LockTestCluster.LOCK, new LeaseId(id), Optional.empty());
        return new LockOperations(cluster.member("m2"), cluster.ringOf("m2"))
                .release(new ReleaseArgs(lease, Duration.ZERO), Principal.ANYBODY, this);
    }

    @Test
    void release_committedByTheDeadOwner_saysThatItWasRepeated() {
        cluster.hold("m2", "a");
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<?> released = release("a");
        cluster.time.passMillis(50);
        assertThat(cluster.holders()).isEmpty();

        failOver();
        Future<?> unknown = release("never-held");
        cluster.time.passMillis(50);

        assertThat(((OperationFailure) released.cause()).details()).isEqualTo(JsonObject.of("repeated", true));
        assertThat(((OperationFailure) unknown.cause()).details()).isEmpty();
    }

    @Test
    void wait_cancelledThroughAnotherMember_isNotGrantedByTheNextOwner() {
        cluster.hold("m2", "a");
        Future<Grant> waiting = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(50);
        cluster.now(cluster.call(
                "m3",
                from -> new LockCommand.Cancel(from, LockTestCluster.key("b"), Optional.empty(), Principal.ANYBODY)));

        failOver();
        cluster.now(release("a"));

        assertThat(LockTestCluster.code(waiting)).isEqualTo(ErrorCode.LOST);
        assertThat(cluster.holders()).isEmpty();
    }
}
