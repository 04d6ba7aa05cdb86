package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.values.GrantId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts what a history has of the rarer features of locks, to show that the checks had work. */
public final class Situations {
    /** What the runs of one build must reach. */
    public enum Situation {
        SEED_WITH_SET,
        SEED_WITH_MINIMUM_HOLD,
        SEED_WITH_DOWNGRADE,
        SET_WAITS_FOR_SET,
        SET_RENEWS_WHILE_IT_WAITS,
        SET_OUTLASTS_AN_OWNER,
        SET_LOSES_A_LEASE_IN_THE_MIDDLE,
        SET_GIVES_BACK_WITHOUT_MINIMUM_HOLD,
        KEPT_OVER_A_CRASH,
        KEPT_OVER_A_HANDOVER,
        KEPT_FOR_SEVERAL_TERMS,
        KEPT_UNTIL_A_BREAK,
        KEPT_OVER_A_RETRY,
        KEPT_BEYOND_ITS_HOLDER,
        KEPT_BY_A_CLOSE,
        KEPT_BY_AN_UNDEPLOYMENT,
        DOWNGRADE_OF_A_HOLDER,
        DOWNGRADE_LETS_READERS_IN,
        RENEWED_BEYOND_A_CHECKPOINT,
        CRASH_AFTER_A_LATE_RENEWAL,
        CHECKPOINT_OVER_A_CRASH,
        SHARDS_SPREAD,
        SHARDS_GATHERED
    }

    private final LockHistory history;
    private final Map<String, Integer> counts = new HashMap<>();

    private Situations(LockHistory history) {
        this.history = history;
    }

    /** How often each situation occurred, by its name. */
    public static Map<String, Integer> of(LockHistory history) {
        Situations all = new Situations(history);
        List<SetProgress> sets = SetProgress.all(history);
        List<Keeping> kept = Keeping.all(history);
        all.count(
                Situation.SEED_WITH_SET,
                sets.stream().anyMatch(set -> set.demand().works.size() > 1));
        all.count(Situation.SEED_WITH_MINIMUM_HOLD, !kept.isEmpty());
        sets.forEach(set -> all.countSet(set, sets));
        kept.forEach(all::countKept);
        history.works().forEach(all::countWork);
        all.countDowngrades();
        history.stands().forEach(all::countCheckpoints);
        return all.counts;
    }

    private void count(Situation situation, boolean occurred) {
        if (occurred) {
            counts.merge(situation.name(), 1, Integer::sum);
        }
    }

    private void countSet(SetProgress set, List<SetProgress> all) {
        Demand demand = set.demand();
        for (Work wait : set.waits()) {
            List<Stand> stands =
                    history.stands(wait.key(), wait.beganNanos, Math.max(wait.beganNanos, wait.endedNanos));
            count(
                    Situation.SET_OUTLASTS_AN_OWNER,
                    !demand.works.isEmpty()
                            && stands.get(0).epoch()
                                    != stands.get(stands.size() - 1).epoch());
            count(
                    Situation.SET_RENEWS_WHILE_IT_WAITS,
                    demand.calls(wait.key(), Call.Kind.RENEW)
                            .anyMatch(call -> call.sentNanos > wait.beganNanos && call.sentNanos < wait.endedNanos));
            count(
                    Situation.SET_WAITS_FOR_SET,
                    all.stream()
                            .flatMap(other -> other.demand().works.stream())
                            .anyMatch(work -> work.demand != demand
                                    && set.names().contains(work.key().lock().value())
                                    && work.beganNanos < wait.beganNanos
                                    && wait.beganNanos < work.endedNanos));
        }
        boolean partly = !set.waits().isEmpty() && set.lastGrantNanos() == NEVER;
        count(Situation.SET_LOSES_A_LEASE_IN_THE_MIDDLE, partly && demand.refusal.equals(Optional.of("lost")));
        count(
                Situation.SET_GIVES_BACK_WITHOUT_MINIMUM_HOLD,
                partly
                        && demand.refusal.isPresent()
                        && !demand.options.atLeast().isZero());
    }

