package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.carabiner.Warnings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests members that leave with a history. {@code m2} is the first choice as successor, then {@code m3}. */
final class HistoryHandoverTest {
    private static final int AMPLE = 4 << 20;
    private static final List<String> LOCKS = List.of("a", "b", "c", "d");

    private final LockTestCluster cluster = new LockTestCluster();
    private final List<String> members = new ArrayList<>();
    private long version;
    private long lastToken;

    private void join(String id, int historyBytes) {
        cluster.historyBytes = historyBytes;
        cluster.add(id, LockLimits.DEFAULT, Duration.ZERO);
        members.add(id);
        cluster.ring(++version, members, List.of());
        cluster.time.passMillis(1_000);
    }

    /** Starts three members. {@code m1} has a history of several pieces, and has copied a little. */
    private void start(int bytesOfM2) {
        join("m1", AMPLE);
        join("m2", bytesOfM2);
        join("m3", AMPLE);
        LOCKS.forEach(lock -> end("m1", lock, 1_010, LockChange.Cause.RELEASED));
        end("m1", "a", 2, LockChange.Cause.EXPIRED);
        cluster.time.passMillis(1_100);
    }

    private void end(String member, String lock, int count, LockChange.Cause cause) {
        for (int i = 0; i < count; i++) {
            long token = ++lastToken;
            LeaseKey key = new LeaseKey(new LockName(lock), new LeaseId("id"));
            LeaseRequest request = new LeaseRequest(key, LockMode.SHARED, 1, 1, 1_000, "zoë-" + token, "{}", "");
            HeldLease lease = new HeldLease(request, new FencingToken(token), 1_000, token, List.of());
            cluster.member(member)
                    .diagnosis()
                    .history()
                    .confirmed(List.of(new LockStep.Ended(lease, cause, token + 5)));
        }
    }

    /** Takes a member's shard away, and begins the handover of its history. */
    private Future<Boolean> beginToLeave(String id) {
        members.remove(id);
        cluster.ring(++version, members, List.of(id));
        cluster.time.passMillis(1_000);
        return cluster.member(id).handOverHistory();
    }

    private void gone(String... ids) {
        Stream.of(ids).forEach(cluster::kill);
        members.removeAll(List.of(ids));
        cluster.ring(++version, members, List.of());
    }

    private Future<JsonObject> query(String member, String lock, int count) {
        return cluster.member(member)
                .diagnosis()
                .history()
                .of(new HistoryArgs(new LockName(lock), count), Principal.ANYBODY);
    }

    private List<JsonObject> shown(String member) {
        return LOCKS.stream()
                .flatMap(lock -> Stream.of(3, 999).map(count -> cluster.now(query(member, lock, count))))
                .toList();
    }

    private List<JsonObject> leases(String member) {
        return shown(member).stream()
                .flatMap(history -> Surveys.objects(history, "leases"))
                .toList();
    }

    private Stream<String> gaps(String member, String lock) {
        return Surveys.objects(cluster.now(query(member, lock, 1_000)), "incomplete")
                .map(gap -> gap.getString("reason"));
    }

    private List<MemberMessage.HandedHistory> pieces() {
        return cluster.sent.stream()
                .filter(MemberMessage.HandedHistory.class::isInstance)
                .map(MemberMessage.HandedHistory.class::cast)
                .toList();
    }

    private void silence(String... ids) {
        cluster.lose((to, message) ->
                message instanceof MemberMessage.HandedHistory && List.of(ids).contains(to));
    }

    @Test
    void rollingRestart_keepsEveryLeaseAndGap_andAddsNone() {
        start(AMPLE);
        List<JsonObject> before = shown("m2");

        for (String id : List.of("m1", "m2", "m3")) {
            assertThat(cluster.now(beginToLeave(id))).isTrue();
            gone(id);
            join(id + "-again", AMPLE);
        }

        assertThat(before.get(1).getJsonArray("leases")).hasSize(1_001);
        assertThat(shown("m3-again")).isEqualTo(before);
    }

    @Test
    void query_duringTheHandover_showsEachLeaseOnce() {
        start(AMPLE);
        JsonObject before = cluster.now(query("m3", "a", 999));
        cluster.delay(Duration.ofMillis(20));

        Future<Boolean> handover = beginToLeave("m1");

        do {
            assertThat(cluster.now(query("m3", "a", 999))).isEqualTo(before);
        } while (!handover.isComplete());
        assertThat(handover.result()).isTrue();
    }

    @Test
    void pieces_areBounded_andEachWaitsForTheReceiptOfTheOneBefore() {
        start(AMPLE);

        Future<Boolean> handover = beginToLeave("m1");
        assertThat(pieces()).hasSize(1);
        cluster.now(handover);

        assertThat(pieces()).hasSizeGreaterThan(2).allMatch(sent -> sent.piece().length() < 65 << 10);
    }

