package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import dev.carabiner.internal.tools.conform.judge.Entry.EventSent;
import dev.carabiner.internal.tools.conform.judge.Entry.Malformed;
import dev.carabiner.internal.tools.conform.judge.Entry.Opened;
import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The rules for messages (C1, C2) and for the beginning of a socket (A1). */
final class RequestRules {
    private static final Set<String> KNOWN_EVENTS =
            Set.of("hello", "welcome", "ping", "lock.lost", "lock.changed", "members.changed", "ring.changed");
    /** A client that does not bear an unknown event ends the socket within this time. */
    private static final long SHOCK = 500;

    private static final long AUTH_TIMEOUT = 10_000;

    private RequestRules() {}

    static void judge(Transcript transcript, Findings findings) {
        List<JudgedRequest> requests = transcript.requests();
        transcript
                .all(Malformed.class)
                .forEach(one -> findings.check(Rule.C1, false, () -> "the client sent " + one.reason()));
        for (int i = 0; i < requests.size(); i++) {
            judgeId(requests.get(i), requests.subList(0, i), transcript, findings);
            judgeForm(requests.get(i), findings);
        }
        transcript.all(EventSent.class).stream()
                .filter(one -> !KNOWN_EVENTS.contains(one.event()))
                .forEach(one -> judgeComposure(one, transcript, findings));
        transcript.all(Opened.class).stream()
                .filter(one -> one.credential().isEmpty())
                .forEach(one -> judgeBeginning(one, transcript, findings));
    }

    private static void judgeId(
            JudgedRequest request, List<JudgedRequest> earlier, Transcript transcript, Findings findings) {
        Optional<JudgedRequest> twin = earlier.stream()
                .filter(one -> one.socket() == request.socket()
                        && one.asked().id().equals(request.asked().id())
                        && transcript.isOpen(one.asked(), request.asked()))
                .findFirst();
        findings.check(
                Rule.C1,
                twin.isEmpty(),
                () -> request + " had the id " + request.asked().id() + " of the unanswered " + twin.orElseThrow()
                        + " (expected: another id)");
    }

    /** Clients without the event {@code welcome} may find the longest wait by trying. */
    private static void judgeForm(JudgedRequest request, Findings findings) {
        Map<String, Object> error =
                request.response().map(Entry.Answered::result).orElse(Map.of());
        if (request.failedWith("bad_request") && !"wait".equals(error.get("field"))) {
            findings.check(Rule.C2, false, () -> "the member refused " + request + ": " + error.get("message"));
        }
    }

    private static void judgeComposure(EventSent unknown, Transcript transcript, Findings findings) {
        Optional<Closed> closing = transcript
                .closing(unknown.socket())
                .filter(end -> end.by() == Entry.Side.CLIENT && end.at() >= unknown.at())
                .filter(end -> end.at() < unknown.at() + SHOCK)
                .filter(end -> transcript
                        .reportAfter(0, Report.RELEASED, Report.LOST, Report.FAILED)
                        .filter(last -> last.at() <= end.at())
                        .isEmpty());
        findings.check(
                Rule.C2,
                closing.isEmpty(),
                () -> "the client closed the socket " + (closing.orElseThrow().at() - unknown.at())
                        + " ms after the unknown event " + unknown.event() + " (expected: it ignores the event)");
    }

    private static void judgeBeginning(Opened opened, Transcript transcript, Findings findings) {
        Optional<JudgedRequest> first = transcript.requests().stream()
                .filter(one -> one.socket() == opened.socket() && !one.op().equals("ping"))
                .findFirst();
        long end = transcript.closing(opened.socket()).map(Closed::at).orElse(transcript.over());
        if (first.isPresent() || end - opened.at() >= AUTH_TIMEOUT) {
            findings.check(
                    Rule.A1,
                    first.filter(one -> one.op().equals("auth") && one.at() < opened.at() + AUTH_TIMEOUT)
                            .isPresent(),
                    () -> "the first request over the socket of " + seconds(opened.at()) + " was "
                            + first.map(JudgedRequest::toString).orElse("missing") + " (expected: auth, within 10 s)");
        }
    }
}
