package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ThreeMembers;
import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the served documents to the tools of their users, which {@code .ci/install} installs. */
final class ContractToolsIT {
    private static final Contract CONTRACT = Contract.load();
    private static final Path REDOCLY = Path.of(".ci/node_modules/.bin/redocly");
    private static final Path GENERATOR = Path.of(".ci/tools/openapi-generator-cli.jar");
    private static final Path OWN_PYTHON = Path.of(".ci/tools/python/bin/python3");

    @TempDir
    private Path directory;

    @Test
    void documents_haveNoErrorForRedocly() throws Exception {
        Programs.require(Files.exists(REDOCLY), "Redocly in .ci/node_modules");
        Path messages = Files.write(
                directory.resolve("asyncapi.yaml"), CONTRACT.messages().bytes().getBytes());

        Ended lint =
                run(REDOCLY.toString(), "lint", "--format=stylish", document().toString(), messages.toString());

        assertThat(lint.status).as(lint.toString()).isZero();
    }

    @Test
    void pythonClient_generatedWithDefaultOptions_usesLocksAndReadsErrors() throws Exception {
        String python = Files.exists(OWN_PYTHON) ? OWN_PYTHON.toString() : "python3";
        Programs.require(Files.exists(GENERATOR), "openapi-generator in .ci/tools");
        Programs.require(hasPackages(python), "python3 with pydantic 2, urllib3 and dateutil");
        Ended generator = run(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                GENERATOR.toString(),
                "generate",
                "--generator-name=python",
                "--input-spec=" + document(),
                "--output=" + directory);
        assertThat(generator.status).as(generator.toString()).isZero();

        ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of());
        try {
            assertThat(run(
                                    python,
                                    "src/test/python/generated_client.py",
                                    cluster.member(0).http())
                            .output)
                    .containsExactly(
                            "acquired True exclusive 1",
                            "renewed 180000",
                            "409 held {'job': {'run': 7}}",
                            "400 ttl: 50 (expected: an integer, milliseconds, 100 to 86400000)",
                            "current True",
                            "listed ['held']",
                            "downgraded shared",
                            "released True",
                            "cancelled False",
                            "broken 1 free",
                            "members True",
                            "ring True True",
                            "ready UP");
        } finally {
            cluster.close();
        }
    }

    private Path document() throws IOException {
        return Files.write(
                directory.resolve("openapi.yaml"), CONTRACT.document().bytes().getBytes());
    }

    private boolean hasPackages(String python) throws InterruptedException {
        try {
            return run(python, "-c", "import dateutil, urllib3; from pydantic import validate_call").status == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private record Ended(int status, List<String> output) {}

    private Ended run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "output", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PYTHONPATH", directory.toString(),
                        "no_proxy", "*",
                        "REDOCLY_TELEMETRY", "off",
                        "REDOCLY_SUPPRESS_UPDATE_NOTICE", "true"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES))
                    .as("%s ends", command[0])
                    .isTrue();
            return new Ended(process.exitValue(), Files.readAllLines(output));
        } finally {
            process.destroyForcibly();
        }
    }
}
