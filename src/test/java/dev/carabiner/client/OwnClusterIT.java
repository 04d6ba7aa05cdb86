package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Warnings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which cluster a link sends its calls to, with fake members. It begins at its first address. */
@ExtendWith(VertxExtension.class)
final class OwnClusterIT {
    private static final JsonObject LOCK = JsonObject.of("lock", "a");
    private static final JsonObject OWN = JsonObject.of("cluster", "shop", "clusterId", "1");
    private static final JsonObject RESTARTED = JsonObject.of("cluster", "shop", "clusterId", "2");

    @AutoClose
    private final Warnings warnings = Warnings.open();

    private final AtomicInteger changes = new AtomicInteger();
    private Vertx vertx;

    @SuppressWarnings("NullAway.Init") // Each test connects.
    private ReconnectingSocket link;

    @BeforeEach
    void keep(Vertx unclustered) {
        vertx = unclustered;
    }

    @AfterEach
    void close() {
        await(link.close());
    }

    private FakeMember member(JsonObject cluster, FakeMember... listed) {
        FakeMember member = new FakeMember(vertx);
        member.echo();
        belongsTo(member, cluster, listed);
        return member;
    }

    private static void belongsTo(FakeMember member, JsonObject cluster, FakeMember... listed) {
        JsonObject welcome = cluster.copy().put("members", new JsonArray(List.of(urls(listed))));
        member.greet(socket -> FakeMember.say(socket, JsonObject.of("event", "welcome", "data", welcome)));
    }

    private static String[] urls(FakeMember... members) {
        return Arrays.stream(members).map(FakeMember::url).toArray(String[]::new);
    }

    private void connect(ClientOptions options) {
        link = new ReconnectingSocket(vertx, options, (RandomGenerator) () -> 0L);
        link.listeners().onClusterChange(changes::incrementAndGet);
        await(link.open());
        assertThat(await(link.call("lock.get", LOCK))).isEqualTo(LOCK); // The welcome has come before.
    }

    /** Closes the member's socket, and makes a call that the next one has to carry. */
    private Future<JsonObject> callAfterLeaving(FakeMember member) {
        member.close(1001);
        awaitUntil("it is closed", () -> !member.closes().isEmpty());
        return link.call("lock.get", LOCK);
    }

    @ParameterizedTest
    @CsvSource({"bank, true", "shop, true", "bank, false", "shop, false"})
    void anotherCluster_getsNoCall_isNamed_andTheLinkReturnsToItsOwn(String name, boolean given) {
        FakeMember stranger = member(JsonObject.of("cluster", name, "clusterId", "2"));
        FakeMember own = given ? member(OWN) : member(OWN, stranger);
        connect(
                given
                        ? ClientOptions.of(urls(own, stranger))
                        : ClientOptions.of(own.url()).discoveringMembers());
        own.refuse(503);

        Future<JsonObject> call = callAfterLeaving(own);

        awaitUntil("several rounds", () -> stranger.handshakes() >= 3);
        String where = stranger.url() + "/v1/ws leads to another cluster, " + name
                + " (id 2); this client keeps to shop (id 1)";
        assertThatThrownBy(() -> await(link.call("lock.acquire", LOCK))).hasMessageContaining(where);
        own.refuse(0);
        assertThat(await(call.recover(late -> link.call("lock.get", LOCK)))).isEqualTo(LOCK);
        assertThat(stranger.asked()).isEmpty();
        assertThat(warnings.with("another cluster")).containsExactly(where);
        assertThat(changes).hasValue(0);
    }

    @Test
    void restartWithoutState_isFollowed_althoughMostAddressesAreDead() {
        FakeMember second = member(RESTARTED);
        FakeMember first = member(OWN, second);
        FakeMember third = member(OWN);
        connect(ClientOptions.of(urls(first, second, third)));
        first.refuse(503);
        third.stop();

        assertThat(await(callAfterLeaving(first))).isEqualTo(LOCK);

        assertThat(second.asked()).hasSize(1);
        assertThat(changes).hasValue(1);
        assertThat(warnings.with("now uses the cluster shop (id 2) instead of shop (id 1)"))
                .hasSize(1);
    }

