package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.GuardedMember;
import dev.carabiner.Lease;
import dev.carabiner.LogLines;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.access.NewToken;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests applications whose {@code remote.credentialFile} is replaced while they hold a lock. */
final class RemoteCredentialFileIT {
    private final NewToken old = GuardedMember.token("shop");
    private final NewToken next = GuardedMember.token("shop");

    @AutoClose
    private final LogLines log = LogLines.of("dev.carabiner.client");

    @TempDir
    private Path folder;

    private static Vertx start(HazelcastApplications applications, GuardedMember member) {
        String file = member.credentialFile().toString();
        return applications.start(
                applications.manager(0, Map.of("remote.members", member.url(), "remote.credentialFile", file)));
    }

    private static Future<Lock> lock(Vertx application, String name) {
        return application.sharedData().getLockWithTimeout(name, 180_000);
    }

    @Test
    void token_replacedAndThenRevoked_costsNeitherALockNorAWaitersPlace() throws Exception {
        try (GuardedMember member = GuardedMember.withTokens(folder, old, next);
                HazelcastApplications applications = new HazelcastApplications()) {
            member.project(old.token());
            Vertx application = start(applications, member);
            assertThat(await(lock(application, "held"))).isNotNull();
            Lease ahead = await(member.rival("wanted"));
            Future<Lock> waiter = lock(application, "wanted");
            member.operator().awaitWaiting("wanted", 1);
            Future<Lease> behind = member.rival("wanted");
            member.operator().awaitWaiting("wanted", 2);

            member.project(next.token());
            awaitAcceptance();
            member.accept(next);
            member.awaitRefusalOf(old.token());

            member.awaitRenewalOf("held");
            await(ahead.release());
            assertThat(await(waiter)).isNotNull();
            assertThat(behind.isComplete()).isFalse();
            assertThat(log.with("connected to")).hasSize(1);
        }
    }

    private void awaitAcceptance() {
        awaitUntil(
                "the new token", () -> !log.with("has taken the new credential").isEmpty());
    }

    @Test
    void token_revokedBeforeItIsReplaced_costsNoLock() throws Exception {
        try (GuardedMember member = GuardedMember.withTokens(folder, old);
                HazelcastApplications applications = new HazelcastApplications()) {
            member.project(old.token());
            assertThat(await(lock(start(applications, member), "held"))).isNotNull();

            member.accept(next);
            awaitUntil("four refusals", () -> log.with("refused with 401").size() >= 4);
            member.project(next.token());

            member.awaitRenewalOf("held");
        }
    }

    @Test
    void token_ofAnotherSubject_waitsForTheEndOfTheOldOne_whoseLocksThenExpire() throws Exception {
        NewToken other = GuardedMember.token("billing");
        try (GuardedMember member = GuardedMember.withTokens(folder, old, other);
                HazelcastApplications applications = new HazelcastApplications()) {
            member.project(old.token());
            Vertx application = start(applications, member);
            assertThat(await(lock(application, "held"))).isNotNull();

            member.project(other.token());
            awaitUntil("a warning", () -> !log.with("for another subject").isEmpty());
            member.awaitRenewalOf("held");

            member.accept(other);
            assertThat(await(member.rival("held"))).isNotNull();
            assertThat(await(lock(application, "further"))).isNotNull();
            assertThat(log.with("for another subject")).hasSize(1);
        }
    }

    @Test
    void jwt_replacedBeforeItExpires_isRenewedOnTheSameSocket() throws Exception {
        try (GuardedMember member = GuardedMember.withJwts(folder);
                HazelcastApplications applications = new HazelcastApplications()) {
            member.project(GuardedMember.jwt(600));
            assertThat(await(lock(start(applications, member), "held"))).isNotNull();
            String expiring = GuardedMember.jwt(15); // Only now, because the start may take longer.
            member.project(expiring);
            awaitAcceptance();

            member.project(GuardedMember.jwt(600));
            member.awaitRefusalOf(expiring);

            member.awaitRenewalOf("held");
            assertThat(log.with("connected to")).hasSize(1);
        }
    }

    @Test
    void file_thatIsMissing_failsTheStart() {
        String file = folder.resolve("absent").toString();
        String url = "http://127.0.0.1:" + TestCluster.freePorts(1).remove();
        try (HazelcastApplications applications = new HazelcastApplications()) {
            assertThatThrownBy(() -> applications.start(
                            applications.manager(0, Map.of("remote.members", url, "remote.credentialFile", file))))
                    .hasMessageContaining("remote.credentialFile: " + file + " (expected: ");
        }
    }
}
