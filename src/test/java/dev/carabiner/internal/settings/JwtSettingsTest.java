package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.config.InvalidOptionException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JwtSettingsTest {
    @Test
    void keys_areAFileOrAnAddress() {
        assertThat(jwt("keys", "https://issuer.example/keys?a=b").keysAddress())
                .contains(URI.create("https://issuer.example/keys?a=b"));
        assertThat(jwt("keys", "https://issuer.example/keys").keys()).isEqualTo(Path.of(""));
        assertThat(jwt("keys", "https/keys").keys()).isEqualTo(Path.of("https/keys"));
        assertThat(jwt("keys", "https/keys").keysAddress()).isEmpty();
    }

    @Test
    void lists_takeSpacesAndAnyLetterCaseOfAlgorithms() {
        assertThat(jwt("algorithms", "rs256, eddsa,RS256").algorithms()).containsExactly("RS256", "EdDSA");
        assertThat(jwt("scopes", "scp, a.roles").scopesClaim()).isEqualTo("scp,a.roles");
        assertThat(jwt("subjects", "a:b = lock:read:x=1  ring:read, c=admin, a:b=lock:write")
                        .subjects())
                .isEqualTo(Map.of("a:b", List.of("lock:read:x=1", "ring:read", "lock:write"), "c", List.of("admin")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keys      | http://issuer.example/keys     | the path of a file, or an https address",
                "keys      | https://me:pw@issuer.example/k | the path of a file, or an https address",
                "keys      | https:///keys                  | the path of a file, or an https address",
                "keys      | https://issuer.example:70000/  | the path of a file, or an https address",
                "keys      | https://issuer.example/a b     | the path of a file, or an https address",
                "keysCa    | ca.pem                         | nothing, unless auth.jwt.keys is an https address",
                "keysToken | token                          | nothing, unless auth.jwt.keys is an https address",
                "scopes    | scp roles                      | 1 to 16 entries of 1 to 128 characters",
                "subjects  | billing                        | 1 to 1000 entries of SUBJECT=SCOPE",
                "subjects  | billing=                       | 1 to 1000 entries of SUBJECT=SCOPE",
                "subjects  | a=lock:read, ring:read         | 1 to 1000 entries of SUBJECT=SCOPE",
            })
    void unfitValue_isNamedWithWhatIsExpected(String key, String value, String expected) {
        assertThatThrownBy(() -> jwt(key, value))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("auth.jwt." + key + ": " + value + " (expected: " + expected);
    }

    private static AuthOptions.Jwt jwt(String key, String value) {
        Map<String, String> settings = new HashMap<>(
                Map.of("auth.mode", "jwt", "auth.jwt.keys", "k", "auth.jwt.issuer", "i", "auth.jwt.audience", "a"));
        settings.put("auth.jwt." + key, value);
        return ParsedOptions.defaults().with(settings).auth().jwt().orElseThrow();
    }
}
