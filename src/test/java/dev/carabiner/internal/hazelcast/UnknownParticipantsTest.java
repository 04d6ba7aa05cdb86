package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.hazelcast.UnknownParticipants.Participant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UnknownParticipantsTest {
    private static final long TIMEOUT_NANOS = UnknownParticipants.NOTICE_TIMEOUT.toNanos();
    private static final String ADDRESS = "10.0.0.1:5801";
    private static final List<Participant> FIRST = List.of(new Participant(new UUID(0, 1), ADDRESS));
    private static final List<Participant> SECOND = List.of(new Participant(new UUID(0, 2), ADDRESS));

    private boolean leads = true;
    private final UnknownParticipants unknown = new UnknownParticipants(() -> leads);

    @Test
    void follower_whichNeedNotBeConnectedToAll_reportsNothing() {
        leads = false;
        assertThat(unknown.check(FIRST, List.of(), 0)).isEmpty();
        assertThat(unknown.check(FIRST, List.of(), TIMEOUT_NANOS)).isEmpty();
    }

    @Test
    void participant_atTheAddressOfNoMember_isReportedOnce() {
        assertThat(unknown.check(FIRST, List.of(), 0)).isEmpty();
        assertThat(unknown.check(FIRST, List.of(), TIMEOUT_NANOS)).isEqualTo(FIRST);
        assertThat(unknown.check(FIRST, List.of(), 2 * TIMEOUT_NANOS)).isEmpty();
    }

    @Test
    void member_thatHasDied_isNotReportedButAStrangerAtItsAddressIs() {
        assertThat(unknown.check(FIRST, List.of(ADDRESS), 0)).isEmpty();
        assertThat(unknown.check(FIRST, List.of(), TIMEOUT_NANOS)).isEmpty();

        assertThat(unknown.check(SECOND, List.of(), TIMEOUT_NANOS)).isEmpty();
        assertThat(unknown.check(SECOND, List.of(), 2 * TIMEOUT_NANOS)).isEqualTo(SECOND);
    }
}
