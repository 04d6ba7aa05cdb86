package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import dev.carabiner.LockOptions;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Workers that take turns at a few locks, so that the dashboard has something to show. Each member has one for each lock. */
final class DashboardScene {
    /** No quick start uses these locks. */
    private static final List<Job> JOBS = List.of(
            new Job("demo/invoices", "billing", 200),
            new Job("demo/stock", "shipping", 700),
            new Job("demo/report", "reports", 2_000));

    private final Set<Timer> timers = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    private record Job(String lock, String team, long longestMillis) {}

    void play(List<Carabiner> members) {
        for (int i = 0; i < members.size(); i++) {
            for (Job job : JOBS) {
                takeTurns(
                        members.get(i),
                        job,
                        LockOptions.defaults().waitingForEver().heldBy(job.team() + "-" + (i + 1)));
            }
        }
    }

    /** Ends all turns at once, while the members still have a quorum for the releases. */
    void stop() {
        stopped = true;
        timers.forEach(Timer::cancel);
    }

    /** Goes on after a failure, because a user may break a lease on the dashboard. Ends with its member. */
    private void takeTurns(Carabiner member, Job job, LockOptions options) {
        if (!stopped) {
            member.locks()
                    .withLock(job.lock(), options, lease -> spendTime(member, job))
                    .transform(outcome -> spendTime(member, job))
                    .onSuccess(rested -> takeTurns(member, job, options));
        }
    }

    private Future<Void> spendTime(Carabiner member, Job job) {
        if (stopped) {
            return Future.succeededFuture();
        }
        Timer timer = member.vertx()
                .timer(ThreadLocalRandom.current().nextLong(job.longestMillis() / 4, job.longestMillis()));
        timers.add(timer);
        return timer.andThen(over -> timers.remove(timer));
    }
}
