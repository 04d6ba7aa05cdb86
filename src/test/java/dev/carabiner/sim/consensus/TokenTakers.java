package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets processes take fencing tokens from one register, as owners do from a shard. Checks
 * <b>LowerToken</b>: a token is above each one that was confirmed before it was asked for.
 */
final class TokenTakers {
    private static final String REGISTER = "token";

    /** Bases are whole seconds, as in production, so the clock cannot tell close moments apart. */
    private static final long BASE_MILLIS = 1_000;

    static final Tokens TOKENS = new Tokens() {
        @Override
        public boolean issuesTokens(String register) {
            return register.equals(REGISTER);
        }

        @Override
        public long floorAbove(Map<String, Buffer> registers, long wallMillis) {
            long last = Math.max(valueOf(registers.get(REGISTER)), valueOf(registers.get(FLOOR)));
            return Math.max(wallMillis / BASE_MILLIS, last / BASE_MILLIS + 1) * BASE_MILLIS;
        }

        @Override
        public Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete) {
            return issuesTokens(register) && valueOf(value) < floor ? Optional.of(encode(floor)) : Optional.empty();
        }
    };

    private final SimScheduler scheduler;
    private final PowerHistory history;
    private long highest;

    TokenTakers(SimScheduler scheduler, PowerHistory history) {
        this.scheduler = scheduler;
        this.history = history;
    }

    long highest() {
        return highest;
    }

    /** Takes tokens until the process ends. Call this on the process. */
    void begin(Incarnation process) {
        take(process, process.consensus().register(REGISTER));
    }

    private void take(Incarnation process, Register register) {
        long before = highest;
        register.read()
                .compose(last -> increment(register, last))
                .onSuccess(taken -> taken.ifPresent(token -> check(process, token, before)))
                .onComplete(done -> process.context.after(
                        scheduler.between(Duration.ZERO, Duration.ofMillis(600)), () -> take(process, register)));
    }

    private static Future<Optional<Long>> increment(Register register, @Nullable Buffer last) {
        long token = valueOf(last) + 1;
        return register.compareAndSet(last, encode(token)).map(won -> won ? Optional.of(token) : Optional.empty());
    }

    private void check(Incarnation process, long token, long before) {
        scheduler.detail(() -> process.voter + " takes the token " + token);
        if (token <= before) {
            history.violate("LowerToken", process.voter + " gets " + token + " after " + before);
        }
        highest = Math.max(highest, token);
    }

    private static long valueOf(@Nullable Buffer value) {
        return value == null ? 0 : value.getLong(0);
    }

    private static Buffer encode(long token) {
        return Buffer.buffer().appendLong(token);
    }
}
