package dev.carabiner.build;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Finds the programs that tests need besides Java. A missing one skips the test. Under {@code CI=true}
 * it fails the test, because {@code .ci/run} should have installed it.
 */
public final class Programs {
    private Programs() {}

    /** Finds a program on the {@code PATH}. */
    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Ends the test unless the program is on the {@code PATH}. */
    public static void require(String program) {
        require(find(program).isPresent(), program + " on the PATH");
    }

    /** Ends the test unless what it needs is installed. */
    public static void require(boolean installed, String need) {
        if (!installed) {
            throw missing(need);
        }
    }

    /** Returns the exception that ends a test which lacks this. */
    public static RuntimeException missing(String need) {
        return missing(need, System.getenv());
    }

    static RuntimeException missing(String need, Map<String, String> environment) {
        return Boolean.parseBoolean(environment.get("CI"))
                ? new IllegalStateException("needs " + need + " (expected under CI=true: installed by .ci/run)")
                : new TestAbortedException("needs " + need);
    }
}
