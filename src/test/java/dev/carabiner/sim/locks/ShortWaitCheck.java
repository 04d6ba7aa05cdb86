package dev.carabiner.sim.locks;

import java.util.List;
import java.util.Optional;

/**
 * A wait, however short, is granted whenever a try would be. One caller sends a wait and then a try
 * in the same instant, for two locks of one shard that nobody else uses. If the try is granted, the
 * wait must not time out.
 */
public final class ShortWaitCheck implements LockCheck {
    /** The name of that caller. */
    public static final String CALLER = "twins";

    @Override
    public Optional<String> violation(LockHistory history) {
        List<Call> calls = history.calls().stream()
                .filter(call -> call.client.equals(CALLER))
                .toList();
        for (int i = 0; i < calls.size(); i += 2) {
            Call wait = calls.get(i);
            Call tried = calls.get(i + 1);
            if (ended(wait, "timeout") && ended(tried, Outcome.OK)) {
                return Optional.of(wait + ", sent at " + LockHistory.seconds(wait.sentNanos) + ", timed out, but "
                        + tried + " was granted");
            }
        }
        return Optional.empty();
    }

    private static boolean ended(Call call, String code) {
        return call.outcome.filter(outcome -> outcome.code().equals(code)).isPresent();
    }
}
