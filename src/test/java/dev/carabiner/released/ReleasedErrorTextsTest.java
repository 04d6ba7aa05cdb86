package dev.carabiner.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.entities.EntityFailures;
import dev.carabiner.internal.keyed.KeyedMember;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Pins the messages that released clients and members parse, and the details that replace them. The patterns
 * are copies from 0.2.0, and must never change. Release 30ce912 has the same ones for the maximum
 * hold, the wait and {@code after}, and no others.
 */
final class ReleasedErrorTextsTest {
    private static final Pattern JSON_LINK = Pattern.compile("ttl: .* to (\\d{1,18})\\)");
    private static final Pattern JOB_TTL =
            Pattern.compile("ttl: \\d+ \\(expected: [^()]* (\\d{1,18}) to (\\d{1,18})\\)$");
    private static final Pattern PARTICIPATION = Pattern.compile("mode permit and limit (\\d{5})$");
    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(30), Duration.ofMillis(100), Duration.ofHours(24), Duration.ofHours(1));

    private static OperationFailure badRequest(Function<JsonObject, ?> parser, String field, Object value) {
        JsonObject args = JsonObject.of("lock", "a", field, value);
        OperationFailure failure = catchThrowableOfType(OperationFailure.class, () -> parser.apply(args));
        assertThat(failure.code()).isEqualTo(ErrorCode.BAD_REQUEST);
        return failure;
    }

    /** {@code JsonLink} learns the longest minimum hold from a renewal, and {@code JobTtl} both bounds. */
    @Test
    void ttl_outOfRange() {
        Function<JsonObject, ?> renew = args -> RenewArgs.parse(args.put("leaseId", "b"), BOUNDS);
        Function<JsonObject, ?> acquire = args -> AcquireArgs.parse(args, BOUNDS);
        for (OperationFailure failure :
                new OperationFailure[] {badRequest(renew, "ttl", 86_400_001), badRequest(acquire, "ttl", 1)}) {
            Matcher max = JSON_LINK.matcher(failure.getMessage());
            assertThat(max.matches()).isTrue();
            assertThat(max.group(1)).isEqualTo("86400000");
            Matcher both = JOB_TTL.matcher(failure.getMessage());
            assertThat(both.find()).isTrue();
            assertThat(both.group(1) + " " + both.group(2)).isEqualTo("100 86400000");
            assertThat(failure.details()).isEqualTo(JsonObject.of("field", "ttl", "min", 100, "max", 86_400_000));
        }
    }

    /** {@code MaxWait} splits the wait. */
    @Test
    void wait_tooLong() {
        OperationFailure failure = badRequest(args -> AcquireArgs.parse(args, BOUNDS), "wait", 3_600_001);

        assertThat(failure.getMessage()).startsWith("wait:");
        assertThat(failure.details()).isEqualTo(JsonObject.of("field", "wait", "min", 0, "max", 3_600_000));
    }

    /** {@code MinimumHold} and {@code answers.js} leave the lease to expire. Format 3 parsed a release so. */
    @Test
    void after_unknown() {
        OperationFailure failure = badRequest(LeaseArgs::parse, "after", 1);

        assertThat(failure.getMessage()).startsWith("after: unknown field");
        assertThat(failure.details()).isEqualTo(JsonObject.of("field", "after", "unknown", true));
    }

    /** The dashboard filters the locks by itself. */
    @Test
    void contains_unknown() {
        OperationFailure failure = badRequest(LockArgs::parse, "contains", "x");

        assertThat(failure.getMessage()).startsWith("contains: unknown");
        assertThat(failure.details()).isEqualTo(JsonObject.of("field", "contains", "unknown", true));
    }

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
        Matcher other = PARTICIPATION.matcher(failure.getMessage());
        assertThat(other.find()).isTrue();
        assertThat(other.group(1)).isEqualTo("10008");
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
