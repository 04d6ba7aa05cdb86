package dev.carabiner.internal.cli.log;

import dev.carabiner.internal.base.timing.RepeatedLines;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * Suppresses library warnings about normal events, and log entries for failures that the library
 * also returns. Matches logger and words, so that all other entries of those loggers still appear.
 * Sums up warnings that a library repeats. Filters the log of a process of our own only, never that
 * of an application. Public for {@code java.util.logging}, which finds it by name.
 */
public final class LogNoiseFilter implements Filter {
    /** @param logger the beginning of the logger's name */
    private record Noise(String logger, String words) {
        boolean is(String name, String message) {
            return name.startsWith(logger) && message.contains(words);
        }
    }

    private static final List<Noise> NOISE = List.of(
            // Members deliberately skip ports that are in use.
            new Noise("com.hazelcast.instance.impl.Node", "Some of the ports seem occupied"),
            // Members look for each other at the default ports of this host, where members of other
            // clusters may listen.
            new Noise(
                    "com.hazelcast.internal.cluster.impl.ClusterJoinManager",
                    "cause: members part of different cluster"),
            // Logged while several members join at one moment. Hazelcast repeats the operation.
            new Noise(
                    "com.hazelcast.spi.impl.eventservice.impl.operations.RegistrationOperation",
                    "ClusterTopologyChangedException"),
            // Logged if Hazelcast's partition table arrives while this member joins or leaves.
            // Hazelcast sends the table again at intervals.
            new Noise("com.hazelcast.internal.partition.operation.PartitionStateOperation", "CallerNotMemberException"),
            // Logged for each WebSocket of a client that ends, also in order.
            new Noise("io.vertx.core.http.impl.HttpClientConnection", "Connection evicted"),
            // Logged for each attempt to connect that fails so; the command names the last one.
            new Noise("io.vertx.core.net.impl.ConnectionBase", "Connection reset"),
            // Logged on a host with only a loopback interface. Netty needs the address only for the
            // ids of its channels, for which random bytes do as well.
            new Noise("io.netty.util.internal.MacAddressUtil", "Failed to find a usable hardware address"),
            // The reason why a member cannot start is also returned to us, and we print it in one
            // line without a stack trace.
            new Noise("com.hazelcast.instance.AddressPicker", "Cannot bind to a given address"),
            new Noise("io.vertx.core.impl.VertxImpl", "Failed to initialize clustered Vert.x"));

    private static final String OURS = "dev.carabiner.";

    /** Numbers, addresses, and ids in hexadecimal digits. */
    private static final Pattern CHANGING = Pattern.compile("[0-9a-fA-F-]*[0-9][0-9a-fA-F-]*");

    /** How many warnings of one kind are printed, because they may be about as many members. */
    private static final int VARIANT_LIMIT = 10;

    // A handler of java.util.logging asks its filter about one record at a time.
    private final RepeatedLines<Kind> repeated = new RepeatedLines<>(VARIANT_LIMIT);

    /** Warnings that are equal but for numbers and ids, such as one for each message to a member that is gone. */
    private record Kind(String logger, Level level, String pattern) {}

    /** The count of entries that were not printed. */
    private static final class Summary extends LogRecord {
        private static final long serialVersionUID = 1L;

        Summary(RepeatedLines.Summary<Kind> due) {
            super(due.kind().level(), due.count() + " more like this: " + due.last());
            setLoggerName(due.kind().logger());
        }
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        if (entry instanceof Summary) {
            return true;
        }
        String logger = Objects.requireNonNullElse(entry.getLoggerName(), "");
        String message = Objects.requireNonNullElse(entry.getMessage(), "");
        long now = System.nanoTime();
        // Any entry brings the counts that are due. So this needs no thread, and a log without
        // entries has no counts either.
        repeated.summaries(now)
                .forEach(due -> Logger.getLogger(due.kind().logger()).log(new Summary(due)));
        if (NOISE.stream().anyMatch(noise -> noise.is(logger, message))) {
            return false;
        }
        if (entry.getLevel().intValue() < Level.WARNING.intValue() || logger.startsWith(OURS)) {
            return true;
        }
        String text = text(entry, message);
        return repeated.isNew(
                new Kind(logger, entry.getLevel(), CHANGING.matcher(text).replaceAll("0")), text, now);
    }

    /** Everything that tells one entry from another. */
    private static String text(LogRecord entry, String message) {
        Object[] parameters = entry.getParameters();
        String values = parameters == null || parameters.length == 0 ? "" : " " + Arrays.toString(parameters);
        return message + values + (entry.getThrown() == null ? "" : " | " + entry.getThrown());
    }
}
