package dev.carabiner.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

final class AutoConfigurationTest {
    private static AnnotationConfigApplicationContext context(Map<String, Object> properties) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(CarabinerAutoConfiguration.class);
        context.refresh();
        return context;
    }

    @Test
    void client_withoutMembers_isNotMade() {
        try (AnnotationConfigApplicationContext context = context(Map.of("carabiner.client.members", ""))) {
            assertThat(context.getBeansOfType(BlockingClient.class)).isEmpty();
        }
    }

    @Test
    void file_thatIsMissing_failsTheStartWithItsProperty() {
        assertThatThrownBy(() -> context(Map.of(
                        "carabiner.client.members[0]", "https://127.0.0.1", "carabiner.client.cacert", "absent.pem")))
                .hasMessageContaining("carabiner.client.cacert: absent.pem (expected:");
    }

    @Test
    void properties_areAllInTheMetadata_andShowNoSecret() throws IOException {
        String metadata = Files.readString(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json"));

        assertThat(ClientProperties.class.getRecordComponents())
                .extracting(component ->
                        component.getName().replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT))
                .isEqualTo(ClientProperties.NAMES)
                .allMatch(name -> metadata.contains("\"carabiner.client." + name + '"'));
        assertThat(new ClientProperties(List.of(), "secret", "", "", "", "secret", null, null, null, null, null)
                        .toString())
                .doesNotContain("secret");
    }

    @Test
    void properties_reachTheOptions() {
        Map<String, String> given = Map.of(
                "members",
                "http://a,,http://b\r\n http://c,",
                "discover",
                "true",
                "holder",
                "shop",
                "silence",
                "2s",
                "in-flight",
                "50",
                "frame",
                "8KB");

        assertThat(new Binder(new MapConfigurationPropertySource(given))
                        .bind("", ClientProperties.class)
                        .get()
                        .toOptions())
                .isEqualTo(ClientOptions.of("http://a", "http://b", "http://c")
                        .discoveringMembers()
                        .heldBy("shop")
                        .withSilence(Duration.ofSeconds(2))
                        .withInFlight(50)
                        .withFrame(8_192));
    }
}
