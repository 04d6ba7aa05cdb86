package dev.carabiner.campaigns.live;

import dev.carabiner.TestJvm;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Builds the command that starts a JVM of the built jar. Beside the jar, the class path has only
 * the class that steers the member's wall clock. Flags replace what the manifest would request
 * under {@code java -jar}.
 */
final class MemberCommand {
    private static final String LOGGING = """
            handlers = java.util.logging.ConsoleHandler
            java.util.logging.ConsoleHandler.level = ALL
            java.util.logging.ConsoleHandler.formatter = dev.carabiner.internal.cli.log.LogLine
            java.util.logging.ConsoleHandler.filter = dev.carabiner.internal.cli.log.LogNoiseFilter
            .level = WARNING
            dev.carabiner.level = INFO
            """;

    /**
     * All members share the processors of one host. With the optimizing compiler, each restart keeps two
     * cores busy for half a minute, and the report shows how long members waited for a processor.
     */
    private static final List<String> JVM_FLAGS = List.of(
            System.getProperty("carabiner.live.jvm", "-XX:TieredStopAtLevel=1").split(" +", -1));

    private final Path directory;
    private final Path jar;
    private final List<String> flags = new ArrayList<>();
    private final String main;

    /** Prepares in that directory the files that the members need. */
    MemberCommand(Path directory, Path jar) {
        this.directory = directory.toAbsolutePath();
        this.jar = jar.toAbsolutePath();
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            this.main = manifest.getMainAttributes().getValue("Main-Class");
            add("--add-opens", manifest.getMainAttributes().getValue("Add-Opens"));
            add("--add-exports", manifest.getMainAttributes().getValue("Add-Exports"));
            Files.writeString(this.directory.resolve("logging.properties"), LOGGING);
            copyClock();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void add(String flag, String packages) {
        for (String one : packages.split(" ", -1)) {
            flags.add(flag);
            flags.add(one + "=ALL-UNNAMED");
        }
    }

    private void copyClock() throws IOException {
        String name = SteeredClock.class.getName().replace('.', '/') + ".class";
        Path target = directory.resolve("classes").resolve(name);
        Files.createDirectories(target.resolveSibling("."));
        try (InputStream code = SteeredClock.class.getResourceAsStream("SteeredClock.class")) {
            if (code == null) {
                throw new IOException(name + " is missing");
            }
            Files.copy(code, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** @param clock the file that steers the clock of the member */
    List<String> words(Path clock, List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        words.addAll(JVM_FLAGS);
        words.addAll(TestJvm.archiveFlags());
        words.addAll(flags);
        words.add("-Djava.util.logging.config.file=" + directory.resolve("logging.properties"));
        words.add("-Dcom.hazelcast.clock.impl=" + SteeredClock.class.getName());
        words.add("-D" + SteeredClock.FILE + "=" + clock.toAbsolutePath());
        words.addAll(List.of("-cp", jar + File.pathSeparator + directory.resolve("classes"), main));
        words.addAll(arguments);
        return words;
    }
}
