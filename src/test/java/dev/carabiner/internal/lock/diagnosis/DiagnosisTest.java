package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.LockOptions;
import dev.carabiner.Warnings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.operations.LockOperations;
import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests history and deadlocks on three members, of which {@code m1} owns the locks. */
final class DiagnosisTest {
    private final LockTestCluster cluster = new LockTestCluster();

    @BeforeEach
    void start() {
        cluster.historyBytes = 1 << 20;
        Stream.of("m1", "m2", "m3").forEach(id -> cluster.add(id, LockLimits.DEFAULT, Duration.ZERO));
        cluster.ring(1, List.of("m1"), List.of("m2", "m3"));
        cluster.time.passMillis(1_000);
    }

    private static LeaseRequest request(String lock, String holder, String subject) {
        return new LeaseRequest(
                new LeaseKey(new LockName(lock), new LeaseId(holder)),
                LockMode.EXCLUSIVE,
                1,
                1,
                60_000,
                holder,
                "{}",
                subject);
    }

    private List<LockOptions.Held> hold(String lock, String holder) {
        return List.of(new LockOptions.Held(
                lock,
                cluster.now(cluster.member("m1").coordinator().acquire(request(lock, holder, ""), 0, "connection"))
                        .token()
                        .value()));
    }

    @CanIgnoreReturnValue
    private Future<Grant> await(String member, LeaseRequest request, List<LockOptions.Held> holding) {
        LockMember at = cluster.member(member);
        return new SessionLeases(at, new LockOperations(at, cluster.ringOf(member)), loss -> {})
                .acquire(request, 50_000, false, holding);
    }

    private JsonArray deadlocks() {
        return cluster.now(cluster.member("m3").diagnosis().deadlocks().all()).getJsonArray("deadlocks");
    }

    @Test
    void cycle_ofFiveSeconds_isReportedAndLoggedOnce_alsoThroughARepeatAndAChangeOfOwner() {
        try (Warnings warnings = Warnings.open()) {
            List<LockOptions.Held> first = hold("a", "alice");
            List<LockOptions.Held> second = hold("it's b", "bob");
            await("m2", request("it's b", "alice", ""), first);
            await("m3", request("a", "bob", ""), second);
            cluster.time.passMillis(4_500);
            assertThat(deadlocks()).isEmpty();

            cluster.time.passMillis(2_000);
            Future<Grant> repeat = await("m3", request("a", "bob", ""), second);
            cluster.kill("m1");
            cluster.ring(2, List.of("m2"), List.of("m3"));
            cluster.time.passMillis(3_000);
            assertThat(deadlocks()).hasSize(1);
            assertThat(warnings.with("deadlock: \"bob\" waits for \"a\", held by \"alice\""))
                    .singleElement()
                    .asString()
                    .endsWith("--token " + second.get(0).token() + " --reason deadlock -- 'it'\\''s b'");

            cluster.member("m3")
                    .coordinator()
                    .callerGone(request("a", "bob", "").key(), repeat);
            cluster.time.passMillis(1_100);
            assertThat(deadlocks()).isEmpty();
        }
    }

    @Test
    void holder_isNamedAsInItsWait_ifThatSaysMore() {
        List<LockOptions.Held> first = hold("a", "vm");
        List<LockOptions.Held> second = hold("b", "bob");
        await("m2", request("b", "vm:main", ""), first);
        await("m3", request("a", "export", ""), second);
        cluster.time.passMillis(7_000);

        assertThat(Surveys.objects(deadlocks().getJsonObject(0), "waits")
                        .flatMap(wait -> Surveys.objects(wait, "heldBy"))
                        .map(lease -> lease.getString("holder")))
                .containsExactly("vm:main", "bob");
    }

    @Test
    void wait_thatEndsDuringTheSearch_makesNoDeadlock() {
        LeaseRequest own = request("a", "again", "");
        Future<Grant> wait = await("m2", own, hold("a", "alice"));
        cluster.lose((to, message) -> {
            if (message instanceof MemberMessage.Replies answer
                    && answer.items().get(0).reply() instanceof LockReply.Document) {
                cluster.member("m2").coordinator().callerGone(own.key(), wait);
            }
            return false;
        });
        for (int step = 0; step < 80; step++) {
            assertThat(deadlocks()).isEmpty();
        }
        assertThat(wait.failed()).isTrue();
    }

    @Test
    void claim_toALeaseOfAnotherSubjectOrToAnEndedOne_makesNoDeadlock() {
        List<LockOptions.Held> held = hold("a", "alice");
        await("m2", request("a", "stranger", "other"), held);
        await(
                "m2",
                request("a", "late", ""),
                List.of(new LockOptions.Held("a", held.get(0).token() - 1)));
        cluster.time.passMillis(8_000);

        assertThat(deadlocks()).isEmpty();
    }

