package dev.carabiner.internal.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedProxiesTest {
    private static final TrustedProxies PROXIES =
            new TrustedProxies(List.of("10.1.0.0/15", "192.0.2.7", "2001:db8::/33", "::1"));

    @ParameterizedTest
    @CsvSource({
        "10.0.255.255, true",
        "10.1.0.1, true",
        "10.2.0.0, false",
        "192.0.2.7, true",
        "192.0.2.6, false",
        "::ffff:192.0.2.7, true",
        "2001:db8:7fff::1, true",
        "2001:db8:8000::1, false",
        "::1, true",
        "::2, false",
        "localhost, false",
        "'', false"
    })
    void address_isTrustedIfANetworkContainsIt(String address, boolean trusted) {
        assertThat(PROXIES.isTrusted(address)).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0/0, 255.255.255.255, true",
        "0.0.0.0/0, ::ffff:10.0.0.1, true",
        "0.0.0.0/0, ::1, false",
        "0.0.0.0/0, localhost, false",
        "10.0.0.0/8, ::a00:1, false",
        "::/0, ffff::1, true",
        "::/0, 10.0.0.1, false",
        "::/0, ::ffff:10.0.0.1, false",
        "fd00::/8, fdff::1, true",
        "fd00::/8, ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff, false",
        "fe80::/10, fe80::1%eth0, true",
        "::ffff:10.0.0.7, 10.0.0.7, true",
        "::ffff:10.0.0.0/104, 10.255.0.1, true",
        "::ffff:10.0.0.0/104, 11.0.0.1, false"
    })
    void network_ofEitherFamily_containsOnlyItsOwnAddresses(String network, String address, boolean trusted) {
        assertThat(new TrustedProxies(List.of(network)).isTrusted(address)).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({
        "Accept=*/*, false",
        "X-Forwarded-For=198.51.100.7, true",
        "X-Forwarded-For=127.0.0.1, false",
        "X-Forwarded-For=[::1]:4711, false",
        "X-Forwarded-For=::ffff:127.0.0.1, false",
        "X-Forwarded-For=::ffff:198.51.100.7, true",
        "'X-Forwarded-For=127.0.0.1, 198.51.100.7', true",
        "'X-Forwarded-For=198.51.100.7, 127.0.0.1', true",
        "X-Forwarded-For=unknown, true",
        "X-Forwarded-For=, true",
        "Forwarded=for=198.51.100.7, true",
        "X-Real-IP=198.51.100.7, true",
        "X-Forwarded-Proto=https, true",
        "Via=1.1 proxy, true"
    })
    void proxy_thatNamesNoLocalClient_showsOneElsewhere(String header, boolean elsewhere) {
        String[] parts = header.split("=", 2);
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add(parts[0], parts[1]);

        assertThat(TrustedProxies.isForwardedFromElsewhere(headers)).isEqualTo(elsewhere);
    }
}
