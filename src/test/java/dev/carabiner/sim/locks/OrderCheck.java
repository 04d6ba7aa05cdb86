package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Locks are granted in the order of their tickets, whatever the mode. No request is granted while a
 * wait with an older ticket is known to stand in that owner's queue; nor, after a change of owner,
 * just before a wait with an older ticket is reclaimed in time.
 *
 * <p>The check considers only waits that are certain to stand in the queue: reclaimed lately, never
 * granted before, never undone, and at a coordinator that was never counted as dead.
 */
public final class OrderCheck implements LockCheck {
    private static final long RECLAIM_PERIOD_NANOS = 290_000_000L;
    private static final BinaryOperator<Ticket> OLDER = BinaryOperator.minBy(Comparator.<Ticket>naturalOrder());

    @Override
    public Optional<String> violation(LockHistory history) {

        QueueEntries entries = QueueEntries.of(history);
        for (List<Stand> stands : history.stands()) {
            Reign reign = new Reign(stands.get(0), Optional.empty());
            for (int i = 1; i < stands.size(); i++) {
                Stand before = stands.get(i - 1);
                Stand stand = stands.get(i);
                if (stand.epoch() != before.epoch()) {
                    boolean orderly = history.isOrderly(before, stand);
                    reign = new Reign(
                            stand,
                            orderly
                                    ? Optional.of(new Former(reign.claim(), reign.isOrderly(), before))
                                    : Optional.empty());
                    continue;
                }
                for (HeldLease lease : stand.grantedSince(before)) {
                    Optional<String> violation = entries.passed(lease, stand, reign);
                    if (violation.isPresent()) {
                        return violation;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The time of one owner: its claim and, if the former owner handed over all its waits, that
     * former owner.
     */
    private record Reign(Stand claim, Optional<Former> former) {
        boolean isOrderly() {
            return former.isPresent();
        }
    }

    /**
     * A former owner: its claim, whether that claim followed an orderly handover, and its
     * own handover.
     */
    private record Former(Stand claim, boolean orderly, Stand handover) {}

    /** A wait that was put into an owner's queue, or was already there. */
    private record Entry(
            String owner,
            String coordinator,
            LeaseKey key,
            Ticket ticket,
            long number,
            long atNanos,
            long heardNanos) {}

    /** All entries, by lock. */
    private record QueueEntries(
            LockHistory history,
            Map<LeaseKey, List<Entry>> byKey,
            Map<LeaseKey, Ticket> oldest,
            Map<LeaseKey, List<Asked>> commands,
            List<Asked> reclaims) {

        static QueueEntries of(LockHistory history) {
            Map<LeaseKey, List<Entry>> byKey = new LinkedHashMap<>();
            Map<LeaseKey, Ticket> oldest = new HashMap<>();
            for (LockHistory.Said said : history.said()) {
                Asked asked = history.asked().get(said.to());
                if (said.reply() instanceof LockReply.Queued queued
                        && asked != null
                        && asked.command instanceof LockCommand.Acquire acquire) {
                    LeaseKey key = acquire.request().key();
                    oldest.merge(key, queued.ticket(), OLDER);
                    byKey.computeIfAbsent(key, one -> new ArrayList<>())
                            .add(new Entry(
                                    said.owner(),
                                    said.to().coordinator(),
                                    key,
                                    queued.ticket(),
                                    Long.MAX_VALUE,
                                    said.atNanos(),
                                    // The owner may have queued the request long before it
                                    // could answer.
                                    asked.sentNanos));
                }
            }
            // An owner may hand a wait over while it still holds back the reply with the ticket.
            history.handedTickets().forEach(oldest::putIfAbsent);
            // If the grant comes first, that reply is never sent, and only the push has the ticket.
            history.pushes().grants().forEach(grant -> oldest.merge(grant.key(), grant.ticket(), OLDER));
            List<Asked> reclaims = new ArrayList<>();
            for (Asked asked : history.asked().values()) {
                if (asked.command instanceof LockCommand.Reclaim reclaim) {
                    reclaims.add(asked);
                    for (LockCommand.Wait wait : reclaim.waits()) {
                        for (Asked.Arrival arrival : asked.arrivals) {
                            byKey.computeIfAbsent(wait.request().key(), one -> new ArrayList<>())
                                    .add(new Entry(
                                            arrival.owner(),
                                            reclaim.origin().coordinator(),
                                            wait.request().key(),
                                            wait.ticket(),
                                            reclaim.origin().number(),
                                            arrival.atNanos(),
                                            arrival.atNanos()));
                        }
                    }
                }
            }
            byKey.values().forEach(entries -> entries.sort(Comparator.comparingLong(Entry::atNanos)));
            return new QueueEntries(history, byKey, oldest, history.commandsByKey(), reclaims);
        }

        /** Describes a wait that this grant has passed over. */
        Optional<String> passed(HeldLease granted, Stand stand, Reign reign) {
            Stand claim = reign.claim();
            Ticket ticket = oldest.get(granted.key());
            for (Map.Entry<LeaseKey, List<Entry>> waiting : byKey.entrySet()) {
                LeaseKey key = waiting.getKey();
                if (!key.lock().equals(granted.key().lock()) || key.equals(granted.key())) {
                    continue;
                }
                List<Entry> here = waiting.getValue().stream()
                        .filter(entry -> entry.owner().equals(stand.writer()) && entry.atNanos() > claim.atNanos())
                        .toList();
                Optional<Entry> passed = standing(here, stand, claim)
                        .or(() -> here.stream()
                                .filter(entry -> !reign.isOrderly() && cameInTime(entry, stand, claim))
                                .findFirst())
                        .or(() -> reign.former().flatMap(former -> movedOver(waiting.getValue(), stand, claim, former)))
                        .or(() -> reign.former().flatMap(former -> unknownToBoth(here, stand, claim, former)))
                        .filter(entry -> ticket == null || entry.ticket().compareTo(ticket) < 0)
                        .filter(entry -> !cameBehind(entry, granted.key(), stand, claim))
                        .filter(entry -> isCertain(entry, stand) && !wasOusted(entry, granted, stand));
                if (passed.isPresent()) {
                    return Optional.of(granted.key() + " (" + ticket + ") is granted in " + stand + ", formed at "
                            + LockHistory.seconds(stand.formedNanos()) + ", past " + passed.get() + "; claimed at "
                            + LockHistory.seconds(claim.atNanos()) + (reign.isOrderly() ? " in order" : ""));
                }
            }
            return Optional.empty();
        }

        /** The time within which an owner cannot have forgotten a wait, however fast its clock. */
        private long latelyNanos() {
            return (long) (LockLimits.RECLAIM_TIMEOUT.toNanos() / (1 + history.drift())) - 300_000_000L;
        }

        /**
         * Whether the wait arrived after the granted one. It may then have been behind it in one
         * batch, before which this owner knew neither.
         */
        private boolean cameBehind(Entry entry, LeaseKey granted, Stand stand, Stand claim) {
            return entry.atNanos() < stand.formedNanos()
                    && arrivals(granted, stand.writer())
                            .filter(atNanos -> atNanos > claim.atNanos() - RECLAIM_PERIOD_NANOS)
                            .findFirst()
                            .filter(atNanos ->
                                    atNanos < entry.atNanos() && stand.formedNanos() - atNanos < RECLAIM_PERIOD_NANOS)
                            .isPresent();
        }

        /**
         * When this owner heard of the wait or, if the request was granted at once, of the request.
         */
        private Stream<Long> arrivals(LeaseKey key, String owner) {
            List<Entry> waits = byKey.getOrDefault(key, List.of());
            return waits.isEmpty()
                    ? commands.getOrDefault(key, List.of()).stream()
                            .filter(asked -> asked.command instanceof LockCommand.Acquire)
                            .flatMap(asked -> asked.arrivals.stream())
                            .filter(arrival -> arrival.owner().equals(owner))
                            .map(Asked.Arrival::atNanos)
                            .sorted()
                    : waits.stream()
                            .filter(other -> other.owner().equals(owner))
                            .map(Entry::atNanos);
        }

        /**
         * The wait as it stood in the queue. This owner took it in, or its coordinator reclaimed it
         * in time, and since then the coordinator never paused its reclaims for so long that the
         * owner could forget the wait.
         */
        private Optional<Entry> standing(List<Entry> here, Stand stand, Stand claim) {
            Optional<Entry> last = Optional.empty();
            long heardNanos = Long.MIN_VALUE;
            for (Entry entry : here) {
                boolean takenIn = entry.number() == Long.MAX_VALUE
                        || entry.atNanos() < claim.atNanos() + RECLAIM_PERIOD_NANOS
                        || entry.heardNanos() - latelyNanos() < heardNanos;
                if (entry.atNanos() < stand.formedNanos() && takenIn && !isClosed(entry)) {
                    last = Optional.of(entry);
                    heardNanos = Math.max(heardNanos, entry.heardNanos());
                }
            }
            return heardNanos > stand.formedNanos() - latelyNanos() ? last : Optional.empty();
        }

        /**
         * The wait, if it stood in the queue of the former owner and so was part of the handover.
         */
        private Optional<Entry> movedOver(List<Entry> all, Stand stand, Stand claim, Former former) {
            boolean atOnce = stand.formedNanos() < claim.atNanos() + RECLAIM_PERIOD_NANOS;
            List<Entry> there = all.stream()
                    .filter(entry -> entry.owner().equals(former.handover().writer())
                            && entry.atNanos() > former.claim().atNanos())
                    .toList();
            return atOnce ? standing(there, former.handover(), former.claim()) : Optional.empty();
        }

        /**
         * A wait whose coordinator reclaimed in time with the new owner, and never with the former
         * one, which handed over during its own reclaim period.
         */
        private Optional<Entry> unknownToBoth(List<Entry> here, Stand stand, Stand claim, Former former) {
            boolean reclaiming = !former.orderly()
                    && former.handover().formedNanos() < former.claim().atNanos() + RECLAIM_PERIOD_NANOS;
            return here.stream()
                    .filter(entry -> reclaiming
                            && cameInTime(entry, stand, claim)
                            && entry.ticket().epoch() < former.claim().epoch()
                            && !hasReclaimed(entry.coordinator(), former))
                    .findFirst();
        }

        private boolean hasReclaimed(String coordinator, Former former) {
            return reclaims.stream()
                    .anyMatch(other -> other.shard == former.claim().shard()
                            && other.command.origin().coordinator().equals(coordinator)
                            && other.arrivals.stream()
                                    .anyMatch(arrival -> arrival.owner()
                                                    .equals(former.claim().writer())
                                            && arrival.atNanos()
                                                    > former.claim().atNanos()));
        }

        /** Whether the wait was reclaimed with a new owner that should have waited for it. */
        private boolean cameInTime(Entry entry, Stand stand, Stand claim) {
            boolean inTime = entry.number() != Long.MAX_VALUE
                    && entry.atNanos() >= stand.formedNanos()
                    && entry.atNanos() < claim.atNanos() + (long) (RECLAIM_PERIOD_NANOS * (1 - history.drift()))
                    && entry.ticket().epoch() < claim.epoch()
                    && history.isTold(claim, entry.coordinator());
            return inTime && !isClosed(entry) && !hasReclaimedAll(entry, stand, claim.shard());
        }

        /**
         * Whether all parts of one reclaim by the coordinator of this wait had reached the owner
         * before. Then the wait was not among them, and the owner did not have to expect it.
         */
        private boolean hasReclaimedAll(Entry entry, Stand stand, int shard) {
            Map<Long, Integer> parts = new HashMap<>();
            return reclaims.stream()
                    .filter(other -> other.shard == shard
                            && other.command.origin().coordinator().equals(entry.coordinator())
                            && other.reached(entry.owner(), stand.formedNanos()))
                    .anyMatch(other -> parts.merge(other.command.origin().number(), 1, Integer::sum)
                            == ((LockCommand.Reclaim) other.command).part().count());
        }

        private boolean isCertain(Entry entry, Stand stand) {
            boolean atAnExpelledOne = byKey.getOrDefault(entry.key(), List.of()).stream()
                    .anyMatch(other -> history.isExpelled(other.coordinator(), stand.atNanos()));
            return !atAnExpelledOne
                    && !wasGivenUp(entry, stand)
                    && commands.getOrDefault(entry.key(), List.of()).stream()
                            .noneMatch(asked -> isEnding(asked) && asked.sentNanos <= stand.atNanos())
                    && history.stands(entry.key(), 0, stand.atNanos()).stream()
                            .noneMatch(earlier -> earlier.find(entry.key()).isPresent());
        }

        /**
         * Whether the caller had stopped waiting, and a later reclaim left the wait out. In the inbox of
         * a stalled owner, that reclaim replaces the earlier ones, even before the withdrawal is sent.
         */
        private boolean wasGivenUp(Entry entry, Stand stand) {
            long endNanos = history.calls().stream()
                    .filter(call -> call.kind == Call.Kind.ACQUIRE
                            && call.key.equals(entry.key())
                            && call.sentNanos < stand.formedNanos())
                    .mapToLong(QueueEntries::endOfWaitNanos)
                    .max()
                    .orElse(Long.MAX_VALUE);
            return reclaims.stream()
                    .filter(asked -> asked.shard == stand.shard()
                            && asked.command.origin().coordinator().equals(entry.coordinator())
                            && asked.sentNanos > endNanos
                            && asked.reached(entry.owner(), stand.formedNanos()))
                    .map(asked -> (LockCommand.Reclaim) asked.command)
                    .filter(reclaim -> reclaim.part().equals(MessagePart.WHOLE))
                    .anyMatch(reclaim -> reclaim.waits().stream()
                            .noneMatch(wait -> wait.request().key().equals(entry.key())));
        }

        /** A call that does not record how long it waits counts as waiting until it is abandoned. */
        private static long endOfWaitNanos(Call call) {
            long startNanos = Math.max(call.sentNanos, call.arrivedNanos);
            return call.abandonedNanos.orElse(call.millis == 0 ? Long.MAX_VALUE : startNanos + call.millis * 1_000_000);
        }

        /**
         * Whether the owner had ended the wait by the step of this grant, because an older one
         * arrived, and neither allows the other's limit.
         */
        private boolean wasOusted(Entry entry, HeldLease granted, Stand stand) {
            List<LeaseRequest> own = commands.getOrDefault(entry.key(), List.of()).stream()
                    .flatMap(asked -> asked.command instanceof LockCommand.Acquire acquire
                            ? Stream.of(acquire.request())
                            : Stream.empty())
                    .filter(request -> !request.otherLimits())
                    .toList();
            return history.pushes().hasEndOfWait(entry.key(), entry.heardNanos(), announcedNanos(granted, stand))
                    && reclaims.stream()
                            .filter(asked -> asked.reached(entry.owner(), stand.formedNanos()))
                            .flatMap(asked -> ((LockCommand.Reclaim) asked.command).waits().stream())
                            .filter(wait -> wait.ticket().compareTo(entry.ticket()) < 0)
                            .map(LockCommand.Wait::request)
                            .filter(older ->
                                    older.key().lock().equals(entry.key().lock()) && !older.otherLimits())
                            .anyMatch(older -> own.stream().anyMatch(request -> request.limit() != older.limit()));
        }

        /**
         * When the writer of this value first told of the grant, together with all else that its step
         * had done. An owner that loses its shard before that tells nothing.
         */
        private long announcedNanos(HeldLease granted, Stand stand) {
            Stream<Long> pushed = history.pushes()
                    .of(granted.key())
                    .filter(sent -> sent.owner().equals(stand.writer())
                            && sent.push() instanceof Push.GrantedFromQueue grant
                            && grant.token().equals(granted.token()))
                    .map(SentPushes.Sent::atNanos);
            Stream<Long> answered = history.answers().of(granted).stream()
                    .map(GrantAnswers.Told::said)
                    .filter(said -> said.owner().equals(stand.writer()))
                    .map(LockHistory.Said::atNanos);
            return Stream.concat(pushed, answered).reduce(Long.MAX_VALUE, Math::min);
        }

        private boolean isClosed(Entry entry) {
            return history.isClosed(entry.owner(), entry.coordinator(), entry.number(), entry.atNanos());
        }

        private static boolean isEnding(Asked asked) {
            return asked.command instanceof LockCommand.Withdraw
                    || asked.command instanceof LockCommand.Cancel
                    || asked.command instanceof LockCommand.Release
                    || asked.command instanceof LockCommand.Close;
        }
    }
}
