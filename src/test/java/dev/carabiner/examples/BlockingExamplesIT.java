package dev.carabiner.examples;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingCall;
import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.LockOperator;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the examples of blocking code that the manual shows or links to. */
@ExtendWith(SharedMembers.class)
final class BlockingExamplesIT {
    private BlockingLocks locks;
    private LockOperator operator;

    @BeforeEach
    void find(ThreeMembers cluster) {
        locks = cluster.member(0).locks().blocking();
        operator = new LockOperator(cluster.member(0));
    }

    @Test
    void billOrder_takesItsLockOnceAndGivesItBack(ThreeMembers cluster) throws Exception {
        BlockingLease taken = locks.acquire("orders/42");
        BlockingCall<Boolean> program = BlockingCall.start(() -> {
            BillOrder.main(cluster.urls().toArray(String[]::new));
            return true;
        });
        operator.awaitWaiting("orders/42", 1);

        taken.close();

        assertThat(program.result()).isTrue();
        assertThat(operator.isFree("orders/42")).isTrue();
    }

    @Test
    void stockRoom_calledAgainByItsOwnWork_keepsTheToken() {
        List<Long> tokens = new ArrayList<>();

        StockRoom.reserve(locks, token -> {
            tokens.add(token);
            StockRoom.reserve(locks, tokens::add);
        });

        assertThat(tokens).containsExactly(tokens.get(0), tokens.get(0));
        assertThat(operator.isFree("stock")).isTrue();
    }

    @Test
    void moneyTransfer_inBothDirectionsAtOnce_neverDeadlocks() throws Exception {
        for (int i = 0; i < 20; i++) {
            BlockingCall<Long> back =
                    BlockingCall.start(() -> MoneyTransfer.move(locks, "accounts/2", "accounts/1", (from, to) -> to));
            BlockingCall<Long> forth =
                    BlockingCall.start(() -> MoneyTransfer.move(locks, "accounts/1", "accounts/2", (from, to) -> from));

            assertThat(forth.result()).isNotEqualTo(back.result());
        }
    }

    @Test
    void longExport_whoseLockIsBroken_abortsItsStepAndRunsNoOther() {
        AtomicBoolean aborted = new AtomicBoolean();
        AtomicBoolean wentOn = new AtomicBoolean();
        Runnable first = () -> {
            operator.breakLock("export");
            TestCluster.awaitUntil("the abort", aborted::get);
        };

        assertFails(
                "lost", () -> LongExport.run(locks, List.of(first, () -> wentOn.set(true)), () -> aborted.set(true)));

        assertThat(wentOn).isFalse();
    }

    @Test
    void fixedLease_writesOnlyIfTheLockIsFree() throws Exception {
        List<Long> tokens = new ArrayList<>();
        BlockingLease taken = locks.acquire("report");
        assertThat(FixedLease.run(locks, tokens::add)).isFalse();
        taken.close();

        assertThat(FixedLease.run(locks, tokens::add)).isTrue();

        assertThat(tokens).singleElement().matches(token -> token > taken.token());
    }
}
