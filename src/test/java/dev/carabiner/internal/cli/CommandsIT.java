package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.ChildProcess;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that call a member. Those that guard a command run in processes of their own. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
class CommandsIT {
    private static final Duration BOUND = TestJvm.TIMEOUT;
    private static final int MAX_TRIES = 5;

    private static Carabiner member;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        member = Carabiner.join(
                        new VertxOptions(),
                        CarabinerOptions.defaults()
                                .with(Map.of(
                                        "cluster.name",
                                        "commands-" + UUID.randomUUID(),
                                        "cluster.port",
                                        "0",
                                        "cluster.meshPort",
                                        Integer.toString(TestCluster.freePorts(1)
                                                .iterator()
                                                .next()),
                                        "http.port",
                                        "0",
                                        "data.dir",
                                        TestDirectories.create(),
                                        "name",
                                        "one")))
                .await(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        member.close().await(60, TimeUnit.SECONDS);
    }

    @Test
    void lock_runsTheCommandUnderTheLock_andEndsWithItsStatus() throws Exception {
        Platform.assumeShell();
        try (ChildProcess lock = command(
                "lock", "job", "--", "sh", "-c", "echo $CARABINER_LOCK $CARABINER_TOKEN $CARABINER_LEASE; exit 7")) {
            assertThat(lock.awaitExit(BOUND)).isEqualTo(7);
            assertThat(lock.out()).singleElement().asString().matches("job \\d+ \\S+");
            assertThat(held("job")).isEmpty();
        }
    }

    @Test
    void lock_heldByAnother_isNotAcquired() throws Exception {
        try (Held ignored = hold("taken");
                ChildProcess atOnce = command("lock", "taken", "--no-wait", "-E", "9", "true");
                ChildProcess waiting = command("lock", "taken", "--wait", "200ms", "true")) {
            assertThat(atOnce.awaitExit(BOUND)).isEqualTo(9);
            assertThat(atOnce.complaints()).singleElement().asString().startsWith("carabiner: ");
            assertThat(waiting.awaitExit(BOUND)).isEqualTo(1);
        }
    }

    @Test
    void lock_broken_endsTheCommandAndWhatItStarted() throws Exception {
        Platform.assumeShell();
        Path alive = directory.resolve("alive");
        try (ChildProcess lock = command(
                "lock",
                "fragile",
                "--grace",
                "500ms",
                "--",
                "sh",
                "-c",
                // One process that ends when asked, and a child of it that must be killed.
                "sh -c 'trap \"\" TERM; while :; do date +%s%N > " + alive + "; sleep 0.05; done' & echo up; wait")) {
            lock.awaitLine("up"::equals, BOUND);
            TestCluster.awaitUntil("a sign of life", () -> Files.exists(alive));
            CommandRun breaking = run("break", "fragile", "--reason", "test");
            assertThat(breaking.status()).isZero();
            assertThat(breaking.out()).hasSize(2).startsWith("broken 1 of fragile");
            assertThat(breaking.out().get(1)).matches("  token [0-9]+  .+");

            assertThat(lock.awaitExit(BOUND)).isEqualTo(75);
            // The message gives the reason for the loss only if the command learns it
            // within a moment.
            assertThat(lock.err())
                    .anyMatch(line ->
                            line.matches("carabiner: the lock was lost( \\(broken\\))?: terminating the command"));
            String last = Files.readString(alive);
            Thread.sleep(300); // Long enough for a survivor to write again several times.
            assertThat(Files.readString(alive)).isEqualTo(last);
        }
    }

