package dev.carabiner.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.LogLines;
import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that members replace their certificates, and the authority of these, while they run. */
class MemberCertificatesIT {
    private static final TestAuthority OLD = TestAuthority.named("old");
    private static final TestAuthority NEW = TestAuthority.named("new");

    @TempDir
    Path folder;

    @Test
    void authority_replacedInThreeSteps_needsNoRestartAndLosesNoLock() throws Exception {
        certify(OLD);
        accept(OLD.pem());
        Map<String, String> settings = Map.of(
                "cluster.tls.certificate", folder.resolve("own.pem").toString(),
                "cluster.tls.key", folder.resolve("own.key").toString(),
                "cluster.tls.ca", folder.resolve("ca.pem").toString());
        try (LogLines log = LogLines.of("dev.carabiner.internal.tls.CertificateWatch");
                ThreeMembers members = ThreeMembers.start(2, 0, settings)) {
            LockOptions patient = LockOptions.defaults().waitingFor(Duration.ofSeconds(20));
            Lease first = members.member(0).locks().acquire("a", patient).await(40, TimeUnit.SECONDS);
            Lease second = members.member(1).locks().acquire("a2", patient).await(40, TimeUnit.SECONDS);

            accept(OLD.pem() + NEW.pem());
            awaitTaken(log, 2);
            certify(NEW);
            awaitTaken(log, 4);
            accept(NEW.pem());
            awaitTaken(log, 6);

            // This member accepts the new authority alone, and so do the others by now.
            Carabiner late = members.startAnother();
            TestCluster.await(late.vertx()
                    .eventBus()
                    .consumer("late", message -> message.reply(message.body()))
                    .completion());
            assertThat(TestCluster.await(members.member(0).vertx().eventBus().request("late", "over new connections"))
                            .body())
                    .isEqualTo("over new connections");
            assertThat(first.lost().isComplete()).isFalse();
            assertThat(second.lost().isComplete()).isFalse();
            first.release().await(40, TimeUnit.SECONDS);
            second.release().await(40, TimeUnit.SECONDS);
        }
    }

    private void certify(TestAuthority issuer) {
        issuer.leaf("member", Wish.USUAL, "127.0.0.1", "member-1", "member-2", "member-3")
                .into(folder, "own");
    }

    private void accept(String authorities) throws Exception {
        Files.writeString(folder.resolve("ca.pem"), authorities);
    }

    private static void awaitTaken(LogLines log, int times) {
        TestCluster.awaitUntil(
                times + " uses of a new certificate",
                () -> log.with("new certificate in use").size() == times);
    }
}
