package dev.carabiner.api.ways;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingCall;
import dev.carabiner.Carabiner;
import dev.carabiner.api.ways.Driver.Target;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.opentest4j.TestAbortedException;

/** One caller for each of some ways. It asks them side by side, and notes where they differ from the table. */
final class Callers implements AutoCloseable {
    /** Long on a busy machine, and yet too short for a forgotten lease to expire. */
    private static final Duration CONDITION_TIMEOUT = Duration.ofSeconds(20);

    private final Map<Way, Caller> callers = new EnumMap<>(Way.class);
    private final List<String> differences = new ArrayList<>();
    private final Map<Way, TestAbortedException> skipped = new ConcurrentHashMap<>();

    /** Asks one caller a question. */
    interface Asking {
        Outcome of(Caller caller) throws Exception;
    }

    /** Opens its driver in its first call, so that a failure to connect is the outcome of that call. */
    static final class Caller {
        final Way way;
        private final Target target;
        private final List<Call> calls = new CopyOnWriteArrayList<>();
        private final List<Driver> opened = new ArrayList<>();

        private Caller(Way way, Target target) {
            this.way = way;
            this.target = target;
        }

        String newLock() {
            return way + "-" + UUID.randomUUID();
        }

        Call acquire(Wait wait, String... locks) {
            Call call = new Call(this::driver, List.of(locks), wait);
            calls.add(call);
            return call;
        }

        /** Acquires a new lock, and releases it. */
        Outcome acquireFree(Wait wait) throws Exception {
            try (Call call = acquire(wait, newLock())) {
                return call.outcome();
            }
        }

        /** Returns a call that holds a new lock. */
        Call hold() throws Exception {
            Call call = acquire(Wait.LONG, newLock());
            assertThat(call.outcome()).isEqualTo(Outcome.GRANTED);
            return call;
        }

        synchronized Driver driver() throws Exception {
            if (opened.isEmpty()) {
                opened.add(way.open(target));
            }
            return opened.get(0);
        }

        private synchronized Way close() throws Exception {
            calls.forEach(Call::close);
            for (Driver driver : opened) {
                driver.close();
            }
            return way;
        }
    }

    Callers(Set<Way> ways, Function<Way, Target> targets) {
        ways.forEach(way -> callers.put(way, new Caller(way, targets.apply(way))));
    }

    /** Returns callers of all ways that have been served once. */
    static Callers served(Function<Way, Target> targets) throws InterruptedException {
        Callers callers = new Callers(EnumSet.allOf(Way.class), targets);
        callers.ask(Question.FIRST_CALL, caller -> caller.acquireFree(Wait.LONG));
        return callers;
    }

    /** Waits until each shard grants locks, which a new one does not. */
    static void awaitService(Carabiner member) {
        var _ = await(Future.all(IntStream.range(0, 200)
                .mapToObj(number -> member.locks()
                        .withLock("first-" + number, Wait.LONG.options(), lease -> Future.succeededFuture()))
                .toList()));
    }

    /** Waits for a condition, and fails if it does not come in time. */
    static void awaitThat(String what, Callable<Boolean> condition) throws Exception {
        long sinceNanos = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - sinceNanos > CONDITION_TIMEOUT.toNanos()) {
                throw new AssertionError("not within " + CONDITION_TIMEOUT + ": " + what);
            }
            Thread.sleep(50);
        }
    }

    /** Asks each way that the table has an answer for. */
    void ask(Question question, Asking asking) throws InterruptedException {
        Map<Way, BlockingCall<Outcome>> answers = new EnumMap<>(Way.class);
        callers.forEach((way, caller) -> {
            if (question.expectedOf(way).isPresent() && !skipped.containsKey(way)) {
                answers.put(way, BlockingCall.start(() -> asking.of(caller)));
            }
        });
        for (var answer : answers.entrySet()) {
            check(question, answer.getKey(), answer.getValue());
        }
    }

    /** Fails if an answer differed from the table. Otherwise skips the test if a program was missing. */
    void assertAsInTheTable() {
        assertThat(differences).isEmpty();
        for (TestAbortedException missing : skipped.values()) {
            throw missing;
        }
    }

    @Override
    public void close() throws ExecutionException {
        List<BlockingCall<Way>> closing = callers.values().stream()
                .map(caller -> BlockingCall.start(caller::close))
                .toList();
        for (BlockingCall<Way> one : closing) {
            try {
                var _ = one.result();
            } catch (Exception failed) {
                throw new ExecutionException(failed);
            }
        }
    }

    private void check(Question question, Way way, BlockingCall<Outcome> answer) throws InterruptedException {
        Outcome expected = question.expectedOf(way).orElseThrow();
        Object actual;
        try {
            actual = answer.task().get();
        } catch (ExecutionException failed) {
            Throwable cause = failed;
            while (cause instanceof ExecutionException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (cause instanceof TestAbortedException missing) {
                skipped.put(way, missing);
                return;
            }
            actual = cause;
        }
        if (!actual.equals(expected)) {
            differences.add("\n" + question + " through " + way + ": " + actual + " (expected: " + expected + ")");
        }
    }
}
