package dev.carabiner.released;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.EntityOptions;
import dev.carabiner.Lease;
import dev.carabiner.PartitionHandler;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** A member that runs partitions and hosts entities, with the API of 0.2.0 alone. */
final class MixedMember {
    static final int COUNT = 12;

    private MixedMember() {}

    /** Hosts until its input ends, and then stays a member. */
    public static void main(String[] args) throws IOException {
        Carabiner member = Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .await();
        member.locks()
                .partitions("work", COUNT, new Marking(Path.of(args[0]), "old"))
                .ready()
                .await();
        Entities relays = hostRelays(member, "old");
        relays.ready().await();
        System.out.println("ready");
        System.in.transferTo(OutputStream.nullOutputStream());
        relays.close().await();
        System.out.println("closed");
    }

    /** A relay passes a message on to so many further keys. The last one replies with the name of its host. */
    static Entities hostRelays(Carabiner member, String host) {
        Entities others = member.keyed().entities("relays");
        return member.keyed()
                .entities(
                        "relays",
                        EntityOptions.defaults().withPartitions(4),
                        (key, lease) -> Future.succeededFuture(
                                message -> member.vertx().timer(10).compose(later -> {
                                    int left = (Integer) Objects.requireNonNull(message.body());
                                    return left == 0
                                            ? Future.<Object>succeededFuture(host)
                                            : others.request(key + "+", left - 1)
                                                    .map(Message::body);
                                })));
    }

    /** Marks each partition that runs with a file, which no second process can create. */
    static final class Marking implements PartitionHandler {
        final AtomicInteger failures = new AtomicInteger();
        final AtomicInteger overlaps = new AtomicInteger();
        private final Path markers;
        private final String name;
        volatile boolean broken;

        Marking(Path markers, String name) {
            this.markers = markers;
            this.name = name;
        }

        @Override
        public Future<Void> start(int partition, Lease lease) {
            if (broken) {
                return Future.failedFuture("failure " + failures.incrementAndGet());
            }
            try {
                Files.writeString(markers.resolve("" + partition), name, StandardOpenOption.CREATE_NEW);
            } catch (IOException exists) {
                System.out.println("overlap " + overlaps.incrementAndGet());
            }
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> stop(int partition) {
            try {
                Files.delete(markers.resolve("" + partition));
                return Future.succeededFuture();
            } catch (IOException failure) {
                return Future.failedFuture(failure);
            }
        }
    }
}
