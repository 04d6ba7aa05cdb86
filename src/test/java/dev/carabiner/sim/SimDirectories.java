package dev.carabiner.sim;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.sim.SimMembers.SimMember;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Consumer;

/** Gives each host a data directory, and starts members from it. */
public final class SimDirectories {
    /** How long a supervisor waits before it repeats a start that has failed. */
    private static final Duration START_DELAY = Duration.ofMillis(500);

    private static final Duration COUNT_INTERVAL_LIMIT = Duration.ofSeconds(1);

    private final SimMembers members;
    private final SimScheduler scheduler;
    private final SimGroup.Events events;
    private final SimLedger ledger;
    private final Map<String, SimDisk> disks = new HashMap<>();

    /** The last process of each host. It has the lock of the directory until it is killed. */
    private final Map<String, Holder> holders = new HashMap<>();

    private boolean counting;
    private long lastAmount;

    private record Holder(SimContext process, SimJournal journal) {}

    /** @param members that {@linkplain SimMembers#keepRegisters keep the registers} */
    public SimDirectories(SimMembers members, SimGroup.Events events) {
        this.members = members;
        this.scheduler = members.scheduler();
        this.events = events;
        this.ledger = new SimLedger(scheduler, events);
    }

    /** Lets the members that start from now on count on one counter, which must lose no count. */
    public void keepCounting() {
        counting = true;
    }

    public SimDisk disk(String name) {
        return disks.computeIfAbsent(name, first -> new SimDisk(scheduler));
    }

    /** Starts a process, unless one has the directory. It becomes a member when its journal is open. */
    public void start(String name, Consumer<SimMember> started) {
        if (holder(name).isPresent()) {
            return;
        }
        SimContext process = members.process(name);
        process.enter(() -> {
            Random random = new Random(scheduler.random().nextLong());
            SimJournal journal = new SimJournal(name, process, disk(name), ledger, random);
            holders.put(name, new Holder(process, journal));
            // A task of its own, because a future would swallow what the start throws.
            journal.opened()
                    .onComplete(opened -> process.run(() -> {
                        if (opened.succeeded()) {
                            ledger.opened(name);
                            started.accept(members.start(name, SimMembers.settings(), process, Optional.of(journal)));
                            if (counting) {
                                count(process, members.group().consensus(process.name()));
                            }
                        } else {
                            events.reached("a start that its disk has failed");
                            ledger.failed(name, opened.cause(), opened.cause() instanceof IOException);
                            process.kill();
                            scheduler.world().runAfter(START_DELAY, () -> start(name, started));
                        }
                    }));
        });
    }

    private Optional<Holder> holder(String name) {
        return Optional.ofNullable(holders.get(name))
                .filter(holder -> !holder.process().isKilled());
    }

    /** Each count adds another amount, by which the ledger knows it. */
    private void count(SimContext process, Consensus consensus) {
        process.runAfter(scheduler.between(Duration.ZERO, COUNT_INTERVAL_LIMIT), () -> {
            long amount = ++lastAmount;
            consensus.count("shared", OptionalLong.empty(), amount).onSuccess(value -> ledger.answered(amount, value));
            count(process, consensus);
        });
    }

    /** Kills the process of this host, if it has not become a member yet. Kill a member before. */
    public void killStarting(String name) {
        holder(name).ifPresent(holder -> {
            events.reached("a death while the journal is opened");
            holder.process().kill();
        });
    }

    /** Whether a process of this host runs, and has its state on its disk. */
    public boolean isSound(String name) {
        return holder(name).filter(holder -> holder.journal().isSound()).isPresent();
    }

    /** Whether a single voter runs on this host, and has applied an entry that is not synced. */
    public boolean hasUnsynced(String name) {
        return holder(name).filter(holder -> holder.journal().hasUnsynced()).isPresent();
    }

    /** Deletes the directory of a host on which no process runs. */
    public void delete(String name) {
        scheduler.note("the directory of " + name + " is deleted");
        disk(name).put(JournalFile.NAME, Optional.empty());
    }

    /** Flips one bit in the journal of a host on which no process runs. */
    public void flipBit(String name) {
        Buffer bytes = disk(name).read(JournalFile.NAME).orElseThrow();
        int at = scheduler.random().nextInt(bytes.length());
        scheduler.note("byte " + at + " of " + bytes.length() + " changes in the journal of " + name);
        bytes.setByte(at, (byte) (bytes.getByte(at) ^ (1 << scheduler.random().nextInt(Byte.SIZE))));
        disk(name).put(JournalFile.NAME, Optional.of(bytes));
        ledger.flipped(name);
    }

    /** Returns the first violation of each invariant of {@link SimLedger}. */
    public Map<String, String> violations() {
        return ledger.violations();
    }
}
