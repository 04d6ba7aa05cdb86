package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.ring.RingHash;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which writes of the member {@code a} take effect although it does not lead. */
final class MembershipWritesTest {
    private static final MembershipSettings SETTINGS = MembershipSettings.of(RingHash.XXH3, 8, 1);

    private final ManualTime time = new ManualTime();
    private final MembershipWrites writes = new MembershipWrites(
            "a",
            new MembershipPorts(new OfAFollower(), time, time, Set::of, version -> {}),
            new Deadlines(time),
            SETTINGS,
            new MembershipViews(SETTINGS));

    private static final class OfAFollower implements Register {
        @Override
        public Future<@Nullable Buffer> read() {
            return Future.failedFuture("not read");
        }

        @Override
        public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
            return Future.succeededFuture(true);
        }

        @Override
        public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
            return Future.failedFuture("no leader");
        }
    }

    private static Member member(String id, MemberState state) {
        return new Member(id, id, state, Optional.empty(), 1, id + ":1", Optional.empty(), 0, 1, 4, "", true, true);
    }

    private Future<Boolean> takeLocksOf(MemberState owner) {
        Member self = member("a", MemberState.ACTIVE);
        RingDescriptor before = RingDescriptor.unwritten(RingHash.XXH3, 8)
                .next(1, "c1", List.of(self, member("b", MemberState.ACTIVE)))
                .withLockOwner(Optional.of("b"), 0);
        RingDescriptor after =
                before.next(2, "c2", List.of(self, member("b", owner))).withLockOwner(Optional.of("a"), 0);
        return writes.write(new MembershipReads.Reading(before.toBuffer(), before), after.toBuffer(), after);
    }

    @Test
    void locks_ofAnActiveMember_areTakenOnlyByTheLeader() {
        assertThat(takeLocksOf(MemberState.ACTIVE).failed()).isTrue();
        assertThat(takeLocksOf(MemberState.LEAVING).result()).isTrue();
    }
}
