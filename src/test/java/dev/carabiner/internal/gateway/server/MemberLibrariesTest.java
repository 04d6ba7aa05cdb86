package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.settings.AuthOptions;
import dev.carabiner.internal.settings.ParsedOptions;
import org.junit.jupiter.api.Test;

class MemberLibrariesTest {
    @Test
    void missing_withTheClassPathOfThisBuild_isNothing() {
        assertThat(MemberLibraries.missing(ParsedOptions.defaults())).isEmpty();
        assertThat(MemberLibraries.missing(AuthOptions.Mode.JWT, MemberLibrariesTest::isThere))
                .isEmpty();
    }

    @Test
    void missing_withoutSomeLibraries_namesThemAll() {
        assertThat(MemberLibraries.missing(
                        AuthOptions.Mode.NONE, type -> !type.contains("yaml") && !type.contains("micrometer")))
                .hasValue("class path: without org.snakeyaml:snakeyaml-engine,"
                        + " io.micrometer:micrometer-registry-prometheus (expected: the libraries that a member needs,"
                        + " declared alongside dev.carabiner:carabiner)");
    }

    @Test
    void missing_jwtLibrary_mattersOnlyIfTokensAreJwt() {
        assertThat(MemberLibraries.missing(AuthOptions.Mode.TOKENS, type -> !type.contains("jwt")))
                .isEmpty();
        assertThat(MemberLibraries.missing(AuthOptions.Mode.JWT, type -> !type.contains("jwt")))
                .hasValueSatisfying(text -> assertThat(text).contains("io.vertx:vertx-auth-jwt"));
    }

    private static boolean isThere(String type) {
        try {
            Class.forName(type);
            return true;
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }
}
