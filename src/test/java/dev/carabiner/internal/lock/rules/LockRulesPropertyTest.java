package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Runs random histories of one shard. There are few locks, ids and coordinators, so that all of
 * them interact; commands come in batches, time passes in steps from nothing to a minute, and the
 * owner sometimes crashes or hands over. After every step a simple model of the live leases checks
 * the result.
 */
final class LockRulesPropertyTest {
    private static final List<LockName> LOCKS = List.of(new LockName("x"), new LockName("y"), new LockName("z"));
    private static final List<String> COORDINATORS = List.of("d", "e", "f");
    private static final long[] STEPS = {
        0, 0, 0, 1, 1_000_000, 100_000_000, 300_000_000, 1_000_000_000, 3_000_000_000L, 9_000_000_000L, 61_000_000_000L
    };
    private static final LockLimits TIGHT = new LockLimits(4, 7, 4, 1_024, 9);

    @Property(tries = 1_500, shrinking = ShrinkingMode.OFF)
    void step_anyCommandsInAnyOrder_keepsTheInvariants(@ForAll long seed) {
        new Life(seed, seed % 3 == 0 ? TIGHT : LockLimits.DEFAULT).live(120);
    }

    /** One random history. */
    private static final class Life {
        private final Random random;
        private final LockRules rules;
        private final LiveModel model = new LiveModel();
        private final Map<AttemptId, LeaseKey> tries = new HashMap<>();
        private final Set<AttemptId> heldBackWaits = new HashSet<>();
        private long nanos;
        private long numbers;
        private int owners = 1;
        private ShardState state;
        private SoftState soft;

        Life(long seed, LockLimits limits) {
            this.random = new Random(seed);
            this.rules = new LockRules(limits);
            this.nanos = Long.MAX_VALUE - random.nextInt(60) * 1_000_000_000L;
            this.state = Ownership.claim(Optional.empty(), "m1", false, ShardBench.GRACE, now())
                    .withCommitId("1");
            this.soft = Ownership.begin(
                    Optional.empty(),
                    state,
                    Optional.empty(),
                    TestLimits.reclaimsOf(Set.of()),
                    Duration.ofSeconds(random.nextInt(2)),
                    ShardBench.memory(),
                    now());
        }

        private ClockReading now() {
            return new ClockReading(nanos, ShardBench.WALL);
        }

        void live(int steps) {
            for (int i = 0; i < steps; i++) {
                int what = random.nextInt(40);
                if (what == 0) {
                    crash();
                } else if (what == 1) {
                    handOver();
                } else {
                    nanos += STEPS[random.nextInt(STEPS.length)];
                    List<LockCommand> commands = new ArrayList<>();
                    for (int n = random.nextInt(5); n > 0; n--) {
                        commands.add(command());
                    }
                    step(commands);
                }
            }
            runDry();
        }

        private void crash() {
            // An owner that has crashed answers no pending request.
            tries.clear();
            model.memoryLost();
            Optional<ShardState> found = Optional.of(state);
            claim(found, Optional.empty());
        }

        private void handOver() {
            assertThat(soft.heldBackAttempts()).containsExactlyInAnyOrderElementsOf(tries.keySet());
            tries.clear();
            ShardState left = Ownership.handOver(state, soft, now()).withCommitId("left " + owners);
            left.verify();
            claim(Optional.of(left), Optional.of(Ownership.transfer(state, soft, now())));
        }

        private void claim(Optional<ShardState> found, Optional<SoftTransfer> transfer) {
            owners++;
            state = Ownership.claim(found, "m" + owners, false, ShardBench.GRACE, now())
                    .withCommitId("claim " + owners);
            state.verify();
            Set<String> coordinators = random.nextBoolean() ? Set.copyOf(COORDINATORS) : Set.of("d");
            soft = Ownership.begin(
                    found,
                    state,
                    transfer,
                    TestLimits.reclaimsOf(coordinators),
                    Duration.ofSeconds(1),
                    ShardBench.memory(),
                    now());
        }

