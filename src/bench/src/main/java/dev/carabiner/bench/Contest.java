package dev.carabiner.bench;

import dev.carabiner.bench.driver.Orders;
import dev.carabiner.bench.report.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Measures several sides of the same work in turns, so that disturbances of the machine affect all
 * of them. The side that begins changes with each round. A side that fails drops out.
 */
final class Contest {
    /** A side is warm once its compilers use less than this share of its processor time. */
    private static final double QUIET_COMPILER_SHARE = 0.15;

    private final Rounds rounds;
    private final IntSupplier draw;
    private final Consumer<Exception> failures;

    /** Changes the state of a cluster. */
    interface Change {
        void make() throws Exception;
    }

    /**
     * @param draw gives the number of the first time slot, anew for each play
     * @param failures learns why a side has dropped out
     */
    Contest(Rounds rounds, IntSupplier draw, Consumer<Exception> failures) {
        this.rounds = rounds;
        this.draw = draw;
        this.failures = failures;
    }

    /**
     * Returns what each side has measured, in the order of the sides.
     *
     * @param warmUp how much longer each side works at first, if its code has not run before
     */
    List<Series> play(List<Side> sides, Duration warmUp) throws InterruptedException {
        List<Series> results = new ArrayList<>();
        for (Side side : sides) {
            results.add(warmed(side, warmUp));
        }
        return inTurns(sides, results);
    }

    /** Plays without any warm-up, for sides that start new processes in each time slot. */
    List<Series> playCold(List<Side> sides) throws InterruptedException {
        return inTurns(sides, sides.stream().map(side -> Series.of(side.name())).toList());
    }

    private List<Series> inTurns(List<Side> sides, List<Series> begun) throws InterruptedException {
        List<Series> results = new ArrayList<>(begun);
        List<TimeSlot> turns = turns();
        for (int round = 0; round < turns.size(); round++) {
            TimeSlot slot = turns.get(round);
            for (int i = 0; i < sides.size(); i++) {
                int side = (round + i) % sides.size();
                Series soFar = results.get(side);
                results.set(
                        side,
                        attempt(soFar, () -> soFar.plus(sides.get(side).work().during(slot))));
            }
        }
        return results;
    }

    /**
     * Measures a side with a burden that takes too long to build for each round, and without it.
     * Half of the rounds without it come before the others, and half after. So a drift of the
     * machine shows in the spread.
     *
     * @param burdened the name of the side while it has the burden
     * @return the series with the burden, and that without
     */
    List<Series> around(Side side, String burdened, Change burden, Change relief) throws Exception {
        List<TimeSlot> turns = turns();
        int half = (turns.size() + 1) / 2;
        Series before = extend(Series.of(side.name()), side.work(), turns.subList(0, half));
        burden.make();
        Series with = extend(Series.of(burdened), side.work(), turns);
        relief.make();
        return List.of(with, extend(before, side.work(), turns.subList(half, turns.size())));
    }

    /** Lets a side work without counting. If it fails, the play that follows will tell. */
    void prepare(Side side, Duration warmUp) throws InterruptedException {
        var _ = warmed(side, warmUp);
    }

    private Series warmed(Side side, Duration warmUp) throws InterruptedException {
        Series none = Series.of(side.name());
        return attempt(none, () -> {
            warm(side.work(), warmUp);
            awaitCompilers(side.work());
            return none;
        });
    }

    private List<TimeSlot> turns() {
        int first = draw.getAsInt();
        return IntStream.range(first, first + rounds.count())
                .mapToObj(number -> new TimeSlot(number, rounds.each()))
                .toList();
    }

    private Series extend(Series begun, Side.Work work, List<TimeSlot> turns) throws Exception {
        warm(work, Duration.ZERO);
        Series series = begun;
        for (TimeSlot slot : turns) {
            series = series.plus(work.during(slot));
        }
        return series;
    }

    /** Even warm processes compile again when the work changes, so they always get some time. */
    private void warm(Side.Work work, Duration more) throws Exception {
        Duration part = rounds.each().dividedBy(3).plus(more).dividedBy(TimeSlot.CIRCUIT);
        for (int number = 0; number < TimeSlot.CIRCUIT; number++) {
            work.during(new TimeSlot(number, part));
        }
    }

    /**
     * On a slow machine, the compilers need much longer than the fixed warm-up. They must be quiet
     * for a whole circuit, because its time slots put the callers on different members.
     */
    private void awaitCompilers(Side.Work work) throws Exception {
        long turns = rounds.compilerTimeout().dividedBy(rounds.each());
        int quiet = 0;
        for (int number = 0; number < turns && quiet < TimeSlot.CIRCUIT; number++) {
            double share = work.during(new TimeSlot(number, rounds.each())).compilerShare();
            quiet = share < QUIET_COMPILER_SHARE ? quiet + 1 : 0;
        }
    }

    private Series attempt(Series soFar, Callable<Series> step) throws InterruptedException {
        try {
            return soFar.failure().isPresent() ? soFar : step.call();
        } catch (InterruptedException stop) {
            throw stop;
        } catch (Side.AbsentException absent) {
            return soFar.failed(Orders.reason(absent));
        } catch (Exception failure) {
            failures.accept(failure);
            return soFar.failed(Orders.reason(failure));
        }
    }
}
