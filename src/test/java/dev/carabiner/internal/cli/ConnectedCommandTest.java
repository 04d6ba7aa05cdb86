package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.ClientOptions;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectedCommandTest {
    @ParameterizedTest
    @CsvSource({"https://a, PT0.3S, PT5S", "https://a, PT3S, PT24S", "WSS://a, PT3S, PT24S", "http://a, PT3S, PT5S"})
    void withTimeForTls_onABusyHost_allowsMore(String url, Duration vertxStart, Duration allowed) {
        ClientOptions options = ClientOptions.of(url).connectingFor(Duration.ofSeconds(5));

        assertThat(ConnectedCommand.withTimeForTls(options, vertxStart).connecting())
                .isEqualTo(allowed);
    }
}
