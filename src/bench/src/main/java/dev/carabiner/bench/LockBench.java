package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.member.Api;
import dev.carabiner.bench.report.Aim;
import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Series;
import java.util.List;

/** Measures callers inside a member that have locks of their own, and members without callers. */
record LockBench(Stage stage) {
    void alone() throws InterruptedException {
        stage.play(work(1), side(Setup.CARABINER, 1), side(Setup.PLAIN, 1), side(Setup.REDISSON, 1));
    }

    void separate() throws InterruptedException {
        stage.figures().aim(Aim.ALLOCATED, playAll(64).getFirst().values(Figure.ALLOCATED));
        for (int callers : stage.ifFull(1, 16, 256)) {
            playAll(callers);
        }
    }

    /** Compares the usual three members with other clusters, of which one runs at a time. */
    void beside(Setup... others) throws InterruptedException {
        for (Setup other : others) {
            stage.play(work(64), side(Setup.CARABINER, 64), side(other, 64));
            for (int callers : stage.ifFull(1, 16)) {
                stage.play(work(callers), side(Setup.CARABINER, callers), side(other, callers));
            }
            for (int callers : stage.ifFull(16)) {
                new HotLockBench(stage).beside(other, callers);
            }
            stage.clusters().end(other);
        }
    }

    /** Compares the members with etcd on the same disk, and with a bare sync. */
    void disk() throws InterruptedException {
        stage.play(work(64), side(Setup.CARABINER, 64), side(Setup.ETCD_ON_DISK, 64));
        // A single caller makes so few cycles that the compilers need longer.
        stage.contest().prepare(side(Setup.CARABINER, 1), stage.rounds().warmUp());
        stage.play(
                work(1),
                side(Setup.CARABINER, 1),
                side(Setup.ETCD_ON_DISK, 1),
                new Side("one sync", slot -> stage.clusters().disk().sync(slot.length())));
    }

    void idle() throws InterruptedException {
        stage.play(
                "members without callers",
                new Side(
                        "Carabiner",
                        slot -> stage.clusters().warmed(Setup.CARABINER).rest(slot.length())));
    }

    static String work(int callers) {
        return "separate locks, " + callers + " in flight";
    }

    @CanIgnoreReturnValue
    private List<Series> playAll(int callers) throws InterruptedException {
        return stage.play(
                work(callers),
                side(Setup.CARABINER, callers),
                stage.clusters().side("drop-in `getLock`", Setup.CARABINER, Api.GET_LOCK.separate(callers)),
                side(Setup.PLAIN, callers),
                side(Setup.REDISSON, callers));
    }

    private Side side(Setup setup, int callers) {
        return stage.clusters().side(setup, Api.LOCKS.separate(callers));
    }
}
