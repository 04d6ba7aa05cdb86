package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A coordinator sends a renewal, or repeats it, only while the socket that asked for it is open. A
 * repeat sent later would keep alive a lease that ends with its socket.
 */
public final class RenewalCheck implements LockCheck {
    private record Asking(String coordinator, LeaseKey key) {}

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<Asking, List<Call>> calls = new HashMap<>();
        for (Call call : history.calls()) {
            if (call.kind == Call.Kind.RENEW) {
                calls.computeIfAbsent(new Asking(call.member, call.key), first -> new ArrayList<>())
                        .add(call);
            }
        }
        for (Asked asked : history.asked().values()) {
            if (asked.command instanceof LockCommand.Renew renewal) {
                Asking by = new Asking(renewal.origin().coordinator(), renewal.key());
                if (calls.getOrDefault(by, List.of()).stream().noneMatch(call -> isOpen(call, asked.sentNanos))) {
                    return Optional.of(renewal + " was sent at " + LockHistory.seconds(asked.sentNanos)
                            + ", when no socket asked for it");
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isOpen(Call call, long atNanos) {
        return call.arrivedNanos <= atNanos
                && call.closedNanos.filter(closed -> closed < atNanos).isEmpty();
    }
}
