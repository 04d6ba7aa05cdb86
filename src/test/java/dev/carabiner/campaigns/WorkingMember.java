package dev.carabiner.campaigns;

import dev.carabiner.Carabiner;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.SingletonOptions;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An application with an embedded member, for a process of its own. It works under a lock all the
 * time, runs a singleton, and notes in a file when either begins and ends. The arguments are that
 * file, and settings as {@code key=value}.
 */
final class WorkingMember {
    private static final Duration TTL = Duration.ofSeconds(6);

    private WorkingMember() {}

    public static void main(String[] args) {
        Path file = Path.of(args[0]);
        Map<String, String> settings = new HashMap<>();
        for (int i = 1; i < args.length; i++) {
            settings.put(args[i].substring(0, args[i].indexOf('=')), args[i].substring(args[i].indexOf('=') + 1));
        }
        Carabiner member = Carabiner.join(
                        new VertxOptions(), CarabinerOptions.defaults().with(settings))
                .await();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> member.close().await()));
        var _ = member.deploySingleton(
                "singleton",
                SingletonOptions.defaults().within(TTL, TTL.dividedBy(3)),
                term -> new Singleton(file, member.name(), term));
        String unusedId = member.vertx().deployVerticle(new Work(file, member)).await();
        note(file, "ready", member.name());
    }

    /** Appends one line with one write, so that the order of the lines is that of the events. */
    private static void note(Path file, String event, String who) {
        try {
            Files.writeString(file, event + " " + who + "\n", StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static final class Work extends VerticleBase {
        private final Path file;
        private final Carabiner member;
        private Future<?> running = Future.succeededFuture();
        private boolean stopping;

        Work(Path file, Carabiner member) {
            this.file = file;
            this.member = member;
        }

        @Override
        public Future<?> start() {
            again();
            return Future.succeededFuture();
        }

        private void again() {
            LockOptions options = LockOptions.defaults().withTtl(TTL).waitingForEver();
            member.locks().withLock("work", options, this::work).onComplete(done -> {
                if (!stopping) {
                    again();
                }
            });
        }

        private Future<Void> work(Lease lease) {
            if (stopping) {
                return Future.succeededFuture();
            }
            note(file, "work begins", member.name());
            lease.lost().onSuccess(how -> note(file, "lost", member.name()));
            Future<Void> work = vertx.timer(ThreadLocalRandom.current().nextLong(1_000, 3_000))
                    .andThen(over -> note(file, "work ends", member.name()));
            running = work;
            return work;
        }

        @Override
        public Future<?> stop() {
            stopping = true;
            return running;
        }
    }

    private static final class Singleton extends VerticleBase {
        private final Path file;
        private final String member;
        private final Leadership term;

        Singleton(Path file, String member, Leadership term) {
            this.file = file;
            this.member = member;
            this.term = term;
        }

        @Override
        public Future<?> start() {
            note(file, "singleton begins", member);
            term.lost().onSuccess(how -> note(file, "lost", member));
            return Future.succeededFuture();
        }

        @Override
        public Future<?> stop() {
            // That of one member outlasts its time to live and the wait of close() for singletons.
            long millis = member.equals("m2") ? 12_000 : 500;
            return vertx.timer(millis).andThen(over -> note(file, "singleton ends", member));
        }
    }
}
