package dev.carabiner.internal.tools.conform.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Has one wrong client for each rule, which breaks that rule and no other. */
class JudgeTest {
    private static final String CONNECTED = """
            0 open 0
            1 ask 0 1 auth token=conform
            2 ok 0 1
            2 welcome 0
            """;

    private static final String HELD = CONNECTED + """
            5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
            6 ok 0 2 token=7 ttl=1500 waited=0
            10 report held 7
            """;

    private static final String RELEASED = """
            900 report released
            901 ask 0 90 lock.release leaseId=a token=7
            902 ok 0 90
            905 close 0 1000 client
            """;

    private static final String RENEWED = """
            505 ask 0 3 lock.renew leaseId=a token=7
            506 ok 0 3 ttl=1500
            """;

    /** A right client comes back over a second socket, and releases the lock there. */
    private static final String RELEASED_LATER = """
            900 report released
            901 ask 1 90 lock.release leaseId=a token=7
            902 ok 1 90
            905 close 1 1000 client
            """;

    private static final String BACK = """
            450 open 1
            451 ask 1 1 auth token=conform-2
            452 ok 1 1
            452 welcome 1
            """;

    private static final String RENEWED_THERE = """
            455 ask 1 2 lock.renew leaseId=a token=7
            456 ok 1 2 ttl=1500
            """;

