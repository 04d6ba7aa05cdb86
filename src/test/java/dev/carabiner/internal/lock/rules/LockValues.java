package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates random valid values of the lock types, of every kind, from one seed. */
public final class LockValues {
    private static final List<String> TEXTS = List.of(
            "",
            "a",
            "orders/42",
            "订单",
            "\uD83D\uDD12",
            "x".repeat(300),
            "{\"k\":[1,2]}",
            "0d9e1c64-7a67-4f0e-9d8c-3a6ad1f0a7b2",
            "0d9e1c64-7a67-4f0e-9d8c-3a6ad1f0a7b2:17",
            "\u0000\u007f");
    private static final List<String> NAMES = List.of("L", "orders/42", "订单", "\uD83D\uDD12", "n".repeat(512), "...");
    private static final List<String> IDS = List.of("a", "b", "lease 7", "票", "i".repeat(128));

    private final Random random;

    public LockValues(long seed) {
        this.random = new Random(seed);
    }

    public Random random() {
        return random;
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    public <T> List<T> list(int most, Supplier<T> one) {
        List<T> values = new ArrayList<>();
        int size = random.nextInt(most + 1);
        for (int i = 0; i < size; i++) {
            values.add(one.get());
        }
        return values;
    }

    public <T> Optional<T> maybe(Supplier<T> one) {
        return random.nextBoolean() ? Optional.of(one.get()) : Optional.empty();
    }

    public String text() {
        return oneOf(TEXTS);
    }

    private String subject() {
        return oneOf(TEXTS.stream().filter(text -> text.length() <= 64).toList());
    }

    /** A number: small, large or negative, so that every length of the compact form occurs. */
    public long number() {
        return random.nextLong() >> random.nextInt(64);
    }

    public long positive() {
        return (random.nextLong() >>> 1) >> random.nextInt(62);
    }

    public int small() {
        return random.nextInt() >>> (1 + random.nextInt(30));
    }

    FencingToken token() {
        return new FencingToken((random.nextLong() >>> 11) >> random.nextInt(50));
    }

    public LockName lock() {
        return new LockName(oneOf(NAMES));
    }

    LeaseKey key() {
        return new LeaseKey(lock(), new LeaseId(oneOf(IDS)));
    }

    LeaseRequest request() {
        return request(key(), oneOf(List.of(LockMode.values())), 1 + random.nextInt(9));
    }

    private LeaseRequest request(LeaseKey key, LockMode mode, int limit) {
        boolean permit = mode == LockMode.PERMIT;
        int permits = permit ? 1 + random.nextInt(limit) : 1;
        return new LeaseRequest(
                key, mode, permits, permit ? limit : 1, Math.max(1, positive()), text(), text(), subject());
    }

    HeldLease lease() {
        return new HeldLease(
                request(),
                token().atLeast(new FencingToken(1)),
                Math.max(1, positive()),
                number(),
                List.of(),
                keptMillis(),
                0);
    }

    private long keptMillis() {
        return random.nextInt(4) == 0 ? positive() : 0;
    }

    public MessagePart part() {
        int count = 1 + random.nextInt(9);
        return new MessagePart(random.nextInt(count), count);
    }

    Ticket ticket() {
        return new Ticket(number(), number());
    }

    InvocationId invocation() {
        return new InvocationId(text(), number());
    }

    private LockView view() {
        return new LockView(
                lock(),
                maybe(() -> oneOf(List.of(LockMode.values()))),
                small(),
                token(),
                list(3, () -> new LockView.Holder(lease(), number(), number())),
                list(3, () -> new LockView.Waiter(request(), number())),
                small());
    }

    /** A command of the given kind, 0 to 13, from this coordinator. */
    public LockCommand command(int kind, String coordinator) {
        AttemptId from = new AttemptId(coordinator, number());
        return switch (kind) {
            case 0 ->
                new LockCommand.Acquire(from, number(), request(), random.nextBoolean(), maybe(this::ticket), number());
            case 1 ->
                new LockCommand.Renew(
                        from,
                        key(),
                        maybe(this::token),
                        random.nextBoolean() ? OptionalLong.of(positive()) : OptionalLong.empty(),
                        principal());
            case 2 -> new LockCommand.Release(from, key(), maybe(this::token), principal());
            case 3 -> new LockCommand.Cancel(from, key(), maybe(this::token), principal());
            case 4 -> new LockCommand.Break(from, lock(), list(3, this::token), text());
            case 5 -> new LockCommand.Get(from, lock());
            case 6 -> new LockCommand.Check(from, lock(), token());
            case 7 -> new LockCommand.Reclaim(from, part(), list(3, this::waiting));
            case 8 -> new LockCommand.Withdraw(from, number(), key());
            case 9 -> new LockCommand.Names(from, text(), text(), 1 + random.nextInt(LockName.LIST_LIMIT));
            case 10 -> new LockCommand.Close(from, key(), token(), number());
            case 11 ->
                new LockCommand.ReleaseAfter(from, key(), maybe(this::token), Math.max(1, positive()), principal());
            case 12 -> new LockCommand.Downgrade(from, key(), maybe(this::token), principal());
            case 13 ->
                new LockCommand.RenewAll(
                        from, List.of(new GrantId(key(), token()), new GrantId(key(), token())), principal());
            default -> new LockCommand.Confirm(from, number(), key(), token());
        };
    }

    private Principal principal() {
        return new Principal(subject(), random.nextBoolean());
    }

    LockCommand.Wait waiting() {
        return new LockCommand.Wait(number(), request(), ticket(), number());
    }

    /** A reply of the given kind, 0 to 11. */
    public LockReply reply(int kind) {
        return switch (kind) {
            case 0 -> new LockReply.Granted(token(), number());
            case 1 -> new LockReply.Queued(ticket());
            case 2 -> new LockReply.Renewed(token(), number());
            case 3 -> new LockReply.Released(token());
            case 4 -> new LockReply.Cancelled(random.nextBoolean(), random.nextBoolean(), maybe(this::token));
            case 5 -> new LockReply.Broken(list(3, () -> new LockReply.Broken.Lease(token(), text())));
            case 6 -> new LockReply.Document(view());
            case 7 -> new LockReply.Checked(random.nextBoolean(), token());
            case 8 -> new LockReply.Refused(oneOf(List.of(Refusal.values())), text(), maybe(this::view));
            case 9 -> new LockReply.Names(list(3, this::lock), random.nextBoolean());
            case 10 -> new LockReply.Downgraded(token());
            case 11 -> new LockReply.Each(List.of(reply(random().nextInt(11)), reply(random().nextInt(11))));
            default -> new LockReply.Moved(number());
        };
    }

    /** A push of the given kind, 0 to 2. */
    public Push push(int kind) {
        return switch (kind) {
            case 0 -> new Push.GrantedFromQueue(invocation(), key(), token(), ticket());
            case 1 -> new Push.WaitEnded(invocation(), key(), oneOf(List.of(Refusal.values())), text());
            default -> new Push.LeaseLost(text(), key(), token(), oneOf(List.of(Push.Loss.values())), text());
        };
    }

    public LockChange change() {
        return new LockChange(
                key(), text(), text(), token(), oneOf(List.of(LockChange.Cause.values())), random.nextBoolean());
    }

    public SoftTransfer transfer() {
        return new SoftTransfer(
                list(3, () -> new SoftTransfer.MovedWait(waiting(), text())),
                list(
                        3,
                        () -> new SoftTransfer.MovedTombstone(
                                key(),
                                text(),
                                oneOf(List.of(LeaseTombstone.End.values())),
                                maybe(this::token),
                                text(),
                                list(3, this::invocation),
                                number())),
                number());
    }

    /** A valid state of a shard. */
    public ShardState shard() {
        long token = 0;
        Map<LockName, List<HeldLease>> leases = new LinkedHashMap<>();
        Map<LeaseKey, Long> remaining = new LinkedHashMap<>();
        for (int lock = random.nextInt(5); lock > 0; lock--) {
            LockName name = new LockName("lock " + lock);
            LockMode mode = oneOf(List.of(LockMode.values()));
            int holders = mode == LockMode.EXCLUSIVE ? 1 : 1 + random.nextInt(4);
            List<HeldLease> held = new ArrayList<>();
            for (int i = 0; i < holders; i++) {
                LeaseKey key = new LeaseKey(name, new LeaseId("id " + i));
                boolean permit = mode == LockMode.PERMIT;
                LeaseRequest request = new LeaseRequest(
                        key, mode, permit ? 2 : 1, permit ? 9 : 1, Math.max(1, positive()), text(), text(), subject());
                token += 1 + random.nextInt(1_000_000);
                held.add(new HeldLease(
                        request,
                        new FencingToken(token),
                        Math.max(1, positive()),
                        number(),
                        Stream.generate(this::invocation)
                                .limit(random.nextInt(3))
                                .toList(),
                        keptMillis(),
                        0));
                remaining.put(key, positive());
            }
            leases.put(name, held);
        }
        boolean owned = random.nextBoolean();
        return new ShardState(
                1 + positive() / 2,
                owned ? Optional.of(text()) : Optional.empty(),
                text(),
                new FencingToken(token + random.nextInt(3)),
                leases,
                owned ? Map.of() : remaining);
    }
}
