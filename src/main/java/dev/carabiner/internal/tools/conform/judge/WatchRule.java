package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.TOLERANCE;
import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Answered;
import dev.carabiner.internal.tools.conform.judge.Entry.Silenced;
import java.util.List;

/** The rule that a client reads a watched lock again, because events can be lost (R5). */
final class WatchRule {
    private static final long READ_INTERVAL_MILLIS = 5_000;

    private WatchRule() {}

    static void judge(Transcript transcript, Findings findings) {
        String lock = transcript.task().lock();
        List<JudgedRequest> reads = transcript.requests("watch.start", "lock.get").stream()
                .filter(request -> names(request, lock))
                .toList();
        for (JudgedRequest read : reads) {
            long due = read.response().map(Answered::at).orElse(read.at()) + READ_INTERVAL_MILLIS + TOLERANCE;
            if (read.succeeded() && isWatchedUntil(transcript, read, due)) {
                findings.check(
                        Rule.R5,
                        reads.stream().anyMatch(next -> next.at() > read.at() && next.at() <= due),
                        () -> "the client did not read the watched lock again after " + read
                                + " (expected: watch.start or lock.get within " + seconds(READ_INTERVAL_MILLIS) + ")");
            }
        }
    }

    /** Whether the socket of the read watched the lock from then until this time, and was served. */
    private static boolean isWatchedUntil(Transcript transcript, JudgedRequest read, long time) {
        List<JudgedRequest> own = transcript.requests("watch.start", "watch.stop").stream()
                .filter(request -> request.socket() == read.socket()
                        && names(request, transcript.task().lock()))
                .toList();
        return time <= read.closed().orElse(transcript.over())
                && transcript.all(Silenced.class).stream().noneMatch(silence -> silence.socket() == read.socket())
                && own.stream().anyMatch(request -> request.succeeded() && request.at() <= read.at())
                && own.stream().noneMatch(request -> request.op().equals("watch.stop") && request.at() <= time);
    }

    private static boolean names(JudgedRequest request, String lock) {
        return lock.equals(request.args().get("lock"))
                || (request.args().get("topics") instanceof List<?> topics && topics.contains("lock:" + lock));
    }
}
