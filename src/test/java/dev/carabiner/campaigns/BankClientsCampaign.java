package dev.carabiner.campaigns;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.campaigns.Teller.Outcome;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.examples.Bank;
import dev.carabiner.examples.DatabaseProxy;
import dev.carabiner.examples.Postgres;
import dev.carabiner.internal.gateway.http.Browser;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Pool;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A page in Chromium, a Java client and {@code curl} send 50,000 deposits and withdrawals through a
 * rolling restart, a {@code kill -9} and cut connections to the database. The ledger must agree with
 * what each client was told.
 */
@ExtendWith(VertxExtension.class)
class BankClientsCampaign {
    private static final int MESSAGES = 50_000;
    private static final int HOSTS = 3;
    private static final int CUTS = 20;
    private static final String LOWEST_BALANCE = """
        SELECT min(balance)::int8 FROM
        (SELECT sum(change) OVER (PARTITION BY account ORDER BY position) AS balance FROM ledger) AS history""";
    private static final String WRONG_BALANCES = """
        SELECT count(*) FROM account
        WHERE balance <> (SELECT coalesce(sum(change), 0) FROM ledger WHERE ledger.account = account.id)""";

    /** The mesh ports of the hosts, their HTTP ports, and the port of the page. */
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(2 * HOSTS + 1));

    private final String origin = "http://127.0.0.1:" + ports.get(2 * HOSTS);

    private final List<String> urls = ports.stream()
            .skip(HOSTS)
            .limit(HOSTS)
            .map(port -> "http://127.0.0.1:" + port)
            .toList();
    private final String cluster = "bank-" + UUID.randomUUID();
    private final Map<Integer, ChildProcess> hosts = new HashMap<>();
    private final Map<String, Teller> tellers = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    @Test
    @Timeout(1_200)
    void ledger_afterRestartsAKillAndCutConnections_agreesWithEachClient(Vertx vertx, @TempDir Path profile)
            throws Exception {
        Browser browser = Browser.start(vertx, profile);
        try (Postgres server = new Postgres(folder)) {
            Pool db = Postgres.connect(vertx, server.port);
            await(db.query(Bank.TABLES + "; ALTER TABLE ledger ADD position bigserial")
                    .execute()
                    .<Void>mapEmpty());
            DatabaseProxy proxy = new DatabaseProxy(vertx, server.port);
            startHosts(proxy, 0, 1, 2);
            try (BlockingClient client = BlockingClient.connect(urls.toArray(String[]::new))) {
                openEmptyPage(vertx, browser);
                tellers.put("page", Teller.inPage(browser, urls));
                tellers.put("java", Teller.inJava(client));
                tellers.put("curl", Teller.withCurl(folder, urls));
                play(proxy);
                Map<UUID, Outcome> outcomes = finish();
                check(db, outcomes);
            }
        } finally {
            browser.end();
            hosts.values().forEach(ChildProcess::close);
        }
    }

    private void openEmptyPage(Vertx vertx, Browser browser) throws Exception {
        var _ = await(vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/html")
                        .end("<!doctype html>")
                        .onFailure(gone -> {}))
                .listen(ports.get(2 * HOSTS), "127.0.0.1"));
        browser.open(origin + "/bank");
        browser.awaitValue("location.pathname + document.readyState", "/bankcomplete");
    }

    private void play(DatabaseProxy proxy) throws Exception {
        for (int host = 0; host < HOSTS; host++) {
            awaitMore(MESSAGES / 20);
            hosts.get(host).process().getOutputStream().close();
            assertThat(hosts.get(host).awaitExit(TestCluster.TIMEOUT)).isZero();
            startHosts(proxy, host);
        }
        awaitMore(MESSAGES / 20);
        hosts.get(1).signal("KILL");
        awaitMore(MESSAGES / 20);
        startHosts(proxy, 1);
        for (int cut = 0; cut < CUTS; cut++) {
            awaitMore(200);
            proxy.loseNextAnswer();
        }
        awaitMore(Math.max(1_000, MESSAGES - count()));
    }

    private Map<UUID, Outcome> finish() throws Exception {
        Map<UUID, Outcome> all = new HashMap<>();
        for (Map.Entry<String, Teller> teller : tellers.entrySet()) {
            Map<UUID, Outcome> outcomes = teller.getValue().finish();
            Map<Outcome, Long> counts = outcomes.values().stream()
                    .collect(Collectors.groupingBy(outcome -> outcome, TreeMap::new, Collectors.counting()));
            System.out.println("bank: " + teller.getKey() + " " + counts);
            assertThat(counts).as(teller.getKey()).containsKeys(Outcome.CONFIRMED, Outcome.REFUSED);
            all.putAll(outcomes);
        }
        return all;
    }

    private static void check(Pool db, Map<UUID, Outcome> outcomes) {
        Map<UUID, Integer> entries = new HashMap<>();
        await(db.query("SELECT message, repeats FROM ledger").execute())
                .forEach(row -> entries.merge(row.getUUID(0), 1 + row.getInteger(1), Integer::sum));
        outcomes.forEach((id, outcome) -> assertThat(entries.getOrDefault(id, 0))
                .as("ledger entries of %s, which is %s", id, outcome)
                .isBetween(
                        outcome == Outcome.CONFIRMED ? 1 : 0,
                        outcome == Outcome.CONFIRMED || outcome == Outcome.UNKNOWN ? 1 : 0));
        assertThat(outcomes.keySet().containsAll(entries.keySet())).isTrue();
        assertThat(outcomes.values().stream().filter(Outcome.UNKNOWN::equals).count())
                .isLessThan(outcomes.size() / 100);
        assertThat(number(db, LOWEST_BALANCE)).isNotNegative();
        assertThat(number(db, WRONG_BALANCES)).isZero();
    }

    private static long number(Pool db, String sql) {
        return await(db.query(sql).execute()).iterator().next().getLong(0);
    }

    /** Waits for more outcomes. The test's time limit bounds the wait. */
    private void awaitMore(int messages) throws Exception {
        int goal = count() + messages;
        while (count() < goal) {
            Thread.sleep(100);
        }
    }

    private int count() throws Exception {
        int sum = 0;
        for (Teller teller : tellers.values()) {
            sum += teller.count();
        }
        return sum;
    }

    private void startHosts(DatabaseProxy proxy, int... numbers) throws InterruptedException {
        for (int host : numbers) {
            List<String> words = TestJvm.java(TestJvm.programAndTests());
            words.addAll(List.of(BankCampaign.class.getName(), Integer.toString(proxy.port())));
            ProcessBuilder command = new ProcessBuilder(words);
            command.environment().putAll(environment(host));
            hosts.put(host, ChildProcess.start(folder, command));
        }
        for (int host : numbers) {
            hosts.get(host).awaitLine("hosting"::equals, TestCluster.TIMEOUT.multipliedBy(2));
        }
    }

    private Map<String, String> environment(int host) {
        return Map.of(
                "CARABINER_NAME",
                "n" + host,
                "CARABINER_DATA_DIR",
                folder.resolve("n" + host).toString(),
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_CLUSTER_MESH_PORT",
                ports.get(host).toString(),
                "CARABINER_CLUSTER_JOIN",
                ports.stream().limit(HOSTS).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                "CARABINER_HTTP_PORT",
                ports.get(HOSTS + host).toString(),
                "CARABINER_HTTP_ORIGINS",
                origin);
    }
}
