package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.confirm;
import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.key;
import static dev.carabiner.internal.lock.rules.Commands.permits;
import static dev.carabiner.internal.lock.rules.Commands.reclaim;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.shared;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.Commands.waiting;
import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the rules with many holders, many grants at once, and renewals in bulk. */
final class LockRulesCrowdTest {
    /** A step grants 16 from the queues, and a lock has 4 unconfirmed grants. */
    private final ShardBench bench = ShardBench.open(new LockLimits(1_000, 1_000, 1_000, 16, 250));

    private static LockCommand renewAll(GrantId... grants) {
        return new LockCommand.RenewAll(Commands.from("c"), List.of(grants), Principal.ANYBODY);
    }

    @Test
    void release_beforeManyReaders_grantsAsFastAsTheyAreConfirmed() {
        bench.say(tryFor(exclusive("writer")));
        IntStream.range(0, 50).forEach(i -> bench.say(waitFor(shared("r" + i))));

        assertThat(bench.step(release("writer")).pushes()).hasSize(4);
        assertThat(bench.step().pushes()).isEmpty();
        for (int i = 0; i < 46; i++) {
            assertThat(bench.step(confirm("r" + i, i + 2)).pushes())
                    .extracting(Push::key)
                    .containsExactly(key("r" + (i + 4)));
        }
    }

    @Test
    void reclaim_ofManyFreeLocks_grantsInSeveralStepsWithoutAFurtherCommand() {
        LockCommand.Wait[] waits = IntStream.range(0, 100)
                .mapToObj(i -> waiting(exclusive(new LockName("l" + i), "a", 5_000), i, new Ticket(EPOCH, i + 1)))
                .toArray(LockCommand.Wait[]::new);

        assertThat(bench.step(reclaim("c", waits)).pushes()).hasSize(16);
        assertThat(bench.run(Duration.ZERO).state().leases()).hasSize(100);
    }

    @Test
    void wait_whoseReclaimIsStillUnread_isNotForgotten() {
        bench.step(tryFor(exclusive("a")), waitFor(exclusive("b")));
        bench.soft().unreadReclaims(1);
        assertThat(bench.after(LockLimits.RECLAIM_TIMEOUT).waiters()).containsExactly("b");

        bench.soft().unreadReclaims(0);
        assertThat(bench.waiters()).isEmpty();
    }

    @Test
    void reclaimPeriod_whileAReclaimIsUnread_goesOn() {
        ShardBench next = bench.crashTo("m2", "slow");
        next.step(waitFor(exclusive("newer")));
        next.soft().unreadReclaims(1);
        assertThat(next.after(Duration.ofSeconds(1)).holders()).isEmpty();

        next.soft().unreadReclaims(0);
        next.step(reclaim("slow", waiting(exclusive("older"), 1, new Ticket(EPOCH, 1))));
        assertThat(next.holders()).containsExactly("older");
    }

    @Test
    void semaphore_whoseHoldersComeAndGo_grantsExactlyWhatFits() {
        Random random = new Random(1);
        Map<String, Integer> model = new LinkedHashMap<>();
        for (int i = 0; i < 2_000; i++) {
            if (!model.isEmpty() && random.nextInt(10) < (i / 200 % 2 == 0 ? 3 : 7)) {
                String id = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
                model.remove(id);
                assertThat(bench.step(Commands.renew(id), release(id)).changedGrants())
                        .hasSize(1);
            } else {
                int wanted = 1 + random.nextInt(5);
                bench.say(tryFor(permits("p" + i, wanted, 100)));
                if (model.values().stream().reduce(wanted, Integer::sum) <= 100) {
                    model.put("p" + i, wanted);
                }
            }
            assertThat(bench.holders()).isEqualTo(List.copyOf(model.keySet()));
        }
    }

    @Test
    void renewAll_checksEachLease_andRenewsNoneThatTheBatchEnds() {
        List.of("a", "b", "c").forEach(id -> bench.say(tryFor(shared(id))));
        LockCommand all = renewAll(
                new GrantId(key("a"), bench.token(1)),
                new GrantId(key("b"), bench.token(9)),
                new GrantId(key("c"), bench.token(3)));

        LockStep step = bench.after(Duration.ofSeconds(9)).step(all, release("c"));

        List<LockReply> replies = ((LockReply.Each) step.replies().get(0).reply()).replies();
        assertThat(replies.get(0)).isEqualTo(bench.renewed(1));
        assertThat(replies.subList(1, 3)).extracting(ShardBench::refusal).containsOnly(Refusal.LOST);
        assertThat(bench.run(Duration.ofMillis(9_999)).holders()).containsExactly("a");
    }

    @Test
    void get_manyInOneBatch_shareOneView_ofTheStateAfterIt() {
        List<LockView> views = bench.step(Commands.get(), tryFor(shared("a")), Commands.get()).replies().stream()
                .map(LockStep.AddressedReply::reply)
                .filter(LockReply.Document.class::isInstance)
                .map(reply -> ((LockReply.Document) reply).view())
                .toList();

        assertThat(views.get(0)).isSameAs(views.get(1));
        assertThat(views.get(0).holders()).hasSize(1);
    }
}