    @Test
    void oldestWait_leavesOutStandbys() {
        for (String lock : List.of("election/e", "a")) {
            var _ = hold(lock, "alice");
            await("m2", request(lock, "bob", ""), List.of());
            cluster.time.passMillis(3_000);
        }
        assertThat(cluster.member("m2").stats().oldestWait()).hasSeconds(3);
    }

    @Test
    void history_outlivesItsOwner_andSaysWhereItMayBeIncomplete() {
        cluster.hold("m2", "expires");
        cluster.time.passMillis(11_000);
        for (String id : List.of("one", "two", "three")) {
            cluster.hold("m2", id);
            cluster.now(cluster.release("m2", id));
        }
        cluster.time.passMillis(1_000);
        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of("m3"));
        cluster.kill("m3");

        Future<JsonObject> history = cluster.member("m2")
                .diagnosis()
                .history()
                .of(new HistoryArgs(LockTestCluster.LOCK, 2), Principal.ANYBODY);
        cluster.time.passMillis(2_000);

        assertThat(Surveys.objects(history.result(), "leases").map(lease -> lease.getString("end")))
                .containsExactly("released", "released", "expired");
        assertThat(Surveys.objects(history.result(), "incomplete").map(gap -> gap.getString("reason")))
                .containsExactly("count", "silent", "left", "started");
    }

    private void ended(String lock, int count, LockChange.Cause cause) {
        for (int token = 1; token <= count; token++) {
            HeldLease lease = new HeldLease(request(lock, "alice", ""), new FencingToken(token), 0, 0, List.of());
            cluster.member("m1").diagnosis().history().confirmed(List.of(new LockStep.Ended(lease, cause, 7)));
        }
    }

    @Test
    void expiries_beyondTheRateOfTheLog_areCounted() {
        Logger log = Logger.getLogger(LossLog.class.getName());
        List<String> lines = new ArrayList<>();
        log.setLevel(Level.INFO);
        log.setFilter(entry -> !lines.add(entry.getMessage()));
        try {
            ended("a", 25, LockChange.Cause.EXPIRED);
            cluster.time.passMillis(1_100);
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }

        assertThat(lines)
                .hasSize(11)
                .startsWith("lease expired: lock=\"a\" holder=\"alice\" token=1 held=7ms")
                .endsWith("15 more leases expired; see carabiner history");
    }

    @Test
    void quietLock_besideABusyOne_isCopiedToo() {
        ended("busy", 400, LockChange.Cause.RELEASED);
        ended("quiet", 1, LockChange.Cause.RELEASED);
        cluster.time.passMillis(1_100);
        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of("m3"));

        JsonObject history = cluster.now(cluster.member("m2")
                .diagnosis()
                .history()
                .of(new HistoryArgs(new LockName("quiet"), 2), Principal.ANYBODY));

        assertThat(history.getJsonArray("leases")).hasSize(1);
    }

    @Test
    void writer_whomManyReadersWaitFor_isTheOneToBreak() {
        List<LockOptions.Held> writer = hold("a", "writer");
        for (int i = 0; i < 30; i++) {
            LeaseRequest wait = request("a", "reader" + i, "");
            LeaseRequest read = new LeaseRequest(
                    request("b", wait.holder(), "").key(), LockMode.SHARED, 1, 1, 60_000, "", "{}", "");
            await(
                    "m2",
                    wait,
                    List.of(new LockOptions.Held(
                            "b",
                            cluster.now(await("m2", read, List.of())).token().value())));
        }
        await("m2", request("b", "writer", ""), writer);
        cluster.time.passMillis(7_000);

        assertThat(deadlocks().getJsonObject(0).getJsonArray("commands"))
                .singleElement()
                .asString()
                .endsWith("-- a");
    }

    @Test
    void burstOfQueries_isAnsweredOverSeveralIterations_andItsExcessIsDropped() {
        cluster.sent.clear();
        for (int number = 0; number < 1_000; number++) {
            cluster.replay("m1", new MemberMessage.Diagnostic(1, "m2", number, "lock.history", "{\"lock\":\"a\"}"));
        }
        cluster.time.settle();
        assertThat(cluster.sent).hasSize(2);

        cluster.time.pass(Timers.NEXT_ITERATION);
        assertThat(cluster.sent).hasSize(4);

        cluster.time.pass(Duration.ofNanos(1_000));
        assertThat(cluster.sent).hasSize(2 + 256);
    }
}
