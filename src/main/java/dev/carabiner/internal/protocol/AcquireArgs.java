package dev.carabiner.internal.protocol;

import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code lock.acquire}.
 *
 * @param maxWait {@code wait}: how long to stay in the queue; zero tries once without queueing
 * @param permits how many permits this lease takes; 1 in the other modes
 * @param limit how many permits may be in use at once; 1 in the other modes
 * @param leaseId chosen by the caller, so that a retry is recognised; empty: the member chooses
 * @param holder a name shown to people; may be empty
 * @param metadata at most {@value #MAX_METADATA_BYTES} bytes of encoded JSON
 * @param releaseOnClose whether the lease ends when its client closes its socket
 * @param holding the leases that the caller holds while it waits; no part of the request
 */
public record AcquireArgs(
        LockName lock,
        Duration ttl,
        Duration maxWait,
        LockMode mode,
        int permits,
        int limit,
        Optional<LeaseId> leaseId,
        String holder,
        String metadata,
        boolean releaseOnClose,
        boolean otherLimits,
        List<LockOptions.Held> holding) {
    /** The name of an argument, and of the feature that announces it. */
    public static final String HOLDING = "holding";

    /** The greatest {@code limit}. */
    public static final int MAX_LIMIT = 1_000_000;

    /** The most metadata, in bytes of encoded JSON. */
    public static final int MAX_METADATA_BYTES = 1024;

    /** The values of {@code onClose}. */
    private enum OnClose {
        KEEP,
        RELEASE;

        private final String label = name().toLowerCase(Locale.ROOT);
    }

    /**
     * Parses the arguments strictly.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static AcquireArgs parse(JsonObject json, LockBounds bounds) {
        Arguments args = Arguments.of(
                json,
                "lock",
                "ttl",
                "wait",
                "mode",
                "permits",
                "limit",
                "leaseId",
                "holder",
                "metadata",
                "onClose",
                "otherLimits",
                HOLDING);
        LockName lock = args.lock();
        Duration ttl = args.millis("ttl", bounds.ttlMin(), bounds.ttlMax()).orElse(bounds.ttlDefault());
        Duration maxWait = args.millis("wait", Duration.ZERO, bounds.waitMax()).orElse(Duration.ZERO);
        LockMode mode = args.choice("mode", LockMode.values(), LockMode::label).orElse(LockMode.EXCLUSIVE);
        int limit = limit(args, mode);
        int permits = permits(args, mode, limit);
        boolean otherLimits = args.flag("otherLimits");
        if (otherLimits && mode != LockMode.PERMIT) {
            throw outsidePermit("otherLimits", true, "false or omitted", mode);
        }
        return new AcquireArgs(
                lock,
                ttl,
                maxWait,
                mode,
                permits,
                limit,
                args.optionalLeaseId(),
                args.label("holder").orElse(""),
                args.object("metadata").map(AcquireArgs::encoded).orElse(LeaseRequest.NO_METADATA),
                args.choice("onClose", OnClose.values(), choice -> choice.label).orElse(OnClose.KEEP)
                        == OnClose.RELEASE,
                otherLimits,
                holding(args));
    }

    /** Returns the request under this lease id, which the caller or the member chose. */
    public LeaseRequest toRequest(LeaseId id, String subject) {
        return new LeaseRequest(
                new LeaseKey(lock, id), mode, permits, limit, ttl.toMillis(), holder, metadata, subject, otherLimits);
    }

    /**
     * Returns the request of a Java holder. Refuses what {@link #parse} would, apart from the times,
     * which {@link LockBounds#check} does.
     */
    public static LeaseRequest request(String lock, LeaseId leaseId, LockOptions options, String subject) {
        return new LeaseRequest(
                new LeaseKey(lock(lock), leaseId),
                LockMode.valueOf(options.mode().name()),
                options.permits(),
                (int) Arguments.integer("limit", options.limit(), 1, MAX_LIMIT),
                options.ttl().toMillis(),
                Arguments.label("holder", options.holder()),
                LeaseRequest.NO_METADATA,
                subject,
                options.otherLimits() && options.mode() == LockOptions.Mode.PERMIT);
    }

    /** Checks the name of a lock as {@link #parse} does. */
    public static LockName lock(String name) {
        return Arguments.lock(name);
    }

    private static List<LockOptions.Held> holding(Arguments args) {
        if (!args.has(HOLDING)) {
            return List.of();
        }
        String expected = "a list of at most " + LockOptions.MAX_HOLDING + " objects, each with lock and token";
        JsonArray leases = args.array(HOLDING, expected);
        if (leases.size() > LockOptions.MAX_HOLDING) {
            throw BadRequests.because(HOLDING, leases.size() + " values", expected);
        }
        return IntStream.range(0, leases.size())
                .mapToObj(i -> held(HOLDING + "[" + i + "]", leases.getValue(i)))
                .toList();
    }

    private static LockOptions.Held held(String field, @Nullable Object value) {
        if (!(value instanceof JsonObject json)) {
            throw BadRequests.of(field, value, "an object with lock and token");
        }
        try {
            Arguments lease = Arguments.of(json, "lock", "token");
            return new LockOptions.Held(
                    lease.lock().value(),
                    lease.token()
                            .orElseThrow(() -> BadRequests.missing("token", "a fencing token"))
                            .value());
        } catch (OperationFailure refused) {
            throw BadRequests.within(field, refused);
        }
    }

    private static int limit(Arguments args, LockMode mode) {
        Optional<Long> limit = args.integer("limit", 1, MAX_LIMIT);
        if (mode != LockMode.PERMIT) {
            if (limit.isPresent()) {
                throw outsidePermit("limit", limit.get(), "omitted", mode);
            }
            return 1;
        }
        return limit.orElseThrow(
                        () -> BadRequests.missing("limit", "an integer, 1 to " + MAX_LIMIT + ", with mode permit"))
                .intValue();
    }

    private static int permits(Arguments args, LockMode mode, int limit) {
        // Generated clients send the default in every mode.
        int permits = args.integer("permits", 1, MAX_LIMIT).orElse(1L).intValue();
        if (permits > limit) {
            throw mode == LockMode.PERMIT
                    ? BadRequests.of("permits", permits, "at most limit, " + limit)
                    : outsidePermit("permits", permits, "1 or omitted", mode);
        }
        return permits;
    }

    private static OperationFailure outsidePermit(String field, Object value, String expected, LockMode mode) {
        return BadRequests.of(
                field, value, expected + " with mode " + mode.label() + "; it applies only to mode permit");
    }

    private static String encoded(JsonObject metadata) {
        String encoded = OwnJson.text(metadata);
        // A lone surrogate has no UTF-8 form. Encoding finds it now, and not in a register.
        byte[] bytes = encoded.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_METADATA_BYTES) {
            throw BadRequests.because(
                    "metadata", bytes.length + " bytes of JSON", "at most " + MAX_METADATA_BYTES + " bytes");
        }
        if (!new String(bytes, StandardCharsets.UTF_8).equals(encoded)) {
            throw BadRequests.because("metadata", "an unpaired surrogate", "valid Unicode");
        }
        return encoded;
    }
}