    @Test
    void lock_thatCannotBeRenewed_endsTheCommandBeforeTheLeaseEnds() throws Exception {
        Platform.assumeLinux("the milliseconds of GNU date");
        Path alive = directory.resolve("alive");
        Map<String, String> alone = Map.of("CARABINER_CLUSTER_NAME", "commands-" + UUID.randomUUID());
        try (ChildProcess node = ChildProcess.start(
                directory,
                alone,
                "node",
                "--port",
                "0",
                "--cluster-port",
                "0",
                "--mesh-port",
                Integer.toString(TestCluster.freePorts(1).iterator().next()))) {
            node.awaitStart(BOUND);
            String http = node.readyField("http");
            try (ChildProcess lock = ChildProcess.start(
                    directory,
                    Map.of("CARABINER_URL", http),
                    "lock",
                    "cut-off",
                    "--ttl",
                    "4s",
                    "--grace",
                    "500ms",
                    "--",
                    "sh",
                    "-c",
                    "trap '' TERM; echo up; while :; do date +%s%3N >> " + alive + "; sleep 0.05; done")) {
                lock.awaitLine("up"::equals, BOUND);
                long killedAt = System.currentTimeMillis(); // The same clock as that of {@code date}.
                node.close();

                assertThat(lock.awaitExit(BOUND)).isEqualTo(75);
                // The last renewal was sent before the member was killed, so the lease ends at most
                // 4 s after that. No clock helps while all processes are paused; gaps between the
                // command's timestamps, which it writes every 50 ms, show how long that was.
                List<Long> signs =
                        Files.readAllLines(alive).stream().map(Long::parseLong).toList();
                long stoodStill = longestStep(signs);
                assertThat(signs.get(signs.size() - 1)).isLessThan(killedAt + 4_000 + stoodStill);
                String reason = stoodStill < 500 ? "the lock cannot be renewed: " : ""; // Too late after a long pause.
                assertThat(lock.err()).anyMatch(line -> line.contains(reason + "terminating the command"));
            }
        }
    }

    @Test
    void lock_inTheCLocale_takesNamesAndArgumentsAsGiven() throws Exception {
        Platform.assumeLinux("/proc/self/cmdline");
        Map<String, String> locale = Map.of("CARABINER_URL", member.http(), "LC_ALL", "C");
        try (Held ignored = hold("zähler");
                ChildProcess same = ChildProcess.start(directory, locale, "lock", "zähler", "--no-wait", "true");
                ChildProcess other = ChildProcess.start(
                        directory,
                        locale,
                        "lock",
                        "zöhler",
                        "--",
                        "sh",
                        "-c",
                        "printf '%s\\n' \"$CARABINER_LOCK\" \"$@\"",
                        "sh",
                        "café",
                        "@pom.xml")) {
            assertThat(same.awaitExit(BOUND)).isEqualTo(1);
            assertThat(other.awaitExit(BOUND)).isZero();
            assertThat(other.out()).startsWith("zöhler", "café", "@pom.xml");
            try (ChildProcess locks = ChildProcess.start(directory, locale, "locks", "--prefix", "zä")) {
                assertThat(locks.awaitExit(BOUND)).isZero();
                assertThat(locks.out().get(1)).startsWith("zähler ");
            }
        }
    }

