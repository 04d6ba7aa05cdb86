package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Impairment.NO_QUORUM;
import static dev.carabiner.internal.tools.conform.judge.Impairment.SLOW;
import static dev.carabiner.internal.tools.conform.judge.Impairment.STUCK;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FailoverRulesTest {
    private static final String ASKING = """
            0 open 0 a
            1 welcome 0 others
            5 ask 0 1 lock.acquire
            """;

    private static final String RENEWING = ASKING + """
            6 ok 0 1
            4000 ask 0 2 lock.renew
            """;

    private static final String RENEWED_LATE = "9200 ok 0 2\n";
    private static final String RELEASED = "9500 report released\n";

    private static List<String> warnings(Impairment impairment, String transcript) {
        return Judge.judge(TranscriptText.parse(transcript), impairment).stream()
                .flatMap(finding -> finding.breach().stream())
                .toList();
    }

    private static void assertWarns(Impairment impairment, String transcript, String warning) {
        assertThat(warnings(impairment, transcript)).singleElement().asString().contains(warning);
    }

    /** Fills in each time for {@code @}, which also serves as an id. */
    private static String at(String lines, int... times) {
        return Arrays.stream(times)
                .mapToObj(time -> lines.replace("@", String.valueOf(time)))
                .collect(Collectors.joining());
    }

    private static String probes(int... times) {
        return at("@ ask 0 @ cluster.health\n@ ok 0 @\n", times);
    }

    private static String refusedWithProbes(int... times) {
        return "6 error 0 1 unavailable\n" + at("@ ask 0 @ cluster.health\n@ error 0 @ unavailable\n", times);
    }

    private static String failover(int time) {
        return at("@ open 1 b\n@ ask 1 @ lock.renew\n", time);
    }

    @Test
    void rightClient_getsNoWarning() {
        assertThat(warnings(SLOW, RENEWING + probes(5000, 5500, 6000) + RENEWED_LATE + RELEASED))
                .isEmpty();
        assertThat(warnings(NO_QUORUM, ASKING + refusedWithProbes(10, 510, 1100) + failover(1110) + RELEASED))
                .isEmpty();
        assertThat(warnings(STUCK, RENEWING + "5000 ask 0 3 cluster.health\n" + failover(8000) + RELEASED))
                .isEmpty();
    }

    @Test
    void slowMember_thatIsLeft_warns() {
        assertWarns(SLOW, RENEWING + failover(8000) + RELEASED, "left it at 8.00 s");
    }

    @Test
    void slowMember_thatGetsThreeRetries_warns() {
        String retry = "@ ask 0 @ lock.renew\n";

        assertThat(warnings(SLOW, RENEWING + at(retry, 6400, 8800) + RENEWED_LATE + at(retry, 9201) + RELEASED))
                .isEmpty();
        assertWarns(SLOW, RENEWING + at(retry, 5000, 6000, 7000) + RENEWED_LATE + RELEASED, "3 more renewals");
    }

    @Test
    void probes_tooOftenOrSideBySide_warn() {
        String unanswered = at("@ ask 0 @ cluster.health\n", 5000, 6000);

        assertWarns(SLOW, RENEWING + probes(5000, 5200, 5400, 5600) + RELEASED, "4 times in 0.60 s");
        assertWarns(STUCK, RENEWING + unanswered + failover(8000) + RELEASED, "2 times in 1.00 s");
    }

    @Test
    void noQuorum_leftBeforeThreeProbes_warns() {
        assertWarns(NO_QUORUM, ASKING + refusedWithProbes(10, 1100) + failover(1110) + RELEASED, "noQuorum: 2");
        assertWarns(NO_QUORUM, ASKING + refusedWithProbes() + failover(10) + RELEASED, "noQuorum: 0");
    }

    @Test
    void noQuorum_leftLateOrNever_warns() {
        String refused = ASKING + refusedWithProbes(10, 510, 1100);

        assertWarns(NO_QUORUM, refused + failover(6100) + RELEASED, "failed over at 6.10 s");
        assertWarns(NO_QUORUM, refused + "9000 report failed", "stayed");
    }

    @Test
    void stuckMember_leftLate_warns() {
        assertWarns(STUCK, RENEWING + RELEASED + failover(10_000), "failed over at 10.00 s");
    }

    @Test
    void stuckMember_withANewSocketToItOrAnIdleOneToTheOther_isNotLeft() {
        assertWarns(STUCK, RENEWING + "8000 open 1 a\n8001 ask 1 3 lock.renew\n" + RELEASED, "stayed");
        assertWarns(STUCK, RENEWING + "8000 open 1 b\n" + RELEASED, "stayed");
    }

    @Test
    void task_withoutItsEnd_warns() {
        assertWarns(NO_QUORUM, ASKING + refusedWithProbes(10), "reported nothing");
    }

    @Test
    void client_withoutAWelcome_isNotJudged() {
        assertThat(warnings(STUCK, RENEWING.replace(" others", "") + RELEASED)).isEmpty();
    }
}
