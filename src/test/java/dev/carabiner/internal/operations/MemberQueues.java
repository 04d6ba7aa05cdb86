package dev.carabiner.internal.operations;

import dev.carabiner.LogLines;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.ordering.LeaseOp;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adapts the queues through which a request enters a member to the contract of the ordering rule. */
public final class MemberQueues {
    private MemberQueues() {}

    /** The pacer is congested by as many calls as it runs in one iteration. */
    public static List<LeaseOp> requestPacer(List<LeaseOp> arrivals) {
        ManualTime time = new ManualTime();
        RequestPacer pacer = new RequestPacer(time, () -> false, LockFailures::saturated);
        List<LeaseOp> left = new ArrayList<>();
        behind(512, arrivals).forEach(request -> pacer.submit(request.op(), request.args(), () -> left.add(request)));
        time.passMillis(10);
        return left;
    }

    /** The backlog is congested by a small window. A request has left when its command is sent. */
    public static List<LeaseOp> acquireBacklog(List<LeaseOp> arrivals) {
        LogLines silenced = LogLines.of(LockMember.class.getName());
        try (silenced) {
            LockTestCluster cluster = LockTestCluster.of("m1");
            cluster.add("m2", TestLimits.withWindow(LockLimits.DEFAULT, 4), Duration.ZERO);
            cluster.ring(1, List.of("m1"), List.of("m2"));
            cluster.time.passMillis(1_000);
            LockOperations operations = new LockOperations(cluster.member("m2"), cluster.ringOf("m2"));
            SessionLeases session = new SessionLeases(cluster.member("m2"), operations, loss -> {});
            behind(6, arrivals).forEach(request -> {
                var _ = offer(request, session, operations);
            });
            cluster.time.passMillis(500);
            return cluster.sent.stream()
                    .flatMap(message -> message instanceof MemberMessage.Commands commands
                            ? commands.items().stream()
                            : Stream.empty())
                    .map(item -> LeaseOp.of(item.command()))
                    .toList();
        }
    }

    private static Stream<LeaseOp> behind(int fillers, List<LeaseOp> arrivals) {
        return Stream.concat(LeaseOp.fillers(LeaseOp.ACQUIRE, fillers).stream(), arrivals.stream());
    }

    private static Future<?> offer(LeaseOp request, SessionLeases session, LockOperations operations) {
        List<LeaseArgs> leases = request.leases().stream()
                .map(key -> new LeaseArgs(key.lock(), key.leaseId(), request.token()))
                .toList();
        LeaseArgs lease = leases.get(0);
        return switch (request.op()) {
            case LeaseOp.ACQUIRE -> session.acquire(request.request(), LeaseOp.WAIT_MILLIS, false);
            case LeaseOp.RENEW ->
                session.renew(
                        new RenewArgs(lease.lock(), lease.leaseId(), lease.token(), Optional.empty()),
                        Principal.ANYBODY);
            case LeaseOp.RENEW_ALL ->
                session.renewAll(
                        new RenewAllArgs(leases, RenewalTimeout.DEFAULT), Principal.ANYBODY, lock -> Optional.empty());
            case LeaseOp.RELEASE -> session.release(new ReleaseArgs(lease, Duration.ZERO), Principal.ANYBODY);
            case LeaseOp.CANCEL -> session.cancel(lease, Principal.ANYBODY);
            default -> operations.downgrade(lease, Principal.ANYBODY);
        };
    }
}
