package dev.carabiner.internal.consensus.journal;

import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A write-ahead log. Writes records and new files in the order of the calls, and runs tasks once
 * those are synced. A sync is the main cost, so records wait for a task, a flush or the next tick,
 * and are then written together (group commit). Used on the coordination context.
 */
public final class Journal {
    /** The size at which a frame accepts no further record. */
    public static final int FRAME_BYTES_LIMIT = 1 << 20;

    /** How much of a checkpoint one iteration of the event loop encodes, and one sync covers. */
    private static final int CHECKPOINT_WRITE_BYTES = 4 << 20;

    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    /** The ticks without progress after which the disk counts as failed. A pause adds no ticks. */
    private static final int STALL_TICKS_LIMIT = 100;

    /** How many frames and files may wait for the disk. */
    private static final int JOB_LIMIT = 128;

    private static final int EXPECTED_FRAME_BYTES = 1 << 10;

    private final Disk disk;
    private final Timers timers;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final JournalListener listener;
    private final DiskLag lag;

    // Owned by the coordination context.
    private final Deque<Job> jobs = new ArrayDeque<>();
    private final Queue<SyncTask> syncTasks =
            new PriorityQueue<>(Comparator.comparingLong(SyncTask::position).thenComparingLong(SyncTask::number));
    private long position;
    private long synced;
    /** The position up to which a sync was requested. */
    private long requested;

    private boolean scheduled;
    private long lastTaskNumber;
    private long appendedBytes;
    private boolean busy;
    private int stalledTicks;
    private long averageSyncNanos;

    /** Whether there is a file to append to, or will be when the queued jobs are done. */
    private boolean open;

    private boolean closed;
    private long salt;
    private int frames;
    private long fileBytes;

    /**
     * Whether the last frame has records. Damage to it would look like a torn write, so an idle
     * journal appends an empty frame after it.
     */
    private boolean needsSuccessor;

    private long positionAtTick;

    /** One frame or one new file. */
    private static final class Job {
        private final BinaryWriter records = new BinaryWriter(EXPECTED_FRAME_BYTES);
        private final Iterator<Supplier<Buffer>> checkpoint;
        private String name = JournalFile.NAME;
        private long position;

        Job(Iterator<Supplier<Buffer>> checkpoint, long position) {
            this.checkpoint = checkpoint;
            this.position = position;
        }
    }

    private record SyncTask(long position, long number, Runnable task) {}

    /** Creates a journal that accepts records after its first {@link #replace}. */
    public Journal(Disk disk, Timers timers, Ticker ticker, RandomGenerator random, JournalListener listener) {
        this.disk = disk;
        this.timers = timers;
        this.ticker = ticker;
        this.random = random;
        this.listener = listener;
        this.lag = new DiskLag(ticker.nanoTime());
        tick();
    }

    /**
     * Begins a new file. After a failure, only this method makes the journal usable again.
     *
     * @param checkpoint the content of its first frames, one at least. Each is encoded only when it
     *     is written, so no iteration of the event loop encodes them all
     */
    public void replace(Iterator<Supplier<Buffer>> checkpoint) {
        open = true;
        appendedBytes = 0;
        jobs.add(new Job(checkpoint, ++position));
        flush();
    }

    /** Writes a checkpoint to {@code journal.superseded}. {@link #replace} must follow at once. */
    public void writeAside(Iterator<Supplier<Buffer>> checkpoint) {
        replace(checkpoint);
        jobs.getLast().name = JournalFile.SUPERSEDED_NAME;
    }

    /** Adds a record. After a failure, it is dropped, and its position is never reached. */
    public void append(Consumer<BinaryWriter> record) {
        position++;
        Job last = jobs.peekLast();
        if (last != null && !last.checkpoint.hasNext() && last.records.length() < FRAME_BYTES_LIMIT) {
            last.position = position;
            record.accept(last.records);
        } else if (open) {
            Job next = frame();
            record.accept(next.records);
            jobs.add(next);
        }
    }

    /** Returns the position of the last record or checkpoint that was added. */
    public long position() {
        return position;
    }

    /** Whether everything up to a position is synced. */
    public boolean isSynced(long until) {
        return until <= synced;
    }

    /** Returns how many bytes were appended to the newest file since its checkpoint. */
    public long appendedBytes() {
        return appendedBytes;
    }

    /** Returns a moving average of the duration of a sync, or the age of the present one if that is longer. */
    public Duration syncTime() {
        return Duration.ofNanos(Math.max(averageSyncNanos, disk.busyFor().toNanos()));
    }

    /** Returns for how long the disk has recently been late: see {@link DiskLag}. */
    public Duration lag() {
        return lag.get();
    }

