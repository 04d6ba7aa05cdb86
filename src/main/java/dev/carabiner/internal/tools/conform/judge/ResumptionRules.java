package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import dev.carabiner.internal.tools.conform.judge.Entry.Welcomed;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rules for what a client sends first over its next socket (R2, R4). */
final class ResumptionRules {
    private final Transcript transcript;
    private final Findings findings;
    private final List<JudgedRequest> requests;
    private final List<HeldPeriod> periods;

    private ResumptionRules(Transcript transcript, Findings findings) {
        this.transcript = transcript;
        this.findings = findings;
        this.requests = transcript.requests();
        this.periods = HeldPeriod.in(transcript);
    }

    static void judge(Transcript transcript, Findings findings) {
        ResumptionRules rules = new ResumptionRules(transcript, findings);
        transcript.all(Welcomed.class).stream().skip(1).forEach(rules::judge);
    }

    private void judge(Welcomed next) {
        long due = next.at() + TOLERANCE;
        if (due > transcript.over() || isEndedBy(next, due)) {
            return;
        }
        for (HeldPeriod period : periods) {
            if (period.includes(next.at()) && period.stop().map(Reported::at).orElse(due) >= due) {
                findings.check(
                        Rule.R2,
                        isRepeated(next, "lock.renew", "leaseId", period.leaseId()),
                        () -> "the client did not renew its lease over the socket of " + seconds(next.at())
                                + " (expected: at once)");
            }
        }
        for (JudgedRequest open : requests) {
            if (open.socket() < next.socket()
                    && open.at() < next.at()
                    && open.response().isEmpty()) {
                judgeOpen(open, next);
            }
        }
        requests.stream()
                .filter(one -> one.op().equals("watch.start") && one.succeeded() && one.socket() < next.socket())
                .filter(one -> one.at() < next.at() && !isStopped(one, next))
                .forEach(watch -> findings.check(
                        Rule.R4,
                        isRepeated(next, "watch.start", "topics", watch.args().get("topics")),
                        () -> "the client did not watch " + watch.args().get("topics") + " again over the socket of "
                                + seconds(next.at()) + " (expected: watch.start)"));
    }

    private boolean isEndedBy(Welcomed next, long due) {
        return transcript.closing(next.socket()).filter(end -> end.at() < due).isPresent();
    }

    private void judgeOpen(JudgedRequest open, Welcomed next) {
        boolean isGone = requests.stream()
                .anyMatch(one -> one.isFor(open.leaseId())
                        && one.at() > open.at()
                        && one.response().isPresent()
                        && one.response().get().at() <= next.at());
        if (open.op().equals("lock.acquire") && !isGone) {
            findings.check(
                    Rule.R2,
                    isRepeated(next, "lock.acquire", "leaseId", open.leaseId())
                            || isRepeated(next, "lock.cancel", "leaseId", open.leaseId()),
                    () -> "the client did not retry the unanswered " + open + " over the socket of "
                            + seconds(next.at()) + " (expected: at once)");
        }
    }

    private boolean isStopped(JudgedRequest watch, Welcomed next) {
        return requests.stream()
                .anyMatch(one -> one.op().equals("watch.stop") && one.at() > watch.at() && one.at() < next.at());
    }

    private boolean isRepeated(Welcomed next, String op, String argument, @Nullable Object value) {
        return requests.stream()
                .anyMatch(one -> one.socket() == next.socket()
                        && one.op().equals(op)
                        && one.at() <= next.at() + TOLERANCE
                        && Objects.equals(one.args().get(argument), value));
    }
}
