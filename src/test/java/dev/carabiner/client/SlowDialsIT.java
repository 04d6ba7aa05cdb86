package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a client's first call while one of its addresses is silent or slow. */
@ExtendWith(VertxExtension.class)
final class SlowDialsIT {
    private static final JsonObject LOCK = JsonObject.of("lock", "a");

    /** The first address comes first, and a dial outlasts each call. */
    private static ReconnectingSocket connect(Vertx vertx, String... urls) {
        ClientOptions options =
                ClientOptions.of(urls).withSilence(Duration.ofMinutes(1)).connectingInBackground();
        ReconnectingSocket link = new ReconnectingSocket(
                LinkLoop.of(vertx), options, new Credentials(options, Optional.empty()), () -> 0L);
        TestCluster.await(link.open());
        return link;
    }

    @Test
    void call_whileTheFirstAddressIsSilent_isServedByTheNext(Vertx vertx) {
        FakeMember member = new FakeMember(vertx);
        member.echo();
        ReconnectingSocket link = connect(vertx, new SilentMember(vertx, false).url(), member.url());

        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        TestCluster.await(link.close());
    }

    @Test
    void slowDial_thatOpensFirst_winsAndAloneGetsTheCall(Vertx vertx) {
        FakeMember first = new FakeMember(vertx);
        FakeMember second = new FakeMember(vertx);
        Runnable admitAtFirst = first.holdHandshakes();
        Runnable admitAtSecond = second.holdHandshakes();
        first.echo();
        ReconnectingSocket link = connect(vertx, first.url(), second.url());
        TestCluster.awaitUntil("both dials", () -> first.handshakes() == 1 && second.handshakes() == 1);

        admitAtFirst.run();
        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        admitAtSecond.run();

        TestCluster.awaitUntil("the loser is cut", () -> !second.closes().isEmpty());
        assertThat(second.asked()).isEmpty();
        assertThat(link.member().map(Address::port)).contains(first.port());
        TestCluster.await(link.close());
    }

    @Test
    void slowDial_thatIsRefused_isReportedWhileTheNextIsSilent(Vertx vertx) {
        FakeMember first = new FakeMember(vertx);
        SilentMember second = new SilentMember(vertx, false);
        first.refuse(401);
        Runnable answer = first.holdHandshakes();
        ReconnectingSocket link = connect(vertx, first.url(), second.url());
        TestCluster.awaitUntil("both dials", () -> second.connections() == 1);

        answer.run();

        TestCluster.awaitUntil("the refusal", () -> link.states().current() == ClientState.UNAUTHENTICATED);
        assertThat(first.handshakes()).isEqualTo(1);
        TestCluster.await(link.close());
    }
}
