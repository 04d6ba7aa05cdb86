package dev.carabiner.campaigns.live;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Asks members that are cut off for otherwise unused locks, once a second each. */
final class MinorityWatch {
    private static final int PERIOD_MILLIS = 1_000;

    private final MemberGateway gateway;
    private final TrueTime time;
    private final List<CompletableFuture<Answer>> answers = new ArrayList<>();
    private int asked;

    MinorityWatch(MemberGateway gateway, TrueTime time) {
        this.gateway = gateway;
        this.time = time;
    }

    /** The answer of one member. */
    record Answer(String member, long sentNanos, long answeredNanos, String code) {
        boolean isGrant() {
            return code.equals("ok");
        }

        long nanos() {
            return answeredNanos - sentNanos;
        }
    }

    /** Asks these members until {@code untilNanos}; if there are none, just waits. */
    void watch(Set<LiveMember> minority, long fromNanos, long untilNanos) {
        while (time.nanos() < untilNanos) {
            if (time.nanos() - fromNanos >= Strike.SETTLED_NANOS) {
                minority.forEach(this::ask);
            }
            long left = (untilNanos - time.nanos()) / 1_000_000;
            Recovery.sleep(Math.max(1, Math.min(PERIOD_MILLIS, left)));
        }
    }

    private void ask(LiveMember member) {
        long sent = time.nanos();
        JsonObject args = new JsonObject().put("ttl", 100);
        answers.add(gateway.acquire(member.address(), "minority/" + ++asked, args)
                .thenApply(answer -> new Answer(member.name(), sent, time.nanos(), answer.code())));
    }

    /** All answers; waits for outstanding ones, up to the time-out of the gateway. */
    List<Answer> answers() {
        return answers.stream().map(CompletableFuture::join).toList();
    }
}