    @Test
    void watch_whoseReaderEnds_endsThoughNothingChanges() throws Exception {
        Platform.assumeLinux("a poll that reports a closed pipe");
        Path err = directory.resolve("err");
        Map<String, String> environment = Map.of(
                "CARABINER_URL",
                member.http(),
                "JAVA_TOOL_OPTIONS", // No command needs a temporary folder.
                "-Djava.io.tmpdir=/proc/none");
        Process watch = ChildProcess.command(environment, "watch", "lock:quiet")
                .redirectError(err.toFile())
                .start();
        try {
            try (BufferedReader reader = watch.inputReader()) {
                assertThat(reader.readLine()).contains("watch.started");
            }
            assertThat(watch.waitFor(BOUND.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
            assertThat(watch.exitValue()).isEqualTo(74);
            assertThat(Files.readString(err)).contains("carabiner: standard output: ");
        } finally {
            watch.destroyForcibly();
        }
    }

    private static long longestStep(List<Long> times) {
        return IntStream.range(1, times.size())
                .mapToLong(i -> times.get(i) - times.get(i - 1))
                .max()
                .orElse(0);
    }

    @Test
    void lock_withoutACommand_holdsItUntilInterrupted() throws Exception {
        try (ChildProcess lock = command("lock", "kept", "--ttl", "20s")) {
            lock.awaitLine(line -> line.startsWith("locked kept token="), BOUND);
            assertThat(held("kept")).isPresent();

            lock.terminate();

            assertThat(lock.awaitExit(BOUND)).isZero();
            assertThat(held("kept")).isEmpty();
        }
    }

    @Test
    void lock_signals_reachTheCommand() throws Exception {
        Platform.assumeShell();
        List<String> signals = List.of("USR1", "USR2", "XCPU", "WINCH", "TERM");
        String traps = signals.stream()
                .map(name -> "trap 'echo " + name + "' " + name + "; ")
                .collect(Collectors.joining());
        try (ChildProcess lock = command(
                "lock",
                "signals",
                "--",
                "sh",
                "-c",
                traps + "trap 'exit 5' ALRM; echo up; while :; do sleep 0.05; done")) {
            lock.awaitLine("up"::equals, BOUND);
            for (String name : signals) {
                lock.signal(name);
                lock.awaitLine(name::equals, BOUND);
            }
            lock.signal("QUIT"); // The JVM keeps this one. Its thread dump must not get between these lines.
            lock.signal("ALRM"); // Not HUP: a build under nohup ignores that one.

            assertThat(lock.awaitExit(BOUND)).isEqualTo(5);
            assertThat(lock.out()).hasSize(1 + signals.size());
            assertThat(held("signals")).isEmpty();
        }
    }

    @Test
    void lock_killed_endsTheCommandAndWhatItStarted() throws Exception {
        Platform.assumeShell();
        try (ChildProcess lock = command("lock", "orphan", "--", "sh", "-c", "sh -c 'echo $$; sleep 60; true'; true")) {
            lock.awaitLine(line -> line.matches("[0-9]+"), BOUND);
            ProcessHandle grandchild =
                    ProcessHandle.of(Long.parseLong(lock.out().get(0))).orElseThrow();

            lock.close();

            TestCluster.awaitUntil("its end", () -> !grandchild.isAlive());
        }
    }

    /** Orphans of the command then belong to the Java process, which does not reap them. */
    @Test
    void lock_lostByTheFirstProcessOfAContainer_ends() throws Exception {
        List<String> container = List.of("unshare", "--pid", "--fork", "--mount-proc", "--kill-child");
        SingleNode.assumeWorks(container, "unshare, and the right to use it");
        try (ChildProcess lock = ChildProcess.startUnder(
                container,
                directory,
                Map.of("CARABINER_URL", member.http()),
                "lock",
                "contained",
                "--",
                "sh",
                "-c",
                "echo up; sleep 60; true")) {
            lock.awaitLine("up"::equals, BOUND);
            var _ = ask("lock.break", new JsonObject().put("lock", "contained").put("reason", "test"));

            assertThat(lock.awaitExit(BOUND)).isEqualTo(75);
        }
    }

    @Test
    void lock_signalWhileItWaits_givesUpTheWait() throws Exception {
        try (Held ignored = hold("queue");
                ChildProcess lock = command("lock", "queue", "true")) {
            TestCluster.awaitUntil("the wait", BOUND, () -> document("queue").getInteger("waiting") == 1);

            lock.terminate();

            assertThat(lock.awaitExit(BOUND)).isEqualTo(128 + 15);
            TestCluster.awaitUntil("an empty queue", () -> document("queue").getInteger("waiting") == 0);
        }
    }

    @Test
    void lockAlso_givesTheCommandEachToken_andReleasesAll() throws Exception {
        Platform.assumeShell();
        String echo = "printf '%s\\n' \"$CARABINER_LOCK\" \"$CARABINER_TOKEN\" \"$CARABINER_TOKENS\"";
        try (ChildProcess lock =
                command("lock", "set/z", "--also", "set/\"a\"", "set/b", "--also", "set/c", "--", "sh", "-c", echo)) {
            assertThat(lock.awaitExit(BOUND)).isZero();

            JsonObject tokens = new JsonObject(lock.out().get(2));
            assertThat(tokens.fieldNames()).containsExactly("set/z", "set/\"a\"", "set/b", "set/c");
            assertThat(lock.out()).startsWith("set/z", tokens.getLong("set/z").toString());
            assertThat(tokens.fieldNames()).allSatisfy(name -> {
                assertThat(document(name).getLong("newestToken")).isGreaterThanOrEqualTo(tokens.getLong(name));
                assertThat(held(name)).isEmpty();
            });
        }
    }

    @Test
    void lockAlso_refusedOrSignalledWhileItWaits_holdsAndKeepsNothing() throws Exception {
        String[] both = {"lock", "part/b", "--also", "part/a", "--at-least", "10m"};
        try (Held ignored = hold("part/b")) {
            try (ChildProcess lock = command(with(both, "--no-wait", "--", "true"))) {
                assertThat(lock.awaitExit(BOUND)).isEqualTo(1);
                assertThat(lock.complaints()).containsExactly("carabiner: part/b: another lease holds the lock");
                assertThat(held("part/a")).isEmpty();
            }
            try (ChildProcess lock = command(with(both, "--", "true"))) {
                TestCluster.awaitUntil(
                        "the wait", BOUND, () -> document("part/b").getInteger("waiting") == 1);
                assertThat(held("part/a")).isPresent();

                lock.terminate();

                assertThat(lock.awaitExit(BOUND)).isEqualTo(128 + 15);
                TestCluster.awaitUntil(
                        "an empty queue", () -> document("part/b").getInteger("waiting") == 0);
                TestCluster.awaitUntil("a free lock", () -> held("part/a").isEmpty());
            }
        }
    }

    private static String[] with(String[] words, String... more) {
        return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
    }

    @Test
    void lockAlso_whoseSecondLockIsBroken_givesTheCommandItsGraceUnderTheFirst() throws Exception {
        Platform.assumeShell();
        Path done = directory.resolve("done");
        String script = "trap 'echo asked' TERM; echo up; until [ -e " + done + " ]; do sleep 0.05; done; echo tidy";
        try (ChildProcess lock = command(
                "lock", "pair/a", "--also", "pair/b", "--ttl", "4m", "--grace", "90s", "--", "sh", "-c", script)) {
            lock.awaitLine("up"::equals, BOUND);

            var _ = ask("lock.break", JsonObject.of("lock", "pair/b", "reason", "test"));

            lock.awaitLine("asked"::equals, BOUND);
            assertThat(held("pair/a")).isPresent();
            Files.createFile(done);
            assertThat(lock.awaitExit(BOUND)).isEqualTo(75);
            assertThat(lock.out()).endsWith("tidy");
            assertThat(lock.err()).anyMatch(line -> line.startsWith("carabiner: the lock pair/b was lost"));
            assertThat(held("pair/a")).isEmpty();
        }
    }

    @Test
    void lockAlso_withoutACommand_namesEachLockAndTheOneThatIsLost() throws Exception {
        try (ChildProcess lock = command("lock", "idle/b", "--also", "idle/a")) {
            lock.awaitLine(line -> line.startsWith("locked idle/a token="), BOUND);

            var _ = ask("lock.break", JsonObject.of("lock", "idle/a", "reason", "test"));

            assertThat(lock.awaitExit(BOUND)).isEqualTo(75);
            assertThat(lock.out()).hasSize(2).first().asString().startsWith("locked idle/b token=");
            assertThat(lock.err()).contains("carabiner: the lock idle/a was lost");
            assertThat(held("idle/b")).isEmpty();
        }
    }

    @Test
    void lockAtLeast_twiceInARow_runsOnce_andTheLockShowsAsKept() throws Exception {
        Platform.assumeShell();
        String[] job = {"lock", "once", "--no-wait", "--at-least", "10m", "--", "echo", "ran"};
        try (ChildProcess first = command(job)) {
            assertThat(first.awaitExit(BOUND)).isZero();
            assertThat(first.out()).containsExactly("ran");
            assertThat(first.complaints()).isEmpty();
        }
        try (ChildProcess second = command(job)) {
            assertThat(second.awaitExit(BOUND)).isEqualTo(1);
            assertThat(second.out()).isEmpty();
            assertThat(second.complaints())
                    .singleElement()
                    .asString()
                    .matches("carabiner: the lock was released, and is only being kept for another [45]\\d\\d\\.\\ds");
        }
        assertThat(output("locks", "--prefix", "once").get(1)).matches("once +kept .*");
        assertThat(output("lock-info", "once").get(2))
                .containsPattern(", process \\d+ on \\S")
                .endsWith(" kept");
    }

    @Test
    void lockAtLeast_beyondTheLimitOfTheMembers_isRefusedBeforeTheCommandRuns() throws Exception {
        try (ChildProcess lock = command("lock", "long", "--at-least", "25h", "--", "echo", "ran")) {
            assertThat(lock.awaitExit(BOUND)).isEqualTo(64);
            assertThat(lock.out()).isEmpty();
            assertThat(lock.complaints())
                    .containsExactly("carabiner: --at-least: 25h (expected: at most 24h, the members' locks.ttl.max)");
            assertThat(held("long")).isEmpty();
        }
    }

    @Test
    void lockAlso_badNames_areRefusedInOneLine() {
        String[] hundred = IntStream.range(0, 100).mapToObj(i -> "n" + i).toArray(String[]::new);

        assertThat(run(with(new String[] {"lock", "a", "--also"}, hundred)))
                .isEqualTo(new CommandRun(64, List.of(), List.of("carabiner: names: 101 names (expected: 1 to 100)")));
        assertThat(run("lock", "a", "--also", "b", "a"))
                .isEqualTo(new CommandRun(
                        64, List.of(), List.of("carabiner: names: \"a\" twice (expected: each name once)")));
    }

    @Test
    void lock_commandKilledBySignal_saysWhich() throws Exception {
        Platform.assumeShell();
        try (ChildProcess lock = command("lock", "killed", "--", "sh", "-c", "kill -9 $$")) {
            assertThat(lock.awaitExit(BOUND)).isEqualTo(128 + 9);
        }
    }

    @Test
    void lock_mistakes_areUsage() {
        for (List<String> mistake : List.of(
                List.of("lock"),
                List.of("lock", "a", "--ttl", "soon"),
                List.of("lock", "a", "--wait", "1s", "--no-wait"),
                List.of("lock", "a", "--at-least", "30"),
                List.of("lock", "a", "--also", "--", "true"),
                List.of("lock", "a", "--permits", "2"),
                List.of("lock", "a", "--url", "ftp://x"))) {
            CommandRun lock = run(mistake.toArray(String[]::new));
            assertThat(lock.status()).as(mistake.toString()).isEqualTo(64);
            assertThat(lock.err()).as(mistake.toString()).noneMatch(line -> line.startsWith("\tat "));
        }
    }

    @Test
    void lock_commandThatIsNotThere_isNotStartedAndKeepsNothing() throws Exception {
        Platform.assumePosix("the wording of its errors");
        try (ChildProcess lock = command("lock", "a", "--at-least", "10m", "/no/such/command")) {
            assertThat(lock.awaitExit(BOUND)).isEqualTo(127);
            assertThat(lock.complaints())
                    .containsExactly("carabiner: /no/such/command: No such file or directory (expected: a program)");
            assertThat(held("a")).isEmpty();
        }
    }

    @Test
    void questions_areAnsweredForPeopleAndForPrograms() throws Exception {
        try (Held ignored = hold("shown");
                Held ignoredToo = hold("carabiner.shards/own/1")) {
            assertThat(output("locks")).anyMatch(line -> line.startsWith("carabiner.shards/own/1 "));
            assertThat(output("locks", "--no-internal"))
                    .anyMatch(line -> line.startsWith("shown "))
                    .noneMatch(line -> line.startsWith("carabiner."));
            assertThat(output(this::runInAProcess, "members"))
                    .hasSize(2)
                    .element(1)
                    .asString()
                    .matches("one +active +- +1.0 +http://127.0.0.1:\\d+ .*");
            assertThat(output("cluster")).anyMatch(line -> line.startsWith("raft: whole"));
            assertThat(output("locks", "--prefix", "sho"))
                    .hasSize(2)
                    .element(1)
                    .asString()
                    .startsWith("shown ");
            assertThat(output("locks", "--prefix", "none")).hasSize(1);
            assertThat(output("lock-info", "shown")).element(0).asString().startsWith("shown is held, owner one");
            assertThat(new JsonObject(String.join("", output("lock-info", "shown", "--json"))).getString("lock"))
                    .isEqualTo("shown");
            assertThat(new JsonObject(String.join("", output("locks", "--json"))).getJsonArray("locks"))
                    .isNotEmpty();
        }
    }

    @Test
    void watch_tellsHowItStandsAndWhatChanges() throws Exception {
        try (ChildProcess watch = command("watch", "lock:seen", "members", "--json")) {
            watch.awaitLine(line -> line.contains("\"event\":\"watch.started\""), BOUND);
            hold("seen").close();

            watch.awaitLine(line -> line.contains("\"cause\":\"granted\""), BOUND);
            watch.terminate();

            assertThat(watch.awaitExit(BOUND)).isZero();
        }
    }

    @Test
    void watchAndQuestions_showADowngradeAndAMinimumHold() throws Exception {
        try (ChildProcess watch = command("watch", "lock:stages")) {
            watch.awaitLine(line -> line.contains("watch.started"), BOUND);
            Lease lease = TestCluster.await(member.locks()
                    .acquire("stages", LockOptions.defaults().waitingFor(BOUND).heldAtLeast(Duration.ofMinutes(10))));
            assertThat(output("lock-info", "stages").get(2)).endsWith(" exclusive");

            TestCluster.await(lease.downgrade());

            watch.awaitLine(line -> line.contains("\"cause\":\"renewed\",\"mode\":\"shared\""), BOUND);
            assertThat(output("locks", "--prefix", "stages").get(1)).matches("stages +shared .*");
            assertThat(output("lock-info", "stages").get(2)).endsWith(" shared");

            TestCluster.await(lease.release());

            watch.awaitLine(line -> line.contains("\"cause\":\"renewed\",\"kept\":true"), BOUND);
        }
    }

    @Test
    void drain_ofAnUnknownMember_isRefused() throws Exception {
        try (ChildProcess drain = command("drain", "nobody")) {
            assertThat(drain.awaitExit(BOUND)).isEqualTo(1);
            assertThat(drain.complaints()).singleElement().asString().startsWith("carabiner: name: nobody");
        }
    }

    /**
     * Repeats a question that the member had no time to answer, as its exit status tells a
     * person to.
     */
    private static List<String> output(Runner runner, String... args) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            CommandRun command = runner.run(args);
            if (command.status() != ExitStatus.UNREACHABLE || tries == MAX_TRIES) {
                assertThat(command.status()).as(String.join(" ", args)).isZero();
                assertThat(command.err()).isEmpty();
                return command.out();
            }
        }
    }

