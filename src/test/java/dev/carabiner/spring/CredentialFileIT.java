package dev.carabiner.spring;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.GuardedMember;
import dev.carabiner.LogLines;
import dev.carabiner.internal.access.NewToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Replaces the token of an application while an annotated method runs. */
final class CredentialFileIT {
    @AutoClose
    private final LogLines log = LogLines.of("dev.carabiner.client");

    @TempDir
    private Path folder;

    interface Rotation {
        void run() throws IOException;
    }

    static class Job {
        @WithLock(value = "job", waitFor = "60s")
        public boolean keepsItsLockThrough(Rotation rotation) throws IOException {
            rotation.run();
            return CurrentLease.get().isHeld();
        }
    }

    @Test
    void token_replacedAndThenRevoked_costsNoLock() throws Exception {
        NewToken old = GuardedMember.token("shop");
        NewToken next = GuardedMember.token("shop");
        try (GuardedMember member = GuardedMember.withTokens(folder, old, next)) {
            member.project(old.token());

            assertLockAndSocketOutlast(member, () -> {
                replaceWith(member, next.token());
                member.accept(next);
                member.awaitRefusalOf(old.token());
            });
        }
    }

    @Test
    void jwt_replacedBeforeItExpires_isRenewedOnTheSameSocket() throws Exception {
        try (GuardedMember member = GuardedMember.withJwts(folder)) {
            member.project(GuardedMember.jwt(600));

            assertLockAndSocketOutlast(member, () -> {
                String expiring = GuardedMember.jwt(15); // Only now, because the start may take longer.
                replaceWith(member, expiring);
                member.project(GuardedMember.jwt(600));
                member.awaitRefusalOf(expiring);
            });
        }
    }

    private void replaceWith(GuardedMember member, String token) throws IOException {
        member.project(token);
        awaitUntil(
                "the new token", () -> !log.with("has taken the new credential").isEmpty());
    }

    private void assertLockAndSocketOutlast(GuardedMember member, Rotation rotation) {
        Map<String, Object> variables = Map.of(
                "CARABINER_CLIENT_MEMBERS", member.url(),
                "CARABINER_CLIENT_CREDENTIAL_FILE", member.credentialFile().toString());
        var environment = new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables);
        Contexts.WITHOUT_CLIENT
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(environment))
                .withBean(Job.class)
                .run(context -> assertThat(context.getBean(Job.class).keepsItsLockThrough(() -> {
                            rotation.run();
                            member.awaitRenewalOf("job");
                        }))
                        .isTrue());

        assertThat(log.with("connected to")).hasSize(1);
    }
}
