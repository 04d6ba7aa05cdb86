package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one shard's lane at its owner: when it answers, and what is lost with the shard. */
final class ShardLaneTest {
    private static boolean isAnswer(MemberMessage message) {
        return message instanceof MemberMessage.Replies;
    }

    private static ShardState anothers(LockTestCluster cluster) {
        ShardState now = cluster.register.state();
        return new ShardState(now.epoch() + 1, Optional.of("stranger"), "s:1", now.lastToken(), now.leases(), Map.of());
    }

    @Test
    void claim_newRegister_isCommittedOnceUnderTheMembersId() {
        LockTestCluster cluster = LockTestCluster.served();
        assertThat(cluster.member("m1").serving()).isEqualTo(1);
        assertThat(cluster.register.state().owner()).contains("m1");
        assertThat(cluster.register.history()).hasSize(1);
    }

    @Test
    void claim_restartWithoutGraceInTheSameSecond_grantsAHigherToken() {
        assertThat(firstTokenOfAClusterThatStartsAfter(300)).isGreaterThan(firstTokenOfAClusterThatStartsAfter(0));
    }

    private static FencingToken firstTokenOfAClusterThatStartsAfter(int millis) {
        LockTestCluster cluster = LockTestCluster.of("m1");
        cluster.time.passMillis(millis);
        cluster.ring(1, List.of("m1"), List.of());
        cluster.time.passMillis(100);
        return cluster.hold("m1", "a").token();
    }

    /** The lease has a ttl of 10 s, and nobody renews it. */
    @ParameterizedTest
    @CsvSource({"0, 9000", "3000, 6000", "12000, 9000"})
    void lease_whoseOwnerIsPaused_lastsAgainOnlyAfterALongPause(int pauseMillis, int leftMillis) {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");

        cluster.time.standStillMillis(pauseMillis);

        cluster.time.passMillis(leftMillis);
        assertThat(cluster.holders()).containsExactly("a");
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void lease_withoutAQuorumForLongerThanItsTtl_lastsAgain() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");
        cluster.register.reading(Stream.generate(() -> Mishap.SILENT).limit(12).toArray(Mishap[]::new));
        Future<LockReply> look = cluster.call("m1", from -> new LockCommand.Get(from, LockTestCluster.LOCK));

        cluster.time.passMillis(20_000);

        assertThat(look.failed()).isTrue();
        assertThat(cluster.holders()).containsExactly("a");
        cluster.time.passMillis(10_000);
        assertThat(cluster.holders()).isEmpty();
    }

    /** Only the first wait is retried, as the probe of its shard. */
    @Test
    void waits_thatArriveInAnOutage_keepTheirOrder() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        beginOutage(cluster);
        cluster.acquire("m2", "first", 60_000);
        cluster.acquire("m2", "second", 60_000);

        cluster.time.passMillis(15_000);

