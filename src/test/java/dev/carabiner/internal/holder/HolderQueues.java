package dev.carabiner.internal.holder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.ordering.LeaseOp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Adapts the queues of a holder to the contract of the ordering rule. A holder draws its own lease
 * ids, so the id of the scenario travels as the holder's name.
 */
public final class HolderQueues {
    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("test");
    private final Map<LeaseKey, LockRequest> requests = new HashMap<>();

    private HolderQueues() {}

    /** The holder is congested by as many acquires as it begins in one iteration. */
    public static List<LeaseOp> holderFlow(List<LeaseOp> arrivals) {
        HolderQueues holder = new HolderQueues();
        return holder.drain(
                arrivals, () -> LeaseOp.fillers(LeaseOp.ACQUIRE, 512).forEach(holder::offer));
    }

    /** The holder is congested by an acquire that a saturated member has refused. */
    public static List<LeaseOp> retryQueue(List<LeaseOp> arrivals) {
        HolderQueues holder = new HolderQueues();
        return holder.drain(arrivals, () -> {
            LeaseOp.fillers(LeaseOp.ACQUIRE, 1).forEach(holder::offer);
            holder.link.take(LeaseOp.ACQUIRE).answer().fail(LockFailures.saturated("full"));
        });
    }

    private List<LeaseOp> drain(List<LeaseOp> arrivals, Runnable congest) {
        for (LeaseOp request : arrivals.stream().filter(LeaseOp::hasToken).toList()) {
            offer(new LeaseOp(LeaseOp.ACQUIRE, request.lease(), false));
            link.grant(link.take(LeaseOp.ACQUIRE), 7);
        }
        congest.run();
        time.settle();
        long acquires = link.count(LeaseOp.ACQUIRE);
        int before = link.all().size();
        arrivals.forEach(this::offer);
        assertThat(link.count(LeaseOp.ACQUIRE))
                .as("acquires sent while congested")
                .isEqualTo(acquires);
        time.passMillis(2_000);

        Map<String, String> names = new HashMap<>();
        link.all().forEach(sent -> names.putIfAbsent(sent.leaseId(), sent.args().getString("holder")));
        return link.all().stream()
                .skip(before)
                .map(sent -> LeaseOp.of(sent.op(), sent.args().copy().put("leaseId", names.get(sent.leaseId()))))
                .toList();
    }

    private void offer(LeaseOp request) {
        LeaseKey key = request.lease();
        if (request.is(LeaseOp.ACQUIRE)) {
            LockOptions options = LockOptions.defaults()
                    .waitingFor(Duration.ofMillis(LeaseOp.WAIT_MILLIS))
                    .heldBy(key.leaseId().value());
            requests.put(key, locks.request(key.lock().value(), options));
            return;
        }
        LockRequest acquire = Objects.requireNonNull(requests.get(key));
        Lease lease = acquire.granted().result();
        var _ = switch (request.op()) {
            case LeaseOp.CANCEL -> acquire.cancel();
            case LeaseOp.RENEW -> lease.renew();
            case LeaseOp.DOWNGRADE -> lease.downgrade();
            default -> lease.release();
        };
    }
}
