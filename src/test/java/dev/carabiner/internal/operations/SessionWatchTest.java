package dev.carabiner.internal.operations;

import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.protocol.WatchArgs;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests what a session at {@code m2} sees of a lock that {@code m1} owns: the state, and then
 * the events.
 */
final class SessionWatchTest {
    private static final Topic LOCK = new Topic.Lock(LockTestCluster.LOCK);
    private static final LockReads.Reader READER = new LockReads.Reader(
            "connection", "context", Principal.ANYBODY, json -> Future.succeededFuture(json.get()));

    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final Client client = new Client(cluster);
    private final SessionWatch session = client.session;
    private final List<String> story = client.story;

    /** A session, and what it is told, in order. */
    private static final class Client {
        private final List<String> story = new ArrayList<>();
        private final SessionWatch session;

        private Client(LockTestCluster cluster) {
            LockMember here = cluster.member("m2");

            this.session = new SessionWatch(
                    here.watches(),
                    new LockReads(here, new LockOperations(here, new ManualRing())),
                    here.timers(),
                    () -> Principal.ANYBODY,
                    (event, data) -> story.add(data.getString("cause") + " " + data.getString("leaseId")));
        }

        private Future<JsonObject> start(Topic... topics) {
            return session.start(of(topics), READER).onSuccess(result -> story.add("watching"));
        }
    }

    private static WatchArgs of(Topic... topics) {
        return new WatchArgs(List.of(topics));
    }

    private Future<JsonObject> start(Topic... topics) {
        return client.start(topics);
    }

    @Test
    void start_answersTheStateOfEachTopic_thenTellsWhatChanges() {
        cluster.hold("m1", "a");
        JsonObject result = cluster.now(start(new Topic.Members(), new Topic.Ring(), LOCK, new Topic.Locks("")));
        assertThat(result.getJsonArray("watching")).containsExactly("members", "ring", "lock:L", "locks:");
        JsonObject state = result.getJsonObject("state");
        assertThat(state.getJsonObject("members").getLong("version")).isEqualTo(1);
        assertThat(state.getJsonObject("members").getJsonArray("members")).hasSize(2);
        assertThat(state.getJsonObject("ring").getLong("version")).isEqualTo(1);
        assertThat(state.getJsonObject("lock:L").getString("state")).isEqualTo("held");
        assertThat(state.getJsonObject("locks:")
                        .getJsonArray("locks")
                        .getJsonObject(0)
                        .getString("lock"))
                .isEqualTo("L");
        assertThat(state.getJsonObject("locks:").containsKey("next")).isFalse();
        cluster.now(cluster.release("m1", "a"));
        assertThat(story).containsExactly("watching", "released a");
    }

