package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiscoveryTest {
    private static Address address(String url) {
        return Address.parse(Address.uri(url));
    }

    /** The first of the given addresses sends the welcome. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # given,                  named,                   credential, tried
            https://a,                https://b,               true,       true
            https://a,                http://b,                false,      false
            http://a https://c,       http://b,                false,      false
            https://localhost,        http://localhost:8081,   false,      false
            http://a,                 http://b,                true,       true
            http://a,                 https://b,               true,       true
            http://a,                 http://127.0.0.1,        false,      false
            https://a,                https://[::1],           false,      false
            http://127.0.0.1,         http://127.0.0.2,        true,       true
            http://127.0.0.1,         http://b,                true,       false
            http://127.0.0.1,         http://b,                false,      true
            http://127.0.0.1,         https://b,               true,       true
            """)
    void addresses_areNeverLessSafeThanTheGivenOnes(String urls, String named, boolean credential, boolean tried) {
        List<Address> given =
                Arrays.stream(urls.split(" ")).map(DiscoveryTest::address).toList();
        JsonObject welcome = JsonObject.of("members", JsonArray.of(named));

        List<Address> addresses = new Discovery(given).addresses(given.get(0), welcome, credential);

        assertThat(addresses).containsAll(given);
        assertThat(addresses.contains(address(named))).isEqualTo(tried);
    }

    @Test
    void addresses_ofALongListWithNonsense_areBoundedAndKeepTheSender() {
        JsonArray members =
                JsonArray.of(7, "ftp://b", "http://user:secret@b", "http://a").addNull();
        IntStream.range(0, 1_000).forEach(i -> members.add("http://member-" + i));
        Discovery discovery = new Discovery(List.of(address("http://a")));

        assertThat(discovery.addresses(address("http://sender"), JsonObject.of("members", members), false))
                .hasSize(1 + Discovery.MEMBER_LIMIT)
                .startsWith(address("http://a"), address("http://sender"), address("http://member-0"));
    }
}
