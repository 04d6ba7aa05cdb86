package dev.carabiner.internal.lock.shareddata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LogLines;
import dev.carabiner.internal.holder.TestHolder;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.operations.CoordinatorLink;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the locks of {@code getLock} at {@code m2}, while {@code m1} owns the shard. */
final class SharedDataLocksTest {
    private static final String LOSS = "lock L was lost while held";

    private final LockTestCluster cluster = LockTestCluster.served("m2", "m3");
    private final SharedDataLocks locks =
            new SharedDataLocks(new TestHolder(cluster.time, cluster.time::nanoTime), link(), "m2");
    private final Promise<Void> gone = Promise.promise();

    @AutoClose
    private final LogLines log = LogLines.of(SharedDataLocks.class.getName());

    private CoordinatorLink link() {
        CoordinatorLink link =
                new CoordinatorLink(Principal.ANYBODY, SharedDataLocks.BOUNDS, () -> "", Optional.empty());
        link.joined(cluster.member("m2"), cluster.ringOf("m2"));
        return link;
    }

    private void soon(Runnable task) {
        var _ = cluster.time.after(Duration.ZERO, task);
    }

    private Lock lock() {
        return cluster.now(locks.acquire(LockTestCluster.LOCK, 0, gone.future()));
    }

    /** From now on the owner is too busy to take such a command, and says so. */
    private void refuse(Class<? extends LockCommand> kind) {
        cluster.lose((to, message) -> {
            if (!(message instanceof MemberMessage.Commands ask)
                    || !kind.isInstance(ask.items().get(0).command())) {
                return false;
            }
            LockReply busy = new LockReply.Refused(Refusal.UNAVAILABLE, "busy", Optional.empty());
            long number = ask.items().get(0).command().origin().number();
            soon(() -> cluster.replay(
                    "m2", new MemberMessage.Replies(1, List.of(new MemberMessage.Replies.AttemptReply(number, busy)))));
            return true;
        });
    }

    @Test
    void lock_isHeldUntilItIsReleased() {
        Lock lock = lock();
        cluster.time.passMillis(60_000);
        assertThat(cluster.holders()).hasSize(1);

        lock.release();
        lock.release();
        cluster.time.passMillis(30_000);

        assertThat(cluster.holders()).isEmpty();
        assertThat(log.with("")).isEmpty();
        lock().release();
    }

    @Test
    void renewal_refusedByABusyOwner_isRepeatedAndKeepsTheLock() {
        Lock lock = lock();
        refuse(LockCommand.Renew.class);
        cluster.time.passMillis(9_000);
        cluster.loseNothing();
        cluster.time.passMillis(30_000);

        assertThat(cluster.holders()).hasSize(1);
        lock.release();
        cluster.time.passMillis(10);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void release_refusedByABusyOwner_isRepeated() {
        Lock lock = lock();
        refuse(LockCommand.Release.class);
        lock.release();
        cluster.time.passMillis(500);
        assertThat(cluster.holders()).hasSize(1);
        cluster.loseNothing();
        cluster.time.passMillis(1_000);

        assertThat(cluster.holders()).isEmpty();
    }

    /** A holder that ended the lease by its own clock would lose the lock here. */
    @Test
    void lock_whoseOwnerIsReplacedAfterItsTimeToLive_isStillHeld() {
        Lock lock = lock();
        cluster.kill("m1");
        cluster.time.passMillis(25_000);
        cluster.ring(2, List.of("m3"), List.of("m2"));
        cluster.time.passMillis(30_000);

        assertThat(cluster.holders()).hasSize(1);
        assertThat(log.with("lock L was renewed after all")).hasSize(1);
        lock.release();
        cluster.time.passMillis(10);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void lock_whoseRenewalsGetNoResponse_warnsBeforeItExpires_andThenLogsTheLossOnce() {
        assertThat(lock()).isNotNull();
        cluster.lose((to, message) -> true);
        cluster.time.passMillis(9_500);
        assertThat(log.with("")).isEmpty();

        cluster.time.passMillis(400);
        assertThat(cluster.holders()).hasSize(1);
        assertThat(log.with("")).singleElement().asString().startsWith("lock L could not be renewed for 10 s");

        cluster.time.passMillis(10_000);
        assertThat(cluster.holders()).isEmpty();
        assertThat(log.with(LOSS)).singleElement().asString().contains("did not respond");

        cluster.loseNothing();
        cluster.time.passMillis(30_000);
        assertThat(log.with("")).hasSize(2);
    }

    @Test
    void lock_releasedAfterTheWarningWithoutAResponse_logsTheLoss() {
        Lock lock = lock();
        cluster.lose((to, message) -> true);
        cluster.time.passMillis(11_000);

        lock.release();
        cluster.time.passMillis(30_000);

        assertThat(log.with(LOSS)).hasSize(1);
    }

    @Test
    void lock_renewedSoonAfterTheWarning_logsNoLoss() {
        assertThat(lock()).isNotNull();
        cluster.kill("m1");
        cluster.time.passMillis(11_000);
        cluster.ring(2, List.of("m3"), List.of("m2"));
        cluster.time.passMillis(30_000);

        assertThat(log.with("lock L could not be renewed")).hasSize(1);
        assertThat(log.with(LOSS)).isEmpty();
    }

    @Test
    void close_givesBackWhatIsHeldAndRefusesLaterCalls() {
        assertThat(lock()).isNotNull();
        Future<Void> closing = locks.close();
        cluster.time.passMillis(100);

        assertThat(closing.succeeded()).isTrue();
        assertThat(cluster.holders()).isEmpty();
        Future<Lock> late = locks.acquire(LockTestCluster.LOCK, 0, gone.future());
        cluster.time.passMillis(100);
        assertThat(late.cause()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void close_duringARelease_waitsForIt() {
        Lock lock = lock();
        refuse(LockCommand.Release.class);
        lock.release();

        Future<Void> closing = locks.close();
        cluster.time.passMillis(100);
        assertThat(closing.isComplete()).isFalse();

        cluster.loseNothing();
        cluster.time.passMillis(800);
        assertThat(closing.succeeded()).isTrue();
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void wait_ofACallerThatIsGone_isWithdrawnAndItsLockStays() {
        Lock lock = lock();
        Future<Lock> waiting = locks.acquire(LockTestCluster.LOCK, 60_000, gone.future());
        cluster.time.passMillis(100);

        gone.complete();
        cluster.time.passMillis(30_000);

        assertThat(waiting.failed()).isTrue();
        assertThat(cluster.member("m1").stats().queued()).isZero();
        assertThat(cluster.holders()).hasSize(1);
        lock.release();
        cluster.time.passMillis(10);
        assertThat(cluster.holders()).isEmpty();
    }
}
