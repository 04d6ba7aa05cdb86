package dev.carabiner.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes each failure, each skip and the time of each class into the directory {@code carabiner.run}, as
 * lines of JSON. JUnit finds it as a service, so it also sees tests of JUnit 4, and failures before and
 * after all tests of a class.
 */
public final class RunRecorder implements TestExecutionListener {
    private final Optional<Path> directory;
    private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

    /** Records nothing outside Maven. */
    public RunRecorder() {
        directory = Optional.ofNullable(System.getProperty("carabiner.run")).map(Path::of);
    }

    RunRecorder(Path directory) {
        this.directory = Optional.of(directory);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource) {
            startNanos.put(test, System.nanoTime());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        write(JsonObject.of("skipped", name(test), "reason", reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            Throwable failure = result.getThrowable().orElseGet(AssertionError::new);
            write(JsonObject.of(
                    "failed", name(test), "kind", FailureKind.of(failure).name(), "message", failure.toString()));
        }
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            String reason = result.getThrowable().map(Throwable::getMessage).orElse("");
            executionSkipped(test, reason.replaceFirst("^Assumption failed: ", ""));
        }
        Long start = startNanos.remove(test);
        if (start != null) {
            write(JsonObject.of("class", name(test), "nanos", System.nanoTime() - start));
        }
    }

    private static String name(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof ClassSource type) {
            return type.getJavaClass().getSimpleName();
        }
        return source instanceof MethodSource method
                ? method.getJavaClass().getSimpleName() + "#" + test.getLegacyReportingName()
                : test.getUniqueId();
    }

    private void write(JsonObject line) {
        directory.ifPresent(all -> {
            try {
                Path own = Files.createDirectories(all)
                        .resolve(ProcessHandle.current().pid() + ".jsonl");
                // Unlike writeString, this does not fail for a message with half a surrogate pair.
                Files.write(
                        own,
                        (line.encode() + "\n").getBytes(UTF_8),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }
}
