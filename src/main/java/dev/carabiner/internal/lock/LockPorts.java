package dev.carabiner.internal.lock;

import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.MemberBus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Reach;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The dependencies of a member's lock service: clock, timers, messages to other members, registers,
 * distances, what it can reach, and an observer.
 */
public record LockPorts(
        String memberId,
        Ticker ticker,
        Timers timers,
        MemberBus bus,
        IntFunction<Register> registers,
        Supplier<Distances> distances,
        Supplier<Reach> reach,
        LockObserver observer) {}
