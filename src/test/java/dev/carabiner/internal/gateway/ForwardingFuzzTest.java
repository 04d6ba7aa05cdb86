package dev.carabiner.internal.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.build.Seeds;
import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.gateway.http.HostOriginCheck;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Feeds random {@code X-Forwarded-*} headers to {@link TrustedProxies}. It takes the same properties
 * as {@code DecoderFuzzTest}.
 */
class ForwardingFuzzTest {
    private static final TrustedProxies PROXIES = new TrustedProxies(List.of("10.0.0.0/8", "fd00::/8"));
    private static final HostOriginCheck HOSTS = new HostOriginCheck("127.0.0.1", GatewaySecurity.NONE);
    private static final SocketAddress PROXY = peer("10.0.0.1");
    private static final SocketAddress STRANGER = peer("192.0.2.1");
    private static final String CLIENT = "198.51.100.7";

    private static final Map<String, String> SAMPLES = new TreeMap<>(Map.of(
            "X-Forwarded-For",
            "10.0.0.2 10.0.0.2:80 127.0.0.1 192.0.2.9 ::1 [::1]:80 [fd00::1] 2001:db8::1 ::ffff:10.0.0.3"
                    + " ::ffff:7f00:1 fe80::1%eth0 [fe80::1%2]:80 1:2:3:4:5:6:1.2.3.4 :: unknown localhost",
            "X-Forwarded-Host",
            "localhost localhost:8443 a.localhost 127.0.0.1 [::1] [::1]:80 [::ffff:127.0.0.1] evil.example",
            "X-Forwarded-Port",
            "443 0 99999 -1",
            "X-Forwarded-Proto",
            "http https HTTPS wss",
            "X-Forwarded-Prefix",
            "/ /locks /locks/ /a/b.c /a/../b //evil.example /%2F /a\\b"));

    @Test
    @Tag("seeded")
    void anyHeaders_areReadOrRefused_andForgeNoClient() {
        long first = Seeds.forInputs();
        int inputs = Integer.getInteger("carabiner.fuzz.inputs", 5_000);
        int read = 0;
        for (int i = 0; i < inputs; i++) {
            try {
                read += isRead(headers(new Chance(first + i))) ? 1 : 0;
            } catch (Throwable failure) {
                throw new AssertionError("-Dcarabiner.fuzz.seed=" + (first + i), failure);
            }
        }
        System.out.println("fuzz " + inputs + " inputs from seed " + first + ": " + read + " read");
        if (inputs > 1_000) {
            assertThat(read).isStrictlyBetween(0, inputs);
        }
    }

    private static boolean isRead(MultiMap headers) {
        assertThat(PROXIES.clientOf(STRANGER, false, headers))
                .isEqualTo(new ClientSide(Optional.of("192.0.2.1"), STRANGER.toString(), false, Optional.empty(), ""));
        var _ = TrustedProxies.isForwardedFromElsewhere(headers);
        try {
            ClientSide client = PROXIES.clientOf(PROXY, false, headers);
            assertThat(client.key().text()).matches("[0-9.]{7,15}|[0-9a-f]{16}/64");
            assertThat(client.prefix()).matches("(/[\\w.~-]+)*");
            assertThat(client.prefix() + "/").doesNotContain("/./", "/../");

            // The proxy appends the address of its client to whatever that has written.
            headers.add("X-Forwarded-For", CLIENT);
            assertThat(PROXIES.clientOf(PROXY, false, headers).address()).contains(CLIENT);
            assertThat(TrustedProxies.isForwardedFromElsewhere(headers)).isTrue();

            HOSTS.check(headers, client);
            return true;
        } catch (OperationFailure refused) {
            assertThat(refused.code()).isIn(ErrorCode.BAD_REQUEST, ErrorCode.FORBIDDEN);
            assertThat(refused.getMessage()).startsWith("X-Forwarded-").hasSizeLessThan(1_000);
            assertThat(String.valueOf(refused.getMessage()).chars()).noneMatch(Character::isISOControl);
            return false;
        }
    }

    private static MultiMap headers(Chance chance) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("Host", "localhost");
        SAMPLES.forEach((name, samples) -> {
            List<String> values = List.of(samples.split(" "));
            for (int lines = chance.below(3); lines > 0; lines--) {
                headers.add(
                        name,
                        Stream.generate(() -> value(chance, values))
                                .limit(chance.below(4))
                                .collect(Collectors.joining(chance.of(List.of(",", ", ", " ,\t")))));
            }
        });
        return headers;
    }

    private static String value(Chance chance, List<String> samples) {
        String text = chance.oneIn(10) ? chance.word() : chance.of(samples);
        for (int edits = chance.below(3); edits > 0; edits--) {
            int at = chance.below(text.length() + 1);
            String inserted = chance.oneIn(4) ? chance.of(samples) : chance.of(List.of("[]:.%/0f ".split("")));
            text = text.substring(0, at) + inserted + text.substring(Math.min(at + chance.below(3), text.length()));
        }
        // The HTTP decoder passes each byte as one character.
        byte[] bytes = text.getBytes(ISO_8859_1);
        return new String(chance.oneIn(5) ? chance.mangled(bytes) : bytes, ISO_8859_1);
    }

    private static SocketAddress peer(String address) {
        return SocketAddress.inetSocketAddress(new InetSocketAddress(InetAddress.ofLiteral(address), 4711));
    }
}
