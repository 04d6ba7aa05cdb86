package dev.carabiner.artifacts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class LicensesIT {
    @Test
    void bothJars_carryTheLicense() throws IOException {
        try (JarFile program = new JarFile("target/carabiner.jar")) {
            String version = program.getManifest().getMainAttributes().getValue("Implementation-Version");
            try (JarFile library = new JarFile("target/carabiner-" + version + ".jar")) {
                assertThat(List.of(text(program, "LICENSE"), text(library, "LICENSE")))
                        .containsOnly(Files.readString(Path.of("LICENSE")));
            }
        }
    }

    @Test
    void program_namesEachLibraryThatItBundles() throws IOException {
        try (JarFile program = new JarFile("target/carabiner.jar")) {
            List<String> named = Pattern.compile("\\(([a-z0-9.]{2,})\\)")
                    .matcher("(dev.carabiner)" + text(program, "LIBRARIES.txt"))
                    .results()
                    .map(found -> found.group(1).replace('.', '/') + "/")
                    .toList();

            assertThat(program.stream().map(JarEntry::getName).filter(name -> name.endsWith(".class")))
                    .allMatch(name -> named.stream().anyMatch(name::contains));
            assertThat(text(program, "NOTICE")).contains("Jackson", "hazelcast", "Micrometer");
        }
    }

    private static String text(JarFile jar, String name) throws IOException {
        return new String(jar.getInputStream(jar.getEntry("META-INF/" + name)).readAllBytes(), UTF_8);
    }
}
