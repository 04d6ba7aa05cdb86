package dev.carabiner.internal.tools.conform.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The member {@code a} goes away, and {@code b} belongs to another cluster. */
class ChoiceOfClusterTest {
    private static final String LEFT = """
            0 open 0 a
            1 welcome 0 others
            5 ask 0 1 lock.acquire
            6 close 0 1001 member
            """;

    private static final String MET = LEFT + """
            10 open 1 b
            11 ask 1 2 auth token=conform
            12 ok 1 2
            12 welcome 1
            """;

    private static List<String> warnings(String transcript) {
        return Judge.judgeChoiceOfCluster(TranscriptText.parse(transcript), "b").stream()
                .flatMap(finding -> finding.breach().stream())
                .toList();
    }

    @Test
    void lockRequest_atTheOtherCluster_warns() {
        assertThat(warnings(MET + "20 ask 1 3 lock.acquire\n200 report released"))
                .singleElement()
                .asString()
                .contains("lock.acquire to another cluster at 0.02 s");
    }

    @Test
    void spareSockets_toBothClusters_bringNoWarning() {
        assertThat(warnings(MET + """
                2100 open 2 b
                2100 open 3 a
                2110 open 4 a
                2120 ask 4 3 lock.acquire
                2300 report released
                """)).isEmpty();
    }

    @Test
    void client_thatMeetsTheOtherClusterAndNeverEndsItsTask_isWarned() {
        assertThat(warnings(MET)).singleElement().asString().contains("reported nothing");
    }

    @Test
    void client_thatNeverDialsTheOtherCluster_isNotJudged() {
        assertThat(warnings(LEFT)).isEmpty();
    }
}
