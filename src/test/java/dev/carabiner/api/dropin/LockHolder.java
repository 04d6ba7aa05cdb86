package dev.carabiner.api.dropin;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An application in a process of its own, which a test can kill. Its environment configures it: it
 * uses the cluster manager without arguments, takes one lock, and keeps it.
 */
final class LockHolder {
    static final String HELD = "held";

    private LockHolder() {}

    public static void main(String[] args) {
        Vertx.builder()
                .withClusterManager(new CarabinerClusterManager())
                .buildClustered()
                .compose(vertx -> vertx.sharedData().getLock(args[0]))
                .onSuccess(lock -> System.out.println(HELD))
                .onFailure(Throwable::printStackTrace);
    }

    /** Starts the application as one more of these members. */
    static ChildProcess start(Path directory, PlainMembers members, String lock) {
        List<String> command = TestJvm.java(classPath());
        command.addAll(List.of(LockHolder.class.getName(), lock));
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("CARABINER_"));
        members.settings().common().forEach((key, value) -> environment.put(variable(key), value));
        environment.put(variable("cluster.port"), "0");
        environment.put(
                variable("cluster.meshPort"),
                Integer.toString(members.settings().nextPort()));
        return ChildProcess.start(directory, builder);
    }

    static String variable(String key) {
        return "CARABINER_" + key.replaceAll("([A-Z])", "_$1").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** The shipped jar, if it has been built, to prove that it works as a library. */
    private static String classPath() {
        Path jar = Path.of("target", "carabiner.jar").toAbsolutePath();
        return Files.exists(jar)
                ? jar + File.pathSeparator + Path.of("target", "test-classes")
                : System.getProperty("java.class.path");
    }
}
