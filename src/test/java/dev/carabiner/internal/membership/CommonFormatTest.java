package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.ring.RingHash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommonFormatTest {
    private static final Duration DELAY = Duration.ofSeconds(30);
    private static final RingDescriptor UNWRITTEN = RingDescriptor.unwritten(RingHash.XXH3, 8);

    private final CommonFormat formats = new CommonFormat(5, DELAY);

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
                        true))
                .toList();
        return UNWRITTEN.next(format, 1, "c", members);
    }

    private int at(long seconds, RingDescriptor found) {
        return formats.of(found, found, Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void format_ofAFreshCluster_isThatOfItsFirstMember() {
        assertThat(at(0, UNWRITTEN)).isEqualTo(5);
    }

    @Test
    void format_whileOneMemberIsOld_isTheOldOne() {
        assertThat(at(0, ring(4, 4, 5, 5))).isEqualTo(4);
        assertThat(at(100, ring(4, 4, 5, 5))).isEqualTo(4);
    }

    @Test
    void format_onceAllCanWriteANewerOne_risesAfterADelay() {
        assertThat(at(0, ring(4, 5, 5))).isEqualTo(4);
        assertThat(at(29, ring(4, 5, 5))).isEqualTo(4);
        assertThat(at(30, ring(4, 5, 5))).isEqualTo(5);
        assertThat(at(31, ring(5, 5, 5))).isEqualTo(5);
    }

    @Test
    void format_ifAnOldMemberComesBackInTime_staysAndTheDelayBeginsAnew() {
        assertThat(at(0, ring(4, 5, 5))).isEqualTo(4);
        assertThat(at(20, ring(4, 5, 5, 4))).isEqualTo(4);
        assertThat(at(40, ring(4, 5, 5))).isEqualTo(4);
        assertThat(at(69, ring(4, 5, 5))).isEqualTo(4);
        assertThat(at(70, ring(4, 5, 5))).isEqualTo(5);
    }

    @Test
    void format_ofAStoredRingThatAllHaveLeft_risesOnlyAfterTheDelay() {
        assertThat(at(0, ring(4))).isEqualTo(4);
        assertThat(at(30, ring(4, 5))).isEqualTo(5);
    }

    @Test
    void format_ofAStoredRingOlderThanMembersWrite_isTheOldestAtOnce() {
        assertThat(at(0, RingDescriptor.from(ring(3, 3, 4).toBuffer()))).isEqualTo(Format.OLDEST);
    }

    @Test
    void format_ofARegisterThatWasLost_isTheOldestForNow() {
        assertThat(formats.of(UNWRITTEN, ring(5, 5, 5), 0)).isEqualTo(Format.OLDEST);
    }
}