        assertThat(cluster.holders()).containsExactly("first");
    }

    /** With a lease in the shard, the owner claims it again, and replies {@code moved} to each attempt. */
    @Test
    void waits_thatAreMovedAfterAnOutage_keepTheirOrder() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "holder");
        beginOutage(cluster);
        cluster.acquire("m2", "first", 60_000);
        cluster.acquire("m2", "second", 60_000);
        cluster.time.passMillis(15_000);

        cluster.now(cluster.release("m1", "holder"));

        assertThat(cluster.holders()).containsExactly("first");
    }

    /** Keeps the lane busy with a read for 12 s. */
    private static void beginOutage(LockTestCluster cluster) {
        cluster.register.reading(Stream.generate(() -> Mishap.SILENT).limit(12).toArray(Mishap[]::new));
        cluster.call("m1", from -> new LockCommand.Get(from, LockTestCluster.LOCK));
        cluster.time.passMillis(100);
    }

    @Test
    void batch_appliedButFailed_isAnsweredAsGrantedAndNeverTwice() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.register.write(Mishap.FAILS_AFTER);
        Grant grant = cluster.hold("m1", "a");
        assertThat(cluster.holders()).containsExactly("a");
        assertThat(grant.token().value())
                .isEqualTo(cluster.register.state().lastToken().value());
        assertThat(cluster.register.history()).hasSize(2);
    }

    @Test
    void batch_notConfirmed_nothingIsSaidAndTheShardAnswersNoCaller() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.register.write(Mishap.SILENT).reading(Mishap.SILENT, Mishap.FAILS_AFTER);
        int before = cluster.sent.size();
        Future<Grant> first = cluster.acquire("m1", "a", 30_000);
        Future<LockReply> look = cluster.call("m2", from -> new LockCommand.Get(from, LockTestCluster.LOCK));
        cluster.time.passMillis(1_500);
        assertThat(cluster.sent.subList(before, cluster.sent.size())).noneMatch(ShardLaneTest::isAnswer);
        assertThat(first.isComplete() || look.isComplete()).isFalse();
        cluster.time.passMillis(1_000);
        assertThat(cluster.holders()).containsExactly("a");
        assertThat(first.succeeded()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"writes", "reads"})
    void batch_rightAfterALargeOne_waitsForMoreCommands(String large) {
        LockTestCluster cluster = LockTestCluster.served();
        for (int i = 0; i < 8; i++) {
            var _ = large.equals("writes")
                    ? share(cluster, "large" + i)
                    : cluster.call("m1", from -> new LockCommand.Get(from, LockTestCluster.LOCK));
        }

        // A message takes a millisecond, and so does a commit.
        cluster.time.pass(Duration.ofNanos(500_000));
        Future<Grant> during = share(cluster, "during");
        cluster.time.passMillis(1);
        Future<Grant> after = share(cluster, "after");
        cluster.time.passMillis(1);
        int before = cluster.register.history().size();
        cluster.time.passMillis(3);

        assertThat(List.of(during, after)).allMatch(Future::succeeded);
        assertThat(cluster.register.history()).hasSize(before + 1);
    }

    /** Acquires get half of a batch that cannot take them all. */
    @Test
    void batch_growsWithTheDistanceToTheQuorum_upToABound() {
        assertThat(grantsOfOneBatch(0)).isEqualTo(4);
        assertThat(grantsOfOneBatch(240)).isEqualTo(12);
        assertThat(grantsOfOneBatch(5_000)).isEqualTo(16);
    }

    private static int grantsOfOneBatch(int commitMillis) {
        LockTestCluster cluster = new LockTestCluster();
        cluster.add("m1", new LockLimits(100, 100, 100, 8, 100), Duration.ZERO);
        cluster.ring(1, List.of("m1"), List.of());
        cluster.time.passMillis(1_000);
        cluster.distances = new Distances(Map.of(), Duration.ofMillis(commitMillis), Map.of());
        cluster.register.delay(Duration.ofMillis(100));

        for (int i = 0; i < 50; i++) {
            var _ = share(cluster, "reader" + i);
        }
        cluster.time.passMillis(150);
        return cluster.holders().size();
    }

    private static Future<Grant> share(LockTestCluster cluster, String id) {
        return cluster.member("m1").coordinator().acquire(LockTestCluster.shared(id), 0, "connection");
    }

    @Test
    void claim_ringChangesWhileItWaitsForTheHandover_isGivenUp() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.lose((to, message) -> message instanceof MemberMessage.HandOver);
        long epoch = cluster.register.state().epoch();
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of("m1")));
        cluster.time.passMillis(200);
        // By now the ring names another owner, which the previous view does not know.
        cluster.ring("m2", ManualRing.viewOf(3, List.of("m1"), List.of("m2")));
        cluster.time.passMillis(2_000);
        assertThat(cluster.register.state().epoch()).isEqualTo(epoch);
        assertThat(cluster.member("m2").isIdle()).isTrue();
    }

    /**
     * Seed 17027792: the shard was claimed by a ring of five seconds ago, without the waits of
     * its owner.
     */
    @Test
    void claim_processSuspendedAfterItHasReadTheRing_readsItAgain() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        long epoch = cluster.register.state().epoch();
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of()));
        cluster.ringOf("m2").changeUnheard(ManualRing.viewOf(3, List.of("m1"), List.of("m2")));
        cluster.time.standStillMillis(6_000);
        cluster.time.passMillis(200);
        assertThat(cluster.register.state().epoch()).isEqualTo(epoch);
    }

    @Test
    void claim_thatTakesLongToCommit_isServedWithANewRing_andNotWrittenAgain() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        int writes = cluster.register.history().size();
        suspendWhileM2Commits(cluster, ManualRing.viewOf(3, List.of("m2"), List.of("m1")));

        cluster.time.passMillis(200);

        assertThat(cluster.ringOf("m2").view().version()).isEqualTo(3);
        assertThat(cluster.member("m2").serving()).isEqualTo(1);
        assertThat(cluster.register.history()).hasSize(writes + 1);
    }

    @Test
    void claim_thatTakesLongToCommit_whileAnotherMemberClaims_isMadeAnew() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        suspendWhileM2Commits(cluster, ManualRing.viewOf(3, List.of("m2"), List.of("m1")));
        ShardState anothers = anothers(cluster);
        cluster.register.overwrite(anothers);

        cluster.time.passMillis(200);

        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(cluster.register.state().epoch()).isEqualTo(anothers.epoch() + 1);
    }

    @Test
    void claim_thatTakesLongToCommit_whileTheRingNamesAnotherOwner_isGivenUp() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        suspendWhileM2Commits(cluster, ManualRing.viewOf(3, List.of("m3"), List.of("m1", "m2")));

        cluster.time.passMillis(200);

        assertThat(cluster.member("m2").isIdle()).isTrue();
    }

    /** @param unheard the ring that m2 finds when it next reads it */
    private static void suspendWhileM2Commits(LockTestCluster cluster, RingView unheard) {
        cluster.ring("m1", unheard);
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of()));
        cluster.time.passMillis(1); // The register was read, and the claim is on its way.
        cluster.ringOf("m2").changeUnheard(unheard);
        cluster.time.standStillMillis(6_000);
        assertThat(cluster.register.state().owner()).contains("m2");
    }

    /** Seed 6372991: the new owner asked that member for its waits, but granted before the answer. */
    @Test
    void claim_memberJoinsWhileItCommits_itsWaitsKeepTheirPlace() {
        LockTestCluster cluster = LockTestCluster.served("m2", "m3");
        cluster.hold("m1", "a");
        cluster.acquire("m3", "earlier", 30_000);
        cluster.time.passMillis(100);
        cluster.kill("m1");
        cluster.lose((to, message) -> to.equals("m3"));
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of()));
        cluster.time.passMillis(1); // The register was read, and the claim is on its way.
        RingView joined = ManualRing.viewOf(3, List.of("m2"), List.of("m3"));
        cluster.ring("m2", joined);
        cluster.acquire("m2", "later", 30_000);
        cluster.now(cluster.release("m2", "a"));

        cluster.loseNothing();
        cluster.ring("m3", joined);
        cluster.time.passMillis(500);

        assertThat(cluster.holders()).containsExactly("earlier");
    }

    @Test
    void claim_coordinatorDiesDuringTheHandover_itsWaitsDelayNoOther() {
        LockTestCluster cluster = LockTestCluster.served("m2", "m3");
        cluster.hold("m1", "a");
        cluster.acquire("m3", "b", 30_000);
        Future<Grant> living = cluster.acquire("m2", "c", 30_000);
        cluster.time.passMillis(100);
        cluster.delay(Duration.ofMillis(50));
        RingView view = ManualRing.viewOf(2, List.of("m2"), List.of("m1"));
        List<Member> members = new ArrayList<>(view.members());
        members.addAll(ManualRing.viewOf(2, List.of("m3"), List.of()).members()); // Active, but owns nothing.
        List.of("m1", "m2", "m3").forEach(id -> cluster.ring(id, new RingView(2, members, view.ring())));
        cluster.time.passMillis(70);
        cluster.kill("m3");
        cluster.ring(3, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(500);
        assertThat(cluster.register.state().owner()).contains("m2");
        Future<LockReply> released = cluster.release("m1", "a");
        cluster.time.passMillis(500);
        assertThat(released.succeeded()).isTrue();
        assertThat(living.succeeded()).isTrue();
    }

    @Test
    void batch_lostToAnotherOwner_isMovedAndNeverAppliedAgain() {
        LockTestCluster cluster = LockTestCluster.served();
        FencingToken before = cluster.register.state().lastToken();
        long epoch = cluster.register.state().epoch();
        cluster.register.beforeNextWrite(() -> cluster.register.overwrite(anothers(cluster)));
        List<MemberMessage> answers = new ArrayList<>();
        Future<Grant> acquire = cluster.acquire("m1", "a", 0);
        cluster.time.passMillis(10);
        cluster.sent.stream().filter(ShardLaneTest::isAnswer).forEach(answers::add);
        assertThat(answers).hasSize(1);
        assertThat(((MemberMessage.Replies) answers.get(0)).items().get(0).reply())
                .isInstanceOf(LockReply.Moved.class);
        assertThat(acquire.isComplete()).isFalse();
        // The stranger is no member, so the ring's owner claims the shard anew, and the request is
        // a new one in that epoch.
        cluster.time.passMillis(1_500);
        assertThat(acquire.result().token().value()).isEqualTo(before.value() + 1);
        assertThat(cluster.register.state().epoch()).isEqualTo(epoch + 2);
    }

    @Test
    void unchangedBatch_registerShowsAnother_isMoved() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");
        cluster.register.overwrite(anothers(cluster));
        int before = cluster.sent.size();
        Future<LockReply> renewed = cluster.renew("m1", "a");
        cluster.time.passMillis(20);
        assertThat(cluster.sent.subList(before, cluster.sent.size()))
                .filteredOn(ShardLaneTest::isAnswer)
                .allMatch(message -> ((MemberMessage.Replies) message)
                        .items().stream().allMatch(item -> item.reply() instanceof LockReply.Moved))
                .isNotEmpty();
        assertThat(renewed.isComplete()).isFalse();
        assertThat(cluster.now(renewed)).isInstanceOf(LockReply.Renewed.class);
    }

    @Test
    void reclaim_afterTheShardWasLostUnnoticed_tellsTheOwner() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.acquire("m2", "b", 30_000);
        cluster.time.passMillis(100);
        cluster.register.overwrite(anothers(cluster));
        cluster.time.passMillis(3_000); // The wait is reclaimed every two seconds.
        assertThat(cluster.register.state().owner()).contains("m1");
    }

    @Test
    void renew_manyTimes_writesNothing() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");
        cluster.now(cluster.renew("m1", "a")); // The first renewal tells the owner that the grant was delivered.
        int writes = cluster.register.history().size();
        for (int i = 0; i < 10; i++) {
            assertThat(cluster.now(cluster.renew("m1", "a"))).isInstanceOf(LockReply.Renewed.class);
        }
        assertThat(cluster.register.history()).hasSize(writes);
    }

    @Test
    void expiry_withoutACommand_isCommittedOnTimeAndTheLaneRests() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");
        cluster.time.passMillis(10_000);
        assertThat(cluster.holders()).isEmpty();
        int reads = cluster.register.readCount();
        cluster.time.passMillis(60_000);
        assertThat(cluster.register.readCount()).isEqualTo(reads);
    }

    @Test
    void offer_beyondTheInbox_isRefusedByName() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.register.write(Mishap.SILENT);
        cluster.acquire("m1", "a", 0).onComplete(ignored -> {});
        cluster.time.passMillis(5);
        List<MemberMessage.Commands.ShardCommand> looks = new ArrayList<>();
        for (int i = 0; i < LaneInbox.COMMAND_LIMIT + 5; i++) {
            looks.add(new MemberMessage.Commands.ShardCommand(
                    0, new LockCommand.Get(new AttemptId("m9", i), LockTestCluster.LOCK)));
        }
        cluster.sent.clear();
        cluster.replay("m1", new MemberMessage.Commands(1, "m9", 0, looks));
        cluster.time.passMillis(10);
        List<MemberMessage.Replies.AttemptReply> refused = ((MemberMessage.Replies) cluster.sent.get(0)).items();
        assertThat(refused).hasSize(5);
        LockReply.Refused refusal = (LockReply.Refused) refused.get(0).reply();
        assertThat(refusal.reason()).isEqualTo(Refusal.UNAVAILABLE);
        assertThat(refusal.message()).contains("20000");
    }

    @Test
    void handOver_orderly_keepsLeasesWaitsAndEndedOnes() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "gone");
        cluster.now(cluster.release("m1", "gone"));
        cluster.hold("m1", "a");
        Future<Grant> waiting = cluster.acquire("m1", "b", 20_000);
        cluster.time.passMillis(5_000);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(cluster.member("m1").isIdle()).isTrue();
        assertThat(cluster.now(cluster.release("m1", "gone"))).isInstanceOf(LockReply.Released.class);
        assertThat(cluster.now(cluster.release("m1", "a"))).isInstanceOf(LockReply.Released.class);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void handOver_ringGivesTheShardBackMeanwhile_isClaimedAgain() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        // The first write is the handover; m1 still serves when it learns that the ring assigns the
        // shard to it again.
        cluster.register.beforeNextWrite(() -> cluster.ring(3, List.of("m1"), List.of("m2")));
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(3_000);
        assertThat(cluster.register.state().owner()).contains("m1");
        assertThat(cluster.member("m1").serving()).isEqualTo(1);
        assertThat(cluster.member("m2").isIdle()).isTrue();
    }

    @Test
    void handOver_ringGivesTheShardBack_nothingIsForgotten() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.now(cluster.release("m1", "a"));
        cluster.delay(Duration.ofMillis(50));
        // Only m2 sees a ring that names it, and requests the handover; before the answer arrives,
        // that ring is replaced.
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of("m1")));
        cluster.time.passMillis(80);
        cluster.ring("m2", ManualRing.viewOf(3, List.of("m1"), List.of("m2")));
        cluster.time.passMillis(1_000);
        cluster.delay(Duration.ofMillis(1));
        assertThat(cluster.member("m1").serving()).isEqualTo(1);
        assertThat(cluster.now(cluster.release("m1", "a"))).isInstanceOf(LockReply.Released.class);
    }

    @Test
    void claim_afterAnotherOwnerHasCommitted_doesNotUseAnOldHandover() {
        LockTestCluster cluster = LockTestCluster.served("m2", "m3");
        cluster.delay(Duration.ofMillis(50));
        // As above: m2 is handed the shard, but m1 claims it again. Here m2 does not hear of that.
        cluster.lose((to, message) -> message instanceof MemberMessage.Claimed);
        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of("m1", "m3")));
        cluster.time.passMillis(80);
        cluster.ring("m2", ManualRing.viewOf(3, List.of("m1"), List.of("m2", "m3")));
        cluster.time.passMillis(1_000);
        cluster.delay(Duration.ofMillis(1));
        cluster.hold("m1", "a");
        Future<Grant> first = cluster.acquire("m3", "b", 30_000);
        cluster.time.passMillis(100);
        cluster.kill("m1");
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands ask
                && ask.coordinator().equals("m3"));
        cluster.ring(4, List.of("m2"), List.of("m3"));
        cluster.time.passMillis(10);
        // The old handover has no waits. With it, m2 would grant to the newcomer at once.
        Future<LockReply> released = cluster.release("m2", "a");
        Future<Grant> second = cluster.acquire("m2", "c", 30_000);
        cluster.time.passMillis(100);
        assertThat(released.result()).isInstanceOf(LockReply.Released.class);
        assertThat(first.isComplete()).isFalse();
        assertThat(second.isComplete()).isFalse();
    }

    @Test
    void handOver_duringTheGrace_isOrderlyOnceTheReclaimPeriodIsOver() {
        LockTestCluster cluster = new LockTestCluster();
        cluster.add("m1", LockLimits.DEFAULT, Duration.ofSeconds(2));
        cluster.add("m2", LockLimits.DEFAULT, Duration.ofSeconds(2));
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands);
        cluster.ring(1, List.of("m1"), List.of("m2"));
        cluster.time.passMillis(100);
        cluster.loseNothing();
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(400);
        assertThat(cluster.sent)
                .anyMatch(message -> message instanceof MemberMessage.HandedOver over
                        && over.handed().isPresent());
        assertThat(cluster.member("m2").serving()).isEqualTo(1);
    }

    @Test
    void handOver_messageLost_startsAReclaimPeriodAndKeepsTheRemainingTimes() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.time.passMillis(8_000);
        cluster.lose((to, message) -> message instanceof MemberMessage.HandedOver);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(700);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(cluster.holders()).containsExactly("a");
        cluster.time.passMillis(2_200);
        assertThat(cluster.holders()).isEmpty();
    }

    /** Creates a cluster in which a message carries one wait or tombstone at most. */
    private static LockTestCluster servedInSmallMessages() {
        LockTestCluster cluster = new LockTestCluster();
        cluster.add("m1", TestLimits.withBulk(LockLimits.DEFAULT, 1), Duration.ZERO);
        cluster.add("m2", TestLimits.withBulk(LockLimits.DEFAULT, 1), Duration.ZERO);
        cluster.ring(1, List.of("m1"), List.of("m2"));
        cluster.time.passMillis(1_000);
        return cluster;
    }

    /**
     * Lets {@code m1} hand the shard over to {@code m2}. Returns the parts, none of which arrives.
     */
    private static List<MemberMessage> losePartsOfAHandover(LockTestCluster cluster) {
        int before = cluster.sent.size();
        cluster.lose((to, message) -> message instanceof MemberMessage.HandedOver);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(20);
        return cluster.sent.subList(before, cluster.sent.size()).stream()
                .filter(message -> message instanceof MemberMessage.HandedOver)
                .toList();
    }

    @Test
    void handOver_ofManyWaits_comesInPartsAndKeepsTheirOrder() {
        LockTestCluster cluster = servedInSmallMessages();
        cluster.hold("m1", "a");
        List<Future<Grant>> waiting = Stream.of("b", "c", "d")
                .map(id -> cluster.acquire("m1", id, 60_000))
                .toList();
        cluster.time.passMillis(10);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(cluster.sent)
                .filteredOn(message -> message instanceof MemberMessage.HandedOver)
                .hasSize(3);
        for (String id : List.of("a", "b", "c")) {
            cluster.now(cluster.release("m1", id));
        }
        assertThat(waiting).allMatch(Future::succeeded);
        assertThat(cluster.holders()).containsExactly("d");
    }

    @Test
    void claim_whilePartsOfTheHandoverKeepComing_waitsForAllOfThem() {
        LockTestCluster cluster = servedInSmallMessages();
        cluster.hold("m1", "a");
        List.of("b", "c", "d").forEach(id -> cluster.acquire("m1", id, 60_000));
        cluster.time.passMillis(10);
        for (MemberMessage part : losePartsOfAHandover(cluster)) {
            cluster.time.passMillis(400);
            assertThat(cluster.register.state().owner()).isEmpty();
            cluster.replay("m2", part);
        }
        cluster.time.passMillis(20);
        assertThat(cluster.register.state().owner()).contains("m2");
    }

    @Test
    void claim_partsOfTheHandoverNeverEnd_goesOnAfterTwoSeconds() {
        LockTestCluster cluster = servedInSmallMessages();
        cluster.hold("m1", "a");
        List.of("b", "c").forEach(id -> cluster.acquire("m1", id, 60_000));
        cluster.time.passMillis(10);
        MemberMessage part = losePartsOfAHandover(cluster).get(0);
        for (int i = 0; i < 4; i++) {
            cluster.time.passMillis(450);
            cluster.replay("m2", part);
        }
        assertThat(cluster.register.state().owner()).isEmpty();
        cluster.time.passMillis(300);
        assertThat(cluster.register.state().owner()).contains("m2");
    }

    @Test
    void handOver_whileReclaiming_waitsForTheWaitsToBeComplete() {
        LockTestCluster cluster = LockTestCluster.of("m1", "m2", "silent");
        cluster.lose((to, message) -> to.equals("silent"));
        cluster.ring(1, List.of("m1"), List.of("m2", "silent"));
        cluster.time.passMillis(50);
        Future<Grant> waiting = cluster.acquire("m1", "b", 20_000);
        cluster.time.passMillis(10);
        cluster.ring(2, List.of("m2"), List.of("m1", "silent"));
        cluster.time.passMillis(100);
        // m1 may not hand over yet: its queue is incomplete until all coordinators have reclaimed.
        assertThat(cluster.register.state().owner()).contains("m1");
        cluster.time.passMillis(500);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void claim_livingOwnerDoesNotAnswer_goesOnAfterHalfASecond() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.lose((to, message) -> message instanceof MemberMessage.HandOver);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(490);
        assertThat(cluster.register.state().owner()).contains("m1");
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).contains("m2");
        // m1 learns of the claim, and answers no request from memory.
        cluster.time.passMillis(50);
        assertThat(cluster.member("m1").serving()).isZero();
    }

    @Test
    void claim_lostToABusyOwnerThatWasNotReached_asksAgain() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.lose((to, message) -> message instanceof MemberMessage.HandOver);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(400);
        cluster.loseNothing();
        ShardState m1s = cluster.register.state();
        cluster.register.beforeNextWrite(() -> cluster.register.overwrite(m1s.withCommitId("m1:busy")));
        int before = cluster.sent.size();
        cluster.time.passMillis(1_500);
        assertThat(cluster.sent.subList(before, cluster.sent.size()))
                .filteredOn(message -> message instanceof MemberMessage.HandOver)
                .isNotEmpty();
        assertThat(cluster.register.state().owner()).contains("m2");
    }

    @Test
    void claim_formerOwnerIsGone_doesNotAskIt() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(20);
        assertThat(cluster.register.state().owner()).contains("m2");
        assertThat(cluster.holders()).containsExactly("a");
    }

    @Test
    void twoLanes_oneRegister_onlyOneWins() {
        LockTestCluster cluster = LockTestCluster.of("m1", "m2");
        // Each member believes that it owns everything and is alone.
        cluster.ring("m1", ManualRing.viewOf(1, List.of("m1"), List.of()));
        cluster.ring("m2", ManualRing.viewOf(1, List.of("m2"), List.of()));
        List<Future<Grant>> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            all.add(cluster.acquire(i % 2 == 0 ? "m1" : "m2", "id" + i, 0));
            cluster.time.passMillis(137);
            assertThat(cluster.holders().size()).isLessThanOrEqualTo(1);
        }
        cluster.time.passMillis(5_000);
        assertThat(all.stream().filter(Future::succeeded)).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void reclaim_inTheInboxWhenTheCoordinatorSaysMore_isNotDropped() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.register.write(Mishap.SILENT);
        cluster.call(
                "m1",
                from -> new LockCommand.Release(from, LockTestCluster.key("a"), Optional.empty(), Principal.ANYBODY));
        cluster.time.passMillis(5);
        LockCommand.Wait waiting = new LockCommand.Wait(1, LockTestCluster.request("b"), new Ticket(1, 1), 0);
        cluster.replay(
                "m1", ask(10, new LockCommand.Reclaim(new AttemptId("m2", 10), MessagePart.WHOLE, List.of(waiting))));
        cluster.replay("m1", ask(11, new LockCommand.Get(new AttemptId("m2", 11), LockTestCluster.LOCK)));
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void reclaim_thatComesAfterTheCoordinatorSaidMore_isDropped() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        LockCommand.Wait waiting = new LockCommand.Wait(1, LockTestCluster.request("b"), new Ticket(1, 1), 0);
        cluster.replay("m1", ask(11, new LockCommand.Get(new AttemptId("m2", 11), LockTestCluster.LOCK)));
        cluster.replay(
                "m1", ask(10, new LockCommand.Reclaim(new AttemptId("m2", 10), MessagePart.WHOLE, List.of(waiting))));
        cluster.time.passMillis(100);
        assertThat(cluster.holders()).isEmpty();
    }

    /** m2 drains, of which the ring of m1 knows nothing yet. Its caller goes on at m1. */
    @Test
    void reclaims_aheadOfTheRing_keepThePlaceOfARedirectedWait() {
        LockTestCluster cluster = LockTestCluster.served("m2", "m3");
        cluster.ring("m1", ManualRing.viewBesideALeave(2, "m1", "m2", "m3"));
        cluster.register.write(Mishap.SILENT);
        cluster.acquire("m1", "holder", 5_000);
        cluster.time.passMillis(5);
        LockCommand.Wait first = new LockCommand.Wait(1, LockTestCluster.request("first"), new Ticket(1, 1), 0);
        cluster.replay("m1", reclaimUnderTheNextRing(10, List.of(first)));
        cluster.replay("m1", reclaimUnderTheNextRing(11, List.of()));
        cluster.acquire("m1", "second", 60_000);
        cluster.acquire("m1", "first", 60_000);
        cluster.time.passMillis(1_200);

        cluster.now(cluster.release("m1", "holder"));

        assertThat(cluster.holders()).containsExactly("first");
    }

    private static MemberMessage reclaimUnderTheNextRing(long attempt, List<LockCommand.Wait> waits) {
        LockCommand reclaim = new LockCommand.Reclaim(new AttemptId("m2", attempt), MessagePart.WHOLE, waits);
        return new MemberMessage.Commands(3, "m2", 10, List.of(new MemberMessage.Commands.ShardCommand(0, reclaim)));
    }

    @Test
    void ask_thatTheCoordinatorHasClosedSince_isDropped() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.register.write(Mishap.SILENT);
        cluster.acquire("m1", "a", 0);
        cluster.time.passMillis(5);
        LockCommand late = new LockCommand.Acquire(
                new AttemptId("m2", 10), 1, LockTestCluster.request("b"), true, Optional.empty(), 0);
        cluster.replay("m1", ask(10, late));
        cluster.replay("m1", ask(11, new LockCommand.Get(new AttemptId("m2", 11), LockTestCluster.LOCK)));
        cluster.time.passMillis(1_200);
        cluster.now(cluster.release("m1", "a"));
        assertThat(cluster.holders()).isEmpty();
    }

    private static MemberMessage ask(long ackedBelow, LockCommand command) {
        return new MemberMessage.Commands(
                1, "m2", ackedBelow, List.of(new MemberMessage.Commands.ShardCommand(0, command)));
    }

    @Test
    void claimAndRenewal_whenEachAnswerOfTheRegisterIsLate_succeed() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m2", "a");
        cluster.register.delay(Duration.ofMillis(1_700));

        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(4_000);
        Future<LockReply> renewal = cluster.renew("m2", "a");
        cluster.time.passMillis(1_800);

        assertThat(renewal.result()).isInstanceOf(LockReply.Renewed.class);
    }

    @Test
    void claim_ofALeaderWhoseNewRingLacksTheOwner_needsNoRead() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.register.replicate();
        int reads = cluster.register.readCount();

        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(100);

        assertThat(cluster.member("m2").serving()).isOne();
        assertThat(cluster.register.readCount()).isEqualTo(reads);
    }

    @Test
    void claim_fromAnOutdatedReplica_keepsTheLaterLeases() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.register.replicate();
        cluster.hold("m2", "a");

        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(1_000);

        assertThat(cluster.now(cluster.renew("m2", "a"))).isInstanceOf(LockReply.Renewed.class);
    }

    @Test
    void claim_redirectsTheCallsOfAMemberThatLacksTheNewRing() {
        LockTestCluster cluster = LockTestCluster.served("m2", "m3");
        cluster.hold("m3", "a");
        cluster.kill("m1");
        Future<LockReply> renewal = cluster.renew("m3", "a");

        cluster.ring("m2", ManualRing.viewOf(2, List.of("m2"), List.of("m3")));

        assertThat(cluster.now(renewal)).isInstanceOf(LockReply.Renewed.class);
    }

    /** Member m1 owns a shard of more than 32 KiB. */
    private static LockTestCluster withLargeShard(String... others) {
        LockTestCluster cluster = LockTestCluster.served(others);
        cluster.now(Future.all(IntStream.range(0, 400)
                .mapToObj(i -> share(cluster, "x".repeat(100) + i))
                .toList()));
        return cluster;
    }

    @Test
    void claim_ofALargeShard_awaitsASlowHandover() {
        LockTestCluster cluster = withLargeShard("m2");
        cluster.delay(Duration.ofMillis(800));

        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(700);
        assertThat(cluster.register.state().owner()).contains("m1");
        cluster.time.passMillis(1_000);

        assertThat(cluster.member("m2").serving()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, 2000", "false, 1000"})
    void claim_ofALargeShardWithASilentOwner_goesOn(boolean staysInTheRing, long millis) {
        LockTestCluster cluster = withLargeShard("m2");
        cluster.kill("m1");

        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(900);
        assertThat(cluster.member("m2").serving()).isZero();
        cluster.ring(3, List.of("m2"), staysInTheRing ? List.of("m1") : List.of());
        cluster.time.passMillis(millis - 900 + 100);

        assertThat(cluster.member("m2").serving()).isOne();
    }

    @Test
    void claim_whoseReadALateHandoverHasOutdated_readsAgainBeforeItWrites() {
        LockTestCluster cluster = LockTestCluster.served("m2");
        cluster.hold("m1", "a");
        cluster.lose((to, message) -> message instanceof MemberMessage.HandOver);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(400);
        Promise<Void> ringIsRead = Promise.promise();
        cluster.ringOf("m2").holdRefreshesUntil(ringIsRead.future());
        cluster.time.passMillis(200); // The claim has read the shard, and waits for the ring.

        cluster.replay(
                "m1",
                cluster.sent.stream()
                        .filter(MemberMessage.HandOver.class::isInstance)
                        .findFirst()
                        .orElseThrow());
        cluster.time.passMillis(50);
        assertThat(cluster.register.state().owner()).isEmpty();
        AtomicInteger readsBeforeTheWrite = new AtomicInteger();
        int reads = cluster.register.readCount();
        cluster.register.beforeNextWrite(() -> readsBeforeTheWrite.set(cluster.register.readCount() - reads));
        ringIsRead.complete();
        cluster.time.passMillis(1_000);

        assertThat(readsBeforeTheWrite).hasValue(1);
        assertThat(cluster.member("m2").serving()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"m3, m1", "m1, m3"})
    void claims_ofLargeShardsWhileAMemberLeaves_takeTurns(String staying, String leaving) {
        LockTestCluster cluster = withLargeShard();
        List<MemberMessage> sent = new ArrayList<>();
        ManualRing ring = new ManualRing();
        LockMember successor = new LockMember(
                new LockPorts(
                        "m2",
                        cluster.time,
                        cluster.time,
                        new ScriptedBus((to, bytes) -> sent.add(MemberMessageCodec.decode(bytes))),
                        shard -> {
                            ScriptedRegister copy = new ScriptedRegister(cluster.time);
                            copy.overwrite(cluster.register.state());
                            return copy;
                        },
                        () -> Distances.NONE,
                        () -> Reach.NONE,
                        LockObserver.NONE),
                ring,
                new LockSettings(8, true, Duration.ZERO, Duration.ZERO, LockLimits.DEFAULT, 1, 1, 0));
        successor.start();

        ring.show(ManualRing.viewBesideALeave(2, "m2", staying, leaving));
        cluster.time.passMillis(200);
        assertThat(sent).filteredOn(MemberMessage.HandOver.class::isInstance).hasSize(3);
        var get = new MemberMessage.Commands.ShardCommand(
                7, new LockCommand.Get(new AttemptId("old", 1), LockTestCluster.LOCK));
        successor.onMessage(MemberMessageCodec.encode(new MemberMessage.Commands(2, "old", 1, List.of(get))));
        cluster.time.passMillis(200);
        assertThat(sent)
                .filteredOn(MemberMessage.HandOver.class::isInstance)
                .as("with the one for which a command waits")
                .hasSize(4);
        cluster.time.passMillis(6_500);

        assertThat(successor.serving()).isEqualTo(8);
    }
}
