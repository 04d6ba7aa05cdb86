package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.Member;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Sends a query to all members, including this one, and collects the timely responses. */
public final class Surveys {
    private static final int FIRST_FORMAT = 5;
    private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(1_500);
    /** Per topic, because responses can be large, and are built on the loop that renews leases. */
    private static final int OPEN_LIMIT = 4;

    private final LockPorts ports;
    private final SharedRing ring;
    private final BiConsumer<String, MemberMessage> send;
    private final Map<String, UnaryOperator<JsonObject>> topics = new HashMap<>();
    private final Map<Long, Open> open = new HashMap<>();
    private long lastNumber;

    /** @param silent the names of the members that did not respond */
    record Answers(Map<Member, JsonObject> byMember, List<String> silent) {
        /** Returns the objects in the array {@code field} of every response. */
        Stream<JsonObject> each(String field) {
            return byMember.values().stream().flatMap(answer -> objects(answer, field));
        }
    }

    private record Open(
            String topic, Map<String, Member> awaited, Map<Member, JsonObject> answers, Promise<Void> done) {}

    public Surveys(LockPorts ports, SharedRing ring, BiConsumer<String, MemberMessage> send) {
        this.ports = ports;
        this.ring = ring;
        this.send = send;
    }

    static Stream<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    void answer(String topic, UnaryOperator<JsonObject> answer) {
        topics.put(topic, answer);
    }

    Future<Answers> askAll(String topic, JsonObject question) {
        RingView view = ring.view();
        if (view.format() < FIRST_FORMAT) {
            return Future.failedFuture(LockFailures.needsFormat(topic, FIRST_FORMAT, view.format()));
        }
        if (open.values().stream().filter(other -> other.topic().equals(topic)).count() >= OPEN_LIMIT) {
            return Future.failedFuture(
                    LockFailures.saturated(topic + ": " + OPEN_LIMIT + " in flight at this member (expected: fewer)"));
        }
        long number = ++lastNumber;
        Open asked = new Open(topic, new LinkedHashMap<>(), new LinkedHashMap<>(), Promise.promise());
        open.put(number, asked);
        MemberMessage message =
                new MemberMessage.Survey(view.version(), ports.memberId(), number, topic, question.encode());
        for (Member member : view.members()) {
            asked.awaited().put(member.id(), member);
            send.accept(member.id(), message);
        }
        Timers.Timer late = ports.timers().after(ANSWER_TIMEOUT, asked.done()::tryComplete);
        return asked.done().future().map(done -> {
            late.cancel();
            open.remove(number);
            return new Answers(
                    asked.answers(),
                    asked.awaited().values().stream().map(Member::name).toList());
        });
    }

    public void heard(MemberMessage.Survey message) {
        UnaryOperator<JsonObject> topic = topics.get(message.topic());
        Open asked = message.topic().isEmpty() ? open.get(message.number()) : null;
        if (topic != null) {
            String answer = topic.apply(new JsonObject(message.json())).encode();
            send.accept(
                    message.sender(),
                    new MemberMessage.Survey(ring.view().version(), ports.memberId(), message.number(), "", answer));
        } else if (asked != null) {
            Optional.ofNullable(asked.awaited().remove(message.sender()))
                    .ifPresent(member -> asked.answers().put(member, new JsonObject(message.json())));
            if (asked.awaited().isEmpty()) {
                asked.done().tryComplete();
            }
        }
    }
}
