package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import dev.carabiner.internal.tools.conform.judge.Entry.Opened;
import dev.carabiner.internal.tools.conform.judge.Entry.Rejected;
import dev.carabiner.internal.tools.conform.judge.Entry.Silenced;
import dev.carabiner.internal.tools.conform.judge.Entry.Welcomed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for the way from one socket to the next (R1, R3). {@link ResumptionRules} has the rest.
 */
final class SocketRules {
    private static final long RECONNECT = 100;
    /** With doubled pauses, a client needs some ten seconds for as many tries. */
    private static final int STORM = 10;

    private static final long STORM_PERIOD = 1_000;
    /** Two seconds until the ping, two for its response, and some for clients that check twice. */
    private static final long SILENCE = 5_500;
    /** Less than the second that the page asks for, because timers differ. */
    private static final long OVERLAP = 700;

    private final Transcript transcript;
    private final Findings findings;
    private final List<HeldPeriod> periods;
    private final List<Try> tries;

    /** An attempt to connect to a member. */
    private record Try(long at, String member) {}

    private SocketRules(Transcript transcript, Findings findings) {
        this.transcript = transcript;
        this.findings = findings;
        this.periods = HeldPeriod.in(transcript);
        this.tries = Stream.concat(
                        transcript.all(Opened.class).stream().map(one -> new Try(one.at(), one.member())),
                        transcript.all(Rejected.class).stream().map(one -> new Try(one.at(), one.member())))
                .sorted(Comparator.comparingLong(Try::at))
                .toList();
    }

    static void judge(Transcript transcript, Findings findings) {
        SocketRules rules = new SocketRules(transcript, findings);
        transcript.all(Closed.class).forEach(rules::judgeReturn);
        rules.judgePauses();
        transcript.all(Silenced.class).forEach(rules::judgeSilence);
        ResumptionRules.judge(transcript, findings);
    }

    private void judgeReturn(Closed end) {
        Optional<Welcomed> welcome = transcript.first(Welcomed.class, one -> one.socket() == end.socket());
        if (end.by() == Entry.Side.CLIENT
                || end.code() == Closed.UNAUTHENTICATED
                || welcome.isEmpty()
                || !isBusyAt(end.at())) {
            return;
        }
        Optional<Try> next = tries.stream().filter(one -> one.at() >= end.at()).findFirst();
        findings.check(
                Rule.R1,
                next.filter(one -> one.at() <= end.at() + RECONNECT + TOLERANCE).isPresent(),
                () -> "the socket ended at " + seconds(end.at()) + " with " + end.code() + "; the client "
                        + next.map(one -> "connected " + (one.at() - end.at()) + " ms later")
                                .orElse("did not connect again")
                        + " (expected: within " + RECONNECT + " ms)");
        if (next.isPresent() && welcome.get().namesOtherMembers()) {
            String left = transcript
                    .first(Opened.class, one -> one.socket() == end.socket())
                    .map(Opened::member)
                    .orElseThrow();
            findings.check(
                    Rule.R1,
                    !next.get().member().equals(left),
                    () -> "the client came back to " + left + ", which had ended the socket with " + end.code()
                            + " (expected: the other member, of which welcome has told)");
        }
    }

    /** Whether the client had a lease then, or a request in flight. */
    private boolean isBusyAt(long time) {
        return periods.stream().anyMatch(period -> period.includes(time))
                || transcript.requests("lock.acquire", "lock.release").stream().anyMatch(one -> one.isOpenAt(time));
    }

    private void judgePauses() {
        for (int i = STORM; i < tries.size(); i++) {
            long period = tries.get(i).at() - tries.get(i - STORM).at();
            if (period < STORM_PERIOD) {
                findings.check(
                        Rule.R1,
                        false,
                        () -> "the client tried to connect " + (STORM + 1) + " times in " + period
                                + " ms (expected: pauses that double up to 5 s)");
                return;
            }
        }
    }

    private void judgeSilence(Silenced silence) {
        Optional<Opened> next = transcript.first(Opened.class, one -> one.at() > silence.at());
        findings.check(
                Rule.R3,
                next.filter(one -> one.at() <= silence.at() + SILENCE).isPresent(),
                () -> "the member fell silent at " + seconds(silence.at()) + "; the client "
                        + next.map(one -> "connected again at " + seconds(one.at()))
                                .orElse("stayed")
                        + " (expected: a ping after 2 s, and another socket 2 s later)");
        Optional<Closed> end = transcript.closing(silence.socket()).filter(one -> one.by() == Entry.Side.CLIENT);
        if (next.isPresent() && end.isPresent()) {
            boolean isEarly = end.get().at() < next.get().at() + OVERLAP;
            boolean isOrderly = end.get().code() == 1000 || end.get().code() == 1001;
            findings.check(
                    Rule.R3,
                    !isEarly && !isOrderly,
                    () -> "the client closed the silent socket with "
                            + end.get().code() + ", "
                            + (end.get().at() - next.get().at())
                            + " ms after it had opened the next one (expected: with 4000, a second after)");
        }
    }
}
