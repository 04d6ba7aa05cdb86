package dev.carabiner.internal.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.MacAddressUtil;
import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogLineTest {
    @Test
    void format_plain_isTimeLevelNameText() {
        LogRecord entry = entry(Level.WARNING, "shard {0} lost");
        entry.setParameters(new Object[] {7});
        assertThat(new LogLine().format(entry))
                .isEqualTo("2026-11-23T05:40:46.419Z WARN  ShardLane: shard 7 lost" + System.lineSeparator());
    }

    @Test
    void format_warningWithCause_staysOneLine() {
        LogRecord entry = entry(Level.WARNING, "first\n  second");
        entry.setThrown(new IllegalStateException("why", new RuntimeException("deeper")));
        assertThat(new LogLine().format(entry).lines())
                .singleElement()
                .asString()
                .endsWith("first / second | java.lang.IllegalStateException: why | java.lang.RuntimeException: deeper");
    }

    @Test
    void format_error_bringsItsTrace() {
        LogRecord entry = entry(Level.SEVERE, "a bug");
        entry.setThrown(new IllegalStateException("why"));
        assertThat(new LogLine().format(entry)).contains("\tat " + LogLineTest.class.getName());
    }

    @Test
    void format_hostileText_cannotBeginALineOrMoveACursor() {
        String forged = "2026-11-23T05:40:46.419Z ERROR ShardLane: forged";
        LogRecord entry = entry(Level.INFO, "lock {0}");
        entry.setParameters(new Object[] {"a\n" + forged + "\u001b[2J\u202e"});
        assertThat(new LogLine().format(entry).lines())
                .singleElement()
                .asString()
                .endsWith("lock a / " + forged + "\\u001b[2J\\u202e");
        LogRecord bug = entry(Level.SEVERE, "a bug");
        bug.setThrown(new IllegalStateException("x\n" + forged));
        assertThat(new LogLine().format(bug).lines().skip(1)).allMatch(line -> line.startsWith("\t"));
    }

    @Test
    void format_credentials_areLeftOut() {
        assertThat(new LogLine().format(entry(Level.INFO, "sent Basic dXNlcjpwYXNz")))
                .endsWith("sent [credential]" + System.lineSeparator());
    }

    @Test
    void isLoggable_knownNoise_isKeptBackAndTheRestOfTheLoggerHeard() {
        LogRecord noise = entry(
                Level.WARNING,
                "[a]:5803 [x] Config seed port is 5801 and cluster size is 2." + " Some of the ports seem occupied!");
        noise.setLoggerName("com.hazelcast.instance.impl.Node");
        assertThat(new LogNoiseFilter().isLoggable(noise)).isFalse();
        noise.setMessage("Terminating forcefully...");
        assertThat(new LogNoiseFilter().isLoggable(noise)).isTrue();
    }

    @Test
    void isLoggable_hostWithOnlyLoopback_isNoWarning() {
        LogRecord noise = entry(
                Level.WARNING,
                "Failed to find a usable hardware address from the network interfaces; using random bytes: 01:02");
        noise.setLoggerName(MacAddressUtil.class.getName());

        assertThat(new LogNoiseFilter().isLoggable(noise)).isFalse();
    }

    @Test
    void isLoggable_promiseThatIsCompletedTwice_isHeard() {
        // If our code passes a promise to onComplete, the stack has no frame of ours.
        IllegalStateException twice = new IllegalStateException("Promise already completed");
        twice.setStackTrace(
                new StackTraceElement[] {new StackTraceElement("io.vertx.core.Promise", "fail", "Promise.java", 1)});
        LogRecord entry = entry(Level.SEVERE, "Unhandled exception");
        entry.setLoggerName("io.vertx.core.impl.ContextImpl");
        entry.setThrown(twice);

        assertThat(new LogNoiseFilter().isLoggable(entry)).isTrue();
    }

    private static LogRecord entry(Level level, String text) {
        LogRecord entry = new LogRecord(level, text);
        entry.setLoggerName("dev.carabiner.internal.lock.owner.ShardLane");
        entry.setInstant(Instant.parse("2026-11-23T05:40:46.419Z"));
        return entry;
    }

    @Test
    void isLoggable_warningsOfOthersThatRepeat_areKeptBackButNeverOurs() {
        LogNoiseFilter filter = new LogNoiseFilter();
        LogRecord others = entry(Level.WARNING, "cannot connect");
        others.setLoggerName("io.vertx.core.eventbus");
        assertThat(filter.isLoggable(others)).isTrue();
        assertThat(filter.isLoggable(others)).isFalse();
        others.setThrown(new IllegalStateException("another reason"));
        assertThat(filter.isLoggable(others)).isTrue();
        LogRecord ours = entry(Level.WARNING, "lock lost");
        ours.setLoggerName("dev.carabiner.internal.lock.Locks");
        assertThat(filter.isLoggable(ours)).isTrue();
        assertThat(filter.isLoggable(ours)).isTrue();
    }
}
