package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the rate and the bounds of an owner's large replies. */
final class LargeRepliesTest {
    /** A little more than a hundredth of what one second allows. */
    private static final LockReply LARGE = document(4_500);

    private final ManualTime time = new ManualTime();
    private final LargeReplies replies = new LargeReplies(time, time);
    private final List<LockReply> batched = new ArrayList<>();
    private final List<LockReply> alone = new ArrayList<>();

    private static LockReply document(int entries) {
        List<LockView.Waiter> waiters =
                Collections.nCopies(entries, new LockView.Waiter(LockTestCluster.request("a"), 0));
        return new LockReply.Document(new LockView(
                LockTestCluster.LOCK, Optional.empty(), 1, FencingToken.NONE, List.of(), waiters, entries));
    }

    private void offer(LockReply reply, int times) {
        for (int i = 0; i < times; i++) {
            replies.offer(reply, batched::add, alone::add);
        }
    }

    @Test
    void offer_ofManyLargeReplies_sendsThemAtTheRate_andSmallOnesAtOnce() {
        offer(LARGE, 50);
        offer(document(10), 1);
        assertThat(alone.size()).isEqualTo(1);
        assertThat(batched).hasSize(1);

        time.passMillis(250);
        assertThat(alone.size()).isBetween(24, 26);
        time.passMillis(300);
        assertThat(alone.size()).isEqualTo(50);
    }

    @Test
    void offer_ofNames_isPacedToo() {
        offer(new LockReply.Names(Collections.nCopies(1_000, new LockName("n".repeat(500))), true), 10);

        assertThat(alone.size()).isEqualTo(2);
    }

    @Test
    void offer_beyondTheBound_isRefused() {
        offer(LARGE, 110);
        time.passMillis(2_000);

        assertThat(batched).isNotEmpty().allMatch(reply -> ((LockReply.Refused) reply).reason() == Refusal.TOO_MANY);
        assertThat(alone.size()).isEqualTo(110 - batched.size()).isGreaterThan(95);
    }

    @Test
    void offer_whenTheFirstAttemptMayStillWait_addsNoLoad() {
        offer(LARGE, 98);
        time.passMillis(950);
        offer(LARGE, 1);
        time.passMillis(2_000);

        assertThat(alone.size()).isEqualTo(98);
        assertThat(batched).isEmpty();
    }
}
