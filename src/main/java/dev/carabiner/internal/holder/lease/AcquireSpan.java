package dev.carabiner.internal.holder.lease;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.ports.Span;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Shows an acquire in the trace of its caller, from the call to the grant or the refusal. */
public record AcquireSpan(Optional<Span> span) {
    private static final String OUTCOME = "carabiner.outcome";

    /** Called on the thread of the caller. */
    public static AcquireSpan begin(HolderContext context, List<String> locks) {
        return new AcquireSpan(
                context.span(Op.LOCK_ACQUIRE.label(), () -> Map.of("carabiner.lock", String.join(", ", locks))));
    }

    public <T> void endWith(Future<T> outcome, Function<T, List<HolderLease>> leases) {
        if (span.isPresent()) {
            outcome.onComplete(
                    result -> granted(leases.apply(result).stream().mapToLong(HolderLease::token)), this::refused);
        }
    }

    /** Ends the span, which must be present. */
    public void granted(LongStream tokens) {
        String listed = tokens.mapToObj(Long::toString).collect(Collectors.joining(", "));
        span.orElseThrow().end(Map.of(OUTCOME, "granted", "carabiner.token", listed), null);
    }

    /** The same. A lock that another caller holds is a normal outcome, so the span records no error. */
    public void refused(Throwable why) {
        boolean taken = ServiceErrors.is(ErrorCode.HELD, why) || ServiceErrors.is(ErrorCode.TIMEOUT, why);
        span.orElseThrow().end(Map.of(OUTCOME, ServiceErrors.forCaller(why).code()), taken ? null : why);
    }
}
