package dev.carabiner.campaigns;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.KeyedMessage;
import dev.carabiner.Lease;
import dev.carabiner.PartitionHandler;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A member of {@link RollCampaign}, with only the API that both releases have. It runs partitions,
 * hosts entities and sends to them until SIGTERM. Files in a shared folder record what happened.
 */
final class RollingApplication {
    static final int PARTITIONS = 12;
    static final int SENDERS = 8;

    /** Each partition or entity that runs has a file here, which no second process can create. */
    static final String RUNNING = "running";

    // Files that gain a line for each event.
    static final String HANDLED = "handled";
    static final String CONFIRMED = "confirmed";
    static final String FAILED = "failed";
    static final String FAULTS = "faults";

    private static final int KEYS = 100;

    private final Carabiner member;
    private final Path folder;
    private volatile boolean sending = true;

    private RollingApplication(Carabiner member, Path folder) {
        this.member = member;
        this.folder = folder;
    }

    public static void main(String[] args) {
        Carabiner member = Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .await();
        new RollingApplication(member, Path.of(args[0])).run();
    }

    private void run() {
        member.locks().partitions("work", PARTITIONS, new Work()).ready().await();
        Entities counters = member.keyed().entities("counters", EntityOptions.defaults(), this::load);
        counters.ready().await();
        List<Future<Void>> senders = IntStream.range(0, SENDERS)
                .mapToObj(sender -> Future.<Void>future(done -> send(counters, done)))
                .toList();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            sending = false;
            Future.all(senders).await();
            member.close().await();
            Runtime.getRuntime().halt(0);
        }));
        System.out.println("carabiner ready to roll");
    }

    private void send(Entities counters, Promise<Void> done) {
        if (!sending) {
            done.complete();
            return;
        }
        counters.request("key-" + ThreadLocalRandom.current().nextInt(KEYS), 1)
                .onSuccess(reply -> record(CONFIRMED, ""))
                .onFailure(failure -> record(FAILED, failure.toString()))
                .onComplete(over -> member.vertx().setTimer(20, later -> send(counters, done)));
    }

    private Future<Entity> load(String key, Lease lease) {
        mark(key, lease);
        return Future.succeededFuture(new Entity() {
            @Override
            public Future<?> handle(KeyedMessage<Object> message) {
                record(HANDLED, "");
                return Future.succeededFuture(key);
            }

            @Override
            public Future<?> close() {
                return unmark(key);
            }
        });
    }

    private final class Work implements PartitionHandler {
        @Override
        public Future<Void> start(int partition, Lease lease) {
            mark("partition-" + partition, lease);
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> stop(int partition) {
            return unmark("partition-" + partition);
        }
    }

    private void mark(String name, Lease lease) {
        lease.lost().onSuccess(loss -> record(FAULTS, name + " has lost its lease: " + loss));
        try {
            Files.createFile(folder.resolve(RUNNING).resolve(name));
        } catch (IOException exists) {
            record(FAULTS, name + " runs twice");
        }
    }

    private Future<Void> unmark(String name) {
        try {
            Files.delete(folder.resolve(RUNNING).resolve(name));
            return Future.succeededFuture();
        } catch (IOException missing) {
            record(FAULTS, name + " has stopped twice");
            return Future.failedFuture(missing);
        }
    }

    private void record(String file, String line) {
        try {
            Files.writeString(folder.resolve(file), line + "\n", StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