    public boolean isLate() {
        return lag.isLate();
    }

    /** Runs a task when everything up to a position is synced; never, if the disk fails first. */
    public void afterSync(long until, Runnable task) {
        SyncTask first = syncTasks.peek();
        if (until <= synced && (first == null || first.position() > synced)) {
            task.run();
        } else if (open) {
            syncTasks.add(new SyncTask(until, ++lastTaskNumber, task));
            requestSync(until);
        }
    }

    /** Starts to write and sync all records, although no task waits for them yet. */
    public void flush() {
        requestSync(position);
    }

    /** Writes the pending records, and nothing later. Runs the task, unless the disk fails. */
    public void close(Runnable done) {
        closed = true;
        position++;
        if (open) {
            jobs.add(frame());
            afterSync(position, done);
        } else {
            done.run();
        }
        open = false;
    }

    private Job frame() {
        return new Job(Collections.emptyIterator(), position);
    }

    private void requestSync(long until) {
        requested = Math.max(requested, until);
        if (!busy && !scheduled && requested > synced) {
            scheduled = true;
            // Wait for the end of this iteration, so that all its records share one sync.
            timers.after(Duration.ZERO, () -> {
                scheduled = false;
                writeNextJob();
            });
        }
    }

    private void writeNextJob() {
        Job job = busy || requested <= synced ? null : jobs.poll();
        if (job == null) {
            return;
        }
        busy = true;
        stalledTicks = 0;
        Future<Void> written =
                job.checkpoint.hasNext() ? writeFile(job.name, job.checkpoint) : writeRecords(job.records);
        written.onComplete(outcome -> {
            busy = false;
            if (outcome.failed()) {
                fail(outcome.cause());
                return;
            }
            synced = job.position;
            try {
                runSyncedTasks();
            } finally {
                writeNextJob();
            }
        });
    }

    private Future<Void> writeRecords(BinaryWriter records) {
        needsSuccessor = records.length() > 0;
        appendedBytes += JournalFile.FRAME_HEADER_BYTES + records.length();
        return write(JournalFile.frame(salt, ++frames, records.toBuffer()));
    }

    private Future<Void> writeFile(String name, Iterator<Supplier<Buffer>> checkpoint) {
        salt = random.nextLong();
        frames = 0;
        fileBytes = 0;
        needsSuccessor = false;
        return disk.create(JournalFile.NEW_NAME)
                .compose(created -> writeCheckpoint(JournalFile.header(salt), checkpoint))
                .compose(whole -> disk.rename(JournalFile.NEW_NAME, name))
                .compose(renamed -> disk.syncDirectory())
                // An incomplete file would keep a full disk full.
                .recover(failure -> disk.delete(JournalFile.NEW_NAME).transform(gone -> Future.failedFuture(failure)));
    }

    private Future<Void> writeCheckpoint(Buffer before, Iterator<Supplier<Buffer>> rest) {
        do {
            before.appendBuffer(JournalFile.frame(salt, ++frames, rest.next().get()));
        } while (rest.hasNext() && before.length() < CHECKPOINT_WRITE_BYTES);
        return write(before)
                .compose(done -> rest.hasNext() ? writeCheckpoint(Buffer.buffer(), rest) : Future.succeededFuture());
    }

    private Future<Void> write(Buffer bytes) {
        long beganNanos = ticker.nanoTime();
        return disk.append(bytes).onSuccess(done -> {
            stalledTicks = 0;
            fileBytes += bytes.length();
            long nanos = ticker.nanoTime() - beganNanos;
            averageSyncNanos += (nanos - averageSyncNanos) / 2;
            lag.onSynced(Duration.ofNanos(nanos));
            listener.synced(nanos, fileBytes);
        });
    }

    private void runSyncedTasks() {
        for (SyncTask next = syncTasks.peek(); next != null && next.position() <= synced; next = syncTasks.peek()) {
            syncTasks.remove().task().run();
        }
    }

    private void fail(Throwable cause) {
        open = false;
        jobs.clear();
        syncTasks.clear();
        listener.failed(cause);
    }

    private void tick() {
        if (closed) {
            return;
        }
        timers.within(TICK_INTERVAL, this::tick);
        lag.sample(disk.busyFor(), ticker.nanoTime());
        if (open && busy && (++stalledTicks > STALL_TICKS_LIMIT || jobs.size() > JOB_LIMIT)) {
            stalledTicks = 0;
            fail(new IOException("the disk is too slow, or does not respond"));
        } else if (open && needsSuccessor && !busy && jobs.isEmpty() && position == positionAtTick) {
            position++;
            jobs.add(frame());
        }
        flush();
        positionAtTick = position;
    }
}
