package dev.carabiner.internal.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.RingView;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests keyed messages between pretended members in one Vert.x. The test decides which ring each
 * member sees, and when, and what happens to their connections.
 */
@ExtendWith(VertxExtension.class)
final class KeyedMessagingIT {
    private static final DeliveryOptions DEFAULTS = PretendedMember.DEFAULTS;
    private Vertx vertx;
    private PretendedNetwork network;
    private PretendedMember a;
    private PretendedMember b;
    private PretendedMember c;

    @BeforeEach
    void open(Vertx unclustered) {
        vertx = unclustered;
        network = new PretendedNetwork(vertx);
        a = new PretendedMember(vertx, "a", network);
        b = new PretendedMember(vertx, "b", network);
        c = new PretendedMember(vertx, "c", network);
    }

    /** Moves the keys from a to b; only c has not learned of it. */
    private void moveToBUnheardOfByC() {
        a.sees(2, "b", "a", "c");
        b.sees(2, "b", "a", "c");
        c.sees(1, "a", "b", "c");
    }

    private static void assertRefused(Future<?> future, long ringVersion) {
        PretendedMember.awaitUntil(future::isComplete);
        assertThat(future.cause()).isInstanceOfSatisfying(OperationFailure.class, failure -> {
            assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(failure.details().getLong("ringVersion")).isEqualTo(ringVersion);
        });
    }

    @Test
    void request_bySenderWithAnOlderRing_isPassedOnOnce() throws Exception {
        var seatA = a.listen(true);
        var registrationB = b.listen(true);
        moveToBUnheardOfByC();

        assertThat(PretendedMember.get(c.ask("1"))).isEqualTo("b 1");
        assertThat(a.got()).isEmpty();
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void request_betweenConsumersOnWorkers_isPassedOnInOrder() throws Exception {
        List<KeyedMessaging.ConsumerRegistration> registrations = List.of(a.listenBlocking(), b.listenBlocking());
        moveToBUnheardOfByC();
        List<Future<Object>> asked = new ArrayList<>();
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            asked.add(c.ask(Integer.toString(i)));
            sent.add(i + " on a worker: true");
        }

        for (int i = 0; i < asked.size(); i++) {
            assertThat(PretendedMember.get(asked.get(i))).isEqualTo("b " + i);
        }
        assertThat(b.got()).containsExactlyElementsOf(sent);
        assertThat(a.got()).isEmpty();
        for (KeyedMessaging.ConsumerRegistration subscription : registrations) {
            assertThat(PretendedMember.get(subscription.unregister())).isNull();
        }
        assertRefused(c.ask("late"), 2);
    }

