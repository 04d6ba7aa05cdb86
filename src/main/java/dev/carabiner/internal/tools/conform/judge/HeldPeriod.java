package dev.carabiner.internal.tools.conform.judge;

import dev.carabiner.internal.tools.conform.judge.Entry.Answered;
import dev.carabiner.internal.tools.conform.judge.Entry.EventSent;
import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time in which a client relied on one lease, according to its reports.
 *
 * @param stop the report that it is lost or released; empty if there was none
 * @param terms what the client was told about its time, in the order of {@code known}
 */
record HeldPeriod(Reported start, JudgedRequest grant, Optional<Reported> stop, List<Term> terms) {
    /**
     * A time to live that the member has granted.
     *
     * @param from when the member began to count, which is never before the request was sent
     * @param known when the member said so
     */
    record Term(long from, long known, long ttl) {
        long end() {
            return from + ttl;
        }
    }

    /** All leases on which the client relied, except those with a token that was never granted. */
    static List<HeldPeriod> in(Transcript transcript) {
        List<HeldPeriod> periods = new ArrayList<>();
        for (Reported start : transcript.all(Reported.class)) {
            if (start.what() == Report.HELD) {
                transcript.requests("lock.acquire").stream()
                        .filter(one -> one.succeeded() && one.result("token") == start.token())
                        .findFirst()
                        .ifPresent(grant -> periods.add(new HeldPeriod(
                                start,
                                grant,
                                transcript.reportAfter(start.at(), Report.LOST, Report.RELEASED),
                                terms(transcript, grant))));
            }
        }
        return periods;
    }

    private static List<Term> terms(Transcript transcript, JudgedRequest grant) {
        return transcript.requests("lock.acquire", "lock.renew").stream()
                .filter(one -> one.isFor(grant.leaseId()) && one.succeeded())
                .map(one -> new Term(one.at() + one.result("waited"), knownAt(one), one.result("ttl")))
                .sorted(Comparator.comparingLong(Term::known))
                .toList();
    }

    private static long knownAt(JudgedRequest request) {
        return request.response().map(Answered::at).orElseThrow();
    }

    String leaseId() {
        return grant.leaseId();
    }

    long ttl() {
        return grant.result("ttl");
    }

    /** The latest term that the client knew of at this time. */
    Term termAt(long time) {
        return terms.stream()
                .filter(term -> term.known() <= time)
                .max(Comparator.comparingLong(Term::end))
                .orElse(terms.get(0));
    }

    /** The term at whose end the client had to stop, because none was granted in time after it. */
    Term lastTerm() {
        Term last = termAt(start.at());
        for (Term next = termAt(last.end()); next.end() > last.end(); next = termAt(last.end())) {
            last = next;
        }
        return last;
    }

    /** When the member first told the client that this lease is lost. */
    Optional<Long> loss(Transcript transcript) {
        Stream<Long> events =
                transcript.all(EventSent.class).stream().filter(this::isLoss).map(EventSent::at);
        Stream<Long> responses = transcript.requests("lock.renew").stream()
                .filter(one -> one.isFor(leaseId()) && one.failedWith("lost"))
                .map(HeldPeriod::knownAt);
        return Stream.concat(events, responses).min(Comparator.naturalOrder());
    }

    boolean isLoss(EventSent event) {
        return event.event().equals("lock.lost")
                && leaseId().equals(event.content().get("leaseId"))
                && JudgedRequest.numberIn(event.content(), "token") == start.token();
    }

    boolean includes(long time) {
        return start.at() <= time && stop.map(one -> one.at() > time).orElse(true);
    }
}
