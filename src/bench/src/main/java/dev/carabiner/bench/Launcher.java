package dev.carabiner.bench;

import dev.carabiner.internal.cli.Main;
import dev.carabiner.internal.cli.log.ProcessLog;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says how the processes of the bench start.
 *
 * @param peers the directory with a folder for each peer
 * @param disk the directory under which members keep their data
 */
record Launcher(Optional<Path> peers, Path disk) {
    ProcessBuilder ofThisBuild() {
        String classes = System.getProperty("java.class.path");
        // With -jar, the manifest opens what Hazelcast needs of the JDK.
        return classes.endsWith(".jar") && !classes.contains(File.pathSeparator)
                ? java("-jar", classes, BenchMain.MEMBER)
                : java("-cp", classes, BenchMain.class.getName(), BenchMain.MEMBER);
    }

    /** @param servers the programs that the driver will start */
    ProcessBuilder ofPeer(String folder, String... servers) throws Side.AbsentException {
        String driver = amongPeers(folder + "/driver.jar");
        for (String server : servers) {
            if (!isOnPath(server)) {
                throw new Side.AbsentException("needs " + server + " on the PATH");
            }
        }
        return java("-jar", driver);
    }

    /**
     * Returns what starts a JVM with the flags of this one. It shows its log only if the user has
     * set a level.
     */
    private static ProcessBuilder java(String... arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(Launcher::isForAll)
                .forEach(words::add);
        // Peers must have what Main sets for this build.
        for (String name : List.of(Main.COMMON_PARALLELISM, Main.NO_CLASS_PATH_FILES)) {
            words.add("-D" + name + "=" + System.getProperty(name));
        }
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        return ProcessLog.level(System.getenv()).isPresent()
                ? builder.redirectError(Redirect.INHERIT)
                : builder.redirectErrorStream(true);
    }

    /** Whether several processes can have this flag. Agents and their ports are for one alone. */
    private static boolean isForAll(String flag) {
        return Stream.of("--add-", "-X", "-D").anyMatch(flag::startsWith)
                && Stream.of("-Xrun", "-Dcom.sun.management.").noneMatch(flag::startsWith);
    }

    private String amongPeers(String name) throws Side.AbsentException {
        Path file = peers.orElseThrow(() -> new Side.AbsentException("needs --peers"))
                .resolve(name);
        if (!Files.isRegularFile(file)) {
            throw new Side.AbsentException("needs " + file);
        }
        return file.toString();
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> new File(directory, program).canExecute());
    }
}