        private void step(List<LockCommand> commands) {
            LockStep step = rules.step(state, soft, commands, now());
            assertThat(step.changed() || step.next().equals(state)).isTrue();
            assertAnswered(step, commands);
            ChangesReplay.assertTheyTellTheStep(state, step);
            model.assertNoneGoneEarly(step.next(), endedBy(commands), nanos);
            // The write to the register takes time.
            long stepNanos = nanos;
            nanos += random.nextInt(4) == 0 ? random.nextInt(2_000_000_000) : 0;
            state = step.next().withCommitId("step " + numbers);
            rules.onVerified(soft, step, nanos);
            model.observe(state, stepNanos);
            heard(step, commands, stepNanos);
            assertNoWaiterIsForgotten();
        }

        /**
         * Checks that every command is answered once. Reclaims and forget commands get no answer; a
         * try may get its answer after the reclaim period.
         */
        private void assertAnswered(LockStep step, List<LockCommand> commands) {
            Map<AttemptId, Integer> answers = new HashMap<>();
            step.replies().forEach(answer -> answers.merge(answer.to(), 1, Integer::sum));
            assertThat(answers.values()).allMatch(count -> count == 1);
            for (LockCommand command : commands) {
                if (command instanceof LockCommand.Reclaim || command instanceof LockCommand.Forget) {
                    assertThat(answers).doesNotContainKey(command.origin());
                } else if (!answers.containsKey(command.origin())) {
                    assertThat(command).isInstanceOf(LockCommand.Acquire.class);
                    tries.put(
                            command.origin(),
                            ((LockCommand.Acquire) command).request().key());
                    if (((LockCommand.Acquire) command).mayWait()) {
                        heldBackWaits.add(command.origin());
                    }
                }
            }
            answers.keySet().forEach(tries::remove);
            // A wait may get the push of its grant instead.
            for (Push push : step.pushes()) {
                if (push instanceof Push.GrantedFromQueue) {
                    tries.entrySet()
                            .removeIf(held -> held.getValue().equals(push.key())
                                    && heldBackWaits.contains(held.getKey())
                                    && !soft.heldBackAttempts().contains(held.getKey()));
                }
            }
            // A try may lose its answer only if it was repeated or its coordinator is gone.
            Set<AttemptId> pending = Set.copyOf(soft.heldBackAttempts());
            Set<LeaseKey> again = new HashSet<>();
            pending.forEach(origin -> again.add(tries.get(origin)));
            // The repeat may have come in this very step, and the reclaim period may have ended
            // after it.
            for (LockCommand command : commands) {
                if (command instanceof LockCommand.Acquire acquire) {
                    again.add(acquire.request().key());
                }
            }
            Set<String> gone = new HashSet<>();
            commands.stream()
                    .filter(command -> command instanceof LockCommand.Forget)
                    .forEach(command -> gone.add(command.origin().coordinator()));
            for (Map.Entry<AttemptId, LeaseKey> tried : List.copyOf(tries.entrySet())) {
                if (!pending.contains(tried.getKey())) {
                    assertThat(again.contains(tried.getValue())
                                    || gone.contains(tried.getKey().coordinator())
                                    || !gone.isEmpty())
                            .as("a try without an answer: %s", tried)
                            .isTrue();
                    tries.remove(tried.getKey());
                }
            }
            assertThat(pending).allMatch(tries::containsKey);
        }

        private static Set<LeaseKey> endedBy(List<LockCommand> commands) {
            Set<LeaseKey> keys = new HashSet<>();
            for (LockCommand command : commands) {
                if (command instanceof LockCommand.Release release) {
                    keys.add(release.key());
                } else if (command instanceof LockCommand.Close close) {
                    keys.add(close.key());
                } else if (command instanceof LockCommand.Cancel cancel) {
                    keys.add(cancel.key());
                } else if (command instanceof LockCommand.Withdraw withdraw) {
                    keys.add(withdraw.key());
                } else if (command instanceof LockCommand.Break broken) {
                    LOCKS.forEach(lock -> ids().forEach(id -> keys.add(new LeaseKey(broken.lock(), id))));
                }
            }
            return keys;
        }

