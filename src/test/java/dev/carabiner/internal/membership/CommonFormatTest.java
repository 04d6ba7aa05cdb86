package dev.carabiner.internal.membership;

import static dev.carabiner.internal.base.binary.Format.NEWEST;
import static dev.carabiner.internal.base.binary.Format.OLDEST;
import static dev.carabiner.internal.base.binary.Format.OLDEST_STORED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.ring.RingHash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommonFormatTest {
    private static final Duration DELAY = Duration.ofSeconds(30);
    private static final RingDescriptor UNWRITTEN = RingDescriptor.unwritten(RingHash.XXH3, 8);

    private final CommonFormat formats = new CommonFormat(NEWEST, DELAY);

    /** A ring in this format, whose members can write these at most. */
    private static RingDescriptor ring(int format, int... newest) {
        List<Member> members = IntStream.range(0, newest.length)
                .mapToObj(i -> new Member(
                        "n" + i,
                        "" + i,
                        MemberState.ACTIVE,
                        Optional.empty(),
                        1,
                        "h:1",
                        Optional.empty(),
                        0,
                        1,
                        newest[i],
                        "",
                        true,
                        true))
                .toList();
        return UNWRITTEN.next(format, 1, "c", members);
    }

    private int at(long seconds, RingDescriptor found) {
        return formats.of(found, found, Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void format_ofAFreshCluster_isThatOfItsFirstMember() {
        assertThat(at(0, UNWRITTEN)).isEqualTo(NEWEST);
    }

    @Test
    void format_whileOneMemberIsOld_isTheOldOne() {
        assertThat(at(0, ring(OLDEST, OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(100, ring(OLDEST, OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
    }

    @Test
    void format_onceAllCanWriteANewerOne_risesAfterADelay() {
        assertThat(at(0, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(29, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(30, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(NEWEST);
        assertThat(at(31, ring(NEWEST, NEWEST, NEWEST))).isEqualTo(NEWEST);
    }

    @Test
    void format_ifAnOldMemberComesBackInTime_staysAndTheDelayBeginsAnew() {
        assertThat(at(0, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(20, ring(OLDEST, NEWEST, NEWEST, OLDEST))).isEqualTo(OLDEST);
        assertThat(at(40, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(69, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(OLDEST);
        assertThat(at(70, ring(OLDEST, NEWEST, NEWEST))).isEqualTo(NEWEST);
    }

    @Test
    void format_ofAStoredRingThatAllHaveLeft_risesOnlyAfterTheDelay() {
        assertThat(at(0, ring(OLDEST))).isEqualTo(OLDEST);
        assertThat(at(30, ring(OLDEST, NEWEST))).isEqualTo(NEWEST);
    }

    @Test
    void format_ofAStoredRingOlderThanMembersWrite_isTheOldestAtOnce() {
        assertThat(at(
                        0,
                        RingDescriptor.from(
                                ring(OLDEST_STORED, OLDEST_STORED, OLDEST - 1).toBuffer())))
                .isEqualTo(OLDEST);
    }

    @Test
    void format_ofARegisterThatWasLost_isTheOldestForNow() {
        assertThat(formats.of(UNWRITTEN, ring(NEWEST, NEWEST, NEWEST), 0)).isEqualTo(OLDEST);
    }
}
