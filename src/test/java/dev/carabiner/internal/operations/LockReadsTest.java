package dev.carabiner.internal.operations;

import static dev.carabiner.internal.lock.service.LockTestCluster.LOCK;
import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests reads at {@code m2}, while {@code m1} owns the shard. The test plays the gateway. */
final class LockReadsTest {
    private static final LockName SMALL = new LockName("small");
    private static final int LARGE_HOLDERS = 70;

    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final LockReads reads =
            new LockReads(cluster.member("m2"), new LockOperations(cluster.member("m2"), cluster.ringOf("m2")));
    private final Queue<Runnable> builds = new ArrayDeque<>();

    private Future<JsonObject> build(Supplier<JsonObject> json) {
        Promise<JsonObject> built = Promise.promise();
        builds.add(() -> built.complete(json.get()));
        return built.future();
    }

    /** Builds the documents that have their turn now. */
    private void buildOneRound() {
        for (int left = builds.size(); left > 0; left--) {
            builds.remove().run();
        }
        cluster.time.passMillis(20);
    }

    /** Builds each document as soon as it has its turn. */
    private void buildFor(int millis) {
        for (int passed = 0; passed < millis; passed++) {
            while (!builds.isEmpty()) {
                builds.remove().run();
            }
            cluster.time.passMillis(1);
        }
    }

    private LockReads.Reader reader(String connection) {
        return new LockReads.Reader(connection, this, Principal.ANYBODY, this::build);
    }

    /** Adds holders of a kilobyte each. */
    private void hold(LockName lock, int holders, String subject) {
        String metadata = JsonObject.of("text", "x".repeat(900)).encode();
        cluster.now(Future.all(IntStream.range(0, holders)
                .mapToObj(i -> new LeaseKey(lock, new LeaseId(subject + i)))
                .map(key -> new LeaseRequest(key, LockMode.SHARED, 1, 1, 600_000, "", metadata, subject))
                .map(request -> cluster.member("m1").coordinator().acquire(request, 0, "holder"))
                .toList()));
    }

    private List<Future<JsonObject>> get(LockName lock, int times, String connection) {
        List<Future<JsonObject>> all = IntStream.range(0, times)
                .mapToObj(i -> reads.get(lock, reader(connection)))
                .toList();
        cluster.time.passMillis(50);
        return all;
    }

    private long sent(Class<? extends LockCommand> kind) {
        return cluster.sent.stream()
                .filter(MemberMessage.Commands.class::isInstance)
                .flatMap(message -> ((MemberMessage.Commands) message).items().stream())
                .filter(item -> kind.isInstance(item.command()))
                .count();
    }

    @Test
    void get_manyAtOnce_shareTwoCommands() {
        cluster.hold("m1", "a");

        assertThat(get(LOCK, 500, "crowd")).allMatch(Future::succeeded);
        assertThat(sent(LockCommand.Get.class)).isEqualTo(2);
    }

    @Test
    void get_whileAnOlderStateIsOnItsWay_showsTheNewOne() {
        cluster.hold("m1", "a");
        cluster.lose((to, message) -> to.equals("m2"));
        Future<JsonObject> earlier = get(LOCK, 1, "one").get(0);
        MemberMessage olderState = cluster.sent.get(cluster.sent.size() - 1);
        cluster.loseNothing();
        cluster.now(cluster.release("m1", "a"));

        Future<JsonObject> later = reads.get(LOCK, reader("other"));
        cluster.replay("m2", olderState);

        assertThat(earlier.result().getString("state")).isEqualTo("held");
        assertThat(cluster.now(later).getString("state")).isEqualTo("free");
    }

    @Test
    void get_behindASlowRead_stillHasItsOwnTime() {
        cluster.delay(Duration.ofMillis(700));
        List<Future<JsonObject>> both = get(LOCK, 2, "one");
        cluster.time.passMillis(1_500);

        assertThat(both).allMatch(Future::succeeded);
    }

    @Test
    void get_thatIsShared_showsEachReaderItsOwnLeaseIds() {
        hold(LOCK, 1, "ann");
        List<Future<JsonObject>> read = List.of("bob", "ann", "bob").stream()
                .map(subject -> reads.get(
                        LOCK, new LockReads.Reader(subject, this, new Principal(subject, false), this::build)))
                .toList();
        cluster.time.passMillis(50);
        buildOneRound();

        assertThat(read)
                .extracting(lock ->
                        lock.result().getJsonArray("holders").getJsonObject(0).getString("leaseId"))
                .containsExactly(null, "ann0", null);
    }

    @Test
    void get_ofALargeLock_isBuiltOneAtATime_andWhole() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        List<Future<JsonObject>> crowd = get(LOCK, 40, "crowd");

