package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.SlowDisk;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Makes members slow without stopping them. Each method returns what ends its fault. */
final class Slowness {
    private static final int STALL_MILLIS = 400;
    private static final int LOST_PERCENT = 20;

    private Slowness() {}

    /** Lets a member stand still for a moment, after which the others stretch their time-outs. */
    static void stall(LiveMember member) {
        member.pause();
        Recovery.sleep(STALL_MILLIS);
        member.resume();
    }

    /** Delays each sync of these members. The end fails if a member has synced nothing meanwhile. */
    static Runnable delaySyncs(List<LiveMember> members, Duration delay) {
        List<SlowDisk> disks =
                members.stream().map(member -> SlowDisk.of(member.pid(), delay)).toList();
        return () -> {
            disks.forEach(SlowDisk::close);
            assertThat(disks.stream().map(SlowDisk::delayedSyncs))
                    .as("delayed syncs of %s", members)
                    .doesNotContain(0L);
        };
    }

    /** Loses a fifth of the packets between a member and the others, in both directions. */
    static Runnable losePackets(Network network, LiveMember member, List<LiveMember> others) {
        for (LiveMember other : others) {
            network.lose(member.number(), other.number(), LOST_PERCENT);
            network.lose(other.number(), member.number(), LOST_PERCENT);
        }
        return network::heal;
    }

    /** Lets a member run for only a tenth of each period, as a quota of processor time does. */
    static Runnable starve(LiveMember member, Duration period) {
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> starving = CompletableFuture.runAsync(() -> {
            while (!over.get()) {
                member.pause();
                Recovery.sleep(period.toMillis() * 9 / 10);
                member.resume();
                Recovery.sleep(period.toMillis() / 10);
            }
        });
        return () -> {
            over.set(true);
            starving.join();
        };
    }
}
