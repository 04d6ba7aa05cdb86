package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.Registration;
import dev.carabiner.Standstill;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.holder.lease.OwnContext;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the link over real sockets, to members that behave well or badly. */
@ExtendWith(VertxExtension.class)
final class ReconnectingSocketIT {
    private Vertx vertx;
    private FakeMember first;
    private FakeMember second;
    private final List<ReconnectingSocket> links = new ArrayList<>();

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
        first = new FakeMember(vertx);
        second = new FakeMember(vertx);
    }

    @AfterEach
    void stop() {
        links.forEach(link -> TestCluster.await(link.close()));
    }

    /** Options whose time-outs exceed any pause of a busy machine. */
    private ClientOptions options(String... urls) {
        return ClientOptions.of(urls).withSilence(Duration.ofSeconds(30)).connectingFor(Duration.ofSeconds(30));
    }

    /** Options with short time-outs, for members that never answer. */
    private ClientOptions impatient(String... urls) {
        return options(urls).withSilence(Duration.ofSeconds(1));
    }

    private ReconnectingSocket begun(ClientOptions options) {
        // Always draws the smallest number, so the first address is tried first.
        ReconnectingSocket link = new ReconnectingSocket(vertx, options, (RandomGenerator) () -> 0L);
        links.add(link);
        return link;
    }

    private ReconnectingSocket opened(ClientOptions options) {
        ReconnectingSocket link = begun(options);
        TestCluster.await(link.open());
        return link;
    }

    private ReconnectingSocket openedToBoth() {
        return opened(options(first.url(), second.url()));
    }

    private static OperationFailure failure(Future<?> future) {
        return (OperationFailure)
                TestCluster.await(future.<Throwable>map(value -> new AssertionError("succeeded: " + value))
                        .otherwise(cause -> cause));
    }

    private static JsonObject lock() {
        return new JsonObject().put("lock", "a");
    }

    /** A request that a member may leave unanswered for a minute without suspicion. */
    private static JsonObject wait60() {
        return lock().put("wait", 60_000);
    }

    private static JsonObject lease() {
        return lock().put("leaseId", "mine");
    }

    private static void awaitAsked(FakeMember member, int count) {
        TestCluster.awaitUntil(count + " requests", () -> member.asked().size() >= count);
    }

    @Test
    void open_whileItsLoopStallsForLongerThanItsLimit_stillConnects() {
        Duration limit = Duration.ofSeconds(6);
        ReconnectingSocket link = begun(options(first.url()).connectingFor(limit));
        Promise<Void> opened = Promise.promise();

        link.context().runOnContext(now -> {
            link.open().onComplete(opened);
            link.context().runOnContext(next -> stall(limit.plusMillis(500)));
        });

        TestCluster.await(opened.future());
        assertThat(link.member()).isPresent();
    }

    private static void stall(Duration time) {
        long began = System.nanoTime();
        while (System.nanoTime() - began < time.toNanos()) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Test
    void open_atAClosedPort_failsInTimeAndSaysWhy() {
        String nobody = "ws://127.0.0.1:" + TestCluster.freePorts(1).getFirst();
        Duration connecting = Duration.ofSeconds(2);
        ReconnectingSocket link = begun(options(nobody).connectingFor(connecting));
        long begun = System.nanoTime();

        OperationFailure failure = failure(link.open());

        assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(failure).hasMessageContaining(nobody).hasMessageContaining("refused");
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(connecting);
        assertThat(failure(link.call("lock.get", lock())).code()).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void open_whereTheFirstIsDeadOrSilent_reachesAnother() {
        String dead = "ws://127.0.0.1:" + TestCluster.freePorts(1).getFirst();
        SilentMember silent = new SilentMember(vertx, false);

        ReconnectingSocket link = opened(impatient(dead, silent.url(), first.url()));

        TestCluster.awaitUntil(
                "the third", () -> link.member().equals(Optional.of(Address.parse(URI.create(first.url())))));
        assertThat(silent.connections()).isPositive();
    }

    @Test
    void open_withACredential_sendsItWithEachHandshake() {
        ReconnectingSocket link = opened(options(first.url()).withCredential("hunter2"));
        first.close(1011);
        TestCluster.awaitUntil("a second socket", () -> first.handshakes() == 2);

        assertThat(first.credentials()).containsExactly("Bearer hunter2", "Bearer hunter2");
        assertThat(link.closed().isComplete()).isFalse();
    }

    @Test
    void open_sendsNoOrigin_soThatAProxyMayReplaceHost() {
        ReconnectingSocket link = opened(options(first.url()));

        assertThat(link.member()).isPresent();
        assertThat(first.handshakes()).isPositive();
        assertThat(first.origins()).isEmpty();
    }

    @Test
    void open_whereCredentialsAreRefused_failsAtOnceAndForGood() {
        first.refuse(401);
        ReconnectingSocket link = begun(options(first.url(), second.url()));

        assertThat(failure(link.open()).code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        assertThat(failure(link.closed()).code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        assertThat(failure(link.call("lock.get", lock())).code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        assertThat(first.handshakes()).isEqualTo(1);
        assertThat(second.handshakes()).isZero();
    }

    @Test
    void close_with4403_movesTheCallsToTheNextMember() {
        ReconnectingSocket link = openedToBoth();
        Future<JsonObject> call = link.call("lock.acquire", wait60());
        awaitAsked(first, 1);
        first.close(4403);

        awaitAsked(second, 1);
        assertThat(call.isComplete()).isFalse();
        assertThat(link.states().current()).isEqualTo(ClientState.CONNECTED);
    }

    @Test
    void health_atASilentOrBusyMember_isDownOrUnknown() {
        HealthCheck check = new HealthCheck(openedToBoth());
        assertThat(check.run().join())
                .isEqualTo(new ClientHealth(ClientHealth.Status.DOWN, "the member did not respond within 2 s"));

        List.of(first, second)
                .forEach(member -> member.answer((socket, request) -> FakeMember.fail(socket, request, "too_many")));
        TestCluster.awaitUntil("unknown", () -> check.run().join().status() == ClientHealth.Status.UNKNOWN);
    }

    @Test
    void open_aNameWithAnUnderscore_sendsItAsTheHost() {
        Vertx resolving = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(
                        new AddressResolverOptions().setHostsValue(Buffer.buffer("127.0.0.1 shop_locks.1\n"))));
        try {
            String host = "shop_locks.1:" + first.port();
            assertThat(TestCluster.await(
                                    CarabinerClient.connect(resolving, options("http://" + host + ", ws://" + host)))
                            .state())
                    .isEqualTo(ClientState.CONNECTED);
            TestCluster.awaitUntil("a socket", () -> !first.sockets().isEmpty());
            assertThat(first.sockets().get(0).headers().getAll("Host")).containsExactly(host);
        } finally {
            TestCluster.await(resolving.close());
        }
    }

    @Test
    void call_answeredOutOfOrder_getsItsOwnAnswer() {
        List<JsonObject> kept = new CopyOnWriteArrayList<>();
        first.answer((socket, request) -> {
            kept.add(request);
            if (kept.size() == 3) {
                FakeMember.succeed(socket, kept.get(2), new JsonObject().put("n", 3));
                FakeMember.fail(socket, kept.get(1), "held");
                FakeMember.succeed(socket, kept.get(0), new JsonObject().put("n", 1));
            }
        });
        ReconnectingSocket link = opened(options(first.url()));
        Future<JsonObject> one = link.call("lock.get", lock());
        Future<JsonObject> two = link.call("lock.acquire", lock());
        Future<JsonObject> three = link.call("lock.get", lock());

        assertThat(TestCluster.await(one).getInteger("n")).isEqualTo(1);
        assertThat(failure(two).code()).isEqualTo(ErrorCode.HELD);
        assertThat(TestCluster.await(three).getInteger("n")).isEqualTo(3);
    }

    @Test
    void call_underWayWhenItsMemberLeaves_isSentToTheNextAtOnce() {
        ReconnectingSocket link = openedToBoth();
        Future<JsonObject> wait = link.call("lock.acquire", lease().put("wait", 60_000));
        Future<JsonObject> renewal = link.call("lock.renew", lease());
        awaitAsked(first, 2);
        second.answer((socket, request) -> FakeMember.succeed(socket, request, new JsonObject().put("waited", 5)));
        long left = System.nanoTime();
        JsonObject granted;
        long tookMillis;
        try (Standstill standstill = Standstill.watched()) {
            first.close(1001);
            granted = TestCluster.await(wait);
            tookMillis =
                    (System.nanoTime() - left) / 1_000_000 - standstill.total().toMillis();
        }
        assertThat(granted.getInteger("waited")).isGreaterThanOrEqualTo(5);
        assertThat(TestCluster.await(renewal)).isNotNull();
        assertThat(tookMillis).isLessThan(2_000);
        JsonObject again = second.asked("lock.acquire").get(0);
        assertThat(again.getString("leaseId")).isEqualTo("mine");
        assertThat(again.getInteger("wait")).isBetween(1, 60_000);
        assertThat(second.asked("lock.renew")).containsExactly(lease());
    }

    @Test
    void members_thatAllSendOn_areNotAskedInABusyLoop() {
        first.greet(socket -> socket.close((short) 1001, "leaving").onFailure(gone -> {}));
        second.greet(socket -> socket.close((short) 1001, "leaving").onFailure(gone -> {}));
        ReconnectingSocket link = begun(options(first.url(), second.url()));
        // Take the time before the first try; once some tries have been seen, there may
        // already be more.
        long begun = System.nanoTime();
        var _ = link.open();
        TestCluster.awaitUntil("some tries", () -> first.handshakes() + second.handshakes() >= 8);

        // Tries come in rounds of two: no pause after those of the first round, at least 100 ms
        // after those of the second, 200 ms after those of the third, and 400 ms before the last.
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(950));
    }

    @Test
    void member_thatFallsSilent_isLeftWithinTheBound() {
        SilentMember silent = new SilentMember(vertx, true);
        second.echo();
        ReconnectingSocket link = opened(impatient(silent.url(), second.url()));

        JsonObject answer = TestCluster.await(link.call("lock.renew", lease()));

        assertThat(answer).isEqualTo(lease());
    }

    @Test
    void member_thatIsThereButQuiet_isNotLeft() {
        ReconnectingSocket link = opened(options(first.url(), second.url()).withSilence(Duration.ofSeconds(3)));
        Future<Void> twoBounds = vertx.timer(6_000).mapEmpty();
        TestCluster.awaitUntil("twice the bound", twoBounds::isComplete);

        assertThat(link.member()).contains(Address.parse(URI.create(first.url())));
        assertThat(first.handshakes()).isEqualTo(1);
    }

    @Test
    void member_thatWasNotAsked_isNotLeftBecauseItsClientStoodStill() {
        Vertx slow = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try {
            ClientOptions options = options(first.url(), second.url()).withSilence(Duration.ofSeconds(2));
            ReconnectingSocket link = new ReconnectingSocket(slow, options, (RandomGenerator) () -> 0L);
            TestCluster.await(link.open());
            slow.runOnContext(now -> standStill(Duration.ofSeconds(3)));
            Future<Void> later = slow.timer(1_000).mapEmpty();
            TestCluster.awaitUntil("a second more", later::isComplete);

            assertThat(link.member()).contains(Address.parse(URI.create(first.url())));
            assertThat(second.handshakes()).isZero();
            TestCluster.await(link.close());
        } finally {
            TestCluster.await(slow.close());
        }
    }

    private static void standStill(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Test
    void member_thatOwesAnAnswer_isLeftForAnother() {
        ReconnectingSocket link = openedToBoth();
        second.echo();

        assertThat(TestCluster.await(link.call("lock.renew", lease()))).isEqualTo(lease());
        assertThat(first.asked("lock.renew")).hasSize(1);
    }

    @Test
    void member_thatTalksNonsense_isLeftWithAReset() {
        first.answer((socket, request) -> socket.writeTextMessage("nonsense").onFailure(gone -> {}));
        second.echo();
        ReconnectingSocket link = openedToBoth();

        assertThat(TestCluster.await(link.call("lock.renew", lease()))).isEqualTo(lease());
        TestCluster.awaitUntil(
                "the first socket is closed", () -> !first.closes().isEmpty());
        assertThat(first.closes()).containsExactly((short) 1006);
        assertThat(first.breaks())
                .as("a network that broke, not a client that is done")
                .anyMatch(cause -> !(cause instanceof HttpClosedException));
    }

    @Test
    void member_thatIsOnlyUnavailable_isLeftForAnother() {
        first.answer((socket, request) -> FakeMember.fail(socket, request, "unavailable"));
        second.echo();
        ReconnectingSocket link = openedToBoth();

        TestCluster.awaitUntil(
                "another member",
                () -> TestCluster.await(
                        link.call("lock.renew", lease()).map(done -> true).otherwise(false)));
        assertThat(first.asked().size()).isGreaterThanOrEqualTo(3);
    }

    @Test
    void member_thatDeliversNoMessageToAnEntity_isLeftForAnother() {
        first.answer((socket, request) -> FakeMember.fail(socket, request, "unavailable"));
        second.echo();
        ReconnectingSocket link = openedToBoth();

        TestCluster.awaitUntil(
                "another member",
                () -> TestCluster.await(link.call("entity.request", JsonObject.of("key", "a"))
                        .map(done -> true)
                        .otherwise(false)));
        assertThat(first.asked().size()).isGreaterThanOrEqualTo(3);
    }

    @Test
    void counter_whoseSocketEnds_isReadAgain_butNotChangedAgain() {
        second.echo();
        ReconnectingSocket link = openedToBoth();
        Future<JsonObject> add = link.call("counter.add", JsonObject.of());
        Future<JsonObject> set = link.call("counter.compareAndSet", JsonObject.of());
        Future<JsonObject> get = link.call("counter.get", JsonObject.of());
        TestCluster.awaitUntil("all requests", () -> first.asked().size() == 3);

        first.close(1011);

        assertThat(failure(add).code()).isEqualTo(ErrorCode.INTERNAL);
        assertThat(failure(set).code()).isEqualTo(ErrorCode.INTERNAL);
        assertThat(TestCluster.await(get)).isEmpty();
        assertThat(second.asked()).hasSize(1);
    }

    @Test
    void counterChanges_thatAJoiningMemberRefuses_goToAnotherOnce() {
        first.answer((socket, request) -> FakeMember.fail(socket, request, "unavailable"));
        second.echo();
        ReconnectingSocket link = openedToBoth();

        List<Future<JsonObject>> changes = IntStream.range(0, 20)
                .mapToObj(delta -> link.call("counter.add", JsonObject.of("delta", delta)))
                .toList();

        changes.forEach(call -> assertThat(TestCluster.await(call)).isNotNull());
        assertThat(second.asked("counter.add")).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void call_whileThereIsNoSocket_isSentLater() {
        second.echo();
        ReconnectingSocket link = openedToBoth();
        first.refuse(503);
        second.refuse(503);
        first.close(1013);
        TestCluster.awaitUntil("no socket", () -> link.member().isEmpty());
        Future<JsonObject> call = link.call("lock.renew", lease());
        second.refuse(0);

        assertThat(TestCluster.await(call)).isEqualTo(lease());
    }

    @Test
    void call_thatMustNotHappenTwice_isNotSentTwice() {
        ReconnectingSocket link = openedToBoth();
        second.echo();
        Future<JsonObject> all = link.call("lock.break", lock().put("reason", "r"));
        Future<JsonObject> one = link.call("lock.break", lease());
        Future<JsonObject> drain = link.call("members.drain", new JsonObject().put("name", "b"));
        awaitAsked(first, 3);
        first.close(1001);

        assertThat(failure(all)).hasMessageContaining("may or may not have been executed");
        assertThat(failure(drain).code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(TestCluster.await(one)).isEqualTo(lease());
        assertThat(second.asked()).hasSize(1);
    }

    @Test
    void call_beyondTheBound_isTooManyButRenewalsFindRoom() {
        ReconnectingSocket link = opened(options(first.url()).withInFlight(10));
        for (int i = 0; i < 9; i++) {
            var _ = link.call("lock.acquire", lock().put("wait", 60_000));
        }

        assertThat(failure(link.call("lock.acquire", lock())).code()).isEqualTo(ErrorCode.TOO_MANY);
        for (int i = 0; i < 10; i++) {
            var _ = link.call("lock.renew", lease());
        }
        awaitAsked(first, 19);
        assertThat(failure(link.call("lock.renew", lease())).code()).isEqualTo(ErrorCode.TOO_MANY);
    }

    @Test
    void call_thatIsTooLong_isRefusedHere_orWhenItsMemberSaysSo() {
        ReconnectingSocket link = opened(options(first.url(), second.url()).withFrame(4096));
        second.echo();
        Future<JsonObject> here = link.call("lock.get", lock().put("x", "ü".repeat(2048)));
        Future<JsonObject> there = link.call("lock.get", lock().put("x", "u".repeat(3000)));
        Future<JsonObject> small = link.call("lock.renew", lease());

        assertThat(failure(here).code()).isEqualTo(ErrorCode.TOO_LARGE);
        awaitAsked(first, 2);
        first.close(1009);
        assertThat(failure(there).code()).isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(TestCluster.await(small)).isEqualTo(lease());
    }

    @Test
    void watch_overANewSocket_isStartedAgainAndToldWithItsState() {
        first.echo();
        second.answer((socket, request) -> FakeMember.succeed(
                socket,
                request,
                new JsonObject().put("state", new JsonObject().put("ring", new JsonObject().put("version", 9)))));
        List<JsonObject> events = new CopyOnWriteArrayList<>();
        ReconnectingSocket link = openedToBoth();
        link.listeners()
                .onEvent((event, data) ->
                        events.add(new JsonObject().put("event", event).put("data", data)));
        JsonArray topics = new JsonArray().add("ring").add("members");
        JsonObject unused = TestCluster.await(link.call("watch.start", new JsonObject().put("topics", topics)));
        unused = TestCluster.await(
                link.call("watch.stop", new JsonObject().put("topics", new JsonArray().add("members"))));
        first.close(1001);
        TestCluster.awaitUntil("a notice", () -> !events.isEmpty());
        FakeMember.say(
                second.sockets().get(0),
                new JsonObject().put("event", "ring.changed").put("data", new JsonObject().put("version", 10)));
        TestCluster.awaitUntil("an event", () -> events.size() == 2);

        assertThat(second.asked("watch.start"))
                .containsExactly(new JsonObject().put("topics", new JsonArray().add("ring")));
        assertThat(events.get(0))
                .isEqualTo(
                        new JsonObject(
                                "{\"event\":\"watch.resumed\",\"data\":{\"watching\":[\"ring\"],\"state\":{\"ring\":{\"version\":9}}}}"));
        assertThat(events.get(1).getString("event")).isEqualTo("ring.changed");

        // The next read finds another version than that event told.
        unused = TestCluster.await(link.call("watch.start", JsonObject.of("topics", JsonArray.of("ring"))));
        TestCluster.awaitUntil("the state", () -> events.size() == 3);
        assertThat(events.get(2)).isEqualTo(events.get(0));
    }

    @Test
    void listener_takenBack_isToldNothingMore() {
        ReconnectingSocket link = openedToBoth();
        List<String> events = new CopyOnWriteArrayList<>();
        Registration cancelled = link.listeners().listen((event, data) -> events.add("cancelled " + event));
        link.listeners().onEvent((event, data) -> events.add(event));
        TestCluster.awaitUntil("a socket", () -> !first.sockets().isEmpty());
        JsonObject message = new JsonObject().put("event", "ring.changed").put("data", new JsonObject());
        FakeMember.say(first.sockets().get(0), message);
        TestCluster.awaitUntil("both are told", () -> events.size() == 2);
        cancelled.cancel();
        FakeMember.say(first.sockets().get(0), message);
        TestCluster.awaitUntil("the other one is told", () -> events.size() > 2);

        assertThat(events).containsExactlyInAnyOrder("cancelled ring.changed", "ring.changed", "ring.changed");
    }

    @Test
    void watch_thatTheNextMemberRefuses_isToldToHaveEnded() {
        first.echo();
        second.answer((socket, request) -> FakeMember.fail(socket, request, "forbidden"));
        List<String> events = new CopyOnWriteArrayList<>();
        ReconnectingSocket link = openedToBoth();
        link.listeners()
                .onEvent((event, data) ->
                        events.add(event + data.getJsonArray("topics").encode()));
        JsonObject topics = new JsonObject().put("topics", new JsonArray().add("ring"));
        var _ = TestCluster.await(link.call("watch.start", topics));
        first.close(1001);

        TestCluster.awaitUntil("a notice", () -> !events.isEmpty());
        assertThat(events).containsExactly("watch.ended[\"ring\"]");
    }

    @Test
    void release_thatADyingMemberHasCarriedOut_isNoLoss() {
        first.answer((socket, request) -> {
            if (request.getString("op").equals("lock.release")) {
                first.close(1011);
            } else {
                FakeMember.succeed(socket, request, grant(request));
            }
        });
        second.answer((socket, request) -> FakeMember.fail(socket, request, "lost"));
        ReconnectingSocket link = openedToBoth();
        JsonLink json = new JsonLink(link::call);
        link.listeners().onReconnect(json::reconnected);
        OwnContext context = new OwnContext(vertx, link.context(), link.context());
        Lease lease = TestCluster.await(new HolderLocks(context, json, "").acquire("a", LockOptions.defaults()));

        assertThat(TestCluster.await(lease.release().map("released"))).isEqualTo("released");
        assertThat(second.asked("lock.release")).hasSize(1);
    }

    private static JsonObject grant(JsonObject request) {
        return request.getJsonObject("args")
                .copy()
                .put("token", 7)
                .put("waited", 0)
                .put("permits", 1)
                .put("mode", "exclusive");
    }

    @Test
    void close_failsWhatIsUnderWay_saysGoodbyeAndIsRepeatable() {
        ReconnectingSocket link = openedToBoth();
        Future<JsonObject> call = link.call("lock.acquire", wait60());
        awaitAsked(first, 1);
        TestCluster.await(link.close());
        TestCluster.await(link.close());

        assertThat(failure(call)).hasMessage("this client is closed");
        assertThat(failure(link.call("lock.get", lock())).code()).isEqualTo(ErrorCode.UNAVAILABLE);
        TestCluster.awaitUntil("the socket is closed", () -> !first.closes().isEmpty());
        assertThat(first.closes()).containsExactly((short) 1000);
        assertThat(second.handshakes()).isZero();
    }

    @Test
    void connect_inAVerticle_endsWithIt() {
        first.echo();
        ClientHolder holder = new ClientHolder(options(first.url()));
        String id = TestCluster.await(vertx.deployVerticle(holder));
        TestCluster.await(vertx.undeploy(id));

        TestCluster.awaitUntil("the socket is closed", () -> !first.closes().isEmpty());
        assertThat(first.closes()).containsExactly((short) 1000);
        TestCluster.await(holder.client.future().result().closed());
    }

    /** A verticle that forgets to close its client. */
    private static final class ClientHolder extends VerticleBase {
        private final ClientOptions options;
        private final Promise<CarabinerClient> client = Promise.promise();

        private ClientHolder(ClientOptions options) {
            this.options = options;
        }

        @Override
        public Future<?> start() {
            return CarabinerClient.connect(vertx, options).onSuccess(client::complete);
        }
    }

    /**
     * Sends a request and listens on a context with its own threads, which end before the link can
     * tell it anything.
     */
    private void callAndEnd(ReconnectingSocket link) {
        VerticleBase calling = new VerticleBase() {
            @Override
            public Future<?> start() {
                var _ = link.listeners().listen((event, data) -> {});
                link.call("lock.get", lock()).onComplete(unheard -> {});
                return Future.succeededFuture();
            }
        };
        DeploymentOptions own = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("own")
                .setWorkerPoolSize(1);
        assertThat(TestCluster.await(vertx.deployVerticle(calling, own).compose(vertx::undeploy)))
                .isNull();
    }

    @Test
    void close_withACallerWhoseThreadsHaveEnded_answersTheOthersAndEnds() {
        ReconnectingSocket link = openedToBoth();
        callAndEnd(link);
        awaitAsked(first, 1);
        Future<JsonObject> living = link.call("lock.get", lock());

        assertThat(TestCluster.await(link.close())).isNull();

        assertThat(failure(living).code()).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void event_withAListenerWhoseThreadsHaveEnded_isToldToTheOthers() {
        ReconnectingSocket link = openedToBoth();
        callAndEnd(link);
        Promise<String> heard = Promise.promise();
        link.listeners().onEvent((event, data) -> heard.tryComplete(event));

        awaitAsked(first, 1);
        FakeMember.say(
                first.sockets().get(0),
                new JsonObject().put("event", "lock.lost").put("data", new JsonObject()));

        assertThat(TestCluster.await(heard.future())).isEqualTo("lock.lost");
    }
}
