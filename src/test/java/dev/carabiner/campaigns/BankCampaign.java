package dev.carabiner.campaigns;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.EntityOptions;
import dev.carabiner.KeyedException;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.examples.Bank;
import dev.carabiner.examples.Postgres;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxOptions;
import io.vertx.sqlclient.Pool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Makes 100,000 deposits while the hosts, each a process, join, leave, stand still and die. */
class BankCampaign {
    private static final int ACCOUNTS = 500;
    private static final int CALLERS = 64;
    private static final int PHASE = 20_000;

    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(5));
    private final String cluster = "bank-" + UUID.randomUUID();
    private final List<ChildProcess> hosts = new ArrayList<>();
    private final Map<String, Long> confirmed = new ConcurrentHashMap<>();
    private final Map<String, Long> unknown = new ConcurrentHashMap<>();
    private final Map<KeyedException.Reason, Long> failures = new ConcurrentHashMap<>();

    private final Set<String> replies = ConcurrentHashMap.newKeySet();

    /** Runs a host, until its input ends. */
    public static void main(String[] args) throws IOException {
        Carabiner member = Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .await();
        new Bank(Postgres.connect(member.vertx(), Integer.parseInt(args[0])), 1)
                .host(member, EntityOptions.defaults())
                .ready()
                .await();
        System.out.println("hosting");
        System.in.transferTo(OutputStream.nullOutputStream());
        member.close().await();
    }

    @Test
    @Timeout(600)
    void deposits_throughAJoinADrainAPauseAndAKill_areKept(@TempDir Path folder) throws Exception {
        try (Postgres server = new Postgres(folder)) {
            IntStream.range(0, 3).forEach(i -> startHost(folder, server));
            for (ChildProcess host : hosts) {
                host.awaitLine("hosting"::equals, TestCluster.TIMEOUT);
            }
            Carabiner sender =
                    await(Carabiner.join(new VertxOptions(), CarabinerOptions.load(environment(4), Map.of())));
            try {
                Pool db = Postgres.connect(sender.vertx(), server.port);
                await(db.query(Bank.TABLES).execute().<Void>mapEmpty());
                play(sender, () -> startHost(folder, server));
                assertThat(await(db.query("SELECT 1 FROM ledger WHERE repeats > 0")
                                .execute()))
                        .isEmpty();
                Map<String, Long> balances = new HashMap<>();
                await(db.query("SELECT id, balance FROM account").execute())
                        .forEach(row -> balances.put(row.getString(0), row.getLong(1)));
                System.out.println("bank: confirmed " + sum(confirmed) + ", unknown " + sum(unknown) + ", stored "
                        + sum(balances));
                assertThat(balances)
                        .hasSize(ACCOUNTS)
                        .allSatisfy((id, balance) -> assertThat(balance - confirmed.getOrDefault(id, 0L))
                                .as(id)
                                .isBetween(0L, unknown.getOrDefault(id, 0L)));
                assertThat(sum(confirmed)).isGreaterThanOrEqualTo(99_000);
                assertThat((long) replies.size())
                        .as("two instances of a key would tell a balance twice")
                        .isEqualTo(sum(confirmed));
            } finally {
                await(sender.close());
            }
        } finally {
            hosts.forEach(ChildProcess::close);
        }
    }

    private void play(Carabiner sender, Runnable join) throws Exception {
        Future<?> deposits = deposit(sender, "join", Duration.ofSeconds(25));
        join.run();
        hosts.get(3).awaitLine("hosting"::equals, TestCluster.TIMEOUT);
        assertThat(deposits.isComplete()).as("deposits go on after the join").isFalse();
        deposits.await();

        deposits = deposit(sender, "drain", Duration.ofSeconds(5));
        awaitFlow();
        hosts.get(0).process().getOutputStream().close();
        deposits.await();
        assertThat(failures).as("after orderly changes").isEmpty();

        deposits = deposit(sender, "pause", Duration.ofSeconds(10))
                .compose(first -> deposit(sender, "waking", Duration.ofSeconds(20)));
        awaitFlow();
        hosts.get(1).signal("STOP");
        Thread.sleep(25_000);
        hosts.get(1).signal("CONT");
        deposits.await();

        deposits = deposit(sender, "kill", Duration.ZERO);
        awaitFlow();
        hosts.get(2).signal("KILL");
        deposits.await();
    }

    /** Lets a fault meet messages in flight, and not callers that still look for the hosts. */
    private void awaitFlow() {
        long before = sum(confirmed);
        TestCluster.awaitUntil("deposits", () -> sum(confirmed) > before + PHASE / 10);
    }

    /** Makes the deposits of one phase, which lasts at least so long. */
    private Future<?> deposit(Carabiner sender, String phase, Duration least) {
        AtomicInteger left = new AtomicInteger(PHASE);
        long pause = Math.max(1, least.toMillis() * CALLERS / PHASE);
        long began = System.nanoTime();
        return Future.all(IntStream.range(0, CALLERS)
                        .mapToObj(caller -> Future.<Void>future(done -> next(sender, left, pause, done)))
                        .toList())
                .onSuccess(done -> System.out.println("bank: " + phase + " took "
                        + (System.nanoTime() - began) / 1_000_000 + " ms; failed so far " + failures));
    }

    private void next(Carabiner sender, AtomicInteger left, long pause, Promise<Void> done) {
        if (left.getAndDecrement() <= 0) {
            done.complete();
            return;
        }
        String id = "account-" + ThreadLocalRandom.current().nextInt(ACCOUNTS);
        Future<?> reply = sender.keyed()
                .entities(Bank.ACCOUNTS)
                .request(id, new Bank.Deposit(UUID.randomUUID(), 1))
                .onSuccess(balance -> replies.add(id + " " + balance))
                .onSuccess(balance -> confirmed.merge(id, 1L, Long::sum))
                .onFailure(failure -> {
                    KeyedException.Reason reason = ((KeyedException) failure).reason();
                    failures.merge(reason, 1L, Long::sum);
                    unknown.merge(id, reason == KeyedException.Reason.TIMEOUT ? 1L : 0L, Long::sum);
                });
        Future.join(reply, sender.vertx().timer(pause)).onComplete(over -> next(sender, left, pause, done));
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    private void startHost(Path folder, Postgres server) {
        List<String> words = TestJvm.java(TestJvm.programAndTests());
        words.addAll(List.of(BankCampaign.class.getName(), Integer.toString(server.port)));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().putAll(environment(hosts.size()));
        hosts.add(ChildProcess.start(folder, command));
    }

    private Map<String, String> environment(int member) {
        return Map.of(
                "CARABINER_NAME",
                "n" + member,
                "CARABINER_DATA_DIR",
                TestDirectories.create(),
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_RAFT",
                "3",
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_HTTP_PORT",
                "0",
                "CARABINER_CLUSTER_MESH_PORT",
                ports.get(member).toString(),
                "CARABINER_CLUSTER_JOIN",
                ports.stream().limit(3).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }
}