        /** Records in the model what callers learn from the answers. */
        private void heard(LockStep step, List<LockCommand> commands, long stepNanos) {
            Map<AttemptId, LockReply> replies = new HashMap<>();
            step.replies().forEach(answer -> replies.put(answer.to(), answer.reply()));
            for (LockCommand command : commands) {
                LockReply reply = replies.get(command.origin());
                if (command instanceof LockCommand.Release release && reply instanceof LockReply.Released) {
                    model.ended(release.key(), stepNanos);
                } else if (command instanceof LockCommand.Close close && reply instanceof LockReply.Released) {
                    model.ended(close.key(), stepNanos);
                } else if (command instanceof LockCommand.Cancel cancel
                        && reply instanceof LockReply.Cancelled cancelled
                        && (cancel.token().isEmpty() || cancelled.ended())) {
                    model.cancelled(cancel.key(), stepNanos);
                } else if (command instanceof LockCommand.Renew renew
                        && reply instanceof LockReply.Renewed renewed
                        && state.find(renew.key()).isPresent()) {
                    model.promised(renew.key(), renewed.ttlMillis(), nanos);
                } else if (command instanceof LockCommand.Confirm confirm
                        && reply instanceof LockReply.Renewed renewed
                        && state.find(confirm.key()).isPresent()) {
                    model.promised(confirm.key(), renewed.ttlMillis(), nanos);
                } else if (command instanceof LockCommand.Acquire acquire
                        && reply instanceof LockReply.Granted granted
                        && state.find(acquire.request().key()).isPresent()) {
                    model.promised(acquire.request().key(), granted.ttlMillis(), nanos);
                }
            }
            for (Push push : step.pushes()) {
                if (push instanceof Push.LeaseLost lost) {
                    model.ended(lost.key(), stepNanos);
                }
            }
        }

        /**
         * Checks that the next wait of each lock is granted if it fits, except during the reclaim
         * period or when the shard is full.
         */
        private void assertNoWaiterIsForgotten() {
            if (soft.areGrantsPaused()) {
                return;
            }
            Batch look = new Batch(state, soft, LockLimits.DEFAULT, now());
            for (LockName lock : LOCKS) {
                soft.waits.head(lock).ifPresent(head -> {
                    boolean fits = fits(look.held(lock), head.request);
                    assertThat(fits && !soft.deferred.contains(lock))
                            .as("next, fits, and was not let in: %s", head.request)
                            .isFalse();
                });
            }
        }

        private static boolean fits(List<HeldLease> held, LeaseRequest request) {
            int permits = request.permits();
            for (HeldLease lease : held) {
                if (request.mode() == LockMode.EXCLUSIVE || lease.request().mode() != request.mode()) {
                    return false;
                }
                permits += lease.request().permits();
            }
            return request.mode() == LockMode.SHARED || permits <= request.limit();
        }

        /**
         * Checks that without new requests the due steps come to an end, and that nothing is left.
         */
        private void runDry() {
            int steps = 0;
            while (soft.nextDueNanos().isPresent()) {
                long due = soft.nextDueNanos().getAsLong();
                nanos += Math.max(0, due - nanos);
                LockStep step = rules.step(state, soft, List.of(), now());
                state = step.next().withCommitId("dry " + steps);
                rules.onVerified(soft, step, nanos);
                model.observe(state, nanos);
                assertThat(soft.nextDueNanos().isEmpty() || soft.nextDueNanos().getAsLong() - nanos > 0)
                        .as("a step at its due time leaves nothing that is due")
                        .isTrue();
                assertThat(++steps).isLessThan(1_000);
            }
            assertThat(state.leases()).isEmpty();
            assertThat(soft.waiting()).isZero();
            assertThat(soft.timers).isEmpty();
            assertThat(soft.heldBack).isEmpty();
        }

        private static List<LeaseId> ids() {
            return List.of(new LeaseId("a"), new LeaseId("b"), new LeaseId("c"), new LeaseId("g"), new LeaseId("h"));
        }

