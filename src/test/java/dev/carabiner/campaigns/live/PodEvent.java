package dev.carabiner.campaigns.live;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * A line of a pod's output. Its times are {@link System#nanoTime}, which Linux shares among processes.
 *
 * @param dueNanos when the call was due, before any failed attempts
 */
record PodEvent(Kind kind, long dueNanos, long nanos, String value) {
    static final String PREFIX = "event ";

    enum Kind {
        /** The pod has got the common lock. */
        GRANTED,
        /** The pod is about to release the common lock. */
        RELEASING,
        /** The pod has got a lock that nobody else wants. */
        GRANTED_FREE,
        /** The pod has incremented the counter to the value. */
        COUNTED,
        /** The pod has got a reply from each entity. */
        SERVED,
        /** The pod has put as many entries of its own into the shared map as the value says. */
        STORED,
        /** The pod has rewritten some of its entries, and then found as many in the map as the value says. */
        FOUND,
        /** The pod's Hazelcast now lists the addresses in the value, with commas between them. */
        VIEW
    }

    static PodEvent parse(String line) {
        String[] words = line.split(" ", -1);
        return new PodEvent(Kind.valueOf(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]), words[5]);
    }

    /** Prints an event that happens now. The time of day only helps people to find it in the logs. */
    static void print(Kind kind, long dueNanos, String value) {
        long nanos = System.nanoTime();
        System.out.println(PREFIX + LocalTime.now(ZoneId.systemDefault()) + " " + kind + " " + dueNanos + " " + nanos
                + " " + value);
    }

    long count() {
        return Long.parseLong(value);
    }

    Set<String> members() {
        return Set.copyOf(List.of(value.split(",", -1)));
    }
}
