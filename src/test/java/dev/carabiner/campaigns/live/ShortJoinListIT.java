package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests members on a network whose {@code cluster.join} names fewer members than there are voters. They
 * cannot tell a first start from a partition. Skipped where network namespaces are not allowed.
 */
class ShortJoinListIT {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final MemberGateway gateway = new MemberGateway();
    private final List<LiveMember> members = new ArrayList<>();
    private Network network = new Loopback("until the namespaces are made");

    @TempDir
    Path directory;

    @BeforeEach
    void makeNetwork() {
        Programs.require("ip");
        try {
            network = Namespaces.make(3);
        } catch (RuntimeException notAllowed) {
            Assumptions.abort("no network namespaces here: " + notAllowed.getMessage());
        }
    }

    @AfterEach
    void stop() {
        members.forEach(LiveMember::retire);
        network.close();
    }

    @Test
    void threeMembers_thatNameOne_waitUntilOneStartsWithForm() {
        MemberCommand command = new MemberCommand(directory, Path.of("target", "carabiner.jar"));
        for (int number = 0; number < 3; number++) {
            members.add(start(command, number));
        }
        awaitAll("says why it waits", member -> raft(member).contains("start exactly one member with --form"));
        assertThat(members).noneMatch(this::isReady);

        members.remove(2).retire();
        members.add(start(command, 2, "--form"));

        awaitAll("is ready", this::isReady);
        awaitAll("sees all voters", member -> raft(member).contains("all 3 voters are present"));
    }

    private LiveMember start(MemberCommand command, int number, String... flags) {
        MemberAddress address = new MemberAddress("m" + number, network.host(number), 5901, 5801, 8080);
        List<String> arguments = new ArrayList<>(List.of(
                "node",
                "--name=" + address.name(),
                "--host=" + address.host(),
                "--join=" + network.host(0),
                "--raft=3",
                "--data-dir=" + directory.resolve(address.name() + "-data"),
                "--insecure")); // Only this test is on this network.
        arguments.addAll(List.of(flags));
        LiveMember member = new LiveMember(
                number,
                address,
                directory,
                command,
                network.prefix(number),
                arguments,
                Map.of(),
                new Orphans(directory));
        member.start();
        return member;
    }

    private String raft(LiveMember member) {
        return gateway.get(member.address(), "/v1/cluster").body().encode();
    }

    private boolean isReady(LiveMember member) {
        return gateway.get(member.address(), "/health/ready").succeeded();
    }

    private void awaitAll(String what, Predicate<LiveMember> condition) {
        long endNanos = System.nanoTime() + START_TIMEOUT.toNanos();
        for (LiveMember member : members) {
            while (!condition.test(member)) {
                assertThat(member.isRunning() && System.nanoTime() - endNanos < 0)
                        .as(() -> member + " " + what + ", rather than: " + raft(member) + " " + member.lastWords())
                        .isTrue();
                Recovery.sleep(100);
            }
        }
    }
}
