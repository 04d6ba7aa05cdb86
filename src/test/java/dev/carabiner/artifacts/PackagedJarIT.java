package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.LockProvider;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that packaging has not lost any required part of the shipped jar. */
final class PackagedJarIT {
    @Test
    void jar_asShipped_namesTheLockServiceForItsServiceLoader() throws Exception {
        try (JarFile jar = new JarFile(Path.of("target", "carabiner.jar").toFile())) {
            String name = "META-INF/services/" + LockProvider.class.getName();
            try (InputStream entry = jar.getInputStream(jar.getEntry(name))) {
                assertThat(new String(entry.readAllBytes(), StandardCharsets.UTF_8).strip())
                        .isEqualTo("dev.carabiner.internal.member.LazyLockProvider");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev/carabiner/internal/cli/", "dev/carabiner/internal/tools/"})
    void commandAndTools_areInTheProgram_andNotInTheLibrary(String folder) throws Exception {
        try (JarFile program = new JarFile("target/carabiner.jar")) {
            String version = program.getManifest().getMainAttributes().getValue("Implementation-Version");
            try (JarFile library = new JarFile("target/carabiner-" + version + ".jar")) {
                assertThat(program.stream()).anyMatch(entry -> entry.getName().startsWith(folder));
                assertThat(library.stream()).noneMatch(entry -> entry.getName().startsWith(folder));
            }
        }
    }

    @Test
    void jar_asShipped_hasNothingOfShedLock() throws Exception {
        try (JarFile jar = new JarFile(Path.of("target", "carabiner.jar").toFile())) {
            assertThat(jar.stream()).noneMatch(entry -> entry.getName().startsWith("net/javacrumbs/"));
        }
    }

    @Test
    void jar_asShipped_hasTheEntriesFromWhichScannersLearnItsLibraries() throws Exception {
        try (JarFile jar = new JarFile(Path.of("target", "carabiner.jar").toFile())) {
            assertThat(Stream.of("com.hazelcast/hazelcast", "io.netty/netty-common", "dev.carabiner/carabiner")
                            .map(library -> "META-INF/maven/" + library + "/pom.properties"))
                    .allMatch(name -> jar.getEntry(name) != null);
        }
    }
}
