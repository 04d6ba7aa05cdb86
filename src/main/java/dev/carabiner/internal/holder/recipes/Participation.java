package dev.carabiner.internal.holder.recipes;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.Participant;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.protocol.PartitionLocks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Keeps one participant in its group, and at its share of the partitions. It works in rounds, one
 * at a time: take a place (a permit of the group's semaphore), list the held partitions, try to
 * acquire free ones, confirm the place by a renewal, and start them.
 *
 * <p>Two partition counts never run at once. A newcomer takes its place and then lists the
 * partitions. A participant that takes a partition confirms its place afterwards. Places of two
 * counts exclude each other, so either the newcomer sees the partition, or the confirmation fails.
 */
final class Participation {
    private static final System.Logger LOG = System.getLogger(Participation.class.getName());
    /** How often a participant that has its share checks for partitions that run nowhere. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private static final Duration WAKE_DELAY = Duration.ofMillis(10);
    private static final List<ErrorCode> REFUSALS =
            List.of(ErrorCode.CONFLICT, ErrorCode.BAD_REQUEST, ErrorCode.FORBIDDEN, ErrorCode.UNAUTHENTICATED);

    private final HolderContext context;
    private final PartitionLocks locks;
    private final HeldPartitions runs;
    private final Ports ports;
    private final Promise<Void> ready = Promise.promise();
    private final Promise<Void> closed = Promise.promise();

    // Owned by the holder's context.
    private final PartitionShare share;
    private final Probation probation;
    private final VacancyAlarm alarm;
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private List<Participant> group = List.of();

    /** Those of the group that count for the quota. */
    private List<Participant> counted = List.of();

    private Optional<HolderLease> place = Optional.empty();
    /** Whether no partition of another count was held after the place was granted. */
    private boolean admitted;

    private Future<Void> placeReleased = Future.succeededFuture();
    private Timers.Timer timer = () -> {};
    private boolean busy;
    private boolean stale;
    private boolean warned;
    private Optional<LockException> end = Optional.empty();

    /** The calls of a participant to the service. The futures complete on any thread. */
    interface Ports {
        Future<HolderLease> takePlace();

        Future<HolderLease> take(int partition);

        Future<List<String>> heldNames();

        void readGroup();
    }

    Participation(HolderContext context, PartitionLocks locks, Duration ttl, HeldPartitions runs, Ports ports) {
        this.context = context;
        this.locks = locks;
        this.runs = runs;
        this.ports = ports;
        this.share = new PartitionShare(locks.count());
        this.probation = new Probation(ttl, context.nanoTime());
        this.alarm = new VacancyAlarm(locks, runs.calls().log());
    }

    Future<Void> ready() {
        return ready.future();
    }

    Future<Void> closed() {
        return closed.future();
    }

    void close() {
        close(ServiceErrors.unavailable("the partitions of " + locks.name() + " were closed"));
    }

    private void close(LockException why) {
        end = end.or(() -> Optional.of(why));
        leave(); // Leave first, so that the others take each partition as soon as it has stopped.
        wake();
    }

    /** Receives the participants, in the order of their tokens. */
    void regrouped(List<Participant> now) {
        group = now;
        adaptShare();
        wake();
    }

    private void adaptShare() {
        rank().ifPresent(rank -> {
            List<Participant> now = probation.counted(group, group.get(rank).token(), context.nanoTime());
            if (!now.equals(counted)) {
                counted = now;
                share.onGroupChanged(rank, counted.size());
                runs.retainAtMost(share.limit());
            }
        });
    }

    private OptionalInt rank() {
        return IntStream.range(0, group.size())
                .filter(rank -> place.filter(
                                own -> own.token() == group.get(rank).token())
                        .isPresent())
                .findFirst();
    }

    /** Schedules a round soon. Changes that arrive together share that round. */
    void wake() {
        backoff.reset();
        // A refused participant changes the group with each attempt, and must not wake itself.
        if (!busy && (end.isPresent() || !(stale || warned))) {
            schedule(WAKE_DELAY);
        }
        stale = true;
    }

    private void schedule(Duration delay) {
        timer.cancel();
        timer = context.after(delay, this::round);
    }

    private void round() {
        stale = false;
        if (end.isPresent()) {
            finish(end.get());
            return;
        }
        busy = true;
        place.map(this::checkPartitions).orElseGet(this::join).onComplete(outcome -> {
            if (outcome.failed()) {
                failed(ServiceErrors.forCaller(outcome.cause()));
            }
            busy = false;
            if (outcome.failed() && end.isEmpty()) {
                schedule(warned ? POLL_INTERVAL : backoff.next());
                stale = false;
            } else {
                schedule(stale ? WAKE_DELAY : outcome.result());
            }
        });
    }

    private void finish(LockException why) {
        if (runs.holdsNothing()) {
            placeReleased.onComplete(released -> {
                ready.tryFail(why);
                closed.tryComplete();
            });
        }
    }

    /** Like the other steps of a round, this returns the pause before the next round. */
    private Future<Duration> join() {
        return onHolderContext(ports.takePlace())
                .recover(refused -> Future.failedFuture(explained(refused)))
                .map(granted -> {
                    place = Optional.of(granted);
                    admitted = false;
                    granted.lostHere()
                            .onComplete(lost -> context.run(() -> {
                                if (isAt(granted)) {
                                    leave();
                                    wake();
                                }
                            }));
                    adaptShare();
                    if (end.isPresent()) {
                        leave();
                    }
                    return Duration.ZERO;
                });
    }

    private boolean isAt(HolderLease own) {
        return place.equals(Optional.of(own));
    }

    private void leave() {
        place.ifPresent(own -> placeReleased = own.releaseHere());
        place = Optional.empty();
        runs.retainAtMost(0);
    }

    private Future<Duration> checkPartitions(HolderLease own) {
        if (rank().isEmpty()) {
            ports.readGroup();
        }
        return onHolderContext(ports.heldNames()).compose(names -> {
            if (!isAt(own) || rank().isEmpty()) {
                return Future.succeededFuture(backoff.next());
            }
            List<Integer> free = freePartitions(names);
            long now = context.nanoTime();

            admitted = true;
            warned = false;
            ready.tryComplete();
            adaptShare(); // A probation may have ended.

            share.setNew(probation.isNew(own.token(), now));
            List<Integer> chosen = share.choose(free, runs.retained(), runs.runsAny(), now);
            runs.retainAtMost(share.limit());
            alarm.check(share.freeFor(VacancyAlarm.VACANCY_LIMIT, now), now);
            if (!chosen.isEmpty()) {
                return take(chosen, own);
            }
            if (share.yields(now) && runs.retained() < share.quota()) {
                return Future.succeededFuture(PartitionShare.YIELD_DELAY);
            }
            if (runs.retained() < share.quota()) {
                return Future.succeededFuture(backoff.next());
            }
            // In a large group, a participant that has its share polls less often. The members then
            // have more time for the participants that still lack partitions.
            return Future.succeededFuture(
                    free.isEmpty()
                            ? GroupPollDelays.stretched(POLL_INTERVAL, group.size())
                            : GroupPollDelays.stretched(backoff.next(), group.size())
                                    .plus(GroupPollDelays.afterEvent(group.size())));
        });
    }

    private List<Integer> freePartitions(List<String> heldNames) {
        BitSet held = new BitSet();
        heldNames.stream().flatMap(name -> PartitionLocks.parse(name).stream()).forEach(partition -> {
            if (partition.group().equals(locks)) {
                held.set(partition.number());
            } else if (!admitted && partition.group().name().equals(locks.name())) {
                throw conflict(partition.group().count());
            }
        });
        return IntStream.range(0, locks.count())
                .filter(partition -> !held.get(partition) && !runs.has(partition))
                .boxed()
                .toList();
    }

    private Future<Duration> take(List<Integer> chosen, HolderLease own) {
        Map<Integer, HolderLease> taken = new LinkedHashMap<>();
        List<Future<HolderLease>> tries = chosen.stream()
                .map(partition -> onHolderContext(ports.take(partition))
                        .onSuccess(lease -> taken.put(partition, lease))
                        .onFailure(this::refused))
                .toList();
        return Future.join(tries)
                .transform(tried -> onHolderContext(own.renew()))
                .transform(confirmed -> {
                    List<Future<Void>> releases = new ArrayList<>();
                    taken.forEach((partition, lease) -> {
                        if (confirmed.succeeded() && isAt(own) && runs.retained() < share.limit()) {
                            backoff.reset();
                            run(partition, lease);
                        } else {
                            releases.add(lease.releaseHere());
                        }
                    });
                    return Future.join(releases).otherwiseEmpty().map(released -> backoff.next());
                });
    }

    private void refused(Throwable failure) {
        if (!ServiceErrors.is(ErrorCode.HELD, failure)) {
            alarm.refused(String.valueOf(failure.getMessage()));
        }
    }

    private void run(int partition, HolderLease lease) {
        lease.lostHere().onComplete(lost -> wake());
        runs.run(partition, lease, outcome -> ended(partition, outcome)).onSuccess(settled -> {
            if (end.isPresent() || runs.retained() < share.limit()) {
                wake();
            }
        });
    }

    /** Runs before the release, so that no round takes another partition before a rest begins. */
    private void ended(int partition, LeasedRun.Outcome outcome) {
        if (outcome != LeasedRun.Outcome.STOPPED) {
            share.failed(partition, context.nanoTime());
        }
        if (outcome == LeasedRun.Outcome.NOT_STARTED && !runs.runsAny()) {
            share.rest(context.nanoTime());
        }
    }

    private void failed(LockException why) {
        if (place.isEmpty() && ServiceErrors.is(ErrorCode.TOO_MANY, why)) {
            alarm.placeRefused(String.valueOf(why.getMessage()), context.nanoTime());
        }
        if (REFUSALS.stream().noneMatch(code -> ServiceErrors.is(code, why))) {
            return;
        }
        if (!ready.future().isComplete()) {
            close(why);
        } else if (!admitted) {
            leave();
        }
        if (!warned) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot take part in the partitions of {0}: {1}",
                    locks.name(),
                    why.getMessage());
        }
    }

    private Throwable explained(Throwable refused) {
        long count = ErrorDetails.of(refused).limit().orElse(0L) - PartitionLocks.LIMIT_BASE;
        return ServiceErrors.is(ErrorCode.CONFLICT, refused) && count > 0 ? conflict(count) : refused;
    }

    private LockException conflict(long other) {
        return new LockException(
                ErrorCode.CONFLICT.label(),
                "count: " + locks.count() + " (expected: " + other + ", with which " + locks.name() + " runs now)");
    }

    private <T> Future<T> onHolderContext(Future<T> future) {
        Promise<T> promise = Promise.promise();
        future.onComplete(outcome -> context.run(() -> promise.handle(outcome)));
        return promise.future();
    }
}
