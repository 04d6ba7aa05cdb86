package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LockMode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Every answer was true in the register at some moment between the request and the answer. A request
 * that names a grant succeeds for no other.
 */
public final class TruthCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        for (Call call : history.calls()) {
            if (call.outcome.isPresent() && !isTrue(history, call, call.outcome.get())) {
                return Optional.of(call + ", sent at " + LockHistory.seconds(call.sentNanos) + ", answered at "
                        + LockHistory.seconds(call.answeredNanos) + ": " + call.outcome.get() + ", which never was so");
            }
        }
        return Optional.empty();
    }

    private static boolean isTrue(LockHistory history, Call call, Outcome outcome) {
        if (call.token != 0 && outcome.token() != 0 && outcome.token() != call.token) {
            return false;
        }
        List<Stand> stands = history.stands(call.key, call.sentNanos, call.answeredNanos);
        return switch (call.kind) {
            case ACQUIRE -> acquired(stands, call, outcome);
            case RENEW ->
                outcome.code().equals(Outcome.OK)
                        ? stands.stream().anyMatch(stand -> stand.isInUse(call.key, outcome.token()))
                        : !outcome.code().equals("lost") || isFreeAt(stands, call);
            case RELEASE ->
                (!outcome.code().equals(Outcome.OK) && !outcome.code().equals("lost")) || isFreeAt(stands, call);
            case DOWNGRADE -> downgraded(history, stands, call, outcome);
            case CANCEL -> !outcome.code().equals(Outcome.OK) || isFreeAt(stands, call);
            case GET -> !outcome.code().equals(Outcome.OK) || documented(stands, call, outcome);
            case CHECK -> checked(stands, call, outcome);
            case BREAK -> !outcome.code().equals(Outcome.OK) || broken(stands, call, outcome);
        };
    }

    private static boolean acquired(List<Stand> stands, Call call, Outcome outcome) {
        return switch (outcome.code()) {
            case Outcome.OK -> stands.stream().anyMatch(stand -> stand.isInUse(call.key, outcome.token()));
            // Waiting requests are ahead of a new one too.
            case "held" -> atOnce(stands, stand -> !stand.held(call.key.lock()).isEmpty());
            case "timeout", "lost" -> isFreeAt(stands, call);
            default -> true;
        };
    }

    private static boolean downgraded(LockHistory history, List<Stand> stands, Call call, Outcome outcome) {
        Stream<HeldLease> leases = stands.stream().flatMap(stand -> stand.findInUse(call.key).stream());
        return switch (outcome.code()) {
            case Outcome.OK ->
                leases.anyMatch(lease -> lease.token().value() == outcome.token()
                        && lease.request().mode() == LockMode.SHARED);
            // No client holds a grant of which no owner has told.
            case "lost" ->
                isFreeAt(stands, call)
                        || leases.anyMatch(lease -> history.answers().of(lease).stream()
                                .allMatch(told -> told.said().atNanos() >= call.sentNanos));
            case "conflict" ->
                atOnce(
                        stands,
                        stand -> stand.findInUse(call.key)
                                .filter(lease -> lease.request().mode() == LockMode.PERMIT)
                                .isPresent());
            default -> true;
        };
    }

    private static boolean documented(List<Stand> stands, Call call, Outcome outcome) {
        return stands.stream().anyMatch(stand -> tokens(stand, call).equals(Set.copyOf(outcome.holders())));
    }

    private static boolean checked(List<Stand> stands, Call call, Outcome outcome) {
        return switch (outcome.code()) {
            case Outcome.OK -> {
                boolean current = outcome.holders().contains(call.token);
                yield stands.stream().anyMatch(stand -> isCurrent(stand, call) == current);
            }
            case "stale" ->
                stands.stream().anyMatch(stand -> !isCurrent(stand, call) && stand.lastToken() > call.token);
            default -> true;
        };
    }

    private static boolean isCurrent(Stand stand, Call call) {
        return stand.inUse(call.key.lock()).stream()
                .anyMatch(lease -> lease.token().value() == call.token);
    }

    private static Set<Long> tokens(Stand stand, Call call) {
        Set<Long> tokens = new HashSet<>();
        stand.held(call.key.lock()).forEach(lease -> tokens.add(lease.token().value()));
        return tokens;
    }

    /**
     * Each lease that the answer names as broken held the lock after the request was sent, and had
     * ended by the time of the answer.
     */
    private static boolean broken(List<Stand> stands, Call call, Outcome outcome) {
        return outcome.holders().stream()
                .allMatch(token ->
                        stands.stream().anyMatch(stand -> tokens(stand, call).contains(token))
                                && stands.stream()
                                        .anyMatch(stand -> !tokens(stand, call).contains(token)));
    }

    /**
     * Whether the lease was not in use at one moment. Two values with two grants of one lease id
     * have such a moment between them: one batch has ended the first grant and made the second.
     */
    private static boolean isFreeAt(List<Stand> stands, Call call) {
        Optional<FencingToken> before = Optional.empty();
        for (Stand stand : stands) {
            Optional<FencingToken> held = stand.findInUse(call.key)
                    .map(HeldLease::token)
                    .filter(token ->
                            call.meant().isEmpty() || call.meant().get().equals(token));
            if (held.isEmpty() || (before.isPresent() && !before.equals(held))) {
                return true;
            }
            before = held;
        }
        return false;
    }

    /**
     * Whether the condition held at one moment. A lease that was granted and ended within one batch
     * shows only by the tokens it used up.
     */
    private static boolean atOnce(List<Stand> stands, Predicate<Stand> condition) {
        if (stands.stream().anyMatch(condition)) {
            return true;
        }
        for (int i = 1; i < stands.size(); i++) {
            Stand before = stands.get(i - 1);
            Stand after = stands.get(i);
            long burned = after.lastToken()
                    - before.lastToken()
                    - after.grantedSince(before).size();
            if (before.life() == after.life() && before.epoch() == after.epoch() && !after.isRaised() && burned > 0) {
                return true;
            }
        }
        return false;
    }
}
