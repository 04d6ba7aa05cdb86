package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.Member;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberSender;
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
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(1_500);
    /** Limits the surveys of a topic: their large responses occupy the loop that renews leases. */
    private static final int PENDING_LIMIT = 4;
    /** How much JSON one iteration reads or writes: about the longest history of one lock. */
    private static final int ITERATION_BYTES = 128 << 10;
    /** The size of its response is not known before a query runs, so each counts as this much. */
    private static final int QUERY_BYTES = ITERATION_BYTES / 2;
    /** How many messages may wait for an iteration. Further ones are dropped, as if they were lost. */
    private static final int BACKLOG_LIMIT = 256;

    private final LockPorts ports;
    private final SharedRing ring;
    private final MemberSender sender;
    private final Pacer pacer;
    private final Map<String, UnaryOperator<JsonObject>> topics = new HashMap<>();
    private final Map<Long, PendingSurvey> pending = new HashMap<>();
    private long lastNumber;

    private record PendingSurvey(
            String topic, Map<String, Member> awaited, BiConsumer<Member, JsonObject> onResponse, Promise<Void> done) {}

    Surveys(LockPorts ports, SharedRing ring, MemberSender sender) {
        this.ports = ports;
        this.ring = ring;
        this.sender = sender;
        this.pacer = Pacer.perIteration(ports.timers(), () -> ITERATION_BYTES);
    }

    static Stream<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    public void register(String topic, UnaryOperator<JsonObject> responder) {
        topics.put(topic, responder);
    }

    /** Sends a query whose responses do not matter, so it never waits for room among the surveys. */
    public void tellAll(String topic, JsonObject query) {
        RingView view = ring.view();
        MemberMessage message = new MemberMessage.Diagnostic(
                view.version(), ports.memberId(), ++lastNumber, topic, OwnJson.text(query));
        view.members().forEach(member -> sender.send(member.id(), message));
    }

    /**
     * Passes on each response as it arrives, so that no step grows with the number of members.
     *
     * @return the names of the members that did not respond
     */
    Future<List<String>> queryAll(String topic, JsonObject query, BiConsumer<Member, JsonObject> onResponse) {
        RingView view = ring.view();
        if (pending.values().stream()
                        .filter(other -> other.topic().equals(topic))
                        .count()
                >= PENDING_LIMIT) {
            return Future.failedFuture(LockFailures.saturated(
                    topic + ": " + PENDING_LIMIT + " in flight at this member (expected: fewer)"));
        }
        long number = ++lastNumber;
        PendingSurvey survey = new PendingSurvey(topic, new LinkedHashMap<>(), onResponse, Promise.promise());
        pending.put(number, survey);
        MemberMessage message =
                new MemberMessage.Diagnostic(view.version(), ports.memberId(), number, topic, OwnJson.text(query));
        for (Member member : view.members()) {
            survey.awaited().put(member.id(), member);
            sender.send(member.id(), message);
        }
        Timers.Timer timeout = ports.timers().after(RESPONSE_TIMEOUT, survey.done()::tryComplete);
        return survey.done().future().map(done -> {
            timeout.cancel();
            pending.remove(number);
            return survey.awaited().values().stream().map(Member::name).toList();
        });
    }

    /** Handles a query or a response. A burst is spread over iterations, so that renewals pass it. */
    public void onMessage(MemberMessage.Diagnostic message) {
        if (pacer.waiting() < BACKLOG_LIMIT) {
            pacer.run(message.topic().isEmpty() ? message.json().length() : QUERY_BYTES, () -> handle(message));
        }
    }

    private void handle(MemberMessage.Diagnostic message) {
        UnaryOperator<JsonObject> topic = topics.get(message.topic());
        PendingSurvey survey = message.topic().isEmpty() ? pending.get(message.number()) : null;
        if (topic != null) {
            String response = OwnJson.text(topic.apply(OwnJson.object(message.json())));
            sender.send(
                    message.sender(),
                    new MemberMessage.Diagnostic(
                            ring.view().version(), ports.memberId(), message.number(), "", response));
        } else if (survey != null) {
            Optional.ofNullable(survey.awaited().remove(message.sender()))
                    .ifPresent(member -> survey.onResponse().accept(member, OwnJson.object(message.json())));
            if (survey.awaited().isEmpty()) {
                survey.done().tryComplete();
            }
        }
    }
}
