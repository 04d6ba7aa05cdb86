package dev.carabiner.internal.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResponseBudgetTest {
    /** A write that counts as exactly one MiB. */
    private static final int MIB = (1 << 20) - UnsentBytes.OVERHEAD_BYTES;

    private static final long LIMIT = 8 << 20;

    private final List<String> closed = new ArrayList<>();
    private long nowNanos = Long.MAX_VALUE - 2; // The clock wraps during each test.
    private final ResponseBudget budget = new ResponseBudget(LIMIT, () -> nowNanos++, () -> {});

    @Test
    void queued_withinTheBudget_closesNobody() {
        IntStream.range(0, 8).forEach(i -> stall("r" + i, 1));

        assertThat(budget.usedBytes()).isEqualTo(LIMIT);
        assertThat(closed).isEmpty();
    }

    @Test
    void queued_beyondTheBudget_closesTheLongestStalledAndNotTheLargest() {
        IntStream.range(0, 6).forEach(i -> stall("r" + i, 1));

        stall("large", 3);

        assertThat(closed).containsExactly("r0", "r1");
        assertThat(budget.usedBytes()).isEqualTo(7 << 20);
    }

    @Test
    void queued_beyondTheBudget_sparesAnOlderReaderThatReads() {
        UnsentBytes prompt = reader("prompt", 3);
        IntStream.range(0, 5).forEach(i -> stall("r" + i, 1));
        prompt.written(MIB);

        stall("late", 2);

        assertThat(closed).containsExactly("r0", "r1");
    }

    @Test
    void queued_forAReaderThatIsStalled_isNoProgress() {
        UnsentBytes first = reader("first", 3);
        stall("second", 4);
        stall("third", 1);

        first.queued(MIB);

        assertThat(closed).containsExactly("first");
    }

    @Test
    void queued_afterALongRest_isNotSlow() {
        UnsentBytes prompt = reader("prompt", 1);
        prompt.written(MIB);
        stall("slow", 4);
        stall("other", 4);

        prompt.queued(MIB);

        assertThat(closed).containsExactly("slow");
    }

    @Test
    void queued_oneDocumentBeyondTheBudget_closesNobody() {
        stall("other", 1);

        stall("huge", 20);

        assertThat(closed).isEmpty();
    }

    @Test
    void queued_smallResponses_countOnlyOnceTheyLinger() {
        UnsentBytes reader = reader("small", 0);
        reader.queued(100);
        assertThat(budget.usedBytes()).isZero();

        reader.report();
        assertThat(budget.usedBytes()).isEqualTo(100 + UnsentBytes.OVERHEAD_BYTES);

        reader.written(100);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void written_ofAClosedReader_isNotSubtractedAgain() {
        UnsentBytes slow = reader("slow", 4);
        stall("a", 4);
        stall("b", 1);

        slow.queued(MIB);
        IntStream.range(0, 5).forEach(i -> slow.written(MIB));
        slow.report();

        assertThat(closed).containsExactly("slow");
        assertThat(budget.usedBytes()).isEqualTo(5 << 20);
    }

    @Test
    void queued_whenTheLoopOfTheSlowestHasEnded_goesOn() {
        budget.open(() -> {
                    throw new RejectedExecutionException();
                })
                .queued(4 * MIB);
        stall("a", 4);

        stall("b", 1);

        assertThat(budget.usedBytes()).isEqualTo(5 << 20);
    }

    @Test
    void usedBytes_afterManyThreads_isZero() {
        AtomicInteger evicted = new AtomicInteger();
        ResponseBudget shared = new ResponseBudget(LIMIT, System::nanoTime, () -> {});

        IntStream.range(0, 2000).parallel().forEach(round -> {
            List<UnsentBytes> readers = IntStream.range(0, 10)
                    .mapToObj(i -> shared.open(evicted::incrementAndGet))
                    .toList();
            readers.forEach(reader -> reader.queued(MIB));
            readers.forEach(reader -> reader.written(MIB));
        });

        assertThat(evicted).hasPositiveValue();
        assertThat(shared.usedBytes()).isZero();
    }

    private void stall(String name, int mebibytes) {
        var _ = reader(name, mebibytes);
    }

    private UnsentBytes reader(String name, int mebibytes) {
        UnsentBytes reader = budget.open(() -> closed.add(name));
        IntStream.range(0, mebibytes).forEach(i -> reader.queued(MIB));
        return reader;
    }
}
