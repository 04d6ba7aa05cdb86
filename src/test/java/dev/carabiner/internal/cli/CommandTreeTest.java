package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.cli.terminal.ResultWriter;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;

class CommandTreeTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void execute_withoutCommand_printsUsageToErrorAndIsUsage() {
        assertThat(execute()).isEqualTo(64);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("Usage: carabiner").contains("node").contains("demo");
    }

    @ParameterizedTest
    @CsvSource({"--form,true", "--form=yes,true", "--form=True,true", "--form=off,false", "--form=None,false"})
    void parse_switchWithAWord_isWhatTheWordMeans(String flag, boolean set) {
        ResultWriter nowhere = new ResultWriter(Writer.nullWriter());
        NodeCommand node = CommandTree.of(new Terminal(nowhere, nowhere, Map.of(), false), "node")
                .parseArgs("node", flag)
                .subcommand()
                .commandSpec()
                .commandLine()
                .getCommand();

        assertThat(node.flags().containsKey("cluster.form")).isEqualTo(set);
    }

    @Test
    void execute_help_listsExactlyTheCommandsThatExist() {
        assertThat(execute("--help")).isZero();
        assertThat(err.toString()).isEmpty();
        assertThat(out.toString()
                        .lines()
                        .dropWhile(line -> !line.equals("Commands:"))
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().replaceAll(" .*", "")))
                .containsExactly(
                        "node",
                        "init",
                        "demo",
                        "lock",
                        "locks",
                        "lock-info",
                        "history",
                        "deadlocks",
                        "break",
                        "partitions",
                        "request",
                        "members",
                        "drain",
                        "cluster",
                        "journal",
                        "watch",
                        "ring",
                        "token",
                        "settings",
                        "conform");
    }

    @Test
    void of_argumentsThatNameACommand_readsNoOther() {
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), Map.of(), false);
        assertThat(CommandTree.of(terminal).getSubcommands())
                .hasSizeGreaterThan(10)
                .allSatisfy((name, command) -> {
                    Command described = command.getCommand().getClass().getAnnotation(Command.class);
                    assertThat(described.name()).isEqualTo(name);
                    assertThat(CommandTree.of(terminal, name, "--help").getSubcommands())
                            .containsOnlyKeys(name);
                });
    }

    @Test
    void of_commandThatConnects_hasTheFlagsForTls() {
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), Map.of(), false);
        assertThat(CommandTree.of(terminal).getSubcommands().values())
                .map(command -> command.getCommandSpec().optionsMap().keySet())
                .filteredOn(flags -> flags.contains("--url"))
                .hasSizeGreaterThan(10)
                .allSatisfy(flags -> assertThat(flags).contains("--cacert", "--cert", "--key"));
    }

    @Test
    void execute_settings_explainsThoseThatBeginSo() {
        assertThat(execute("settings", "http.port")).isZero();
        assertThat(out.toString())
                .startsWith("http.port: 8080")
                .contains("CARABINER_HTTP_PORT")
                .doesNotContain("http.host", "`");
    }

    @Test
    void execute_version_printsOneLine() {
        assertThat(execute("--version")).isZero();
        assertThat(out.toString().strip()).matches("carabiner \\S+");
    }

    @Test
    void execute_helpOfCommand_tellsExitStatus() {
        assertThat(execute("node", "--help")).isZero();
        assertThat(out.toString())
                .contains("--cluster-port")
                .contains("Exit status:")
                .contains("64 ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nod | nod: unknown command (expected: node, init, demo, lock, locks,",
                "--prot | --prot: unknown flag (expected: --help, --version)",
                "node --prot 1 | --prot: unknown flag (expected: --cluster-port, --config,",
                "node extra | extra: unexpected argument (expected: --cluster-port",
                "node --port | '--port'",
                "node --port x | http.port: x (expected: none, or 0 to 65535)",
                "node --raft 4 | cluster.raft: 4 (expected: ",
                "node --weight heavy | weight: heavy (expected: 0.001 to 100.0)",
                "node --join a:b | cluster.join: a:b (expected: ",
                "node --host 10.1.1.1 | http.host: 10.1.1.1 (expected: a loopback address",
                "node --config /no/such/file | config: /no/such/file (expected: a readable file)",
                "cluster --reason drill | --begin-anew: missing (expected: ",
                "lock | Missing required parameter: 'NAME'",
                "lock a --ttl soon | --ttl: soon (expected: a number with its unit",
                "lock a --permits 2 | --limit: missing (expected: ",
                "lock a --shared --limit 2 | --shared: with --permits or --limit (expected: neither of them)",
                "lock a --wait 1s --no-wait | --wait: 1s with --no-wait (expected: one of them)",
                "lock a --permits 3 --limit 2 | limit: 2 (expected: at least permits, 3)",
                "break a | Missing required option: '--reason=R'",
                "members --url ftp://x | --url: ftp://x (expected: ws, wss, http or https, a host",
                "members --url 127.0.0.1:8080 | --url: 127.0.0.1:8080 (expected: ws, wss, http or https, a host",
                "members --cacert /no/such/file | --cacert: /no/such/file (expected: a readable file)",
                "lock a --cacert pom.xml | --cacert: pom.xml (expected: PEM with at least one complete CERTIFICATE)",
                "members --cert /no/such/file | --cert: /no/such/file (expected: a readable file)",
                "members --key a.key | --cert: missing (expected: the certificate of the key in --key)",
                "init | Missing required parameter: 'DIR'",
                "watch | Missing required parameter: 'TOPIC'",
                "token | 'SUBJECT'",
                "token billing --scope lock:own | scope: lock:own (expected: lock:read, ",
                "token member:a --scope admin | subject: cluster or one that begins with member: (expected: ",
                "token billing --scope admin --expires soon | --expires: soon (expected: a time in UTC",
                "token billing --scope admin --file /no/such/file | --file: /no/such/file (expected: a file that can",
                "settings htp | htp: no such setting",
                "conform --port 70000 | --port: 70000 (expected: 0 to 65535",
                "demo --fast | --fast: unknown flag (expected: --exit, --help, --version)",
            })
    void execute_withMistake_saysFieldAndExpectationInOneLineAndIsUsage(String line, String complaint) {
        assertThat(execute(line.split(" "))).isEqualTo(64);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines().findFirst().orElse(""))
                .startsWith("carabiner: ")
                .contains(complaint);
        assertThat(err.toString()).doesNotContain("\tat ");
        assertThat(err.toString().lines()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void execute_withBadVariable_namesTheVariable() {
        assertThat(execute(Map.of("CARABINER_HTTP_PORT", "70000"), "node")).isEqualTo(64);
        assertThat(err.toString()).contains("http.port: 70000").contains("CARABINER_HTTP_PORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"token billing --scope admin", "settings", "--help", "lock --help", "--version"})
    void execute_withOutputThatCannotBeWritten_says74AndWhy(String line) {
        Writer full = new Writer() {
            @Override
            public void write(char[] text, int start, int length) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Terminal terminal = new Terminal(new ResultWriter(full), new PrintWriter(err, true), Map.of(), false);

        assertThat(CommandTree.of(terminal, line.split(" ")).execute(line.split(" ")))
                .isEqualTo(74);
        assertThat(err.toString())
                .endsWith("carabiner: standard output: No space left on device" + System.lineSeparator());
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void execute_withBytesThatAreNoText_refusesThemExceptInFileNames() {
        assertThat(execute("lock-info", "caf\udce9")).isEqualTo(64);
        assertThat(execute("locks", "--prefix", "caf\udce9")).isEqualTo(64);
        assertThat(execute("lock", "caf\udce9", "--", "true")).isEqualTo(64);
        assertThat(err.toString())
                .contains("carabiner: NAME: caf? (expected: UTF-8", "carabiner: --prefix: caf? (expected: UTF-8");
        assertThat(execute("node", "--config", "caf\udce9")).isEqualTo(64);
        assertThat(err.toString()).contains("(expected: a readable file)");
    }

    private int execute(String... args) {
        return execute(Map.of(), args);
    }

    private int execute(Map<String, String> environment, String... args) {
        Terminal terminal = new Terminal(new ResultWriter(out), new PrintWriter(err, true), environment, false);
        return CommandTree.of(terminal, args).execute(args);
    }
}
