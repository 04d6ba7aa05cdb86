package dev.carabiner.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import dev.carabiner.internal.protocol.PartitionLocks;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LockMetricsTest {
    private static final LockOptions WAITING = LockOptions.defaults().waitingForEver();

    private final ManualHolder time = new ManualHolder();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private record Client(ScriptedLink link, HolderLocks locks) {}

    /** Returns a client that holds the first of these locks, and waits for the second. */
    @CanIgnoreReturnValue
    private Client client(MeterRegistry in, String tag, String held, String wanted) {
        ScriptedLink link = new ScriptedLink(time);
        HolderLocks locks = link.locks("here");
        new LockMetrics(locks, "client", tag).bindTo(in);
        var lease = locks.acquire(held, WAITING);
        link.grant(link.take("lock.acquire"), 1);
        var wait = locks.acquire(wanted, WAITING);
        time.settle();
        assertThat(lease.succeeded()).isTrue();
        assertThat(wait.isComplete()).isFalse();
        return new Client(link, locks);
    }

    private List<Double> leasesAndWaits(String tag) {
        return Stream.of("leases", "waiting")
                .map(gauge -> registry.get("carabiner.client." + gauge)
                        .tag("client", tag)
                        .gauge()
                        .value())
                .toList();
    }

    @Test
    void gauges_areTheSumOfTheLiveClients_ofOneRegistryAndTags() {
        Client first = client(registry, "a", "x", "y");
        ScriptedLink.Asked unanswered = first.link().take("lock.acquire");
        var _ = first.locks().close();
        // A socket that closes fails the calls in flight.
        first.link().fail(first.link().take("lock.cancel"), ErrorCode.UNAVAILABLE);
        first.link().fail(unanswered, ErrorCode.UNAVAILABLE);
        assertThat(leasesAndWaits("a")).containsExactly(0.0, 0.0);

        Stream.of("a", "a", "b").forEach(tag -> client(registry, tag, "x", "y"));
        client(new SimpleMeterRegistry(), "a", "x", "y");

        assertThat(leasesAndWaits("a")).containsExactly(2.0, 2.0);
        assertThat(leasesAndWaits("b")).containsExactly(1.0, 1.0);

        registry.clear();
        client(registry, "b", "x", "y");
        assertThat(leasesAndWaits("b")).containsExactly(2.0, 2.0);
    }

    @Test
    void meters_leaveOutTheLocksOfPartitionsAndShards() {
        client(registry, "a", PartitionLocks.ofEntities("bank", 4).group(), PartitionLocks.SHARD_PREFIX + "mail/3");

        assertThat(leasesAndWaits("a")).containsExactly(0.0, 0.0);
        assertThat(registry.find("carabiner.client.wait").timers()).isEmpty();
    }
}
