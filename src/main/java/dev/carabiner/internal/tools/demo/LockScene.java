package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Five workers, each behind another gateway, add one to the same number: first with a lock,
 * then without.
 */
final class LockScene {
    private final PrintWriter out;
    private final Palette palette;

    LockScene(PrintWriter out, Palette palette) {
        this.out = out;
        this.palette = palette;
    }

    Future<Tally> play(List<Carabiner> members, Outside outside) {
        return SharedNumber.of(members.get(0).vertx())
                .compose(number -> workers(members, outside, number)
                        .compose(workers -> withLock(number, workers)
                                .compose(locked -> withoutLock(number, workers)
                                        .map(unlocked -> new Tally(workers.size(), locked, unlocked)))));
    }

    private static Future<List<Worker>> workers(List<Carabiner> members, Outside outside, SharedNumber number) {
        Carabiner first = members.get(0);
        Carabiner second = members.get(1);
        Carabiner third = members.get(2);
        Vertx elsewhere = outside.vertx();
        Future<DemoClient> toFirst = SocketCaller.connect(elsewhere, outside.sockets(), first.http(), first.name());
        Future<DemoClient> toSecond = SocketCaller.connect(elsewhere, outside.sockets(), second.http(), second.name());
        return Future.all(toFirst, toSecond)
                .map(connected -> List.of(
                        new Worker("worker-1", first.vertx(), new BusCaller(first.vertx(), first.name()), number),
                        new Worker("worker-2", elsewhere, toSecond.result(), number),
                        new Worker(
                                "worker-3",
                                elsewhere,
                                new HttpCaller(outside.http(), third.http(), third.name()),
                                number),
                        new Worker("worker-4", elsewhere, toFirst.result(), number),
                        new Worker("worker-5", third.vertx(), new BusCaller(third.vertx(), third.name()), number)));
    }

    private Future<Integer> withLock(SharedNumber number, List<Worker> workers) {
        out.println(palette.strong("2. The lock: five workers count to five"));
        out.println(
                "   Each reads a shared number, thinks for 10 ms, and writes it back plus one. This program holds the");
        out.println("   lock until all five are in the queue. They then get it in the order in which they asked. Each");
        out.println(
                "   grant of the lock has a greater fencing token than the one before, so that a resource can refuse");
        out.println("   a late write from a former holder.");
        out.println();
        return count(number, script -> queued(workers, script)).onSuccess(this::verdict);
    }

    /**
     * Lets the workers ask one after the other. They reach the owner of the lock on ways of
     * different length, so if all asked at once, the owner would hear them in another order than
     * the one printed here.
     */
    private static Future<Void> queued(List<Worker> workers, Script script) {
        LockQueue queue = new LockQueue(workers.get(0));
        List<Future<Void>> adding = new ArrayList<>();
        Future<Void> asked = queue.hold();
        for (Worker worker : workers) {
            asked = asked.compose(before -> {
                adding.add(worker.addLocked(script));
                return queue.awaitLength(adding.size());
            });
        }
        return asked.eventually(queue::open).compose(all -> Future.join(adding).mapEmpty());
    }

    private Future<Integer> withoutLock(SharedNumber number, List<Worker> workers) {
        out.println(palette.strong("3. For comparison, NO LOCK: the same five workers"));
        out.println();
        return count(
                        number,
                        script -> Future.join(workers.stream()
                                        .map(worker -> worker.addUnlocked(script))
                                        .toList())
                                .mapEmpty())
                .onSuccess(this::verdict);
    }

    private Future<Integer> count(SharedNumber number, Function<Script, Future<Void>> add) {
        return number.write(0).compose(written -> {
            Script script = new Script(out, palette);
            script.head();
            return add.apply(script).compose(done -> number.read());
        });
    }

    private void verdict(int count) {
        out.println();
        out.println("   "
                + (count == 5
                        ? palette.good("The number is 5: nothing was lost.")
                        : palette.bad("The number is " + count + ": " + (5 - count) + " of 5 updates were lost.")));
        out.println();
    }
}
