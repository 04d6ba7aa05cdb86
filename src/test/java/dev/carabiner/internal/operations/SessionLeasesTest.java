package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the leases of a session at {@code m2}, while {@code m1} owns the shard. */
final class SessionLeasesTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final SessionLeases leases = session();

    private SessionLeases session() {
        return new SessionLeases(
                cluster.member("m2"), new LockOperations(cluster.member("m2"), cluster.ringOf("m2")), loss -> {});
    }

    private static Future<Renewed> renew(SessionLeases leases, String id) {
        return leases.renew(
                new RenewArgs(LockTestCluster.LOCK, new LeaseId(id), Optional.empty(), Optional.empty()),
                Principal.ANYBODY);
    }

    @Test
    void closedByClient_whileARenewalIsUnanswered_endsTheLease() {
        cluster.now(leases.acquire(LockTestCluster.request("a"), 0, true));
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands);
        Future<Renewed> renewal = renew(leases, "a");
        cluster.time.passMillis(10);
        leases.closedByClient();
        leases.close();
        cluster.time.passMillis(10);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).isEmpty();
        assertThat(renewal.failed()).isTrue();
    }

    @Test
    void closedByClient_whileAnotherSocketRenews_leavesTheLeaseToIt() {
        cluster.now(leases.acquire(LockTestCluster.request("a"), 0, true));
        cluster.lose((to, message) -> message instanceof MemberMessage.Commands);
        Future<Renewed> renewal = renew(session(), "a");
        leases.closedByClient();
        leases.close();
        cluster.time.passMillis(10);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(cluster.holders()).containsExactly("a");
        assertThat(renewal.succeeded()).isTrue();
    }

    @Test
    void renewals_atASlowOwner_outlastTwoSecondsOnlyWithATimeout() {
        FencingToken token = cluster.hold("m2", "a").token();
        JsonObject lease = JsonObject.of("lock", "L", "leaseId", "a", "token", token.value());
        cluster.delay(Duration.ofMillis(1_500));

        Future<Renewed> usual = renew(leases, "a");
        Future<Renewed> single = leases.renew(
                new RenewArgs(
                        LockTestCluster.LOCK,
                        new LeaseId("a"),
                        Optional.of(token),
                        Optional.empty(),
                        Duration.ofSeconds(5)),
                Principal.ANYBODY);
        Future<RenewedAll> bulk = leases.renewAll(
                RenewAllArgs.parse(JsonObject.of("leases", JsonArray.of(lease), "timeout", 5_000)),
                Principal.ANYBODY,
                lock -> Optional.empty());
        cluster.time.passMillis(2_000);
        assertThat(usual.failed()).isTrue();
        cluster.time.passMillis(1_100);

        assertThat(single.succeeded()).isTrue();
        assertThat(bulk.result().outcomes()).containsExactly(new RenewedAll.Succeeded(10_000));
    }

    @Test
    void renewAll_withOneSilentOwner_reportsTheOthersWithinTwoSeconds() {
        FencingToken token = cluster.hold("m2", "a").token();
        // A lease without a token has a command of its own, as one of another shard would.
        List<LeaseArgs> both = List.of(
                new LeaseArgs(LockTestCluster.LOCK, new LeaseId("a"), Optional.of(token)),
                new LeaseArgs(LockTestCluster.LOCK, new LeaseId("b"), Optional.empty()));
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<RenewedAll> bulk = leases.renewAll(
                new RenewAllArgs(both, Duration.ofSeconds(8)), Principal.ANYBODY, lock -> Optional.empty());
        cluster.time.passMillis(10);

        var renewed = new LockReply.Each(List.of(new LockReply.Renewed(token, 10_000)));
        reply(cluster.member("m2").lastAttempt(), renewed);
        cluster.time.passMillis(1_900);

        assertThat(bulk.result().outcomes())
                .hasExactlyElementsOfTypes(RenewedAll.Succeeded.class, RenewedAll.Failed.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renewAll_afterItsResponse_sendsNoMore(boolean hasToken) {
        FencingToken token = cluster.hold("m2", "a").token();
        List<LeaseArgs> both = List.of(
                new LeaseArgs(LockTestCluster.LOCK, new LeaseId("a"), Optional.empty()),
                new LeaseArgs(
                        LockTestCluster.LOCK,
                        new LeaseId("b"),
                        Optional.of(token).filter(known -> hasToken)));
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<RenewedAll> bulk = leases.renewAll(
                new RenewAllArgs(both, Duration.ofSeconds(8)), Principal.ANYBODY, lock -> Optional.empty());
        cluster.time.passMillis(10);
        reply(cluster.member("m2").lastAttempt() - 1, new LockReply.Renewed(token, 10_000));
        cluster.time.passMillis(1_900);
        assertThat(bulk.succeeded()).isTrue();
        List<MemberMessage> later = new ArrayList<>();
        cluster.lose((to, message) -> later.add(message));

        cluster.time.passMillis(3_000);

        assertThat(later).noneMatch(MemberMessage.Commands.class::isInstance);
    }

    private void reply(long attempt, LockReply reply) {
        cluster.replay(
                "m2", new MemberMessage.Replies(1, List.of(new MemberMessage.Replies.AttemptReply(attempt, reply))));
    }
}
