package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.HttpMember;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.cli.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the holder of the Python page against a member in a process of its own. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Reading a pipe ignores interrupts.
final class PythonPageIT {
    private static final List<String> BLOCKS = Page.named("python").blocks("python");
    private static final int TTL_SECONDS = 6;

    @TempDir
    private static Path directory;

    private static ChildProcess member;
    private static String url;

    private final List<Process> scripts = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(directory.resolve("carabiner.py"), BLOCKS.get(0));
        member = ChildProcess.start(
                directory,
                Map.of(
                        "CARABINER_CLUSTER_NAME",
                        "python-" + UUID.randomUUID(),
                        "CARABINER_CLUSTER_MESH_PORT",
                        TestCluster.freePorts(1).remove().toString()),
                "node",
                "--port",
                "0",
                "--cluster-port",
                "0");
        Programs.require("python3");
        member.awaitStart(Duration.ofMinutes(2));
        url = member.out().get(0).replaceAll(".* http=(\\S+) .*", "$1");
    }

    @AfterEach
    void stopScripts() {
        scripts.forEach(Process::destroyForcibly);
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    @Test
    void sample_whoseFirstMemberIsDown_runsOnTheNext() throws Exception {
        String down = "http://127.0.0.1:" + TestCluster.freePorts(1).remove();

        Process sample = python(
                BLOCKS.get(1).replace("http://localhost:8080", down).replaceAll("http://localhost:808[12]", url));

        assertThat(sample.inputReader().lines())
                .hasSize(3)
                .allMatch(line -> line.matches("writing page \\d with token \\d+"));
        assertThat(sample.waitFor()).isZero();
    }

    @Test
    void holder_beyondItsTimeToLive_excludesAnotherUntilItReleases() throws Exception {
        Process script = holder("""
                def second(wait):
                    try:
                        with Lease(MEMBERS, "a/ä b", wait=wait) as other:
                            return "newer" if other.token > first.token else "older"
                    except urllib.error.HTTPError as refusal:
                        return refusal.code

                with Lease(MEMBERS, "a/ä b", ttl=TTL, wait=30) as first:
                    print(second(0), second(TTL * 1.5), first.held())
                print(first.held(), second(0))
                """);

        assertThat(script.inputReader().lines()).containsExactly("409 408 True", "False newer");
    }

    @Test
    void holder_whoseLeaseHasEndedAtTheMember_stopsAtTheNextRenewal() throws Exception {
        BufferedReader out = holder("""
                with Lease(MEMBERS, "ended", ttl=TTL, wait=30) as lease:
                    print(lease.ids["leaseId"])
                    while lease.held():
                        time.sleep(0.01)
                    print("before its deadline" if now() < lease.deadline else "at its deadline")
                """).inputReader();
        String leaseId = out.readLine();

        assertThat(HttpMember.settled(() -> new HttpMember(url).post("ended", "release", leaseId))
                        .getBoolean("released"))
                .isTrue();

        assertThat(out.readLine()).isEqualTo("before its deadline");
    }

    /** A suspended member is worse than a dead one: requests to it hang. */
    @Test
    void holder_whoseMemberIsSilent_stopsByItsOwnDeadline() throws Exception {
        Process script = holder("""
                asked = now()
                with Lease(MEMBERS, "silent", ttl=TTL, wait=30) as lease:
                    print("held")
                    input()
                    silent = last = moment = now()
                    while lease.held():
                        time.sleep(0.01)
                        last, moment = moment, now()
                    print(last - silent)
                    print(now() - asked)
                """);
        BufferedReader out = script.inputReader();
        assertThat(out.readLine()).isEqualTo("held");

        member.signal("STOP");
        try {
            script.outputWriter().append("silent\n").close();

            assertThat(Double.parseDouble(out.readLine()))
                    .as("seconds from the silence to the last step of work")
                    .isLessThan(TTL_SECONDS * 0.99);
            assertThat(Double.parseDouble(out.readLine()))
                    .as("seconds for which the lease lasted, although its renewals failed")
                    .isGreaterThan(TTL_SECONDS * 0.98);
            assertThat(script.waitFor()).isZero();
        } finally {
            member.signal("CONT");
        }
    }

    private Process holder(String code) throws IOException {
        return python("from carabiner import *\nMEMBERS, TTL = ['" + url + "'], " + TTL_SECONDS + "\n" + code);
    }

    private Process python(String code) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "script", ".py"), code);
        ProcessBuilder builder = new ProcessBuilder("python3", "-u", file.toString()).redirectError(Redirect.INHERIT);
        builder.environment().put("no_proxy", "*");
        Process script = builder.start();
        scripts.add(script);
        return script;
    }
}
