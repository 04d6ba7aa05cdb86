package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.EventSent;
import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for taking a lock (L1 to L4). */
final class AcquireRules {
    private static final String WAIT = "wait";
    /** A client may split the rest of a wait, but hardly into parts shorter than this. */
    private static final long SHORTEST_PART = 1_000;

    private final Transcript transcript;
    private final Findings findings;
    private final List<JudgedRequest> all;
    private final List<JudgedRequest> acquires;

    private AcquireRules(Transcript transcript, Findings findings) {
        this.transcript = transcript;
        this.findings = findings;
        this.all = transcript.requests();
        this.acquires = transcript.requests("lock.acquire").stream()
                .filter(one -> !one.failedWith("bad_request"))
                .toList();
    }

    static void judge(Transcript transcript, Findings findings) {
        AcquireRules rules = new AcquireRules(transcript, findings);
        for (JudgedRequest acquire : rules.acquires) {
            rules.judgeLeaseId(acquire);
            rules.judgeRepeat(acquire);
            rules.judgeIndeterminate(acquire);
            rules.judgeUnusedGrant(acquire);
        }
        rules.judgeEarlyEnd();
    }

    private void judgeLeaseId(JudgedRequest acquire) {
        String id = acquire.leaseId();
        Optional<Long> ended = endOf(id).filter(end -> end + TOLERANCE < acquire.at());
        boolean spent = transcript.spent().contains(id);
        findings.check(
                Rule.L1,
                !id.isEmpty() && !spent && ended.isEmpty(),
                () -> acquire
                        + (id.isEmpty()
                                ? " had no lease id"
                                : " had the lease id " + id + " of "
                                        + (spent ? "an earlier task" : "a lease or wait that had ended"))
                        + " (expected: a new random one)");
    }

    /** When the lease or the wait under this id was over, and the client knew. */
    private Optional<Long> endOf(String leaseId) {
        Optional<Long> answered = all.stream()
                .filter(one -> one.isFor(leaseId) && isEnd(one))
                .map(one -> one.response().orElseThrow().at())
                .filter(at -> acquires.stream().noneMatch(one -> one.isFor(leaseId) && one.isOpenAt(at)))
                .findFirst();
        return answered.or(() -> transcript
                .first(
                        EventSent.class,
                        one -> one.event().equals("lock.lost")
                                && leaseId.equals(one.content().get("leaseId"))
                                && isNewest(leaseId, JudgedRequest.numberIn(one.content(), "token")))
                .map(EventSent::at));
    }

    private boolean isNewest(String leaseId, long token) {
        return acquires.stream().anyMatch(one -> one.isFor(leaseId) && one.result("token") == token);
    }

    private static boolean isEnd(JudgedRequest request) {
        return switch (request.op()) {
            case "lock.acquire" -> request.failedWith("timeout", "lost");
            case "lock.release", "lock.cancel" -> request.succeeded() || request.failedWith("lost");
            default -> false;
        };
    }

    private void judgeRepeat(JudgedRequest acquire) {
        JudgedRequest first = acquires.stream()
                .filter(one -> one.isFor(acquire.leaseId()))
                .findFirst()
                .orElse(acquire);
        if (first.equals(acquire) || acquire.leaseId().isEmpty()) {
            return;
        }
        findings.check(
                Rule.L2,
                withoutWait(first).equals(withoutWait(acquire)),
                () -> acquire + " had the arguments " + withoutWait(acquire)
                        + " (expected: those of the first request, " + withoutWait(first) + ")");
        if (first.number(WAIT) > 0) {
            long rest = acquires.get(0).at() + transcript.task().maxWait() - acquire.at();
            long wait = acquire.number(WAIT);
            findings.check(
                    Rule.L3,
                    wait >= 1
                            && wait <= Math.max(1, rest + TOLERANCE)
                            && wait >= Math.min(rest, SHORTEST_PART) - TOLERANCE,
                    () -> acquire + " had the wait " + wait + " (expected: the rest, " + Math.max(1, rest)
                            + ", and at least 1)");
        }
    }

    private static Map<String, Object> withoutWait(JudgedRequest acquire) {
        Map<String, Object> args = new HashMap<>(acquire.args());
        args.remove(WAIT);
        return args;
    }

    private void judgeIndeterminate(JudgedRequest acquire) {
        Optional<Long> since = acquire.unknownSince(transcript.over());
        boolean followed = all.stream().anyMatch(one -> one.at() > acquire.at() && one.isFor(acquire.leaseId()));
        if (since.isEmpty() || (!followed && transcript.endsWithSocket(acquire))) {
            return;
        }
        Rule rule = gaveUp() ? Rule.L4 : Rule.L2;
        findings.check(
                rule,
                followed,
                () -> "the outcome of " + acquire + " was unknown from " + seconds(since.get()) + " on (expected: "
                        + (rule == Rule.L4 ? "lock.cancel" : "the same request again, or lock.cancel") + ")");
    }

    private boolean gaveUp() {
        return transcript.task().close().isPresent()
                || transcript.reportAfter(0, Report.FAILED).isPresent();
    }

    /** A grant that the program never heard of must be given back. */
    private void judgeUnusedGrant(JudgedRequest acquire) {
        long token = acquire.result("token");
        if (!acquire.succeeded()
                || transcript.first(Reported.class, one -> one.token() == token).isPresent()) {
            return;
        }
        long granted = acquire.at() + acquire.result("waited");
        boolean ended = all.stream()
                .filter(one -> one.isFor(acquire.leaseId()) && one.response().isPresent())
                .filter(one -> one.response().orElseThrow().at() >= granted)
                .anyMatch(one -> isEnd(one) || one.failedWith("lost"));
        findings.check(
                Rule.L4,
                ended || transcript.endsWithSocket(acquire),
                () -> "the grant that answered " + acquire
                        + " was neither used nor released (expected: lock.release or lock.cancel)");
    }

    private void judgeEarlyEnd() {
        if (acquires.isEmpty() || transcript.task().close().isPresent()) {
            return;
        }
        long end = acquires.get(0).at() + transcript.task().maxWait();
        boolean refused = all.stream().anyMatch(one -> one.failedWith("unauthenticated", "forbidden"));
        transcript
                .reportAfter(0, Report.FAILED)
                .filter(report ->
                        !refused && transcript.reportAfter(0, Report.HELD).isEmpty())
                .ifPresent(report -> findings.check(
                        Rule.L3,
                        report.at() + TOLERANCE >= end,
                        () -> "the client gave up at " + seconds(report.at()) + " (expected: it waits until "
                                + seconds(end) + ")"));
    }
}