        assertThat(builds).hasSize(1);
        buildFor(1_000);

        assertThat(crowd).allMatch(read -> read.result().getJsonArray("holders").size() == LARGE_HOLDERS);
    }

    @Test
    void get_ofALargeLock_onASlowProcessor_leavesTheGatewayIdleMostOfTheTime() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        List<Future<JsonObject>> both = get(LOCK, 2, "crowd");
        cluster.time.passMillis(250);
        builds.remove().run();
        assertThat(both.get(0).succeeded()).isTrue();

        cluster.time.passMillis(700);
        assertThat(builds).isEmpty();
        cluster.time.passMillis(250);
        assertThat(builds).hasSize(1);
    }

    @Test
    void get_besideAContextThatIsBlocked_isServed() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        hold(SMALL, 50, "ann");
        var _ = get(LOCK, 10, "blocked");
        var _ = get(SMALL, 10, "blocked");
        LockReads.Reader other = new LockReads.Reader(
                "other", "other context", Principal.ANYBODY, json -> Future.succeededFuture(json.get()));

        List<Future<JsonObject>> both = List.of(reads.get(LOCK, other), reads.get(SMALL, other));
        cluster.time.passMillis(50);

        assertThat(both).allMatch(Future::succeeded);
    }

    @Test
    void get_ofALockThatIsKnownToBeLarge_sendsNothingBeforeItsTurn() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        var _ = get(LOCK, 5, "crowd");
        long before = sent(LockCommand.Get.class);

        assertThat(get(LOCK, 100, "crowd")).noneMatch(Future::isComplete);
        assertThat(sent(LockCommand.Get.class)).isEqualTo(before);
    }

    @Test
    void get_besideACrowd_takesTurnsWithIt() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        List<Future<JsonObject>> crowd = get(LOCK, 500, "crowd");
        Future<JsonObject> modest = get(LOCK, 1, "modest").get(0);
        while (!modest.isComplete()) {
            buildFor(1);
        }

        assertThat(modest.succeeded()).isTrue();
        assertThat(crowd).filteredOn(Future::isComplete).hasSizeLessThan(10);
    }

    @Test
    void get_ofASmallLock_passesLargeReadsOfItsOwnConnection() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        hold(SMALL, 5, "ann");
        var _ = get(LOCK, 500, "crowd");
        Future<JsonObject> small = get(SMALL, 1, "crowd").get(0);
        buildOneRound();

        assertThat(small.succeeded()).isTrue();
    }

    @Test
    void get_ofMoreSmallLocksThanMayWait_isPacedAndNotRefused() {
        hold(SMALL, 50, "ann");
        List<Future<JsonObject>> crowd = get(SMALL, 400, "crowd");

        while (!builds.isEmpty()) {
            assertThat(builds).hasSizeLessThan(30);
            buildOneRound();
        }

        assertThat(crowd).allMatch(Future::succeeded);
    }

    @Test
    void get_whoseTurnDoesNotCome_isRefused_andLeavesNothingBehind() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        Future<JsonObject> last = get(LOCK, 5, "crowd").get(4);
        cluster.time.passMillis(FairQueue.WAIT_TIMEOUT.toMillis());

        assertThat(code(last)).isEqualTo(ErrorCode.TOO_MANY);
        assertThat(LockFailures.retryAfter(last.cause())).isPresent();
        buildFor(2_100);
        List<Future<JsonObject>> later = get(LOCK, 5, "crowd");
        buildFor(500);
        assertThat(later).allMatch(Future::succeeded);
    }

    @Test
    void get_thatFailsInItsTurn_passesTheTurnOn() {
        hold(LOCK, LARGE_HOLDERS, "ann");
        List<Future<JsonObject>> crowd = get(LOCK, 5_000, "crowd");
        cluster.kill("m2");
        buildOneRound();

        assertThat(crowd.subList(4, crowd.size())).allMatch(read -> code(read) == ErrorCode.UNAVAILABLE);
    }

    @Test
    void list_ofManyPrefixesAtOnce_asksForAFewAtATime() {
        List<Future<JsonObject>> pages = IntStream.range(0, 100)
                .mapToObj(i -> reads.list(ListArgs.first("p" + i), reader("crowd")))
                .toList();
        cluster.time.passMillis(0);

        assertThat(sent(LockCommand.Names.class)).isEqualTo(LockListing.LISTINGS.running());
        cluster.now(Future.all(pages));
    }

    @Test
    void names_manyOfOnePrefix_shareTwoCommands() {
        cluster.now(Future.all(IntStream.range(0, 100)
                .mapToObj(i -> reads.names(ListArgs.first("p"), reader("participant " + i)))
                .toList()));

        assertThat(sent(LockCommand.Names.class)).isEqualTo(2);
    }
}