    @Test
    void request_onWhichTwoMembersDisagree_isRefusedByTheSecondWithItsRingVersion() throws Exception {
        var seatA = a.listen(true);
        var registrationB = b.listen(true);
        a.sees(2, "b", "a", "c");
        b.sees(1, "a", "b", "c");
        c.sees(1, "a", "b", "c");

        Future<Object> asked = c.ask("1");
        assertRefused(asked, 1);
        assertThat(asked.cause()).hasMessageStartingWith("key: key ").hasMessageContaining("(ring version 1)");
        assertThat(a.got()).isEmpty();
        assertThat(b.got()).isEmpty();
        assertThat(b.ring().hinted()).isEqualTo(2);
        b.sees(2, "b", "a", "c");
        assertThat(PretendedMember.get(c.ask("2"))).isEqualTo("b 2");
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void body_ofAnyTypeAndWithHeaders_isPassedOnAndBack() throws Exception {
        var seatA = a.listen(true);
        KeyedMessaging.ConsumerRegistration registrationB = b.messaging()
                .consumer(
                        "address",
                        delivery ->
                                delivery.reply(delivery.body(), new DeliveryOptions().setHeaders(delivery.headers())));
        moveToBUnheardOfByC();

        for (Object body : List.of("text", 7, 1.5, new byte[] {1}, new JsonObject().put("a", 1), BigDecimal.ONE)) {
            DeliveryOptions options = new DeliveryOptions().addHeader("trace", "7");
            Message<Object> reply = PretendedMember.get(
                    c.messaging().request("address", "key", body, options, UnaryOperator.identity()));
            assertThat(reply.body()).isEqualTo(body);
            assertThat(reply.headers().get("trace")).isEqualTo("7");
        }
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void connectionThatCloses_endsAtOnceWhatIsUnderWayOnItAndNothingElse() throws Exception {
        var seatA = a.listen(false);
        List.of(a, b, c).forEach(member -> member.sees(1, "a", "b", "c"));
        Future<Object> lost = c.ask("1");
        Future<Object> ofAnother = b.ask("2");
        Future<Object> local = a.ask("3");
        PretendedMember.awaitUntil(() -> a.got().size() == 3);

        network.closeConnection("a", "c");
        PretendedMember.awaitUntil(lost::isComplete);
        assertThat(lost.cause()).isInstanceOfSatisfying(OperationFailure.class, failure -> {
            assertThat(failure.code()).isEqualTo(ErrorCode.TIMEOUT);
            assertThat(failure).hasMessageContaining("the connection to member a has closed");
        });
        // The handler answers in vain, and the next message goes over the next connection.
        a.answer("1");
        Future<Object> next = c.ask("4");
        a.answer("4");
        assertThat(PretendedMember.get(next)).isEqualTo("a 4");
        a.answer("2");
        a.answer("3");
        assertThat(PretendedMember.get(ofAnother)).isEqualTo("a 2");
        assertThat(PretendedMember.get(local)).isEqualTo("a 3");
        assertThat(a.got()).hasSize(4).endsWith("4");
        assertThat(seatA.ready().succeeded()).isTrue();
    }

    @Test
    void request_toAMemberThatCannotBeReached_isRefused() {
        c.sees(1, "nowhere", "c");

        Future<Object> asked = c.ask("1");
        assertRefused(asked, 1);
        assertThat(asked.cause()).hasMessageContaining("member nowhere: it cannot be reached");
    }

    @Test
    void queue_thatIsFull_refusesMessagesByName() throws Exception {
        var seatA = a.listen(true);
        List.of(a, c).forEach(member -> member.sees(1, "a", "c"));
        network.end("c").full(true);
        Future<Object> refused = c.ask("1");
        assertRefused(refused, 1);
        assertThat(refused.cause()).hasMessageContaining("member a: too much waits");

        network.end("c").full(false);
        assertThat(PretendedMember.get(c.ask("2"))).isEqualTo("a 2");
        assertThat(a.got()).containsExactly("2");
        assertThat(seatA.ready().succeeded()).isTrue();
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void consumer_getsItsMessagesOnItsOwnContextNeverInsideASender() throws Exception {
        ContextInternal own = ((VertxInternal) vertx).createEventLoopContext();
        Promise<KeyedMessaging.ConsumerRegistration> registration = Promise.promise();
        AtomicBoolean sending = new AtomicBoolean();
        own.runOnContext(now -> registration.complete(a.messaging().consumer("address", delivery -> {
            ContextInternal here = ((VertxInternal) vertx).getContext();
            delivery.reply(here.unwrap() == own && here.inThread() && !sending.get(), new DeliveryOptions());
        })));
        assertThat(PretendedMember.get(
                        PretendedMember.get(registration.future()).ready()))
                .isNull();
        List.of(a, c).forEach(member -> member.sees(1, "a", "c"));

        assertThat(PretendedMember.get(c.ask("from another member"))).isEqualTo(true);
        assertThat(PretendedMember.get(a.ask("from the same member"))).isEqualTo(true);
        Promise<Message<Object>> fromItself = Promise.promise();
        own.runOnContext(now -> {
            sending.set(true);
            a.messaging()
                    .request("address", "key", "from the same context", DEFAULTS, UnaryOperator.identity())
                    .onComplete(fromItself);
            sending.set(false);
        });
        assertThat(PretendedMember.get(fromItself.future()).body()).isEqualTo(true);
    }

    @Test
    void request_thatIsFasterThanTheRing_waitsUntilItsReceiverHasReadIt() throws Exception {
        var seatA = a.listen(true);
        var registrationB = b.listen(true);
        a.sees(2, "b", "a", "c");
        b.sees(1, "a", "b", "c");
        c.sees(1, "a", "b", "c");
        Promise<RingView> read = Promise.promise();
        b.ring().willRead(read.future());
        Future<Object> first = c.ask("1");
        PretendedMember.awaitUntil(() -> b.ring().hasRead());
        Future<Object> second = c.ask("2");
        read.complete(ManualRing.viewOf(2, List.of("b"), List.of("a", "c")));

        assertThat(PretendedMember.get(first)).isEqualTo("b 1");
        assertThat(PretendedMember.get(second)).isEqualTo("b 2");
        assertThat(b.got()).containsExactly("1", "2");
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void request_passedOnToAMemberWithoutConsumer_isRefused() throws Exception {
        var subscription = a.listen(true);
        moveToBUnheardOfByC();

        assertRefused(c.ask("1"), 2);
        assertThat(PretendedMember.get(subscription.unregister())).isNull();
    }

    @Test
    void request_afterUnregister_isRefusedByTheOwner() throws Exception {
        var subscription = a.listen(true);
        a.sees(3, "a", "c");
        c.sees(3, "a", "c");
        assertThat(PretendedMember.get(c.ask("1"))).isEqualTo("a 1");
        assertThat(PretendedMember.get(subscription.unregister())).isNull();
        assertThat(PretendedMember.get(subscription.unregister())).isNull();

        assertRefused(c.ask("2"), 3);
        var again = a.listen(true);
        assertThat(PretendedMember.get(c.ask("3"))).isEqualTo("a 3");
        assertThat(again.ready().succeeded()).isTrue();
    }

    @Test
    void request_toAMemberThatIsGone_isUnknownAtOnce() throws Exception {
        var subscription = a.listen(false);
        c.sees(1, "a", "c");
        a.sees(1, "a", "c");
        Future<Object> asked = c.ask("1");
        PretendedMember.awaitUntil(() -> a.got().size() == 1);
        c.sees(2, "c");

        PretendedMember.awaitUntil(asked::isComplete);
        assertThat(asked.cause())
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.TIMEOUT));
        assertThat(PretendedMember.get(subscription.unregister())).isNull();
    }

    @Test
    void request_thatWasPassedOnToAMemberThatIsGone_isUnknownAtOnceToo() throws Exception {
        var seatA = a.listen(true);
        var registrationB = b.listen(false);
        moveToBUnheardOfByC();
        Future<Object> asked = c.ask("1");
        PretendedMember.awaitUntil(() -> b.got().size() == 1);
        a.sees(3, "a", "c");

        PretendedMember.awaitUntil(asked::isComplete);
        assertThat(asked.cause())
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.TIMEOUT));
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void messages_afterTheSenderSawANewOwner_waitForThoseAtTheFormerOne() throws Exception {
        var seatA = a.listen(false);
        var registrationB = b.listen(true);
        List.of(a, b, c).forEach(member -> member.sees(1, "a", "b", "c"));
        Future<Object> first = c.ask("1");
        PretendedMember.awaitUntil(() -> a.got().size() == 1);
        List.of(a, b, c).forEach(member -> member.sees(2, "b", "a", "c"));
        Future<Object> second = c.ask("2");
        Future<Object> third = c.ask("3");
        // Another sender has no reason to wait, and its answer shows that the connection works.
        assertThat(PretendedMember.get(b.ask("other"))).isEqualTo("b other");
        assertThat(second.isComplete()).isFalse();
        a.answer("1");

        assertThat(PretendedMember.get(first)).isEqualTo("a 1");
        assertThat(PretendedMember.get(second)).isEqualTo("b 2");
        assertThat(PretendedMember.get(third)).isEqualTo("b 3");
        assertThat(b.got()).containsExactly("other", "2", "3");
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void messages_thatReachAnOwnerForTheSecondTime_followThoseThatItPassedOn() throws Exception {
        var seatA = a.listen(true);
        var registrationB = b.listen(false);
        b.sees(2, "b", "a", "c");
        c.sees(1, "a", "b", "c");
        a.sees(2, "b", "a", "c");
        Future<Object> first = c.ask("1");
        PretendedMember.awaitUntil(() -> b.got().size() == 1);
        a.sees(3, "a", "b", "c");
        Future<Object> second = c.ask("2");
        // This request came after the second one, but no message of its own key is in flight.
        assertThat(PretendedMember.get(c.ask("another key", "x"))).isEqualTo("a x");
        assertThat(a.got()).containsExactly("x");
        b.answer("1");

        assertThat(PretendedMember.get(first)).isEqualTo("b 1");
        assertThat(PretendedMember.get(second)).isEqualTo("a 2");
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void send_isDoneOnceHandledAndFailsWithTheHandler() throws Exception {
        KeyedMessaging.ConsumerRegistration subscription = a.messaging().consumer("address", delivery -> {
            if ("bad".equals(delivery.body())) {
                throw new IllegalStateException("as told");
            }
            a.got().add(String.valueOf(delivery.body()));
        });
        assertThat(PretendedMember.get(subscription.ready())).isNull();
        a.sees(1, "a", "c");
        c.sees(1, "a", "c");

        assertThat(PretendedMember.get(
                        c.messaging().send("address", "key", "good", DEFAULTS, UnaryOperator.identity())))
                .isNull();
        assertThat(a.got()).containsExactly("good");
        Future<Void> bad = c.messaging().send("address", "key", "bad", DEFAULTS, UnaryOperator.identity());
        PretendedMember.awaitUntil(bad::isComplete);
        assertThat(bad.cause()).hasMessageContaining("as told");
    }

    @Test
    void messages_ofAThreadThatIsNoContext_keepTheirOrder() throws Exception {
        var subscription = a.listen(true);
        a.sees(1, "a", "c");
        c.sees(1, "a", "c");
        List<Future<Message<Object>>> asked = new ArrayList<>();
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            sent.add(Integer.toString(i));
            asked.add(c.messaging().request("address", "key", Integer.toString(i), DEFAULTS, UnaryOperator.identity()));
        }
        assertThat(PretendedMember.get(Future.all(asked)).succeeded()).isTrue();

        assertThat(a.got()).containsExactlyElementsOf(sent);
        assertThat(PretendedMember.get(subscription.unregister())).isNull();
    }

    @Test
    void messages_ofAThreadThatIsNoContext_waitForThoseAtTheFormerOwner() throws Exception {
        var seatA = a.listen(false);
        var registrationB = b.listen(true);
        List.of(a, b, c).forEach(member -> member.sees(1, "a", "b", "c"));
        Future<Message<Object>> first =
                c.messaging().request("address", "key", "1", DEFAULTS, UnaryOperator.identity());
        PretendedMember.awaitUntil(() -> a.got().size() == 1);
        List.of(a, b, c).forEach(member -> member.sees(2, "b", "a", "c"));
        Future<Message<Object>> second =
                c.messaging().request("address", "key", "2", DEFAULTS, UnaryOperator.identity());
        // This request was sent after the second one, but no message of its own key is in flight.
        Future<Message<Object>> other =
                c.messaging().request("address", "another key", "x", DEFAULTS, UnaryOperator.identity());
        assertThat(PretendedMember.get(other).body()).isEqualTo("b x");
        assertThat(b.got()).containsExactly("x");
        a.answer("1");

        assertThat(PretendedMember.get(first).body()).isEqualTo("a 1");
        assertThat(PretendedMember.get(second).body()).isEqualTo("b 2");
        assertThat(List.of(seatA, registrationB)).hasSize(2);
    }

    @Test
    void fail_withACodeByWhichMembersRefuse_throws() throws Exception {
        KeyedMessaging.ConsumerRegistration subscription = a.messaging()
                .consumer(
                        "address",
                        delivery -> delivery.fail(Integer.parseInt(String.valueOf(delivery.body())), "as if refused"));
        assertThat(PretendedMember.get(subscription.ready())).isNull();
        a.sees(1, "a", "c");
        c.sees(1, "a", "c");

        for (int code : List.of(-503, -408)) {
            Future<Void> sent =
                    c.messaging().send("address", "key", Integer.toString(code), DEFAULTS, UnaryOperator.identity());
            PretendedMember.awaitUntil(sent::isComplete);
            assertThat(sent.cause())
                    .hasMessageContaining("failureCode: " + code)
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            thrown -> assertThat(thrown.failureCode()).isEqualTo(500));
        }
    }
}
