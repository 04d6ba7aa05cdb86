package dev.carabiner.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class CertificateWatchIT {
    private static final TestAuthority AUTHORITY = TestAuthority.named("tests");

    @TempDir
    private Path folder;

    private final List<TlsIdentity> used = new CopyOnWriteArrayList<>();
    private UnusableFiles unusable;

    @BeforeEach
    void watch(Vertx vertx) {
        AUTHORITY.leaf("first").into(folder, "own");
        TlsFiles files = new TlsFiles(
                new PemFile("http.tls.certificate", folder.resolve("own.pem")),
                new PemFile("http.tls.key", folder.resolve("own.key")),
                Optional.empty());
        CertificateWatch watch =
                new CertificateWatch(vertx, files, files.read(), fresh -> Future.succeededFuture(used.add(fresh)));
        vertx.setPeriodic(200, tick -> watch.tick());
        unusable = UnusableFiles.of(vertx);
    }

    @Test
    void certificate_thatArrivesEarly_isTakenOnceItIsValid() {
        // The authority's certificates last 60 days, so this one begins in 3 s.
        Wish early = Wish.USUAL.validFor(Duration.ofDays(60).plusSeconds(3));

        AUTHORITY.leaf("early", early, "localhost").into(folder, "own");

        TestCluster.awaitUntil("the certificate is taken", () -> !used.isEmpty());
        assertThat(used).singleElement().asString().startsWith("CN=early");
        awaitUnusable();
    }

    @Test
    void file_thatCannotBeUsed_isListedBySettingUntilItIsMended() throws Exception {
        String key = Files.readString(folder.resolve("own.key"));
        String certificate = Files.readString(folder.resolve("own.pem"));

        Files.delete(folder.resolve("own.key"));
        awaitUnusable("http.tls.key");
        Files.writeString(folder.resolve("own.pem"), "half");
        Files.writeString(folder.resolve("own.key"), key);
        awaitUnusable("http.tls.certificate");
        Files.writeString(folder.resolve("own.pem"), certificate);
        awaitUnusable();

        assertThat(used).isEmpty();
    }

    @Test
    void file_thatBecomesAPipe_isListed_andTheNextCertificateIsTaken() throws Exception {
        Path key = folder.resolve("own.key");
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        Files.move(pipe, key, StandardCopyOption.ATOMIC_MOVE);
        awaitUnusable("http.tls.key");
        Files.delete(key);
        AUTHORITY.leaf("next").into(folder, "own");

        awaitUnusable();
        assertThat(used).singleElement().asString().startsWith("CN=next");
    }

    private void awaitUnusable(String... settings) {
        TestCluster.awaitUntil(
                "unusable: " + List.of(settings), () -> unusable.settings().equals(List.of(settings)));
    }
}
