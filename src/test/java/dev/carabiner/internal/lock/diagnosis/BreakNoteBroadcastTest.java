package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.operations.LockOperations;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who learns why a lease was broken, on three members, of which {@code m1} owns the lock. */
final class BreakNoteBroadcastTest {
    private static final Principal ADMIN = new Principal("ops", true);

    private final LockTestCluster cluster = new LockTestCluster();

    @BeforeEach
    void start() {
        cluster.historyBytes = 1 << 20;
        Stream.of("m1", "m2", "m3").forEach(id -> cluster.add(id, LockLimits.DEFAULT, Duration.ZERO));
        cluster.ring(1, List.of("m1"), List.of("m2", "m3"));
        cluster.time.passMillis(1_000);
    }

    private FencingToken hold(String leaseId) {
        return cluster.hold("m2", leaseId).token();
    }

    private void breakAt(String id, FencingToken token, String reason) {
        LockMember member = cluster.member(id);
        var _ = cluster.now(new LockOperations(member, cluster.ringOf(id))
                .breakLeases(new BreakArgs(LockTestCluster.LOCK, Optional.empty(), List.of(token), reason))
                .onSuccess(broken -> member.diagnosis().notes().announce(broken, new BreakNote("ops", "bus", reason))));
    }

    private List<String> reasons(Principal reader) {
        JsonObject history = cluster.now(
                cluster.member("m3").diagnosis().history().of(new HistoryArgs(LockTestCluster.LOCK, 100), reader));
        return Surveys.objects(history, "leases")
                .map(lease -> lease.getJsonObject("broken", JsonObject.of()).getString("reason", "none"))
                .toList();
    }

    private void ownerEnds() {
        cluster.kill("m1");
        cluster.ring(3, List.of("m2"), List.of("m3"));
    }

    private static boolean isNote(MemberMessage message) {
        return message instanceof MemberMessage.Diagnostic query
                && query.topic().equals("broken");
    }

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2"})
    void note_isShownOnlyToAdmins_andOutlivesTheOwner(String asked) {
        FencingToken token = hold("one");
        breakAt(asked, token, "hung");
        breakAt("m3", token, "too late");

        assertThat(reasons(ADMIN)).containsExactly("hung");
        assertThat(reasons(Principal.ANYBODY)).containsExactly("none");
        cluster.time.passMillis(1_100);
        ownerEnds();
        assertThat(reasons(ADMIN)).containsExactly("hung");
    }

    @Test
    void note_thatOneMemberHas_isShown_andHandedOver() {
        cluster.lose((to, message) -> isNote(message));
        FencingToken token = hold("one");
        breakAt("m2", token, "lost on its way");
        cluster.time.passMillis(1_100);
        cluster.loseNothing();
        cluster.member("m2")
                .diagnosis()
                .history()
                .addNote(LockTestCluster.LOCK, Set.of(token.value()), new BreakNote("", "bus", "hung"));
        assertThat(reasons(ADMIN)).containsExactly("hung");

        assertThat(cluster.now(cluster.member("m2").handOverHistory())).isTrue();
        cluster.kill("m2");
        cluster.ring(2, List.of("m1"), List.of("m3"));
        assertThat(reasons(ADMIN)).containsExactly("hung");
    }

    @Test
    void notes_inARow_arriveAlthoughAMemberIsSilent() {
        cluster.lose((to, message) -> to.equals("m3") && isNote(message));
        IntStream.range(0, 10).forEach(i -> breakAt("m2", hold("lease-" + i), "hung"));

        assertThat(reasons(ADMIN)).hasSize(10).containsOnly("hung");
    }
}