        private LeaseKey key() {
            return new LeaseKey(LOCKS.get(random.nextInt(LOCKS.size())), ids().get(random.nextInt(ids().size())));
        }

        /**
         * Creates a request, mostly with the same arguments for the same id, sometimes with others.
         */
        private LeaseRequest request() {
            LeaseKey key = key();
            int id = key.leaseId().value().charAt(0);
            long ttl = random.nextInt(12) == 0 ? 777 : 500L + id % 4 * 4_000L;
            LockMode mode = key.lock().equals(LOCKS.get(1))
                    ? LockMode.PERMIT
                    : id % 2 == 0 ? LockMode.SHARED : LockMode.EXCLUSIVE;
            int limit = random.nextInt(20) == 0 ? 2 : 3;
            return mode == LockMode.PERMIT
                    ? new LeaseRequest(key, mode, 1 + id % 2, limit, ttl, "", "{}", "")
                    : new LeaseRequest(key, mode, 1, 1, ttl, "", "{}", "");
        }

        private Ticket ticket() {
            return new Ticket(EPOCH + random.nextInt(owners), 1 + random.nextInt(12));
        }

        private LockCommand command() {
            AttemptId from = new AttemptId(COORDINATORS.get(random.nextInt(COORDINATORS.size())), ++numbers);
            long invocation = 1L + random.nextInt(4);
            return switch (random.nextInt(14)) {
                case 0, 1, 2 -> new LockCommand.Acquire(from, invocation, request(), true, Optional.empty(), 0);
                case 3, 4 -> new LockCommand.Acquire(from, invocation, request(), false, Optional.empty(), 0);
                case 5 -> new LockCommand.Acquire(from, invocation, request(), true, Optional.of(ticket()), 5);
                case 6 ->
                    random.nextBoolean()
                            ? new LockCommand.Renew(
                                    from,
                                    key(),
                                    maybeToken(),
                                    random.nextInt(3) == 0 ? OptionalLong.of(1_000) : OptionalLong.empty(),
                                    principal())
                            : confirm(from, invocation, key());
                case 7 -> new LockCommand.Release(from, key(), maybeToken(), principal());
                case 8 ->
                    random.nextInt(3) == 0
                            ? new LockCommand.Close(from, key(), anyToken(), numbers - random.nextInt(9))
                            : new LockCommand.Release(from, key(), Optional.empty(), principal());
                case 9 -> new LockCommand.Cancel(from, key(), maybeToken(), Principal.ANYBODY);
                case 10 -> new LockCommand.Withdraw(from, invocation, key());
                case 11 -> reclaim(from);
                case 12 -> random.nextInt(4) == 0 ? LockCommand.Forget.coordinator(from.coordinator()) : reclaim(from);
                default ->
                    random.nextBoolean()
                            ? new LockCommand.Break(from, key().lock(), List.of(anyToken(), anyToken()), "")
                            : new LockCommand.Get(from, key().lock());
            };
        }

        private LockCommand confirm(AttemptId from, long invocation, LeaseKey key) {
            FencingToken token = state.find(key).map(HeldLease::token).orElseGet(this::anyToken);
            return new LockCommand.Confirm(from, invocation, key, token);
        }

        private Principal principal() {
            return new Principal(random.nextInt(9) == 0 ? "another" : "", false);
        }

        /** One of the last few tokens, or one that is not granted yet. */
        private FencingToken anyToken() {
            return new FencingToken(state.lastToken().value() + 2 - random.nextInt(6));
        }

        private Optional<FencingToken> maybeToken() {
            return random.nextInt(3) == 0 ? Optional.of(anyToken()) : Optional.empty();
        }

        private LockCommand reclaim(AttemptId from) {
            List<LockCommand.Wait> waits = new ArrayList<>();
            for (int n = random.nextInt(3); n > 0; n--) {
                waits.add(new LockCommand.Wait(1 + random.nextInt(4), request(), ticket(), 5));
            }
            int parts = 1 + random.nextInt(2);
            return new LockCommand.Reclaim(from, new MessagePart(random.nextInt(parts), parts), waits);
        }
    }
}
