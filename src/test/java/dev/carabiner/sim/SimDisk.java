package dev.carabiner.sim;

import dev.carabiner.internal.consensus.journal.Disk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A directory on a disk with a cache. A killed process leaves the cache as it is. A loss of power keeps,
 * tears or drops what was not synced, and undoes any number of the last changes of names. A failed sync
 * drops the data from the disk but not from the cache, and a later sync reports success, as on Linux.
 */
public final class SimDisk {
    /** How long an operation takes at most on a healthy disk. */
    public static final Duration QUICK = Duration.ofMillis(3);

    private final SimScheduler scheduler;
    private final Random random;

    /** The names as they are on the disk, and then after each change since the last sync. */
    private final List<Map<String, File>> names = new ArrayList<>(List.of(Map.of()));

    private Duration quickest = QUICK.dividedBy(30);
    private Duration slowest = QUICK;
    private Duration syncDelay = Duration.ZERO;
    private boolean full;
    private boolean failsNextSync;

    private static final class File {
        /** What a reader sees. */
        Buffer cached = Buffer.buffer();

        /** What a loss of power keeps for sure. It is shorter than the cache, or has holes where a sync failed. */
        Buffer synced = Buffer.buffer();
    }

    private interface Effect {
        void happen() throws IOException;
    }

    public SimDisk(SimScheduler scheduler) {
        this.scheduler = scheduler;
        this.random = scheduler.random();
    }

    /** Lets each operation take up to so long. */
    public void slow(Duration most) {
        quickest = most.dividedBy(30);
        slowest = most;
    }

    /** Lets each operation take exactly so long. */
    public void steady(Duration each) {
        quickest = each;
        slowest = each;
    }

    /** Adds this time to each sync, and to no other operation. */
    public void delaySyncs(Duration delay) {
        syncDelay = delay;
    }

    /** While the disk is full, a write stores only a part of its bytes, and fails. */
    public void full(boolean isFull) {
        full = isFull;
    }

    public void failNextSync() {
        failsNextSync = true;
    }

    /** Ends all faults that last. */
    public void heal() {
        slow(QUICK);
        syncDelay = Duration.ZERO;
        full = false;
        failsNextSync = false;
    }

    /** Reads a file, as a process does that starts now. */
    public Optional<Buffer> read(String name) {
        return Optional.ofNullable(present().get(name)).map(file -> file.cached.copy());
    }

    /** Returns the least that a loss of power would leave of a file now. It must not be changed. */
    public Optional<Buffer> readSynced(String name) {
        return Optional.ofNullable(names.get(0).get(name)).map(file -> file.synced);
    }

    /** Puts a file there for good, while no process runs. Empty deletes it. */
    public void put(String name, Optional<Buffer> content) {
        Map<String, File> next = new TreeMap<>(present());
        next.remove(name);
        content.ifPresent(bytes -> {
            File file = new File();
            file.cached = bytes.copy();
            file.synced = bytes.copy();
            next.put(name, file);
        });
        keepOnly(next);
    }

    /** Cuts the power. Kill the process first. */
    public void losePower() {
        keepOnly(names.get(random.nextInt(names.size())));
        present().values().forEach(file -> {
            file.synced.appendBuffer(torn(file.cached.getBuffer(file.synced.length(), file.cached.length())));
            file.cached = file.synced.copy();
        });
    }

    /** Returns all, none, or the beginning of these bytes, perhaps with a hole of zeros or of noise. */
    private Buffer torn(Buffer unsynced) {
        int length = random.nextBoolean() ? unsynced.length() : random.nextInt(unsynced.length() + 1);
        Buffer kept = unsynced.getBuffer(0, random.nextInt(3) == 0 ? 0 : length);
        if (kept.length() > 0 && random.nextInt(3) == 0) {
            int from = random.nextInt(kept.length());
            byte[] hole = new byte[1 + random.nextInt(kept.length() - from)];
            if (random.nextBoolean()) {
                random.nextBytes(hole);
            }
            kept.setBytes(from, hole);
        }
        return kept;
    }

    private Map<String, File> present() {
        return names.get(names.size() - 1);
    }

    private void keepOnly(Map<String, File> state) {
        names.clear();
        names.add(state);
    }

    private void name(String name, @Nullable File file, String without) {
        Map<String, File> next = new TreeMap<>(present());
        next.remove(without);
        if (file != null) {
            next.put(name, file);
        }
        names.add(next);
    }

    /** Returns the disk as one process sees it. What that process has in flight ends with its context. */
    public Disk openFor(SimContext process) {
        return new Disk() {
            private File open = new File();
            private OptionalLong beganNanos = OptionalLong.empty();

            @Override
            public Future<Void> create(String name) {
                open = new File();
                name(name, open, name);
                return later(() -> {});
            }

            @Override
            public Future<Void> append(Buffer bytes) {
                File file = open;
                if (full) {
                    file.cached.appendBuffer(bytes, 0, random.nextInt(Math.max(1, bytes.length())));
                    return later(() -> {
                        throw new IOException("No space left on device");
                    });
                }
                file.cached.appendBuffer(bytes);
                return later(syncDelay, () -> sync(file));
            }

            @Override
            public Future<Void> rename(String from, String to) {
                name(to, present().get(from), from);
                return later(() -> {});
            }

            @Override
            public Future<Void> syncDirectory() {
                return later(syncDelay, () -> {
                    failIfDue();
                    keepOnly(present());
                });
            }

            @Override
            public Future<Void> delete(String name) {
                name(name, null, name);
                return later(() -> {});
            }

            @Override
            public Duration busyFor() {
                return Duration.ofNanos(scheduler.nowNanos() - beganNanos.orElse(scheduler.nowNanos()));
            }

            private Future<Void> later(Effect effect) {
                return later(Duration.ZERO, effect);
            }

            private Future<Void> later(Duration delay, Effect effect) {
                Promise<Void> done = Promise.promise();
                beganNanos = OptionalLong.of(scheduler.nowNanos());
                process.runAfter(scheduler.between(quickest, slowest).plus(delay), () -> {
                    beganNanos = OptionalLong.empty();
                    try {
                        effect.happen();
                    } catch (IOException failure) {
                        done.fail(failure);
                        return;
                    }
                    done.complete();
                });
                return done.future();
            }
        };
    }

    private void sync(File file) throws IOException {
        Buffer dirty = file.cached.getBuffer(file.synced.length(), file.cached.length());
        file.synced.appendBuffer(failsNextSync ? Buffer.buffer(new byte[dirty.length()]) : dirty);
        failIfDue();
    }

    private void failIfDue() throws IOException {
        if (failsNextSync) {
            failsNextSync = false;
            throw new IOException("Input/output error");
        }
    }
}
