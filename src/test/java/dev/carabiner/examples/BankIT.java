package dev.carabiner.examples;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ChildProcess;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityTester;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code of the page Entities. */
@ExtendWith(SharedMembers.class)
class BankIT {
    private static final EntityOptions OPTIONS =
            EntityOptions.defaults().withPartitions(4).withTtl(TestCluster.TIMEOUT);

    private final ThreeMembers cluster;
    private final Vertx vertx;
    private final TypedEntities<Bank.Command, Long> accounts;

    @TempDir
    private Path folder;

    BankIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.vertx = cluster.member(0).vertx();
        this.accounts = cluster.member(2).keyed().entities(Bank.ACCOUNTS);
    }

    @Test
    void visits_asAProgram_printsWhatThePageSays() throws InterruptedException {
        List<String> words = TestJvm.java(TestJvm.programAndTests());
        words.add(Visits.class.getName());
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment()
                .putAll(Map.of(
                        "CARABINER_CLUSTER_NAME", "visits-" + UUID.randomUUID(),
                        "CARABINER_DATA_DIR", folder.resolve("data").toString(),
                        "CARABINER_CLUSTER_PORT", "0",
                        "CARABINER_HTTP_PORT", "0",
                        "CARABINER_CLUSTER_MESH_PORT", "0"));

        try (ChildProcess program = ChildProcess.start(folder, command)) {
            assertThat(program.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(program.out()).containsExactly("alice: 1", "alice: 2", "bob: 1");
        }
    }

    @Test
    void bank_throughMovesAndAnotherCount_keepsEachDepositAndFencesFormerHosts() throws Exception {
        try (Postgres server = new Postgres(folder)) {
            Pool db = open(server.port);
            Bank bank = new Bank(db, 1);

            var first = bank.host(cluster.member(0), OPTIONS);
            assertThat(deposit(10)).isEqualTo(10);
            var second = bank.host(cluster.member(1), OPTIONS);
            await(first.close());
            assertThat(deposit(10)).isEqualTo(20);

            // A successor has only loaded the account, and the present host knows nothing of it.
            var _ = await(bank.load("alice", Long.MAX_VALUE));
            assertThatThrownBy(() -> deposit(10)).hasStackTraceContaining("stale");
            await(second.close());

            // Under another count, the tokens may be lower.
            var recut = new Bank(db, 2).host(cluster.member(0), OPTIONS.withPartitions(7));
            assertThat(deposit(10)).isEqualTo(30);
            assertThatThrownBy(() -> await(bank.load("alice", Long.MAX_VALUE))).hasStackTraceContaining("stale");
            await(recut.close().eventually(db::close));
        }
    }

    @Test
    void bank_whoseConnectionIsCutAroundAWrite_neverOverdraws() throws Exception {
        try (Postgres server = new Postgres(folder)) {
            DatabaseProxy proxy = new DatabaseProxy(vertx, server.port);
            Pool db = open(proxy.port());
            var host = new Bank(db, 1).host(cluster.member(0), OPTIONS);
            assertThat(deposit(100)).isEqualTo(100);

            proxy.loseNextAnswer();
            assertThatThrownBy(() -> withdraw(100)).hasStackTraceContaining("the entity failed");
            assertThatThrownBy(() -> withdraw(100)).hasStackTraceContaining("no funds");

            // The write of the old instance arrives after the new one has read the balance.
            assertThat(deposit(100)).isEqualTo(100);
            Promise<Void> reloaded = Promise.promise();
            Future<Void> lateWrite = proxy.delayNextRequest(reloaded.future());
            assertThatThrownBy(() -> withdraw(100)).hasStackTraceContaining("the entity failed");
            assertThat(deposit(1)).isEqualTo(101);
            reloaded.complete();
            await(lateWrite);

            assertThat(withdraw(101)).isZero();
            assertThat(number(db, "SELECT balance FROM account")).isZero();
            assertThat(number(db, "SELECT count(*) FROM ledger")).isEqualTo(5);
            await(host.close().eventually(db::close));
        }
    }

    @Test
    void transfer_throughALostAnswerAMoveAndRepeats_isBookedOnce() throws Exception {
        try (Postgres server = new Postgres(folder)) {
            DatabaseProxy proxy = new DatabaseProxy(vertx, server.port);
            Pool db = open(proxy.port());
            Bank bank = new Bank(db, 1);
            var first = bank.host(cluster.member(0), OPTIONS);
            assertThat(deposit(100)).isEqualTo(100);
            Bank.Transfer transfer = new Bank.Transfer(UUID.randomUUID(), 70, "bob");
            proxy.loseNextAnswer();
            assertThatThrownBy(() -> await(accounts.request("alice", transfer))).hasStackTraceContaining("failed");
            await(first.close());

            var second = bank.host(cluster.member(1), OPTIONS);
            assertThat(await(accounts.request("alice", transfer))).isEqualTo(30);
            await(bank.settle(accounts).<Void>mapEmpty());
            // As if the singleton had crashed before it noted the credit.
            await(db.query("UPDATE ledger SET payee = 'bob' WHERE change < 0")
                    .execute()
                    .compose(again -> bank.settle(accounts))
                    .<Void>mapEmpty());

            assertThat(number(db, "SELECT balance FROM account WHERE id = 'bob'"))
                    .isEqualTo(70);
            assertThat(number(db, "SELECT count(payee) FROM ledger")).isZero();
            assertThatThrownBy(() ->
                            await(EntityTester.of(Bank.ACCOUNTS, bank::open).requestAs("alice", "alice2", transfer)))
                    .hasStackTraceContaining("not allowed");
            await(second.close().eventually(db::close));
        }
    }

    @Test
    void reminder_whoseKeyFails_staysUntilItWasWoken() throws Exception {
        try (Postgres server = new Postgres(folder)) {
            Pool db = Postgres.connect(vertx, server.port);
            await(db.query(Reminders.TABLE).execute().<Void>mapEmpty());
            List<String> woken = new ArrayList<>();
            Reminders reminders = new Reminders(db, key -> {
                woken.add(key);
                return woken.size() == 1 ? Future.failedFuture("not now") : Future.succeededFuture();
            });
            var _ = await(Future.all(reminders.remind("alice", 0), reminders.remind("bob", 3_600)));

            for (int poll = 0; poll < 3; poll++) {
                await(reminders.poll().<Void>mapEmpty().otherwiseEmpty());
            }

            assertThat(woken).containsExactly("alice", "alice");
            await(db.close());
        }
    }

    private Pool open(int port) {
        Pool db = Postgres.connect(vertx, port);
        await(db.query(Bank.TABLES).execute().<Void>mapEmpty());
        return db;
    }

    private static long number(Pool db, String sql) {
        return await(db.query(sql).execute()).iterator().next().getLong(0);
    }

    private long deposit(int amount) {
        return await(accounts.request("alice", new Bank.Deposit(UUID.randomUUID(), amount)));
    }

    private long withdraw(int amount) {
        return await(accounts.request("alice", new Bank.Withdraw(UUID.randomUUID(), amount)));
    }
}
