package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;

import java.util.List;
import java.util.Optional;

/** The rule for releases and cancels (L5). */
final class EndingRules {
    private EndingRules() {}

    static void judge(Transcript transcript, Findings findings) {
        List<JudgedRequest> endings = transcript.requests("lock.release", "lock.cancel");
        for (JudgedRequest ending : endings) {
            Optional<Long> since = ending.failedWith("too_many")
                    ? ending.response().map(Entry.Answered::at)
                    : ending.unknownSince(transcript.over());
            List<JudgedRequest> same =
                    endings.stream().filter(one -> one.isFor(ending.leaseId())).toList();
            long leaseEnd = same.get(0).at() + transcript.task().ttl();
            if (since.isPresent() && since.get() + TOLERANCE < leaseEnd) {
                findings.check(
                        Rule.L5,
                        same.stream().anyMatch(one -> one.at() > ending.at()) || endsWithSocket(transcript, ending),
                        () -> ending + " was "
                                + ending.response()
                                        .map(one -> "answered " + one.error())
                                        .orElse("not answered")
                                + " (expected: the same request again)");
            }
        }
    }

    private static boolean endsWithSocket(Transcript transcript, JudgedRequest ending) {
        return transcript.requests("lock.acquire").stream()
                .anyMatch(one -> one.isFor(ending.leaseId()) && transcript.endsWithSocket(one));
    }
}
