package dev.carabiner.internal.consensus.journal;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;

/** A disk that confirms each operation at once, for tests that never read a journal back. */
public final class InstantDisk implements Disk {
    @Override
    public Future<Void> create(String file) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> append(Buffer bytes) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> rename(String from, String to) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> syncDirectory() {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> delete(String file) {
        return Future.succeededFuture();
    }

    @Override
    public Duration busyFor() {
        return Duration.ZERO;
    }
}
