package dev.carabiner.internal.consensus.state;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Counters that start at 0. Each result is kept until the member that asked has heard it, so an
 * operation that was sent twice counts once.
 */
public final class Counters {
    /** The most counters of one cluster. */
    public static final int MAX = 10_000;

    private final TreeMap<String, Long> values = new TreeMap<>();
    private final TreeMap<String, Session> sessions = new TreeMap<>();

    /** The results that a member may still ask for, by the number of the operation. */
    private record Session(long open, TreeMap<Long, Long> results) {
        Session copy() {
            return new Session(open, new TreeMap<>(results));
        }
    }

    /**
     * Carries out an operation, or finds the result of its first copy.
     *
     * @return the value of the counter after the operation; for one with an expected value 1 if the
     *     counter had it, else 0. Empty if there are too many counters, or the member has heard the
     *     result before
     */
    OptionalLong count(Operation.Count operation) {
        Session session = sessions.computeIfAbsent(operation.member(), first -> new Session(0, new TreeMap<>()));
        if (operation.number() < session.open()) {
            return OptionalLong.empty();
        }
        Long before = session.results().get(operation.number());
        if (before != null) {
            return OptionalLong.of(before);
        }
        if (!values.containsKey(operation.counter()) && values.size() >= MAX) {
            return OptionalLong.empty();
        }
        long open = Math.max(session.open(), operation.open());
        session.results().headMap(open).clear();
        long result = change(operation);
        session.results().put(operation.number(), result);
        sessions.put(operation.member(), new Session(open, session.results()));
        return OptionalLong.of(result);
    }

    private long change(Operation.Count operation) {
        long value = values.getOrDefault(operation.counter(), 0L);
        if (operation.expected().isEmpty()) {
            long sum = value + operation.value();
            values.put(operation.counter(), sum);
            return sum;
        }
        boolean equal = operation.expected().getAsLong() == value;
        if (equal) {
            values.put(operation.counter(), operation.value());
        }
        return equal ? 1 : 0;
    }

    void forget(String member) {
        sessions.remove(member);
    }

    /** Returns the members for which results are kept. */
    Collection<String> members() {
        return List.copyOf(sessions.keySet());
    }

    Counters copy() {
        Counters copy = new Counters();
        copy.values.putAll(values);
        sessions.forEach((member, session) -> copy.sessions.put(member, session.copy()));
        return copy;
    }

    void write(BinaryWriter out) {
        out.list(values.entrySet(), (to, each) -> to.text(each.getKey()).number(each.getValue()));
        out.list(sessions.entrySet(), (to, each) -> {
            to.text(each.getKey()).number(each.getValue().open());
            to.list(each.getValue().results().entrySet(), (on, result) -> on.number(result.getKey())
                    .number(result.getValue()));
        });
    }

    static Counters read(BinaryReader in) {
        Counters counters = new Counters();
        in.list(from -> Map.entry(from.text(), from.number()))
                .forEach(each -> counters.values.put(each.getKey(), each.getValue()));
        in.list(Counters::session).forEach(each -> counters.sessions.put(each.getKey(), each.getValue()));
        return counters;
    }

    private static Map.Entry<String, Session> session(BinaryReader in) {
        String member = in.text();
        Session session = new Session(in.number(), new TreeMap<>());
        in.list(from -> Map.entry(from.number(), from.number()))
                .forEach(result -> session.results().put(result.getKey(), result.getValue()));
        return Map.entry(member, session);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Counters that && values.equals(that.values) && sessions.equals(that.sessions);
    }

    @Override
    public int hashCode() {
        return values.hashCode() + sessions.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
