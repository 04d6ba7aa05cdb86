package dev.carabiner.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Ends the JVM if no test starts or finishes for twice {@code carabiner.timeout} seconds. Jupiter's
 * time limit only interrupts a test, which a busy loop ignores, and it does not cover jqwik, ArchUnit
 * or JUnit 4. JUnit finds this class as a service.
 */
public final class Watchdog implements TestExecutionListener {
    private final Optional<Long> timeoutSeconds = Optional.ofNullable(Long.getLong("carabiner.timeout"));

    // Owned by the thread that runs the tests.
    private CompletableFuture<Boolean> progress = new CompletableFuture<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        watch("in " + test.getUniqueId());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        watch("after " + test.getUniqueId());
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        progress.complete(true);
    }

    private void watch(String place) {
        progress.complete(true);
        timeoutSeconds.ifPresent(seconds -> {
            progress = new CompletableFuture<Boolean>().completeOnTimeout(false, 2 * seconds, TimeUnit.SECONDS);
            CompletableFuture<Void> _ = progress.thenAccept(made -> {
                if (!made) {
                    halt("stuck for " + 2 * seconds + " s " + place);
                }
            });
        });
    }

    private static void halt(String reason) {
        // Failsafe redirects System.err to a file, but passes on the stream of the process.
        PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            console.println(thread.getName());
            Stream.of(frames).forEach(frame -> console.println("    at " + frame));
        });
        console.println(reason);
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }
}
