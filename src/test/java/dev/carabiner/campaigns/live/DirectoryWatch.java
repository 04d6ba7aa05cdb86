package dev.carabiner.campaigns.live;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks around each strike what data directories promise: no lease is lost, no operator is needed,
 * and damage is noticed. Owned by the thread of the test.
 */
final class DirectoryWatch {
    /** Taken anew just before each blow, so that they are among the last writes. */
    private static final List<String> FRESH =
            IntStream.range(0, 8).mapToObj(i -> "fresh-sentinel/" + i).toList();

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final int RETRY_DELAY_MILLIS = 200;

    private final LiveCluster cluster;
    private final Recovery recovery;
    private final MemberGateway gateway;
    private final TrueTime time;
    private final Sentinels sentinels = new Sentinels(this::ask);
    private final List<String> violations = new ArrayList<>();
    private int asked;

    /** @param confirmed how often a sentinel was found unchanged after a strike */
    record Findings(int confirmed, List<String> violations) {}

    DirectoryWatch(LiveCluster cluster, Recovery recovery, MemberGateway gateway, TrueTime time) {
        this.cluster = cluster;
        this.recovery = recovery;
        this.gateway = gateway;
        this.time = time;
    }

    /** Takes the sentinels that stand for the whole run. */
    void begin(Collection<String> locks) {
        if (!sentinels.take(locks, "at the start")) {
            throw new AssertionError(sentinels.violations());
        }
    }

    /** Waits until the cluster may be struck; returns false, with a violation, if it never may. */
    boolean awaitWhole(int strike) {
        boolean whole = recovery.awaitWhole().isPresent();
        if (!whole) {
            violations.add("NoRecovery: before strike " + strike + ": the cluster is no longer whole");
        }
        return whole;
    }

    /** Takes the fresh sentinels; returns whether the run can go on. */
    boolean beforeBlow(int strike) {
        return sentinels.take(FRESH, "before strike " + strike);
    }

    /** Looks for what the strike has lost; returns whether the run can go on. */
    boolean after(Strike strike) {
        String when = "after strike " + strike.number();
        // A starved host may make a recovery late, but it does not excuse one that never comes.
        boolean back = strike.isOver()
                || (recovery.awaitServing().isPresent() && recovery.awaitWhole().isPresent());
        if (!back) {
            violations.add("NoRecovery: " + when + ": the cluster has not come back by itself");
        }
        for (LiveMember member : cluster.members()) {
            cluster.directoryOf(member)
                    .review(member.log())
                    .forEach(wrong -> violations.add("Damage: " + when + ": " + member + " " + wrong));
        }
        return sentinels.confirm(when) && back;
    }

    Findings findings() {
        List<String> all = new ArrayList<>(sentinels.violations());
        all.addAll(violations);
        cluster.members()
                .forEach(member -> callForOperator(member.log())
                        .ifPresent(line -> all.add("OperatorNeeded: " + member + " logged " + line)));
        return new Findings(sentinels.confirmed(), all);
    }

    /** A request that passes by itself counts too, because an operator might have followed it. */
    private static Optional<String> callForOperator(List<String> log) {
        return log.stream().filter(line -> line.contains("--begin-anew")).findFirst();
    }

    /** Asks one member after the other until the outcome is known, or the time is over. */
    private MemberGateway.Answer ask(String lock, String operation, JsonObject args) {
        long end = time.nanos() + ANSWER_TIMEOUT.toNanos();
        while (true) {
            LiveMember member =
                    cluster.members().get(asked++ % cluster.members().size());
            MemberGateway.Answer answer =
                    gateway.post(member.address(), lock, operation, args).join();
            if (!answer.isUnknown() || time.nanos() > end) {
                return answer;
            }
            Recovery.sleep(RETRY_DELAY_MILLIS);
        }
    }
}
