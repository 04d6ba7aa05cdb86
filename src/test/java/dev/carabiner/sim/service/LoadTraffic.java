package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMesh;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Makes members pay with time for the messages and writes that they handle, and counts the messages. */
final class LoadTraffic implements SimBus.Tap {
    /** What a message of the consensus costs each end, beside its bytes. */
    private static final long RAFT_NANOS = 100_000;

    private final SimScheduler scheduler;

    // Owned by the simulation, which has one thread.
    private final Map<String, SimContext> contexts = new HashMap<>();
    private final Map<Path, LongAdder> flyingBytes = new HashMap<>();
    private long commandNanos;
    private long commands;
    private Consumer<String> onHandover = successor -> {};

    private record Path(SimContext from, SimContext to) {}

    /** @param commandCost what one command or reply costs its receiver. The other costs are parts of it */
    LoadTraffic(SimScheduler scheduler, Duration commandCost) {
        this.scheduler = scheduler;
        this.commandNanos = commandCost.toNanos();
    }

    void add(SimContext member, SimMesh mesh) {
        mesh.onClosed(
                member.name(),
                peer -> flyingBytes.remove(new Path(member, Objects.requireNonNull(contexts.get(peer)))));
        contexts.put(member.name(), member);
        member.taskCost(Duration.ofNanos(commandNanos / 50));
    }

    /** Tells the id of each member that asks for the handover of a shard. */
    void onHandover(Consumer<String> listener) {
        onHandover = listener;
    }

    /** Makes all work on locks this much dearer for a while. */
    void slowDown(double factor, Duration span) {
        long usualNanos = commandNanos;
        commandNanos = (long) (factor * usualNanos);
        scheduler.world().runAfter(span, () -> commandNanos = usualNanos);
    }

    /** How many commands have arrived, without renewals and reclaims, whose number grows with time. */
    long commands() {
        return commands;
    }

    /** The size of the messages between living members that were sent and are neither handled nor lost. */
    long flyingBytes() {
        flyingBytes
                .keySet()
                .removeIf(path -> path.from().isKilled() || path.to().isKilled());
        return flyingBytes.values().stream().mapToLong(LongAdder::sum).sum();
    }

    @Override
    public Runnable sent(String from, String to, Buffer bytes) {
        Path path = new Path(Objects.requireNonNull(contexts.get(from)), Objects.requireNonNull(contexts.get(to)));
        MemberMessage message = MemberMessageCodec.decode(bytes);
        scheduler.detail(() -> from + " -> " + to + " " + message);
        if (message instanceof MemberMessage.HandOver request) {
            onHandover.accept(request.successor());
        }
        long length = bytes.length();
        long nanos = nanosOfBytes(length) + nanosOf(message);
        path.from().work(nanos / 4);
        LongAdder flying = flyingBytes.computeIfAbsent(path, first -> new LongAdder());
        flying.add(length);
        return () -> {
            flying.add(-length);
            if (message instanceof MemberMessage.Commands ask) {
                commands += ask.items().stream()
                        .filter(item -> !isPeriodic(item.command()))
                        .count();
            }
            path.to().work(nanos);
        };
    }

    private static boolean isPeriodic(LockCommand command) {
        return command instanceof LockCommand.Renew
                || command instanceof LockCommand.RenewAll
                || command instanceof LockCommand.Reclaim;
    }

    /** What so many leases or waits cost, in a message or a document. */
    long nanosOfEntries(int entries) {
        return entries * commandNanos / 10;
    }

    private long nanosOfBytes(long bytes) {
        return bytes * commandNanos / 2_000;
    }

    private long nanosOf(MemberMessage message) {
        if (message instanceof MemberMessage.Commands ask) {
            return ask.items().stream()
                    .mapToLong(item -> commandNanos + nanosOfEntries(entriesOf(item.command())))
                    .sum();
        }
        if (message instanceof MemberMessage.Replies answer) {
            return answer.items().stream()
                    .mapToLong(item -> commandNanos + nanosOfEntries(entriesOf(item.reply())))
                    .sum();
        }
        return message instanceof MemberMessage.Pushed pushed ? pushed.pushes().size() * commandNanos : commandNanos;
    }

    private static int entriesOf(LockCommand command) {
        if (command instanceof LockCommand.Reclaim reclaim) {
            return reclaim.waits().size();
        }
        return command instanceof LockCommand.RenewAll all ? all.grants().size() : 0;
    }

    private static int entriesOf(LockReply reply) {
        return reply instanceof LockReply.Document document
                ? document.view().holders().size() + document.view().waiters().size()
                : 0;
    }

    /** Charges for a message of the consensus, which carries the writes. */
    Runnable sentByConsensus(String from, String to, Buffer bytes) {
        long nanos = RAFT_NANOS + nanosOfBytes(bytes.length());
        Objects.requireNonNull(contexts.get(from)).work(nanos);
        return () -> Objects.requireNonNull(contexts.get(to)).work(nanos);
    }

    /** Charges for a request that a gateway hands to the member. */
    void requested(SimContext member, JsonObject args) {
        long nanos = commandNanos / 2
                + nanosOfEntries(args.getJsonArray("leases", JsonArray.of()).size());
        member.run(() -> member.work(nanos));
    }
}