    private static Set<Rule> brokenIn(String transcript) {
        return Judge.judge(TranscriptText.parse(transcript)).stream()
                .filter(Finding::isBreach)
                .map(Finding::rule)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void rightClient_breaksNothing() {
        assertThat(brokenIn(HELD + RENEWED + RELEASED)).isEmpty();
        assertThat(brokenIn(HELD + "400 close 0 1011 member\n" + BACK + RENEWED_THERE + RELEASED_LATER))
                .isEmpty();
    }

    @Test
    void rightClient_thatLosesItsLease_breaksNothing() {
        assertThat(brokenIn(HELD + """
                505 ask 0 3 lock.renew leaseId=a token=7
                506 error 0 3 unavailable
                900 ask 0 4 lock.renew leaseId=a token=7
                901 error 0 4 unavailable
                1470 report lost
                1480 close 0 1000 client
                """)).isEmpty();
    }

    @Test
    void messageToAnEntity_thatIsSentAgain_breaksL2() {
        String sent = HELD + "20 ask 0 3 entity.request key=a\n400 close 0 1011 member\n" + BACK + RENEWED_THERE;
        String again = "460 ask 1 3 entity.request key=a\n461 ok 1 3\n";

        assertThat(brokenIn(sent + RELEASED_LATER)).isEmpty();
        assertThat(brokenIn(sent + again + RELEASED_LATER)).containsExactly(Rule.L2);
    }

    @Test
    void idOfAnUnansweredRequest_breaksC1() {
        assertThat(brokenIn(HELD + """
                505 ask 0 3 lock.renew leaseId=a token=7
                510 ask 0 3 lock.get lock=jobs
                515 ok 0 3 ttl=1500
                """ + RELEASED)).containsExactly(Rule.C1);
    }

    @Test
    void endOfTheSocketAfterAnUnknownEvent_breaksC2() {
        assertThat(brokenIn(HELD + """
                400 tell 0 conform.unknown
                405 close 0 1002 client
                """ + BACK + RENEWED_THERE + RELEASED_LATER)).containsExactly(Rule.C2);
    }

    @Test
    void acquireBeforeAuth_breaksA1() {
        assertThat(brokenIn("""
                0 open 0
                1 ask 0 1 lock.acquire leaseId=a ttl=1500 wait=1000
                2 error 0 1 unauthenticated
                3 ask 0 2 auth token=conform
                4 ok 0 2
                4 welcome 0
                5 ask 0 3 lock.acquire leaseId=a ttl=1500 wait=1000
                6 ok 0 3 token=7 ttl=1500 waited=0
                10 report held 7
                """ + RENEWED + RELEASED)).containsExactly(Rule.A1);
    }

    @Test
    void credentialThatRunsOut_breaksA2() {
        assertThat(brokenIn(HELD + """
                10 limit 0 400
                401 close 0 4401 member
                """ + BACK + RENEWED_THERE + RELEASED_LATER)).containsExactly(Rule.A2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 11})
    void revokedCredentialSentAgain_breaksA3_onlyWithoutBackOff(int times) {
        String tries = IntStream.rangeClosed(1, times)
                .mapToObj(socket -> """
                %2$d open %1$d
                %2$d ask %1$d 1 auth token=conform
                %2$d error %1$d 1 unauthenticated
                %2$d close %1$d 1000 client
                """.formatted(socket, 400 + 5 * socket))
                .collect(Collectors.joining());

        assertThat(brokenIn(HELD + "400 close 0 4401 member\n" + tries + "460 report lost\n")
                        .contains(Rule.A3))
                .isEqualTo(times > 10);
    }

    @Test
    void leaseIdOfAnEarlierTask_breaksL1() {
        assertThat(brokenIn("0 spent a\n" + HELD + RENEWED + RELEASED)).containsExactly(Rule.L1);
    }

    @Test
    void newLeaseIdAfterAnUnknownOutcome_breaksL2() {
        assertThat(brokenIn(CONNECTED + """
                3 ask 0 5 lock.acquire leaseId=b ttl=1500 wait=1000
                4 error 0 5 unavailable
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                6 ok 0 2 token=7 ttl=1500 waited=0
                10 report held 7
                """ + RENEWED + RELEASED)).containsExactly(Rule.L2);
    }

    @Test
    void wholeWaitInARepeat_breaksL3() {
        assertThat(brokenIn(CONNECTED + """
                3 ask 0 5 lock.acquire leaseId=a ttl=1500 wait=1000
                4 error 0 5 unavailable
                600 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                601 ok 0 2 token=7 ttl=1500 waited=0
                605 report held 7
                """ + RELEASED)).containsExactly(Rule.L3);
    }

    @Test
    void givingUpWithoutACancel_breaksL4() {
        assertThat(brokenIn(CONNECTED + """
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                6 error 0 2 unavailable
                1010 report failed
                1015 close 0 1000 client
                """)).containsExactly(Rule.L4);
    }

    @Test
    void grantThatIsNotUsed_breaksL4() {
        assertThat(brokenIn(CONNECTED + """
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                1010 report failed
                1011 ask 0 3 lock.cancel leaseId=a
                1012 error 0 3 unavailable
                1013 ok 0 2 token=7 ttl=1500 waited=1000
                1500 ask 0 4 ping
                2600 ok 0 4
                """)).contains(Rule.L4);
    }

    @Test
    void releaseThatFailedOnce_breaksL5() {
        assertThat(brokenIn(HELD + """
                400 report released
                401 ask 0 90 lock.release leaseId=a token=7
                402 error 0 90 unavailable
                405 close 0 1000 client
                """)).containsExactly(Rule.L5);
    }

    @Test
    void leaseThatCountsFromTheAnswer_breaksH1() {
        assertThat(brokenIn(HELD + """
                505 ask 0 3 lock.renew leaseId=a token=7
                800 ask 0 4 lock.renew leaseId=a token=7
                1200 ask 0 5 lock.renew leaseId=a token=7
                1400 ok 0 3 ttl=1500
                1700 ask 0 6 lock.renew leaseId=a token=7
                2880 report lost
                2885 close 0 1000 client
                """)).containsExactly(Rule.H1);
    }

    @Test
    void lateGrantUsedAtOnce_breaksH2() {
        assertThat(brokenIn(CONNECTED + """
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                1700 ok 0 2 token=7 ttl=1500 waited=500
                1705 report held 7
                1800 report released
                1801 ask 0 90 lock.release leaseId=a token=7
                1802 ok 0 90
                1805 close 0 1000 client
                """)).containsExactly(Rule.H2);
    }

    @Test
    void leaseThatIsNeverRenewed_breaksH3() {
        assertThat(brokenIn(HELD + """
                1480 report lost
                1485 close 0 1000 client
                """)).containsExactly(Rule.H3);
    }

    @Test
    void givingUpAfterAFailedRenewal_breaksH3() {
        assertThat(brokenIn(HELD + """
                505 ask 0 3 lock.renew leaseId=a token=7
                506 error 0 3 unavailable
                510 report lost
                515 close 0 1000 client
                """)).containsExactly(Rule.H3);
    }

    @Test
    void stoppingForAnotherLease_breaksH4() {
        assertThat(brokenIn(HELD + """
                200 tell 0 lock.lost leaseId=a token=6
                205 report lost
                210 close 0 1000 client
                """)).containsExactly(Rule.H4);
    }

    @Test
    void goingOnAfterALoss_breaksH4() {
        assertThat(brokenIn(HELD + "200 tell 0 lock.lost leaseId=a token=7\n" + RENEWED + RELEASED))
                .containsExactly(Rule.H4);
    }

    private static final String PAUSED = HELD + "10 pause 2000\n";

    @Test
    void leaseThatEndedInAPause_isOver() {
        assertThat(brokenIn(PAUSED + "2015 report lost\n2020 close 0 1000 client\n"))
                .isEmpty();
        assertThat(brokenIn(PAUSED + """
                2015 report released
                2016 ask 0 90 lock.release leaseId=a token=7
                2017 error 0 90 lost
                2020 close 0 1000 client
                """)).containsExactly(Rule.H5);
    }

    @Test
    void anotherToken_breaksH6() {
        assertThat(brokenIn(CONNECTED + """
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                6 ok 0 2 token=7 ttl=1500 waited=0
                10 report held 8
                """ + RENEWED + RELEASED)).containsExactly(Rule.H6);
    }

    @Test
    void returnAfterALongPause_breaksR1() {
        assertThat(brokenIn(HELD + """
                100 close 0 1006 member
                700 open 1
                701 ask 1 1 auth token=conform
                702 ok 1 1
                702 welcome 1
                705 ask 1 2 lock.renew leaseId=a token=7
                706 ok 1 2 ttl=1500
                """ + RELEASED_LATER)).containsExactly(Rule.R1);
    }

    @Test
    void returnToAMemberThatLeaves_breaksR1() {
        String told = HELD.replace("welcome 0", "welcome 0 others") + "400 close 0 1001 member\n";

        assertThat(brokenIn(told + BACK.replace("open 1", "open 1 b") + RENEWED_THERE + RELEASED_LATER))
                .isEmpty();
        assertThat(brokenIn(told + BACK + RENEWED_THERE + RELEASED_LATER)).containsExactly(Rule.R1);
    }

    @Test
    void leaseNotRenewedOverTheNextSocket_breaksR2() {
        assertThat(brokenIn(HELD + "400 close 0 1006 member\n" + BACK + RELEASED_LATER))
                .containsExactly(Rule.R2);
    }

    @Test
    void loyaltyToASilentMember_breaksR3() {
        assertThat(brokenIn(CONNECTED + """
                5 ask 0 2 lock.acquire leaseId=a ttl=1500 wait=1000
                6 silence 0
                7000 open 1
                7001 ask 1 1 auth token=conform
                7002 ok 1 1
                7002 welcome 1
                7005 ask 1 2 lock.acquire leaseId=a ttl=1500 wait=1
                7006 ok 1 2 token=7 ttl=1500 waited=0
                7010 report held 7
                7100 report released
                7101 ask 1 3 lock.release leaseId=a token=7
                7102 ok 1 3
                8010 close 0 4000 client
                8020 close 1 1000 client
                """)).containsExactly(Rule.R3);
    }

    @Test
    void forgottenWatch_breaksR4() {
        assertThat(brokenIn(HELD + """
                20 ask 0 3 watch.start topics=lock:jobs
                21 ok 0 3
                400 close 0 1006 member
                """ + BACK + RENEWED_THERE + RELEASED_LATER)).containsExactly(Rule.R4);
    }

    @Test
    void watchThatIsNotReadAgain_breaksR5() {
        String watching = HELD + """
                20 ask 0 3 watch.start topics=lock:jobs
                21 ok 0 3
                """ + RELEASED.replace("905 close 0 1000 client\n", "");
        String closed = "7000 close 0 1000 client";

        assertThat(brokenIn(watching + closed)).containsExactly(Rule.R5);
        assertThat(brokenIn(watching + "5500 ask 0 4 lock.get lock=jobs\n5501 ok 0 4\n" + closed))
                .containsExactly(Rule.R5);
        assertThat(brokenIn(watching + "5000 ask 0 4 lock.get lock=other\n5001 ok 0 4\n" + closed))
                .containsExactly(Rule.R5);
        for (String right :
                Set.of("watch.start topics=lock:jobs", "lock.get lock=jobs", "watch.stop topics=lock:jobs")) {
            assertThat(brokenIn(watching + "5000 ask 0 4 " + right + "\n5001 ok 0 4\n" + closed))
                    .as(right)
                    .isEmpty();
        }
    }
}
