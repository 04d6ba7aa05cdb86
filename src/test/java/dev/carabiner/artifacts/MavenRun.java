package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A run of the Maven that runs the tests, in another project. */
record MavenRun(int status, String output) {
    static MavenRun of(Path project, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
                "--batch-mode",
                "--no-transfer-progress",
                // Or Maven warns of each repository that offers no list of its prefixes to this network.
                "-Daether.remoteRepositoryFilter.prefixes=false"));
        command.addAll(arguments);
        Path output = Files.createTempFile(project, "maven", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().remove("MAVEN_BASEDIR");
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, quick) -> given + " " + quick);
        Process maven = builder.start();
        try {
            assertThat(maven.waitFor(15, TimeUnit.MINUTES)).isTrue();
            return new MavenRun(maven.exitValue(), Files.readString(output));
        } finally {
            maven.destroyForcibly();
        }
    }

    /**
     * A run that must succeed, with a local repository of its own. It takes what it can from the
     * repository of the user, and changes nothing there.
     */
    static MavenRun apart(Path project, Path repository, String... arguments) throws IOException, InterruptedException {
        String downloaded =
                Path.of(System.getProperty("localRepository")).toUri().toString();
        Path settings = Files.writeString(
                project.resolve("settings.xml"),
                Files.readString(Path.of("src/it/settings.xml")).replace("@localRepositoryUrl@", downloaded));
        Stream<String> own =
                Stream.of("--settings", settings.toString(), "-Dmaven.repo.local=" + repository.toAbsolutePath());
        MavenRun run = of(project, Stream.concat(own, Stream.of(arguments)).toList());
        assertThat(run.status()).as(run.output()).isZero();
        return run;
    }

    /** The version of this project. */
    static String version() throws IOException {
        return Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
    }

    /** Copies a file, or a folder with all that it has. */
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
