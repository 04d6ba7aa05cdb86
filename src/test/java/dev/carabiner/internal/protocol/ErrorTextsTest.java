package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.entities.EntityFailures;
import dev.carabiner.internal.keyed.KeyedMember;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Pins the messages that members and clients parse, because no field carries their content. */
final class ErrorTextsTest {
    /** {@code Participation} and {@code partitions.js} name the count with which the group runs. */
    @Test
    void limit_ofAnotherGroup() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        LockCoordinator coordinator = cluster.member("m2").coordinator();
        int limit = PartitionLocks.LIMIT_BASE + 8;
        cluster.now(coordinator.acquire(LockTestCluster.permits("a", 1, limit), 0, "connection"));

        Future<Grant> refused = coordinator.acquire(LockTestCluster.permits("b", 1, limit + 1), 0, "connection");
        cluster.time.passMillis(50);

        OperationFailure failure = (OperationFailure) refused.cause();
        assertThat(failure.code()).isEqualTo(ErrorCode.CONFLICT);
        assertThat(failure).hasMessageEndingWith("mode permit and limit 10008");
        assertThat(failure.details().getLong("limit")).isEqualTo(10_008);
    }

    /** {@code RetriedRelease} tells an expiry from the other ends of a lease. No field says which it was. */
    @Test
    void release_ofAnEndedLease() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        Future<Grant> unrenewed =
                cluster.member("m2").coordinator().acquire(LockTestCluster.request("a", 1_000), 0, "connection");
        cluster.time.passMillis(2_000);
        assertThat(unrenewed.succeeded()).isTrue();

        Future<LockReply> late = cluster.release("m2", "a");
        cluster.time.passMillis(50);

        LockReply.Refused refused = (LockReply.Refused) late.result();
        OperationFailure failure = LockDocuments.error(refused.reason(), refused.message());
        assertThat(failure).hasMessage("leaseId: a has ended: expired").matches(ErrorDetails::isExpiry);
        assertThat(new OperationFailure(ErrorCode.LOST, "leaseId: a has ended: broken"))
                .doesNotMatch(ErrorDetails::isExpiry);
    }

    /**
     * A host sends other members only these words. {@code HostSurvey} and {@code EntityRequests} look
     * for the same constants, and {@code TypedEntitiesIT} shows what they make of them.
     */
    @Test
    void entity_withoutHostOrState() {
        assertThat(KeyedMember.noConsumer("a")).isEqualTo("address: a has no consumer at the owner");
        assertThat(EntityFailures.NOT_LOADED).isEqualTo("the entity did not load");
    }
}
