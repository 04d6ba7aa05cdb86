package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Answered;
import dev.carabiner.internal.tools.conform.judge.Entry.Asked;
import dev.carabiner.internal.tools.conform.judge.Entry.Opened;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** When to leave a member that has an {@link Impairment}, and how often to probe it (R3). */
final class FailoverRules {
    private static final Set<String> LOCK_REQUESTS =
            Set.of("lock.acquire", "lock.renew", "lock.release", "lock.cancel");

    private static final String PROBE = "cluster.health";
    private static final long PROBE_INTERVAL = 500;
    /** A client whose renewals have no {@code timeout} may repeat one after each fifth of the ttl (H3). */
    private static final int RETRY_LIMIT = 2;

    /** A member that wakes from a pause has no quorum until it has reconnected. */
    private static final int FAILED_PROBE_LIMIT = 3;
    /** Ample for three probes, and less than the 6 s that a member gets if the client does not probe. */
    private static final long NO_QUORUM_TIMEOUT = 4_500;
    /** One second until the probe, three for its response, and one for clients that check twice a second. */
    private static final long STUCK_TIMEOUT = 5_000;

    private final Transcript transcript;
    private final Findings findings;
    private final int socket;

    /** @param socket the client's socket to the impaired member */
    FailoverRules(Transcript transcript, Findings findings, int socket) {
        this.transcript = transcript;
        this.findings = findings;
        this.socket = socket;
    }

    void judge(Impairment impairment) {
        Optional<Asked> renewal = asked("lock.renew").stream().findFirst();
        switch (impairment) {
            case SLOW -> renewal.ifPresent(this::judgePatience);
            case NO_QUORUM -> judgeRefusals();
            case STUCK -> renewal.ifPresent(first -> judgeFailover("was stuck", first.at(), STUCK_TIMEOUT));
        }
        judgeProbes();
    }

    private void judgePatience(Asked renewal) {
        Optional<Asked> moved = transcript.first(Asked.class, one -> isForLock(one) && one.socket() != socket);
        findings.check(
                Rule.R3,
                moved.isEmpty(),
                () -> "the member was slow from " + seconds(renewal.at()) + "; the client left it at "
                        + seconds(moved.orElseThrow().at()) + " (expected: to stay while cluster.health succeeds)");
        long answered = transcript
                .first(
                        Answered.class,
                        one -> one.socket() == socket && one.id().equals(renewal.id()) && one.at() >= renewal.at())
                .map(Answered::at)
                .orElse(transcript.over());
        long retries = asked("lock.renew").stream()
                .skip(1)
                .filter(one -> one.at() < answered)
                .count();
        findings.check(
                Rule.R3,
                retries <= RETRY_LIMIT,
                () -> "the client sent " + retries + " more renewals while the first was late (expected: at most "
                        + RETRY_LIMIT + ")");
    }

    private void judgeRefusals() {
        transcript
                .first(
                        Answered.class,
                        one -> one.socket() == socket && one.error().equals("unavailable"))
                .ifPresent(refusal -> judgeFailover("had no quorum", refusal.at(), NO_QUORUM_TIMEOUT));
        failover().ifPresent(left -> {
            long probes = asked(PROBE).stream().filter(one -> one.at() <= left).count();
            findings.check(
                    Rule.R3,
                    probes >= FAILED_PROBE_LIMIT,
                    () -> "the client failed over at " + seconds(left) + "; probes that had said noQuorum: " + probes
                            + " (expected: " + FAILED_PROBE_LIMIT + ")");
        });
    }

    private void judgeFailover(String condition, long since, long timeout) {
        Optional<Long> left = failover();
        findings.check(
                Rule.R3,
                left.orElse(transcript.over()) <= since + timeout + TOLERANCE,
                () -> "the member " + condition + " from " + seconds(since) + "; the client "
                        + left.map(at -> "failed over at " + seconds(at)).orElse("stayed")
                        + " (expected: at the other member within " + seconds(timeout) + ")");
    }

    /** When the first lock request reached the other member. An idle socket to it is no failover. */
    private Optional<Long> failover() {
        List<Opened> sockets = transcript.all(Opened.class);
        String impaired = sockets.get(socket).member();
        return transcript
                .first(
                        Asked.class,
                        one -> isForLock(one)
                                && !sockets.get(one.socket()).member().equals(impaired))
                .map(Asked::at);
    }

    private void judgeProbes() {
        List<Asked> probes = asked(PROBE);
        if (probes.size() < 2) {
            return;
        }
        long period = probes.get(probes.size() - 1).at() - probes.get(0).at();
        findings.check(
                Rule.R3,
                period + TOLERANCE >= (probes.size() - 1) * PROBE_INTERVAL
                        && IntStream.range(1, probes.size())
                                .noneMatch(i -> transcript.isOpen(probes.get(i - 1), probes.get(i))),
                () -> "the client sent cluster.health " + probes.size() + " times in " + seconds(period)
                        + " (expected: one at a time, at most every " + seconds(PROBE_INTERVAL) + ")");
    }

    private List<Asked> asked(String op) {
        return transcript.all(Asked.class).stream()
                .filter(one -> one.socket() == socket && one.op().equals(op))
                .toList();
    }

    private static boolean isForLock(Asked request) {
        return LOCK_REQUESTS.contains(request.op());
    }
}