    private void countKept(Keeping kept) {
        boolean handedOver = kept.stands().stream()
                .anyMatch(stand -> stand.state().orElseThrow().owner().isEmpty());
        count(Situation.KEPT_OVER_A_HANDOVER, handedOver);
        count(
                Situation.KEPT_OVER_A_CRASH,
                !handedOver && kept.first().epoch() != kept.last().epoch());
        count(
                Situation.KEPT_FOR_SEVERAL_TERMS,
                kept.millisIn(kept.last()) < kept.lease().minimumHoldMillis());
        kept.end().ifPresent(end -> {
            count(Situation.KEPT_UNTIL_A_BREAK, history.breaks().hasEnded(kept.lease(), end));
            count(
                    Situation.KEPT_OVER_A_RETRY,
                    history.calls().stream()
                            .anyMatch(call -> call.kind == Call.Kind.RELEASE
                                    && call.key.equals(kept.lease().key())
                                    && call.sentNanos > kept.first().atNanos()
                                    && call.heard(Outcome.OK)
                                    && call.answeredNanos < end.formedNanos()));
            count(
                    Situation.KEPT_BEYOND_ITS_HOLDER,
                    history.demands().stream()
                            .anyMatch(demand ->
                                    demand.workUnder(kept.lease().key()).isPresent()
                                            && demand.life().after(end.atNanos(), Duration.ZERO) == NEVER));
        });
    }

    private void countWork(Work work) {
        Demand demand = work.demand;
        boolean revoked = demand.calls(work.key(), Call.Kind.RELEASE)
                .anyMatch(call -> call.millis > 0 && call.sentNanos >= work.toldNanos && call.heard(Outcome.OK));
        count(Situation.KEPT_BY_A_CLOSE, revoked && demand.life().closingNanos <= work.toldNanos);
        count(
                Situation.KEPT_BY_AN_UNDEPLOYMENT,
                revoked && demand.origin.goneNanos <= work.toldNanos && work.toldNanos < demand.life().closingNanos);
        count(
                Situation.DOWNGRADE_OF_A_HOLDER,
                demand.calls(work.key(), Call.Kind.DOWNGRADE).anyMatch(call -> call.heard(Outcome.OK)));
    }

    private void countCheckpoints(List<Stand> stands) {
        Set<GrantId> renewedLate = new HashSet<>();
        for (int i = 1; i < stands.size(); i++) {
            Stand before = stands.get(i - 1);
            Stand stand = stands.get(i);
            boolean crash = stand.epoch() != before.epoch() && !history.isOrderly(before, stand);
            for (HeldLease lease : stand.all()) {
                long was = before.same(lease).map(HeldLease::checkpointMillis).orElse(0L);
                boolean extended = was > 0
                        && !stand.isRaised()
                        && !lease.isInMinimumHold()
                        && (lease.checkpointMillis() == 0 || lease.checkpointMillis() > was);
                count(Situation.RENEWED_BEYOND_A_CHECKPOINT, extended);
                count(Situation.CHECKPOINT_OVER_A_CRASH, crash && was > 0);
                count(Situation.CRASH_AFTER_A_LATE_RENEWAL, crash && was == 0 && renewedLate.contains(lease.id()));
                if (extended) {
                    renewedLate.add(lease.id());
                }
            }
        }
    }

    private void countDowngrades() {
        boolean any = false;
        for (List<Stand> stands : history.stands()) {
            for (int i = 1; i < stands.size(); i++) {
                for (HeldLease lease : stands.get(i).all()) {
                    boolean downgraded = stands.get(i - 1)
                            .same(lease)
                            .filter(before ->
                                    before.request().mode() != lease.request().mode())
                            .isPresent();
                    count(
                            Situation.DOWNGRADE_LETS_READERS_IN,
                            downgraded && stands.get(i).held(lease.key().lock()).size() > 1);
                    any |= downgraded;
                }
            }
        }
        count(Situation.SEED_WITH_DOWNGRADE, any);
    }
}
