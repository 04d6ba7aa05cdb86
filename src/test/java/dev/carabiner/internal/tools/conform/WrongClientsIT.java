package dev.carabiner.internal.tools.conform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.JavaScript;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.tools.conform.judge.Rule;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Shows that the scenarios provoke the mistakes that the kit looks for. {@code wrong.mjs} has a
 * client for each rule.
 */
@ExtendWith(VertxExtension.class)
class WrongClientsIT {
    private static final Map<Rule, String> SCENARIOS = Map.ofEntries(
            Map.entry(Rule.C1, "out-of-order"),
            Map.entry(Rule.C2, "unknown-fields"),
            Map.entry(Rule.A1, "calm"),
            Map.entry(Rule.A2, "expiring-credential"),
            Map.entry(Rule.A3, "revoked-credential"),
            Map.entry(Rule.L1, "calm unknown-fields"), // Only the second task shows that the id is not new.
            Map.entry(Rule.L2, "denied"),
            Map.entry(Rule.L3, "denied"),
            Map.entry(Rule.L4, "no-grant"),
            Map.entry(Rule.L5, "denied"),
            Map.entry(Rule.H1, "late-answer"),
            Map.entry(Rule.H2, "late-grant"),
            Map.entry(Rule.H3, "calm"),
            Map.entry(Rule.H4, "silent-renewals"),
            Map.entry(Rule.H5, "paused-client"),
            Map.entry(Rule.H6, "calm"),
            Map.entry(Rule.R1, "changed-member"),
            Map.entry(Rule.R2, "broken-socket"),
            Map.entry(Rule.R3, "silent-member"),
            Map.entry(Rule.R4, "broken-socket"),
            Map.entry(Rule.R5, "quiet-watch"));

    /** The wrong client for each scenario that only warns. */
    private static final Map<String, String> WARNED = Map.ofEntries(
            Map.entry("slow-member", "never-probing"),
            Map.entry("no-quorum", "trusting"),
            Map.entry("stuck-member", "trusting"),
            Map.entry("other-cluster", "ignoring-ids"));

    /** A kit does not judge while a busy machine pauses it, so each client has several tries. */
    private static final int TRIES = 3;

    @Test
    void wrongClient_breaksItsRule(Vertx vertx) throws Exception {
        Set<Rule> left = Rule.withVerdict();
        for (int i = 0; i < TRIES && !left.isEmpty(); i++) {
            left.removeAll(brokenByTheirClients(vertx, left));
        }

        assertThat(left).as("rules whose wrong clients pass").isEmpty();
    }

    @Test
    void wrongClient_inAScenarioThatOnlyWarns_isWarned(Vertx vertx) throws Exception {
        Set<String> left = new HashSet<>(WARNED.keySet());
        for (int i = 0; i < TRIES && !left.isEmpty(); i++) {
            for (Conformance.Result result : resultsOfWrongClients(vertx, left)) {
                assertThat(result.isKept()).isTrue();
                result.warnings().forEach(warning -> left.remove(warning.scenario()));
            }
        }

        assertThat(left).as("scenarios whose wrong clients get no warning").isEmpty();
    }

    private static List<Conformance.Result> resultsOfWrongClients(Vertx vertx, Set<String> scenarios) throws Exception {
        List<String> command = new ArrayList<>(List.of("wrong.mjs"));
        List<Future<Conformance.Result>> results = new ArrayList<>();
        for (String scenario : scenarios) {
            Conformance kit = TestCluster.await(Conformance.open(vertx, List.of(scenario), 0, progress -> {}));
            command.add(WARNED.get(scenario) + "=http://127.0.0.1:" + kit.port());
            results.add(kit.result());
        }
        Process clients = JavaScript.start(command.toArray(String[]::new));
        try {
            return TestCluster.await(Future.all(results)).list();
        } finally {
            clients.destroyForcibly();
        }
    }

    /** Runs the wrong clients for these rules side by side, each with a kit of its own. */
    private static Set<Rule> brokenByTheirClients(Vertx vertx, Set<Rule> rules) throws Exception {
        Map<Rule, Conformance> kits = new EnumMap<>(Rule.class);
        for (Rule rule : rules) {
            List<String> scenarios =
                    List.of(Objects.requireNonNull(SCENARIOS.get(rule)).split(" "));
            kits.put(rule, TestCluster.await(Conformance.open(vertx, scenarios, 0, progress -> {})));
        }
        // The client for H5 stops its whole process, so it has one of its own.
        Process pausing = start(kits, rule -> rule == Rule.H5);
        Process others = start(kits, rule -> rule != Rule.H5);
        try {
            Set<Rule> broken = EnumSet.noneOf(Rule.class);
            for (Map.Entry<Rule, Conformance> kit : kits.entrySet()) {
                TestCluster.await(kit.getValue().result()).verdicts().stream()
                        .filter(verdict -> verdict.rule() == kit.getKey() && verdict.isBroken())
                        .forEach(verdict -> broken.add(verdict.rule()));
            }
            return broken;
        } finally {
            pausing.destroyForcibly();
            others.destroyForcibly();
        }
    }

    private static Process start(Map<Rule, Conformance> kits, Predicate<Rule> which) throws IOException {
        Stream<String> wrong = kits.entrySet().stream()
                .filter(kit -> which.test(kit.getKey()))
                .map(kit -> kit.getKey() + "=http://127.0.0.1:" + kit.getValue().port());
        return JavaScript.start(Stream.concat(Stream.of("wrong.mjs"), wrong).toArray(String[]::new));
    }
}
