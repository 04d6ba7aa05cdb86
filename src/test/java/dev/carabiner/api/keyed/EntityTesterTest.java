package dev.carabiner.api.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.carabiner.EntityContext;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityRefusal;
import dev.carabiner.EntityTester;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException;
import dev.carabiner.TypedEntity;
import dev.carabiner.api.keyed.Counter.Add;
import dev.carabiner.api.keyed.Counter.Later;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the life of typed entities, and with it the tester. */
final class EntityTesterTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final EntityType<String, Void> PLAIN = EntityType.of("plain", String.class, Void.class);

    private final List<String> story = new ArrayList<>();
    private final EntityTester<Counter.Command, String> counters = EntityTester.of(
            Counter.type("counters").openToClients(Counter.Open.class), context -> Counter.load(context, story));

    private String reply(Counter.Command command) {
        return counters.request("a", command).result();
    }

    private static void assertFails(Future<?> request, int code, String text) {
        assertThat(request.cause())
                .hasFieldOrPropertyWithValue("failureCode", code)
                .hasMessageContaining(text);
    }

    private static EntityTester<String, Void> plain(Function<EntityContext, TypedEntity<String, Void>> factory) {
        return EntityTester.of(PLAIN, context -> Future.succeededFuture(factory.apply(context)));
    }

    @Test
    void refusal_keepsTheInstance_andAnyOtherFailureEndsIt() {
        assertThat(reply(new Add(10))).isEqualTo("10");
        assertFails(counters.request("a", new Counter.Refuse()), 409, "not today");
        assertThat(reply(new Add(1))).isEqualTo("11");

        assertFails(counters.request("a", new Counter.Throw()), 500, "IllegalStateException");

        assertThat(reply(new Add(1))).isEqualTo("1");
        assertThat(story).containsExactly("load a", "sum 10", "sum 11", "close", "load a", "sum 1");
    }

    @Test
    void load_thatFailsOrRefuses_tellsTheSender() {
        assertFails(counters.request("unknown", new Add(1)), 409, "no such counter");
        assertFails(counters.request("broken", new Add(1)), 503, "did not load");
    }

    @Test
    void end_closesAfterTheStep_andWaitingMessagesGoToANewInstance() {
        Promise<Void> slow = Promise.promise();
        EntityTester<String, Void> tester = plain(context -> {
            story.add("load");
            return message -> {
                story.add(message);
                context.end();
                return slow.future();
            };
        });
        Future<?> both = Future.all(tester.request("a", "first"), tester.request("a", "second"));

        slow.complete();

        assertThat(both.succeeded()).isTrue();
        assertThat(story).containsExactly("load", "first", "load", "second");
    }

    @Test
    void end_duringTheLoad_stillLetsOneMessageIn() {
        EntityTester<String, Void> tester = plain(context -> {
            context.end();
            return message -> Future.succeededFuture();
        });

        assertThat(tester.request("a", "only").succeeded()).isTrue();
    }

    @Test
    void timer_thatIsDueDuringAHandler_waitsForItsTurn() {
        Promise<Void> slow = Promise.promise();
        EntityTester<String, Void> tester = plain(context -> message -> {
            context.after(SECOND, () -> Future.succeededFuture(story.add("timer")));
            context.after(SECOND, () -> Future.succeededFuture(story.add("cancelled")))
                    .cancel();
            return slow.future();
        });
        var _ = tester.request("a", "slow");

        tester.advance(Duration.ofSeconds(5));
        assertThat(story).isEmpty();
        slow.complete();

        assertThat(story).containsExactly("timer");
    }

    @Test
    void timers_runInTheOrderOfTheirTimes_andEndWithTheInstance() {
        List.of(new Later(3, new Add(100)), new Later(2, new Counter.Throw()), new Later(1, new Add(1)))
                .forEach(later -> assertThat(reply(later)).isEqualTo("0"));

        counters.advance(Duration.ofSeconds(10));

        assertThat(story).containsExactly("load a", "sum 1", "close");
    }

    @Test
    void timer_thatRepeats_doesNotKeepAnIdleInstanceAlive() {
        EntityTester<String, Void> tester = plain(context -> message -> tick(context));
        var _ = tester.request("a", "begin");

        tester.advance(Duration.ofHours(1));

        assertThat(story).hasSizeBetween(119, 121);
    }

    @Test
    void timer_thatIsAlwaysDueAgain_doesNotKeepAnIdleInstanceAlive() {
        Deque<Promise<Void>> running = new ArrayDeque<>();
        EntityTester<String, Void> tester = plain(context -> message -> {
            context.after(SECOND, () -> slowTick(context, running));
            return Future.succeededFuture();
        });
        var _ = tester.request("a", "begin");

        tester.advance(Duration.ofSeconds(3));
        for (int ticks = 0; ticks < 100 && !running.isEmpty(); ticks++) {
            tester.advance(Duration.ofSeconds(2));
            running.remove().complete();
        }

        assertThat(running).isEmpty();
    }

    private static Future<Void> slowTick(EntityContext context, Deque<Promise<Void>> running) {
        context.after(SECOND, () -> slowTick(context, running));
        return Future.future(running::add);
    }

    @Test
    void timer_thatFailsBeforeAnyMessage_endsTheInstance() {
        Promise<Void> slowLoad = Promise.promise();
        EntityTester<String, Void> tester = EntityTester.of(PLAIN, context -> {
            story.add("load");
            if (!slowLoad.future().isComplete()) {
                context.after(SECOND, () -> Future.failedFuture("broken"));
            }
            TypedEntity<String, Void> entity =
                    message -> Future.succeededFuture(story.add(message)).mapEmpty();
            return slowLoad.future().map(entity);
        });
        Future<?> expired = tester.request("a", "first");
        tester.advance(Duration.ofSeconds(35));
        var _ = tester.request("a", "second");

        slowLoad.complete();

        assertFails(expired, 408, "time");
        assertThat(story).containsExactly("load", "load", "second");
    }

    @Test
    void handler_thatHangs_timesOut() {
        EntityTester<String, Void> tester =
                plain(context -> message -> Promise.<Void>promise().future());
        Future<?> reply = tester.request("a", "hang");

        tester.advance(Duration.ofSeconds(30));

        assertFails(reply, 408, "did not reply");
    }

    private Future<Void> tick(EntityContext context) {
        story.add("tick");
        context.after(SECOND, () -> tick(context));
        return Future.succeededFuture();
    }

    @Test
    void timers_beyondTheLimit_areRefused() {
        EntityTester<String, Void> tester = plain(context -> message -> {
            IntStream.rangeClosed(0, 1_000).forEach(i -> context.after(SECOND, Future::succeededFuture));
            return Future.succeededFuture();
        });

        assertFails(tester.request("a", "many"), 500, "timers: 1001 (expected: at most 1000");
    }

    @Test
    void move_closesAllAndRaisesTheToken() {
        assertThat(reply(new Later(1, new Add(1)))).isEqualTo("0");

        counters.move();
        counters.advance(Duration.ofSeconds(2));

        assertThat(reply(new Counter.WhoAmI())).isEqualTo("member, token 2");
        assertThat(story).containsExactly("load a", "close", "load a");
    }

    @Test
    void client_isKnownByItsSubject_andSendsOnlyOpenMessages() {
        assertFails(counters.requestAs("eve", "a", new Counter.End()), 400, "message.type: \"End\"");
        assertThat(story).isEmpty();

        assertThat(counters.requestAs("eve", "a", new Counter.WhoAmI()).result())
                .isEqualTo("client eve, token 1");
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        plain(context -> message -> Future.succeededFuture()).requestAs("eve", "a", ""));
    }

    @Test
    void type_withABadNameOrComponent_isRefused() {
        record Loose(Object anything) {}

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EntityType.of("loose", Loose.class, Void.class))
                .withMessageStartingWith("Loose.anything: java.lang.Object (expected: ");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Counter.type("a/b").openToClients(Counter.Open.class))
                .withMessageStartingWith("name: a/b");
    }

    @Test
    void refusal_inAWrapper_staysARefusal() {
        EntityTester<String, Void> tester = plain(context -> {
            story.add("load " + context.isHeld());
            return message -> Future.failedFuture(new CompletionException(new EntityRefusal("no")));
        });

        assertFails(tester.request("a", ""), 409, "no");
        assertThat(tester.request("a", "").cause())
                .hasFieldOrPropertyWithValue("refusal", true)
                .hasFieldOrPropertyWithValue("retryable", false);
        assertThat(story).containsExactly("load true");
    }

    @Test
    void options_applyToIdleTimeAndMailboxes_andAHungHandlerTimesOthersOut() {
        EntityTester<String, Void> tester = EntityTester.of(
                PLAIN,
                EntityOptions.defaults().withIdleTime(Duration.ofHours(1)).withMaxWaiting(10),
                context -> {
                    context.after(Duration.ofMinutes(15), () -> Future.succeededFuture(story.add(context.key())));
                    return Future.succeededFuture(message -> message.isEmpty()
                            ? Future.succeededFuture()
                            : Promise.<Void>promise().future());
                });
        List<Future<Void>> hung =
                Stream.generate(() -> tester.request("a", "hang")).limit(20).toList();
        assertThat(hung.get(19).cause()).hasFieldOrPropertyWithValue("retryable", true);
        assertThat(tester.request("b", "").succeeded()).isTrue();

        tester.advance(Duration.ofMinutes(16));

        assertThat(hung.get(1).cause()).hasFieldOrPropertyWithValue("reason", KeyedException.Reason.TIMEOUT);
        assertThat(story).containsExactly("b");
    }
}
