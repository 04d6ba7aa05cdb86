package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LogLines;
import dev.carabiner.Warnings;
import dev.carabiner.internal.base.text.WatchedCredential;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs a link whose credential changes, on manual time. Only its sockets are real. */
@ExtendWith(VertxExtension.class)
final class CredentialRenewalTest {
    private final ManualTime time = new ManualTime();

    @AutoClose
    private final Warnings warnings = Warnings.open();

    private volatile String credential = "first";
    private FakeMember member;
    private Context context;
    private ReconnectingSocket link;

    @BeforeEach
    void connect(Vertx vertx) {
        member = new FakeMember(vertx);
        member.echo();
        JsonObject hello = JsonObject.of("event", "hello", "data", JsonObject.of("frame", 1024));
        member.greet(socket -> FakeMember.say(socket, hello));
        context = vertx.getOrCreateContext();
        ClientOptions options = ClientOptions.of(member.url()).withSilence(Duration.ofMinutes(1));
        WatchedCredential watched = () -> credential;
        Credentials credentials = new Credentials(options, Optional.of(watched), true);
        link = new ReconnectingSocket(new LinkLoop(vertx, context, time, time), options, credentials, () -> 0L);
        await(link.open());
        pass(0);
    }

    /** Passes the time, and returns when all that was sent meanwhile has its response. */
    private void pass(long millis) {
        passOnly(millis);
        assertThat(await(link.call("lock.get", JsonObject.of()))).isNotNull();
    }

    private void passOnly(long millis) {
        CompletableFuture.runAsync(() -> time.passMillis(millis), task -> context.runOnContext(now -> task.run()))
                .join();
    }

    private List<String> presented() {
        return member.asked("auth").stream()
                .map(args -> args.getString("token"))
                .toList();
    }

    @Test
    void credential_isPresentedOnceForEachChange() {
        pass(5_000);
        assertThat(presented()).isEmpty();

        credential = "second";
        pass(1_000);
        assertThat(presented()).containsExactly("second");

        pass(5_000);
        assertThat(presented()).containsExactly("second");
        assertThat(member.handshakes()).isOne();
    }

    @Test
    void credential_thatTheMemberDoesNotKnowYet_isRetriedWithOneWarning() {
        member.answer((socket, request) -> {
            if (request.getString("op").equals("auth") && presented().size() < 3) {
                FakeMember.fail(socket, request, "unauthenticated");
            } else {
                FakeMember.succeed(socket, request, JsonObject.of());
            }
        });
        credential = "second";
        pass(1_000);
        pass(2_000);
        assertThat(presented()).hasSize(1);

        for (int round = 0; round < 4; round++) {
            pass(3_000);
        }

        assertThat(presented()).containsExactly("second", "second", "second");
        assertThat(warnings.with(member.url())).singleElement().asString().doesNotContain("second");
        assertThat(member.handshakes()).isOne();
    }

    @Test
    void credential_thatIsUnusableOrExceedsTheFrame_isNotSent() {
        for (String unfit : List.of("two words", "x".repeat(1024))) {
            credential = unfit;
            pass(5_000);
        }

        assertThat(presented()).isEmpty();
        assertThat(warnings.with("1024 bytes")).hasSize(1);
    }

    @Test
    void replacement_ofARefusedCredential_endsALongPause() {
        try (LogLines log = LogLines.of(Dialer.class.getName())) {
            member.refuse(401);
            member.close(4401);
            awaitUntil("a pause of over 2 s", () -> {
                boolean pausing = log.with("refused with 401").size() == 7;
                passOnly(pausing ? 0 : 200);
                return pausing;
            });
        }

        credential = "second";
        passOnly(600);

        awaitUntil("the new credential", () -> member.credentials().contains("Bearer second"));
    }
}
