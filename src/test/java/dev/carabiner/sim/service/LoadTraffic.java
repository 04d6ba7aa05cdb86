package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes members pay with time for the messages and writes that they handle, and counts the messages. */
final class LoadTraffic implements SimBus.Tap {
    private final long commandNanos;

    // Owned by the simulation, which has one thread.
    private final Map<String, SimContext> contexts = new HashMap<>();
    private final Map<Path, Long> flyingBytes = new HashMap<>();
    private long commands;

    private record Path(SimContext from, SimContext to) {}

    /** @param commandCost what one command or reply costs its receiver. The other costs are parts of it */
    LoadTraffic(Duration commandCost) {
        this.commandNanos = commandCost.toNanos();
    }

    void add(SimContext member) {
        contexts.put(member.name(), member);
        member.taskCost(Duration.ofNanos(commandNanos / 50));
    }

    /** How many commands were sent, without renewals and reclaims, whose number grows with time. */
    long commands() {
        return commands;
    }

    /** The size of the messages between living members that were sent and not yet handled. */
    long flyingBytes() {
        flyingBytes
                .keySet()
                .removeIf(path -> path.from().isKilled() || path.to().isKilled());
        return flyingBytes.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public Runnable sent(String from, String to, Buffer bytes) {
        Path path = new Path(Objects.requireNonNull(contexts.get(from)), Objects.requireNonNull(contexts.get(to)));
        MemberMessage message = MemberMessageCodec.decode(bytes);
        if (message instanceof MemberMessage.Commands ask) {
            commands += ask.items().stream()
                    .filter(item -> !isPeriodic(item.command()))
                    .count();
        }
        long length = bytes.length();
        long nanos = nanosOfBytes(length) + nanosOf(message);
        path.from().work(nanos / 4);
        flyingBytes.merge(path, length, Long::sum);
        return () -> {
            flyingBytes.merge(path, -length, Long::sum);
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

    /** Returns a register whose user pays for the bytes that it writes. */
    Register charging(SimContext user, Register register) {
        return new Register() {
            @Override
            public Future<@Nullable Buffer> read() {
                return register.read();
            }

            @Override
            public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
                user.work(commandNanos + nanosOfBytes(next.length()));
                return register.compareAndSet(expected, next);
            }

            @Override
            public Future<Boolean> extend(Buffer expected, Buffer next) {
                user.work(commandNanos + nanosOfBytes((long) next.length() - expected.length()));
                return register.extend(expected, next);
            }

            @Override
            public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
                return register.compareAndSetAsLeader(expected, next);
            }
        };
    }
}