    private static List<String> output(String... args) throws InterruptedException {
        return output(CommandsIT::run, args);
    }

    private interface Runner {
        CommandRun run(String... args) throws InterruptedException;
    }

    /** Its complaints include the log of the process. */
    private CommandRun runInAProcess(String... args) throws InterruptedException {
        try (ChildProcess command = command(args)) {
            return new CommandRun(command.awaitExit(BOUND), command.out(), command.complaints());
        }
    }

    private static CommandRun run(String... args) {
        return CommandRun.of(Map.of("CARABINER_URL", member.http()), args);
    }

    private ChildProcess command(String... args) {
        return ChildProcess.start(directory, Map.of("CARABINER_URL", member.http()), args);
    }

    private record Held(Lease lease) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            lease.release().await();
        }
    }

    private static Held hold(String lock) throws Exception {
        return new Held(member.locks()
                .acquire(lock, LockOptions.defaults().waitingFor(BOUND))
                .await(60, TimeUnit.SECONDS));
    }

    private static Optional<JsonObject> held(String lock) {
        return document(lock).getJsonArray("holders").stream()
                .map(JsonObject.class::cast)
                .findFirst();
    }

    private static JsonObject document(String lock) {
        return ask("lock.get", new JsonObject().put("lock", lock));
    }

    private static JsonObject ask(String operation, JsonObject args) {
        JsonObject request = new JsonObject().put("op", operation).put("args", args);
        List<JsonObject> answers = new ArrayList<>();
        // A member without enough processor time may answer {@code unavailable}; then ask again.
        TestCluster.awaitUntil("an answer to " + request, () -> {
            JsonObject answer = member.vertx()
                    .eventBus()
                    .<JsonObject>request("carabiner", request)
                    .map(Message::body)
                    .otherwise(CommandsIT::noneIfUnavailable)
                    .await();
            return !answer.isEmpty() && answers.add(answer);
        });
        return answers.get(0);
    }

    private static JsonObject noneIfUnavailable(Throwable refusal) {
        assertThat(refusal).hasMessageStartingWith("unavailable");
        return new JsonObject();
    }
}
