package dev.carabiner.campaigns.live;

import dev.carabiner.campaigns.live.StarvationMonitor.Stretch;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.locks.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of a run.
 *
 * @param network how the members were connected
 * @param shards the shard of each lock that was used
 * @param durability what was found of the promises of data directories
 * @param restarts of members that had ended by themselves
 * @param notes remarkable events, one line each
 */
record LiveOutcome(
        LiveSettings settings,
        String network,
        LiveHistory history,
        Map<LockName, Integer> shards,
        List<Strike> strikes,
        DirectoryWatch.Findings durability,
        List<Stretch> starved,
        int restarts,
        List<String> notes,
        Duration lasted) {
    List<String> violations() {
        List<String> violations = new ArrayList<>(Referee.violations(history, strikes));
        violations.addAll(durability.violations());
        return violations;
    }

    Map<Integer, List<Grant>> grants() {
        return Grant.byShard(history.seen().calls(), shards);
    }

    long grantCount() {
        return grants().values().stream().mapToLong(List::size).sum();
    }

    /**
     * Strikes after which a member or shard stayed away for too long, though the host was
     * not starved.
     */
    List<Strike> late() {
        return strikes.stream()
                .filter(strike ->
                        strike.servedNanos().isEmpty() || strike.wholeNanos().isEmpty())
                .filter(strike -> !FaultFigures.isVoid(strike, starved))
                .toList();
    }

    /** The times of requests during that kind of fault, while the host was not starved. */
    RequestTimes requestTimes(Fault fault) {
        List<Strike> some = strikes.stream()
                .filter(strike -> strike.fault() == fault && !FaultFigures.isVoid(strike, starved))
                .toList();
        return RequestTimes.during(some, history.seen().calls());
    }

    /** The number of calls by kind and outcome. */
    Map<String, Integer> endings() {
        Map<String, Integer> endings = new TreeMap<>();
        for (Call call : history.seen().calls()) {
            String end = call.outcome.map(outcome -> outcome.code()).orElse("open at the end");
            endings.merge(call.kind + " " + end, 1, Integer::sum);
        }
        return endings;
    }
}
