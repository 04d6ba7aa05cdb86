package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModuleAccessTest {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?(io\\.vertx[a-z0-9.]*)\\.([A-Z]\\w*)");

    /** A client does without this class if it cannot use it, so the released flags stay enough. */
    private static final String OPTIONAL = "WebSocketClients.java";

    @Test
    void needs_coverEachImportThatItsModuleDoesNotExport() throws Exception {
        Set<String> imported = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(path -> Files.isRegularFile(path) && !path.endsWith(OPTIONAL))
                    .toList()) {
                IMPORT.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> imported.add(found.group(1) + "." + found.group(2)));
            }
        }
        Set<String> hidden = new HashSet<>();
        for (String name : imported) {
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            ModuleDescriptor module = ModuleFinder.of(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI()))
                    .findAll()
                    .iterator()
                    .next()
                    .descriptor();
            boolean exported = module.exports().stream()
                    .anyMatch(export -> !export.isQualified() && export.source().equals(type.getPackageName()));
            if (!exported && !module.isAutomatic()) {
                hidden.add("--add-exports " + module.name() + "/" + type.getPackageName() + "=dev.carabiner");
            }
        }

        assertThat(ModuleAccess.NEEDS.stream().map(need -> need.flag("dev.carabiner")))
                .filteredOn(flag -> flag.startsWith("--add-exports"))
                .containsExactlyInAnyOrderElementsOf(hidden);
    }

    @Test
    void needs_areOnThePage() throws IOException {
        assertThat(Files.readString(Path.of("src/site/markdown/cluster-manager.md")))
                .contains(ModuleAccess.NEEDS.stream()
                        .map(need -> need.flag("dev.carabiner") + "\n")
                        .toList());
    }
}