    @Test
    void successor_withLittleRoom_keepsTheNewestLeases_andSaysSo() {
        start(40_000);
        end("m2", "a", 1, LockChange.Cause.RELEASED);

        cluster.now(beginToLeave("m1"));
        gone("m1", "m3");

        assertThat(Surveys.objects(cluster.now(query("m2", "a", 1_000)), "leases")
                        .map(lease -> lease.getLong("token")))
                .hasSizeBetween(30, 50)
                .startsWith(4_043L, 4_042L, 4_041L, 1_010L, 1_009L);
        assertThat(gaps("m2", "a")).contains("dropped");
    }

    @Test
    void lock_thatTheLeaverHadEvicted_stillSaysSo() {
        join("m1", 20_000);
        IntStream.range(0, 100).forEach(i -> end("m1", "once-" + i, 1, LockChange.Cause.RELEASED));
        cluster.time.passMillis(1_100);
        join("m2", AMPLE);

        cluster.now(beginToLeave("m1"));
        gone("m1");

        assertThat(gaps("m2", "once-0")).contains("dropped");
    }

    @Test
    void member_withoutAHistory_isNoSuccessor() {
        start(0);
        List<JsonObject> before = shown("m3");

        assertThat(cluster.now(beginToLeave("m1"))).isTrue();
        gone("m1");

        assertThat(shown("m3")).isEqualTo(before);
    }

    @Test
    void successor_thatLeavesTooInTheMiddle_isReplaced() {
        start(AMPLE);
        end("m2", "b", 500, LockChange.Cause.RELEASED);
        List<JsonObject> before = leases("m3");

        Future<Boolean> first = beginToLeave("m1");
        cluster.time.passMillis(2);
        Future<Boolean> second = cluster.member("m2").handOverHistory();
        assertThat(cluster.now(first)).isTrue();
        assertThat(cluster.now(second)).isTrue();
        gone("m1", "m2");

        assertThat(leases("m3")).isEqualTo(before);
    }

    @Test
    void successor_thatDiesInTheMiddle_isReplacedAtOnce() {
        start(AMPLE);
        List<JsonObject> before = leases("m3");

        Future<Boolean> handover = beginToLeave("m1");
        cluster.time.passMillis(2);
        gone("m2");
        cluster.disconnect("m1", "m2");
        assertThat(cluster.now(handover)).isTrue();
        gone("m1");

        assertThat(leases("m3")).isEqualTo(before);
    }

    @Test
    void successor_thatIsSilent_isReplaced() {
        start(AMPLE);
        List<JsonObject> before = shown("m3");
        silence("m2");

        Future<Boolean> handover = beginToLeave("m1");
        cluster.time.passMillis(500);
        assertThat(cluster.now(handover)).isTrue();
        gone("m1");

        assertThat(shown("m3")).isEqualTo(before);
    }

    @Test
    void piece_thatIsLost_isSentAgain_andALateReceiptSkipsNone() {
        start(AMPLE);
        gone("m3");
        List<JsonObject> before = shown("m2");
        silence("m2");

        Future<Boolean> handover = beginToLeave("m1");
        cluster.time.passMillis(600);
        cluster.replay(
                "m1", new MemberMessage.HistoryReceipt(version, pieces().get(0).number(), true));
        cluster.loseNothing();
        cluster.time.passMillis(500);
        assertThat(handover.result()).isTrue();
        gone("m1");

        assertThat(shown("m2")).isEqualTo(before);
    }

    @Test
    void handover_thatNobodyAnswers_endsInTime_andTheHistorySaysSo() {
        start(AMPLE);
        silence("m2", "m3");

        Future<Boolean> handover = beginToLeave("m1");
        cluster.time.pass(HistoryHandover.TIMEOUT);
        assertThat(handover.result()).isFalse();
        cluster.sent.clear();
        cluster.time.passMillis(1_000);
        gone("m1");

        assertThat(pieces()).isEmpty();
        assertThat(gaps("m2", "a")).contains("left");
    }

    @Test
    void members_thatAllLeaveAtOnce_doNotWaitForEachOther() {
        start(AMPLE);

        List<Future<Boolean>> handovers =
                members.stream().map(id -> cluster.member(id).handOverHistory()).toList();

        assertThat(cluster.now(Future.all(handovers)).<Boolean>list()).containsOnly(false);
    }

    @Test
    void member_thatStillServesAShard_leavesAGap() {
        join("m1", AMPLE);
        join("m2", AMPLE);
        String owner = cluster.member("m1").isIdle() ? "m2" : "m1";

        assertThat(cluster.now(cluster.member(owner).handOverHistory())).isTrue();
        gone(owner);

        assertThat(gaps(members.get(0), "a")).contains("left");
    }

    @Test
    void piece_thatIsUnreadable_isRefused() {
        start(AMPLE);
        try (Warnings warnings = Warnings.open()) {
            cluster.replay("m2", new MemberMessage.HandedHistory(version, "m1", 7, Buffer.buffer("noise")));

            assertThat(cluster.sent).endsWith(new MemberMessage.HistoryReceipt(version, 7, false));
            assertThat(warnings.with("dropped a message between members")).hasSize(1);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HistoryPiece.decode(Buffer.buffer(new byte[1 << 20])))
                .withMessage("history: 1048576 bytes (expected: at most 131072)");
    }
}
