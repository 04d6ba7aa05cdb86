package dev.carabiner.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.client.BlockingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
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
                .extracting(component -> component.getName())
                .isEqualTo(ClientProperties.NAMES)
                .allMatch(name -> metadata.contains("\"carabiner.client." + name + '"'));
        assertThat(new ClientProperties(List.of(), "secret", "", "", "secret").toString())
                .doesNotContain("secret");
    }
}
