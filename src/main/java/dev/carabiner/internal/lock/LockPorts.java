package dev.carabiner.internal.lock;

import dev.carabiner.internal.ports.MemberBus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.util.function.IntFunction;

/**
 * The dependencies of a member's lock service: clock, timers, messages to other members, registers
 * and an observer.
 */
public record LockPorts(
        String memberId,
        Ticker ticker,
        Timers timers,
        MemberBus bus,
        IntFunction<Register> registers,
        LockObserver observer) {
    /** Creates ports without an observer. */
    public LockPorts(String memberId, Ticker ticker, Timers timers, MemberBus bus, IntFunction<Register> registers) {
        this(memberId, ticker, timers, bus, registers, LockObserver.NONE);
    }
}