    @Test
    void change_whileTheStateIsRead_isToldAfterIt() {
        cluster.hold("m1", "a");
        // The owner knows of the watch, but reading the state takes a second attempt.
        int[] lost = {0};
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands ask
                && ask.items().stream().anyMatch(item -> item.command() instanceof LockCommand.Get)
                && lost[0]++ == 0);
        Future<JsonObject> watching = start(LOCK);
        cluster.time.passMillis(10);
        cluster.now(cluster.release("m1", "a"));
        assertThat(watching.isComplete()).isFalse();
        assertThat(story).isEmpty();
        cluster.time.passMillis(1_200);
        assertThat(watching.result()
                        .getJsonObject("state")
                        .getJsonObject("lock:L")
                        .getString("state"))
                .isEqualTo("free");
        assertThat(story).containsExactly("watching", "released a");
    }

    @Test
    void change_atAnyMomentOfTheStart_isInTheStateOrToldAfterIt() {
        for (int millis = 0; millis <= 8; millis++) {
            LockTestCluster other = LockTestCluster.served("m2");
            Client test = new Client(other);
            other.hold("m1", "a");
            Future<JsonObject> watching = test.start(LOCK);
            other.time.passMillis(millis);
            Future<?> released = other.release("m1", "a");
            other.time.passMillis(100);
            assertThat(released.succeeded()).isTrue();
            String state = watching.result()
                    .getJsonObject("state")
                    .getJsonObject("lock:L")
                    .getString("state");
            assertThat(state.equals("free") || test.story.equals(List.of("watching", "released a")))
                    .as("after %s ms: %s, %s", millis, state, test.story)
                    .isTrue();
        }
    }

    @Test
    void start_thatCannotRead_failsAndWatchesNoMoreThanBefore() {
        cluster.now(start(new Topic.Members()));
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<JsonObject> failed = start(new Topic.Members(), LOCK);
        cluster.time.passMillis(2_000);
        assertThat(code(failed)).isEqualTo(ErrorCode.UNAVAILABLE);
        cluster.loseNothing();
        assertThat(session.stop(of(LOCK)).getJsonArray("watching")).containsExactly("members");
        assertThat(cluster.member("m2").watches().topics()).isEqualTo(1);
    }

    @Test
    void start_thatFails_leavesWhatAnotherCallHasAskedForSince() {
        int[] lost = {0};
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies && lost[0]++ < 2);
        Future<JsonObject> failed = session.start(of(LOCK), READER);
        cluster.time.passMillis(1_750);
        assertThat(failed.isComplete()).isFalse();
        cluster.lose((to, message) -> true);
        Future<JsonObject> second = session.start(of(LOCK), READER);
        cluster.time.passMillis(60);
        assertThat(failed.failed()).isTrue();
        assertThat(cluster.member("m2").watches().topics()).isEqualTo(1);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(second.result().getJsonArray("watching")).containsExactly("lock:L");
    }

    @Test
    void start_beyondAHundredTopics_isTooMany() {
        Topic[] hundred = IntStream.range(0, 99)
                .mapToObj(i -> new Topic.Lock(new LockName("n" + i)))
                .toArray(Topic[]::new);
        cluster.now(start(hundred));
        Future<JsonObject> refused = start(new Topic.Members(), new Topic.Ring());
        assertThat(code(refused)).isEqualTo(ErrorCode.TOO_MANY);
        assertThat(refused.cause()).hasMessageContaining("101").hasMessageContaining("at most 100");
        assertThat(cluster.now(start(new Topic.Members(), hundred[0])).getJsonArray("watching"))
                .hasSize(100);
    }

    @Test
    void stop_endsTheEvents() {
        cluster.now(start(LOCK, new Topic.Locks("L")));
        assertThat(session.stop(of(LOCK)).getJsonArray("watching")).containsExactly("locks:L");
        cluster.hold("m1", "a");
        assertThat(session.stop(of(new Topic.Locks("L"))).getJsonArray("watching"))
                .isEmpty();
        cluster.now(cluster.release("m1", "a"));
        assertThat(story).containsExactly("watching", "granted a");
    }

    @Test
    void end_endsEverything_alsoAStartUnderWay() {
        cluster.now(start(LOCK));
        Future<JsonObject> underWay = start(new Topic.Locks(""));
        session.end();
        cluster.hold("m1", "a");
        assertThat(story).containsExactly("watching");
        assertThat(code(underWay)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(code(start(LOCK))).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.member("m2").watches().topics()).isZero();
    }

    @Test
    void start_whileStatesAreRead_keepsNoMoreThanItsBound() {
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<JsonObject> reading = start(LOCK);
        for (int i = 0; i < SessionWatch.BUFFER_LIMIT + 10; i++) {
            session.onEvent(
                    "lock.changed", new JsonObject().put("cause", "granted").put("leaseId", "" + i));
        }
        cluster.time.passMillis(2_000);
        assertThat(reading.failed()).isTrue();
        assertThat(story).hasSize(SessionWatch.BUFFER_LIMIT);
        assertThat(story.get(0)).isEqualTo("granted 0");
    }

    @Test
    void change_whileAWatchedLockIsRead_isToldAfterTheResponse_andWaitsForNoLaterRead() {
        cluster.hold("m1", "a");
        cluster.now(start(LOCK));
        cluster.lose((to, message) -> to.equals("m2") && message instanceof MemberMessage.Replies);
        session.get(LockTestCluster.LOCK, READER).onSuccess(lock -> story.add(lock.getString("state")));
        cluster.time.passMillis(10);
        MemberMessage olderState = cluster.sent.get(cluster.sent.size() - 1);
        cluster.now(cluster.release("m1", "a"));
        Future<JsonObject> later = session.get(LockTestCluster.LOCK, READER);

        cluster.replay("m2", olderState);
        cluster.time.passMillis(10);

        assertThat(later.isComplete()).isFalse();
        assertThat(story).containsExactly("watching", "held", "released a");
    }
}
