package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests which request id the logs show for a command, at the coordinator that sends it and at the
 * owner that executes it.
 */
final class RequestLogContextTest {
    private final RequestLogContext logContext = new RequestLogContext("m1");

    private static AttemptId origin(long number) {
        return new AttemptId("m2", number);
    }

    private static RequestId id(long number) {
        return new RequestId("r-" + number);
    }

    private static LockStep answering(long... numbers) {
        List<LockStep.AddressedReply> answers = new ArrayList<>();
        for (long number : numbers) {
            answers.add(new LockStep.AddressedReply(origin(number), new LockReply.Moved(1)));
        }
        return new LockStep(
                LockTestCluster.served().register.state(),
                true,
                Set.of(),
                answers,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private void arrive(long number) {
        logContext.arrived(id(number), 0, new LockCommand.Get(origin(number), LockTestCluster.LOCK));
    }

    @Test
    void of_whatIsUnderWay_isKnown_untilItIsAnswered() {
        arrive(1);
        arrive(2);
        assertThat(logContext.of(answering(1, 2, 3)).ids()).containsExactly(id(1), id(2));
        logContext.replied(origin(1), new LockReply.Moved(1));
        assertThat(logContext.of(answering(1, 2)).ids()).containsExactly(id(2));
    }

    @Test
    void arrived_withoutEnd_forgetsTheOldest() {
        IntStream.rangeClosed(1, 20_001).forEach(this::arrive);
        assertThat(logContext.of(answering(1, 2)).ids()).containsExactly(id(2));
    }

    @Test
    void requests_many_areCutForALine() {
        List<RequestId> ids =
                IntStream.rangeClosed(1, 12).mapToObj(RequestLogContextTest::id).toList();
        assertThat(new RequestLogContext.Requests(ids))
                .hasToString("r-1, r-2, r-3, r-4, r-5, r-6, r-7, r-8, r-9, r-10, and 2 more");
        assertThat(new RequestLogContext.Requests(List.of())).hasToString("none");
    }

    /**
     * The request ids of all commands of a call, in the order in which they left the coordinator.
     */
    private static List<Optional<RequestId>> sentFor(LockTestCluster cluster) {
        return cluster.sent.stream()
                .filter(MemberMessage.Commands.class::isInstance)
                .flatMap(message -> ((MemberMessage.Commands) message).items().stream())
                .filter(item -> !(item.command() instanceof LockCommand.Reclaim))
                .map(MemberMessage.Commands.ShardCommand::request)
                .toList();
    }

    @Test
    void acquire_allThatTheCoordinatorSendsForIt_bearsItsRequest() {
        LockTestCluster cluster = LockTestCluster.served();
        cluster.hold("m1", "a");
        cluster.sent.clear();
        LockMember member = cluster.member("m1");
        Future<Grant> waiting = member.request().during(id(7), () -> cluster.acquire("m1", "b", 500));
        cluster.time.passMillis(3_000);
        assertThat(waiting.failed()).isTrue();
        // The acquire, and the withdrawal that a timer sends later.
        assertThat(sentFor(cluster)).hasSizeGreaterThanOrEqualTo(2).containsOnly(Optional.of(id(7)));
        assertThat(member.request().id()).isEmpty();
    }

    @Test
    void indeterminateWrite_isLoggedWithTheRequestsThatWaitForIt() {
        LockTestCluster cluster = LockTestCluster.served();
        List<String> lines = new ArrayList<>();
        Handler handler = handler(lines);
        Logger logger = Logger.getLogger(ShardLane.class.getName());
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);
        try {
            cluster.register.write(Mishap.SILENT_AFTER);
            Future<Grant> grant = cluster.member("m1").request().during(id(8), () -> cluster.acquire("m1", "a", 0));
            cluster.time.passMillis(1_500);
            assertThat(grant.succeeded()).isTrue();
        } finally {
            logger.removeHandler(handler);
            logger.setUseParentHandlers(true);
        }
        assertThat(lines)
                .containsExactly(
                        "shard 0: a write timed out; checking whether it was committed; waiting requests: r-8");
    }

    private static Handler handler(List<String> lines) {
        return new Handler() {
            @Override
            public void publish(LogRecord entry) {
                lines.add(MessageFormat.format(entry.getMessage(), entry.getParameters()));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }
}
