package dev.carabiner.internal.tools.conform.judge;

import dev.carabiner.internal.tools.conform.judge.Entry.Answered;
import dev.carabiner.internal.tools.conform.judge.Entry.Asked;
import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What happened during one task.
 *
 * @param about the rule that a client breaks if it does not come to one of {@code ends}, unless
 *     another broken rule explains that
 * @param ends the last reports that a right client may make; empty if any will do
 * @param spent the lease ids of earlier tasks
 * @param entries in the order of their times
 * @param over when the client asked for the next task; it must be closed by then
 */
public record Transcript(Task task, Rule about, Set<Report> ends, Set<String> spent, List<Entry> entries, long over) {
    public Transcript {
        ends = Set.copyOf(ends);
        spent = Set.copyOf(spent);
        entries = List.copyOf(entries);
    }

    <T extends Entry> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The first entry of this kind that meets the condition, if there is one. */
    <T extends Entry> Optional<T> first(Class<T> kind, Predicate<T> condition) {
        return all(kind).stream().filter(condition).findFirst();
    }

    /** All requests, each with what became of it. */
    List<JudgedRequest> requests() {
        return all(Asked.class).stream().map(this::judged).toList();
    }

    /** The requests for one of these operations. */
    List<JudgedRequest> requests(String... ops) {
        Set<String> wanted = Set.of(ops);
        return requests().stream().filter(one -> wanted.contains(one.op())).toList();
    }

    private JudgedRequest judged(Asked asked) {
        Optional<Answered> response = first(
                Answered.class,
                one -> one.socket() == asked.socket() && one.id().equals(asked.id()) && one.at() >= asked.at());
        return new JudgedRequest(asked, response, closing(asked.socket()).map(Closed::at));
    }

    /**
     * Whether a request was unanswered when a later one came. Times would not tell if both came in
     * one millisecond.
     */
    boolean isOpen(Asked request, Asked later) {
        return entries.subList(entries.indexOf(request), entries.lastIndexOf(later)).stream()
                .noneMatch(entry -> entry instanceof Answered response
                        && response.socket() == request.socket()
                        && response.id().equals(request.id()));
    }

    Optional<Closed> closing(int socket) {
        return first(Closed.class, one -> one.socket() == socket);
    }

    /** The first report of one of these kinds after a time. */
    Optional<Reported> reportAfter(long time, Report... kinds) {
        return first(Reported.class, one -> one.at() >= time && Set.of(kinds).contains(one.what()));
    }

    /** Whether what this acquire asked for has ended with the client's last socket. */
    boolean endsWithSocket(JudgedRequest acquire) {
        return "release".equals(acquire.args().get("onClose")) && isClosedInOrder();
    }

    /**
     * Whether the client closed its last socket in order. The member then cancels its waits, and
     * releases the leases that were to end with the socket.
     */
    private boolean isClosedInOrder() {
        // The socket that opened last: the one before it may close later, with 4000.
        return all(Closed.class).stream()
                .max(Comparator.comparingInt(Closed::socket))
                .filter(Closed::isInOrder)
                .isPresent();
    }
}
