package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compiles all Java samples of the documents, with the imports that they show. A sample is a whole
 * file, or the statements of a method in a {@link SnippetScope}. Samples of one page know each
 * other's types.
 */
class SnippetsTest {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .*;\\n");
    private static final Pattern TYPE = Pattern.compile("(?m)^(?:public )?(?:final )?(?:class|record) (\\w+)");

    @Test
    @Tag("heavy")
    void javaSamples_compile(@TempDir Path classes) {
        List<JavaFileObject> samples = new ArrayList<>();
        for (Page page : Page.all()) {
            // Those for Spring, Quarkus and the launcher need src/it: see DeclaredDependenciesTest and SpringPageIT.
            page.blocks("java").stream()
                    .filter(code -> !code.startsWith("@WithLock"))
                    .filter(code -> !code.contains("import org.springframework."))
                    .filter(code -> !code.contains("import jakarta."))
                    .filter(code -> !code.contains("import io.vertx.launcher."))
                    .forEach(code -> samples.add(sample(page, samples.size(), code)));
        }
        assertThat(samples).hasSizeGreaterThan(10);
        DiagnosticCollector<JavaFileObject> mistakes = new DiagnosticCollector<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> flags =
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));

        boolean compiled =
                compiler.getTask(null, null, mistakes, flags, null, samples).call();

        assertThat(compiled)
                .as(mistakes.getDiagnostics().stream().map(Object::toString).collect(Collectors.joining("\n")))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "blocking, BillOrder",
        "blocking, StockRoom",
        "blocking, LongExport",
        "testing, NightlyReportIT",
        "entities, Visits",
        "run-once, HourlyReport"
    })
    void example_thatTheBuildRuns_isShownUnchanged(String page, String type) throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/carabiner/examples", type + ".java"));

        assertThat(Page.named(page).blocks("java")).contains(source.replaceFirst("package .*;\\n\\n", ""));
    }

    private static JavaFileObject sample(Page page, int number, String code) {
        String home =
                page.path().getFileName().toString().replaceAll("\\W|md$", "").toLowerCase(Locale.ROOT);
        Matcher type = TYPE.matcher(code);
        if (type.find()) {
            return new Source(page, home, type.group(1), "package " + home + ";\n" + code);
        }
        String name = "Sample" + number;
        String imports =
                IMPORT.matcher(code).results().map(found -> found.group()).collect(Collectors.joining());
        return new Source(
                page,
                home,
                name,
                "package " + home + ";\n" + imports + """
                    abstract class %1$s extends dev.carabiner.site.SnippetScope {
                        %1$s() {
                            super(null, null, null, null);
                        }
                        void sample() throws Exception {
                    """.formatted(name)
                        + IMPORT.matcher(code).replaceAll("") + "}}");
    }

    /** The text of one sample. The file name shows the page in error messages. */
    private static final class Source extends SimpleJavaFileObject {
        private final Page page;
        private final String text;

        Source(Page page, String home, String type, String text) {
            super(URI.create("string:///" + home + "/" + type + ".java"), Kind.SOURCE);
            this.page = page;
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }

        @Override
        public String getName() {
            return page + ", " + super.getName();
        }
    }
}
