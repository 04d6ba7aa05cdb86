package dev.carabiner.examples;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Entities;
import dev.carabiner.EntityOptions;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import io.vertx.sqlclient.Pool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedMembers.class)
class BankIT {
    @Test
    void bank_throughMovesAndAnotherCount_keepsEachDepositAndFencesFormerHosts(
            ThreeMembers cluster, @TempDir Path folder) throws Exception {
        try (Postgres server = new Postgres(folder)) {
            Pool db = Postgres.connect(cluster.member(0).vertx(), server.port);
            await(db.query(Bank.TABLE).execute().<Void>mapEmpty());
            EntityOptions options = EntityOptions.defaults().withPartitions(4);
            Bank bank = new Bank(db, 1);
            Entities accounts = cluster.member(2).keyed().entities("accounts");

            Entities first = bank.host(cluster.member(0), options);
            assertThat(deposit(accounts)).isEqualTo(10);
            Entities second = bank.host(cluster.member(1), options);
            await(first.close());
            assertThat(deposit(accounts)).isEqualTo(20);

            // A successor has only loaded the account, and the present host knows nothing of it.
            var unused = await(bank.load("alice", Long.MAX_VALUE));
            assertThatThrownBy(() -> deposit(accounts)).hasStackTraceContaining("stale token");
            await(second.close());

            // Under another count, the tokens may be lower.
            Entities recut = new Bank(db, 2).host(cluster.member(0), options.withPartitions(7));
            assertThat(deposit(accounts)).isEqualTo(30);
            assertThatThrownBy(() -> await(bank.load("alice", Long.MAX_VALUE))).hasStackTraceContaining("stale token");
            await(recut.close().eventually(db::close));
        }
    }

    private static long deposit(Entities accounts) {
        return await(accounts.<Long>request("alice", 10L)).body();
    }
}
