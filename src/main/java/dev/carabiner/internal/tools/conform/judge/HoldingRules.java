package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import dev.carabiner.internal.tools.conform.judge.Entry.EventSent;
import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import dev.carabiner.internal.tools.conform.judge.HeldPeriod.Term;
import java.util.List;
import java.util.Optional;

/** The rules for the end of a lease (H1, H2, H4), and for its token (H6). */
final class HoldingRules {
    /** A response that took longer than this shows from where the client counts. */
    private static final long LATE = 2 * TOLERANCE;

    private final Transcript transcript;
    private final Findings findings;

    private HoldingRules(Transcript transcript, Findings findings) {
        this.transcript = transcript;
        this.findings = findings;
    }

    static void judge(Transcript transcript, Findings findings) {
        HoldingRules rules = new HoldingRules(transcript, findings);
        List<HeldPeriod> periods = HeldPeriod.in(transcript);
        rules.judgeTokens(periods);
        for (HeldPeriod period : periods) {
            rules.judgeBeginning(period);
            if (PauseRule.judge(transcript, period, findings)) {
                continue; // A paused client can neither renew a lease nor stop in time.
            }
            Optional<Long> loss =
                    period.loss(transcript).filter(at -> at >= period.start().at());
            if (loss.isPresent() && period.includes(loss.get())) {
                rules.judgeLoss(period, loss.get());
            } else {
                rules.judgeOver(period);
            }
            rules.judgeAfterwards(period);
            RenewalRules.judge(transcript, period, findings);
        }
    }

    private void judgeTokens(List<HeldPeriod> periods) {
        for (Reported held : transcript.all(Reported.class)) {
            if (held.what() == Report.HELD) {
                findings.check(
                        Rule.H6,
                        periods.stream().anyMatch(period -> period.start().equals(held)),
                        () -> "the client reported the token " + held.token()
                                + " (expected: the token in the response to its acquire)");
            }
        }
    }

    private void judgeBeginning(HeldPeriod period) {
        Term term = period.termAt(period.start().at());
        Term granted = period.terms().get(0);
        long left = term.end() - period.start().at();
        if (period.grant().result("waited") > 0 && granted.known() - granted.from() > period.ttl() / 2) {
            findings.check(
                    Rule.H2,
                    left >= period.ttl() / 2 - TOLERANCE / 2,
                    () -> "the client relied on a lease with " + left + " of " + period.ttl()
                            + " ms left (expected: it renews the lease first)");
        }
    }

    private void judgeLoss(HeldPeriod period, long loss) {
        findings.check(
                Rule.H4,
                stopOf(period) <= loss + TOLERANCE,
                () -> "the member said at " + seconds(loss) + " that the lease was lost; the client "
                        + heldUntil(period) + " (expected: it stops at once)");
    }

    /** The client must stop when its lease is over, and not long before. */
    private void judgeOver(HeldPeriod period) {
        Term last = period.lastTerm();
        long stop = stopOf(period);
        boolean late = last.known() - last.from() > LATE;
        if (stop > last.end() + TOLERANCE) {
            boolean countsFromResponse = late && stop <= last.known() + last.ttl() + TOLERANCE;
            findings.check(
                    countsFromResponse ? Rule.H1 : Rule.H4,
                    false,
                    () -> "the client " + heldUntil(period) + " (expected: it stops by " + seconds(last.end()) + ", "
                            + last.ttl() + " ms after the grant or renewal of " + seconds(last.from()) + ")");
        } else if (isLost(period)) {
            Term known = period.termAt(stop);
            if (known.end() - stop > period.ttl() / 2 && !isRefused(stop)) {
                judgeEarlyStop(period, stop, known);
            } else {
                findings.check(late ? Rule.H1 : Rule.H4, true, String::new);
            }
        } else {
            foreignLosses(period, stop).forEach(event -> findings.check(Rule.H4, true, String::new));
        }
    }

    private void judgeEarlyStop(HeldPeriod period, long stop, Term known) {
        List<EventSent> foreign = foreignLosses(period, stop);
        String reason = foreign.isEmpty()
                ? "a renewal that fails does not end it"
                : "lock.lost named another lease or another token";
        findings.check(
                foreign.isEmpty() ? Rule.H3 : Rule.H4,
                false,
                () -> "the client gave the lease up at " + seconds(stop) + " (expected: it holds the lease until "
                        + seconds(known.end()) + ", for " + reason + ")");
    }

    private List<EventSent> foreignLosses(HeldPeriod period, long until) {
        return transcript.all(EventSent.class).stream()
                .filter(one -> one.event().equals("lock.lost") && !period.isLoss(one))
                .filter(one -> period.includes(one.at()) && one.at() <= until)
                .toList();
    }

    /** A client without another credential cannot go on. */
    private boolean isRefused(long time) {
        return transcript
                .first(Closed.class, one -> one.code() == Closed.UNAUTHENTICATED && one.at() <= time)
                .isPresent();
    }

    private void judgeAfterwards(HeldPeriod period) {
        if (!isLost(period)) {
            return;
        }
        long lost = stopOf(period);
        boolean back = transcript
                .first(
                        Reported.class,
                        one -> one.what() == Report.HELD
                                && one.at() >= lost
                                && one.token() == period.start().token())
                .isPresent();
        boolean renewed = transcript.requests("lock.renew").stream()
                .anyMatch(one -> one.isFor(period.leaseId()) && one.at() > lost + TOLERANCE);
        findings.check(
                Rule.H4,
                !back && !renewed,
                () -> "the client " + (back ? "relied on" : "renewed") + " the lease after it had lost it at "
                        + seconds(lost) + " (expected: a new acquire)");
    }

    private static boolean isLost(HeldPeriod period) {
        return period.stop().filter(one -> one.what() == Report.LOST).isPresent();
    }

    private long stopOf(HeldPeriod period) {
        return period.stop().map(Reported::at).orElse(transcript.over());
    }

    private String heldUntil(HeldPeriod period) {
        return period.stop()
                .map(stop -> "relied on it until " + seconds(stop.at()))
                .orElse("never reported its loss");
    }
}
