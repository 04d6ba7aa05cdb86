package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.internal.values.LeaseKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far a set got.
 *
 * @param names in the order of their UTF-8 bytes
 * @param waits for each lease that the set had as it went on to the next name, the time until the
 *     set was whole or began to give up
 */
record SetProgress(Demand demand, List<String> names, List<Work> waits) {
    static List<SetProgress> all(LockHistory history) {
        return history.demands().stream()
                .filter(Demand::isSet)
                .map(SetProgress::of)
                .toList();
    }

    private static SetProgress of(Demand set) {
        List<String> names = set.names.stream()
                .sorted(Comparator.comparing(name -> name.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned))
                .toList();
        List<Work> waits = new ArrayList<>();
        for (int i = 1; i < names.size(); i++) {
            String taken = names.get(i - 1);
            acquires(set, names.get(i))
                    .findFirst()
                    .flatMap(next -> waitWith(set, taken, next))
                    .ifPresent(waits::add);
        }
        return new SetProgress(set, names, waits);
    }

    private static Optional<Work> waitWith(Demand set, String taken, Call next) {
        // The holder uses the last lease id that it drew for a name.
        Optional<LeaseKey> key = acquires(set, taken).map(call -> call.key).reduce((earlier, later) -> later);
        return set.grants()
                .filter(call -> key.equals(Optional.of(call.key)) && call.receivedNanos.orElseThrow() <= next.sentNanos)
                .min(Comparator.comparingLong(call -> call.receivedNanos.orElseThrow()))
                .map(grant -> {
                    Work wait = new Work(set, grant, next.sentNanos);
                    wait.endedNanos = set.calls.stream()
                            .filter(call -> call.id > next.id
                                    && (call.kind == Call.Kind.RELEASE || call.kind == Call.Kind.CANCEL))
                            .mapToLong(call -> call.sentNanos)
                            .reduce(answeredNanos(set), Math::min);
                    return wait;
                });
    }

    static Stream<Call> acquires(Demand set, String name) {
        return set.calls.stream()
                .filter(call -> call.kind == Call.Kind.ACQUIRE
                        && call.key.lock().value().equals(name));
    }

    /** When the application had the set, or knew that it would not. */
    static long answeredNanos(Demand set) {
        return set.works.stream().mapToLong(work -> work.beganNanos).reduce(set.emptyHandedNanos, Math::min);
    }

    /** When the holder first heard that the last name was granted. */
    long lastGrantNanos() {
        return acquires(demand, names.get(names.size() - 1))
                .filter(call -> call.heard(Outcome.OK))
                .mapToLong(call -> call.receivedNanos.orElseThrow())
                .reduce(NEVER, Math::min);
    }
}
