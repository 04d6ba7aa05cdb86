package dev.carabiner.internal.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * A stream of lines whose writers never wait. A full pipe or a terminal after Ctrl-S would otherwise
 * stop the thread that renews a lease or ends a job. A thread of its own does the writing. While the
 * queue is full, whole lines are dropped.
 */
final class QueuedOutput extends OutputStream {
    static final int BYTE_LIMIT = 1 << 20;

    private final OutputStream out;
    private final LongConsumer onDropped;
    private volatile Runnable beforeWrite = () -> {};

    // Guarded by this.
    private ByteArrayOutputStream queue = new ByteArrayOutputStream();
    private boolean isWriting;
    private boolean isInLine;
    private boolean isDropping;
    private long droppedLines;

    private QueuedOutput(OutputStream out, LongConsumer onDropped) {
        this.out = out;
        this.onDropped = onDropped;
    }

    /** @param onDropped learns how many lines were dropped, once there is room again */
    static QueuedOutput to(OutputStream out, LongConsumer onDropped) {
        QueuedOutput queued = new QueuedOutput(out, onDropped);
        Thread.ofPlatform().name("carabiner-stderr").daemon().start(queued::pass);
        return queued;
    }

    @Override
    public void write(int unit) {
        write(new byte[] {(byte) unit}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int start, int length) {
        if (length == 0) {
            return;
        }
        if (!isInLine) {
            isDropping = queue.size() >= BYTE_LIMIT;
        }
        isInLine = bytes[start + length - 1] != '\n';
        if (isDropping) {
            droppedLines += IntStream.range(start, start + length)
                    .filter(index -> bytes[index] == '\n')
                    .count();
        } else {
            queue.write(bytes, start, length);
            notifyAll();
        }
    }

    void beforeEachWrite(Runnable step) {
        beforeWrite = step;
    }

    /** Waits until all is written, but no longer than this. */
    synchronized void awaitWritten(Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while ((isWriting || queue.size() > 0) && deadlineNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
    }

    private void pass() {
        try {
            while (true) {
                Batch batch = next();
                if (batch.droppedAfter() > 0) {
                    onDropped.accept(batch.droppedAfter());
                }
                beforeWrite.run();
                try {
                    batch.bytes().writeTo(out);
                } catch (IOException unwritable) {
                    // There is no other place to say so. A later write may succeed, as on a disk that was full.
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private record Batch(ByteArrayOutputStream bytes, long droppedAfter) {}

    private synchronized Batch next() throws InterruptedException {
        isWriting = false;
        notifyAll();
        while (queue.size() == 0) {
            wait();
        }
        Batch batch = new Batch(queue, droppedLines);
        queue = new ByteArrayOutputStream();
        droppedLines = 0;
        isWriting = true;
        return batch;
    }
}