    @Test
    void member_thatJoinedAfterTheWelcome_isFamiliar_alsoWithoutDiscovery() {
        FakeMember later = member(RESTARTED);
        FakeMember first = member(OWN);
        connect(ClientOptions.of(urls(first, later)));
        assertThat(first.sockets().get(0).headers().get("Sec-WebSocket-Protocol"))
                .contains("carabiner.members");
        FakeMember.say(
                first.sockets().get(0),
                JsonObject.of("event", "members", "data", JsonObject.of("members", JsonArray.of(later.url()))));
        first.refuse(503);

        assertThat(await(callAfterLeaving(first))).isEqualTo(LOCK);
        assertThat(later.asked()).hasSize(1);
    }

    @Test
    void reusedAddress_besideASilentMember_isNotFollowed() {
        FakeMember reused = member(RESTARTED);
        FakeMember own = member(OWN, reused);
        connect(ClientOptions.of(urls(own, reused)).withSilence(Duration.ofSeconds(1)));
        Runnable heal = own.holdHandshakes();

        Future<JsonObject> call = callAfterLeaving(own);

        awaitUntil("a whole round", () -> reused.handshakes() >= 2);
        heal.run();
        assertThat(await(call.recover(late -> link.call("lock.get", LOCK)))).isEqualTo(LOCK);
        assertThat(reused.asked()).isEmpty();
    }

    @Test
    void mostAddresses_areFollowedOnlyOnceTheOwnClusterIsGone() {
        JsonObject moved = JsonObject.of("cluster", "new shop", "clusterId", "2");
        FakeMember discovered = member(OWN);
        FakeMember given = member(OWN, discovered);
        connect(ClientOptions.of(given.url()).discoveringMembers());
        belongsTo(given, moved);
        assertThat(await(callAfterLeaving(given))).isEqualTo(LOCK);

        assertThat(await(callAfterLeaving(discovered))).isEqualTo(LOCK);
        assertThat(discovered.asked()).hasSize(2);
        assertThat(changes).hasValue(0);

        discovered.stop();
        awaitUntil("the link has followed", () -> changes.get() == 1);
        assertThat(await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        assertThat(given.asked()).hasSize(2);
    }

    @Test
    void discoveredMember_thatCarriesOnAlone_isFollowed() {
        FakeMember survivor = member(RESTARTED.copy().put("formerClusterId", "1"));
        FakeMember voter = member(OWN, survivor);
        connect(ClientOptions.of(voter.url()).discoveringMembers());
        voter.refuse(503);

        assertThat(await(callAfterLeaving(voter))).isEqualTo(LOCK);
        assertThat(changes).hasValue(1);
    }

    @Test
    void changeOfACounter_thatWasSent_doesNotGoToTheNewCluster() {
        FakeMember member = member(OWN);
        connect(ClientOptions.of(member.url()));
        member.answer((socket, request) -> {});
        Future<JsonObject> change = link.call("counter.add", JsonObject.of("counter", "c", "delta", 1));
        awaitUntil("it has arrived", () -> !member.asked("counter.add").isEmpty());
        member.echo();
        belongsTo(member, RESTARTED);

        assertThat(await(callAfterLeaving(member))).isEqualTo(LOCK);

        assertThatThrownBy(() -> await(change)).hasMessageContaining("may or may not");
        assertThat(member.asked("counter.add")).hasSize(1);
    }

    @Test
    void members_whoseWelcomesAreAllSlow_areReached_althoughCallsKeepRestartingTheRound() {
        FakeMember first = member(OWN);
        FakeMember second = member(OWN);
        connect(ClientOptions.of(urls(first, second)));
        for (FakeMember starved : List.of(first, second)) {
            starved.answer((socket, request) -> FakeMember.succeed(socket, request, LOCK));
            starved.greet(socket -> vertx.setTimer(
                    3_500, due -> FakeMember.say(socket, JsonObject.of("event", "welcome", "data", OWN))));
        }
        vertx.setPeriodic(20, due -> link.call("lock.renew", LOCK).onFailure(late -> {}));

        first.close(1001);

        awaitUntil("the first socket is closed", () -> !first.closes().isEmpty());
        assertThat(await(link.call("lock.get", LOCK).recover(late -> link.call("lock.get", LOCK))))
                .isEqualTo(LOCK);
    }

    @Test
    void joiningMember_getsNoCall_andIsSoonLeftForTheNext() {
        FakeMember first = member(OWN);
        FakeMember joining = new FakeMember(vertx);
        FakeMember third = member(OWN);
        connect(ClientOptions.of(urls(first, joining, third)).withSilence(Duration.ofMinutes(1)));

        assertThat(await(callAfterLeaving(first))).isEqualTo(LOCK);

        assertThat(joining.handshakes()).isEqualTo(1);
        assertThat(joining.asked()).isEmpty();
    }
}
