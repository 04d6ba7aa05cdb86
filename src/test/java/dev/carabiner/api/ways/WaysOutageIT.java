package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Callers.awaitThat;
import static dev.carabiner.api.ways.DurableMembers.OWNER;
import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.carabiner.Carabiner;
import dev.carabiner.LockOperator;
import dev.carabiner.TestClients;
import dev.carabiner.ThreeMembers;
import dev.carabiner.api.ways.Callers.Caller;
import dev.carabiner.api.ways.Driver.Target;
import dev.carabiner.internal.access.NewToken;
import io.vertx.core.Promise;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks the questions that need a cluster in trouble. All ways share each outage. */
final class WaysOutageIT {
    private static final Set<Way> ALL = EnumSet.allOf(Way.class);

    /** An acquire that is not served fails at most 5 s after its wait. The rest is for a busy machine. */
    private static final Duration LATENESS_LIMIT = Duration.ofSeconds(5).plusSeconds(3);

    private static final Duration ROUND_TRIP = Duration.ofMillis(120);

    @AutoClose
    private final TestClients outside = new TestClients();

    @TempDir
    private Path folder;

    @Test
    void ways_whileConnectingIsSlow_answerAsInTheTable() throws Exception {
        try (DurableMembers members = new DurableMembers(outside.vertx(), folder, Map.of())) {
            members.setRoundTrip(20); // Or the grant could beat the end of a wait that has a millisecond left.
            Relay slow = Relay.to(outside.vertx(), members.member(0));
            Promise<Void> connecting = slow.holdDials();
            try (Callers callers = new Callers(ALL, way -> new Target(members.member(0), List.of(slow.url())))) {
                callers.ask(Question.FIRST_CALL_WHILE_CONNECTING_TAKES_2_S, caller -> {
                    var _ = caller.driver();
                    outside.vertx().setTimer(2_000, due -> connecting.complete());
                    return caller.acquireFree(Wait.SHORT);
                });
                callers.assertAsInTheTable();
            }
        }
    }

    @Test
    void ways_atDistantMembers_answerAsInTheTable() throws Exception {
        // After a stall of a busy machine, members would reconnect without the relays.
        Map<String, String> patient = Map.of("detection.timeout", "5s");
        try (DurableMembers members = new DurableMembers(outside.vertx(), folder, patient);
                Callers callers = Callers.served(way -> new Target(members.member(0), members.urls()))) {
            members.setRoundTrip(ROUND_TRIP.toMillis());
            callers.ask(Question.FREE_TINY_WAIT_AT_A_DISTANCE, caller -> {
                long sinceNanos = System.nanoTime();
                Call call = caller.acquire(Wait.TINY, caller.newLock());
                assertThat(Duration.ofNanos(call.answeredNanos() - sinceNanos)).isGreaterThan(ROUND_TRIP);
                return call.outcome();
            });
            callers.assertAsInTheTable();
        }
    }

    @Test
    void ways_withoutAQuorum_answerAsInTheTable() throws Exception {
        try (DurableMembers members = new DurableMembers(outside.vertx(), folder, Map.of())) {
            Carabiner survivor = members.member(0);
            Relay ofCommand = Relay.to(outside.vertx(), survivor);
            Target direct = new Target(survivor, members.urls());
            Target relayed = new Target(survivor, List.of(ofCommand.url()));
            try (Callers callers = Callers.served(way -> way == Way.COMMAND ? relayed : direct)) {
                // Renewals that are late keep a client changing its member, so that no acquire gets a response.
                // A command shares no client between calls, and a second one would dial its relay too.
                callers.ask(
                        Question.FREE_LONG_WAIT,
                        caller -> caller.way == Way.COMMAND
                                ? caller.acquireFree(Wait.LONG)
                                : caller.hold().outcome());
                members.kill(1);
                members.kill(OWNER);

                // getLock retries for the 10 s that it allows for its start. Then the first renewals are due.
                callers.ask(Question.NO_QUORUM_SOON_AFTER_THE_START, caller -> caller.acquireFree(Wait.SHORT));
                callers.ask(Question.NO_QUORUM, caller -> unserved(caller, ofCommand, caller.way + "-1"));
                callers.ask(
                        Question.NO_QUORUM_FOR_SEVERAL_LOCKS,
                        caller -> unserved(caller, ofCommand, caller.way + "-2", caller.way + "-3"));

                members.restart(1);
                Callers.awaitService(survivor);
                LockOperator operator = new LockOperator(survivor);
                callers.ask(Question.LOCKS_WHEN_THE_QUORUM_IS_BACK, caller -> {
                    // What the caller has kept from the outage goes out before this call.
                    assertThat(caller.acquireFree(Wait.LONG)).isEqualTo(Outcome.GRANTED);
                    awaitThat(
                            "free locks",
                            () -> Stream.of("-1", "-2", "-3").allMatch(suffix -> operator.isFree(caller.way + suffix)));
                    return Outcome.FREE;
                });
                callers.assertAsInTheTable();
            }
        }
    }

    @Test
    void ways_withoutAMember_answerAsInTheTable() throws Exception {
        try (ThreeMembers one = ThreeMembers.start(1, 0, Map.of())) {
            Target target = new Target(one.member(0), one.urls());
            try (Callers old = Callers.served(way -> target);
                    Callers fresh = new Callers(ALL, way -> target)) {
                await(one.member(0).close());

                // This outlasts the 10 s that the old pod allows for its start, in which getLock retries.
                fresh.ask(Question.NO_MEMBER_AT_THE_START, caller -> caller.acquireFree(Wait.SHORT));
                old.ask(Question.NO_MEMBER_ANY_MORE, caller -> {
                    long sinceNanos = System.nanoTime();
                    return inTime(caller.acquire(Wait.SHORT, caller.newLock()), () -> sinceNanos);
                });
                assertAll(old::assertAsInTheTable, fresh::assertAsInTheTable);
            }
        }
    }

    @Test
    void ways_withARefusedToken_answerAsInTheTable() throws Exception {
        NewToken known = NewToken.of("known", List.of("admin"), Optional.empty());
        String unknown =
                NewToken.of("unknown", List.of("admin"), Optional.empty()).token();
        Path tokens = Files.writeString(folder.resolve("tokens.yaml"), "tokens:\n" + known.yaml());
        Map<String, String> settings = Map.of("auth.mode", "tokens", "auth.tokens", tokens.toString());
        try (ThreeMembers one = ThreeMembers.start(1, 0, settings);
                Callers callers =
                        new Callers(ALL, way -> new Target(one.member(0), one.urls(), Optional.of(unknown)))) {
            callers.ask(Question.REFUSED_TOKEN, caller -> caller.acquireFree(Wait.SHORT));
            callers.assertAsInTheTable();
        }
    }

    /** The wait of the command begins when its process has started, and dials. */
    private static Outcome unserved(Caller caller, Relay ofCommand, String... locks) throws Exception {
        long sinceNanos = System.nanoTime();
        LongSupplier beganNanos = caller.way == Way.COMMAND ? ofCommand.nextDial()::join : () -> sinceNanos;
        return inTime(caller.acquire(Wait.SHORT, locks), beganNanos);
    }

    private static Outcome inTime(Call call, LongSupplier beganNanos) throws Exception {
        Duration late =
                Duration.ofNanos(call.answeredNanos() - beganNanos.getAsLong()).minusMillis(Wait.SHORT.millis);
        System.out.println(call.lock() + ": " + call.outcome() + ", " + late.toMillis() + " ms after the wait");
        assertThat(late).as("%s after the wait", call.outcome()).isLessThan(LATENESS_LIMIT);
        return call.outcome();
    }
}
