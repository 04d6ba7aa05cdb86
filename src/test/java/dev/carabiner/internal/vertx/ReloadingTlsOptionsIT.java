package dev.carabiner.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.TestAuthority;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class ReloadingTlsOptionsIT {
    @Test
    void trust_inAFileThatIsTooLarge_isRefusedByName_orKeepsTheEarlierOne(Vertx vertx, @TempDir Path folder)
            throws Exception {
        String large = "x".repeat(2 << 20);
        Path file = Files.writeString(folder.resolve("ca.pem"), large);
        TrustOptions trust = ReloadingTlsOptions.trust(() -> new PemTrustOptions().addCertPath(file.toString()));

        assertThatThrownBy(() -> trust.getTrustManagerFactory(vertx))
                .hasMessageStartingWith(file + " (expected: a regular file of at most");
        Files.writeString(file, TestAuthority.named("tests").pem());
        assertThat(trust.getTrustManagerFactory(vertx).getTrustManagers()).hasSize(1);
        Files.writeString(file, large);
        assertThat(trust.getTrustManagerFactory(vertx).getTrustManagers()).hasSize(1);
    }
}
