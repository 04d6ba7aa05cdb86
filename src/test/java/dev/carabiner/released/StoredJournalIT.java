package dev.carabiner.released;

import static dev.carabiner.released.StoredState.counter;
import static dev.carabiner.released.StoredState.leases;
import static dev.carabiner.released.StoredState.lock;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.journal.JournalNoise;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every release opens the journals of all earlier ones: see {@code src/test/resources/journals}. */
@Tag("core")
class StoredJournalIT {
    private static final long FIRST_TOKEN = 1885636590043137L;
    private static final long LAST_TOKEN = 1885636600528898L;

    @Test
    void format1_isNeverWrittenAgain() throws Exception {
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(JournalNoise.real())))
                .isEqualTo("8ba8996332ac24d87451d9ad4238588099c1ff2312231778a31eb2cb1a087fe5");
    }

    /** A shard keeps its format until it is written again, which may be after its voters got directories. */
    @Test
    void registers_ofFormat3_stayReadable() {
        assertThat(Format.OLDEST_STORED).isEqualTo(3);
    }

    @Test
    void format1_hasItsLeasesAndCounters(@TempDir Path directory) throws Exception {
        Carabiner member = resume(directory, JournalNoise.real());
        try {
            assertThat(member.name()).isEqualTo("one");
            assertThat(leases(member, "orders"))
                    .containsExactly(
                            "exclusive lease-orders " + FIRST_TOKEN + " 1/1 3600000 Zoë {\"job\":\"nightly\"}");
            assertThat(leases(member, "catalog"))
                    .hasSize(2)
                    .anyMatch(lease -> lease.startsWith("shared lease-reader-1 " + FIRST_TOKEN))
                    .anyMatch(lease -> lease.startsWith("shared lease-reader-2 " + LAST_TOKEN));
            assertThat(leases(member, "pool"))
                    .containsExactly("permit lease-permits " + LAST_TOKEN + " 2/5 3600000  {}");
            assertThat(leases(member, "released")).isEmpty();
            assertThat(counter(member, "invoices")).isEqualTo(42);
            assertThat(counter(member, "balance")).isEqualTo(-7);
            assertThat(member.locks().acquire("released").await(60, SECONDS).token())
                    .isGreaterThan(LAST_TOKEN);
        } finally {
            member.close().await(60, SECONDS);
        }
    }

    @Test
    void format1_withTurnsAndMinimumHolds_hasItsLeases(@TempDir Path directory) throws Exception {
        byte[] journal = Files.readAllBytes(Path.of("src/test/resources/journals/format-1-turns/journal"));
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(journal)))
                .isEqualTo("2c0e4adb6aa636757ac5d6325afcec18e5c180235ef65985edf62a80a0230275");

        Carabiner member = resume(directory, journal);
        try {
            assertThat(lock(member, "job-9")
                            .getJsonArray("holders")
                            .getJsonObject(0)
                            .getLong("token"))
                    .isEqualTo(1885668242358280L);
            for (int job = 0; job < 12; job++) {
                List<Boolean> kept = lock(member, "job-" + job).getJsonArray("holders").stream()
                        .map(lease -> ((JsonObject) lease).getBoolean("kept", false))
                        .toList();
                // In turn, the locks are held, kept after their release, and free.
                assertThat(kept).as("job-" + job).isEqualTo(job % 3 == 2 ? List.of() : List.of(job % 3 == 1));
            }
        } finally {
            member.close().await(60, SECONDS);
        }
    }

    @Test
    void format1_withRegistersOfFormat5_hasItsLeasesWithTheirTimeLeft(@TempDir Path directory) throws Exception {
        byte[] journal = Files.readAllBytes(Path.of("src/test/resources/journals/format-1-registers-5/journal"));
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(journal)))
                .isEqualTo("0c576d5847b031efcf76e2941148c7985894e7246c6098deb731b1d8fa86522a");
        Carabiner member = resume(directory, journal);
        try {
            assertThat(leases(member, "orders"))
                    .containsExactly("exclusive lease-orders 1885782084157441 1/1 3600000 Zoë {}");
            assertThat(lock(member, "orders")
                            .getJsonArray("holders")
                            .getJsonObject(0)
                            .getLong("remaining"))
                    .as("an hour, of which 65 s had passed")
                    .isBetween(3_400_000L, 3_535_000L);
            assertThat(leases(member, "catalog"))
                    .containsExactly(
                            "shared lease-reader-1 1885782084157441 1/null 3600000  {}",
                            "shared lease-reader-2 1885782153363458 1/null 3600000  {}");
            assertThat(counter(member, "invoices")).isEqualTo(42);
            assertThat(counter(member, "balance")).isZero();
        } finally {
            member.close().await(60, SECONDS);
        }
    }

    @Test
    void release020_hasTheLeasesAndCountersOfItsCheckpointAndItsLog(@TempDir Path directory) throws Exception {
        byte[] journal = Files.readAllBytes(Path.of("src/test/resources/journals/format-1-release-0.2.0/journal"));
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(journal)))
                .isEqualTo("1fea8e95e5afda09b6ade6e01a7819fba02ebcec0a01329016e7dc7201ff1134");
        Carabiner member = resume(directory, journal);
        try {
            // In the checkpoint.
            assertThat(leases(member, "orders"))
                    .containsExactly("exclusive lease-orders 1885874466848769 1/1 3600000 Zoë {\"job\":\"nightly\"}");
            assertMinimumHold(member, "daily", 1885874466848769L, Duration.ofMinutes(30));
            assertThat(counter(member, "visits")).isEqualTo(3);

            // In the log.
            assertThat(leases(member, "billing"))
                    .containsExactly("exclusive lease-billing 1885874466849721 1/1 3600000  {}");
            assertMinimumHold(member, "hourly", 1885874466849938L, Duration.ofMinutes(10));
            assertThat(counter(member, "balance")).isEqualTo(-7);

            // In the checkpoint, and changed by the log.
            assertThat(leases(member, "catalog"))
                    .containsExactly(
                            "shared lease-reader-1 1885874466848769 1/null 3600000  {}",
                            "shared lease-reader-2 1885874466849720 1/null 3600000  {}");
            assertThat(leases(member, "pool"))
                    .containsExactly(
                            "permit lease-permits-1 1885874466848770 2/5 3600000  {}",
                            "permit lease-permits-2 1885874466849647 1/5 3600000  {}");
            assertThat(leases(member, "index"))
                    .as("downgraded")
                    .containsExactly("shared lease-index 1885874466848770 1/null 3600000  {}");
            assertThat(leases(member, "released")).isEmpty();
            assertThat(counter(member, "invoices")).isEqualTo(42);

            assertThat(member.locks().acquire("released").await(60, SECONDS).token())
                    .isGreaterThan(1885874466849938L);
        } finally {
            member.close().await(60, SECONDS);
        }
    }

    /** Tokens begin at {@code early} in the checkpoint, and {@code late} in the log. */
    @ParameterizedTest
    @CsvSource({
        "0.3.0, 1886020740055041, 1886020893147138, 4acc095c8e6d4398376b8afc5e5baaf8272e83e448aed212f3076aac1d8c4267",
        "0.4.0, 1886135665033217, 1886135785619458, c168b101531638b4a0eea27758ce5a67697624ba0a1a2b9a858aae670882883b",
        "0.5.0, 1886448626171905, 1886448757243906, 872aaa82fae309b57569eb8383555cfa5824a85c90287c8d917dbc41a29ef884"
    })
    void release_hasTheLeasesAndCountersOfItsCheckpointAndItsLog(
            String release, long early, long late, String sha256, @TempDir Path directory) throws Exception {
        byte[] journal =
                Files.readAllBytes(Path.of("src/test/resources/journals/format-1-release-" + release, "journal"));
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(journal)))
                .isEqualTo(sha256);
        Carabiner member = resume(directory, journal);
        try {
            // In the checkpoint.
            assertThat(leases(member, "orders"))
                    .containsExactly("exclusive lease-orders " + early + " 1/1 3600000 Zoë {\"job\":\"nightly\"}");
            assertMinimumHold(member, "daily", early, Duration.ofMinutes(30));
            assertThat(counter(member, "visits")).isEqualTo(3);

            // In the log.
            assertThat(leases(member, "billing"))
                    .containsExactly("exclusive lease-billing " + late + " 1/1 3600000  {}");
            assertMinimumHold(member, "hourly", late, Duration.ofMinutes(10));
            assertThat(counter(member, "balance")).isEqualTo(-7);

            // In the checkpoint, and changed by the log.
            assertThat(leases(member, "catalog"))
                    .containsExactly(
                            "shared lease-reader-1 " + early + " 1/null 3600000  {}",
                            "shared lease-reader-2 " + (late + 1) + " 1/null 3600000  {}");
            assertThat(leases(member, "pool"))
                    .containsExactly(
                            "permit lease-permits-1 " + (early + 1) + " 2/5 3600000  {}",
                            "permit lease-permits-2 " + late + " 1/5 3600000  {}");
            assertThat(leases(member, "index"))
                    .as("downgraded")
                    .containsExactly("shared lease-index " + (early + 1) + " 1/null 3600000  {}");
            assertThat(leases(member, "released")).isEmpty();
            assertThat(leases(member, "broken")).isEmpty();
            assertThat(counter(member, "invoices")).isEqualTo(42);

            assertThat(member.locks().acquire("released").await(60, SECONDS).token())
                    .isGreaterThan(late + 1);
        } finally {
            member.close().await(60, SECONDS);
        }
    }

    /** The writer of the journal and this test each use up a part of the hold. */
    private static void assertMinimumHold(Carabiner member, String name, long token, Duration hold) throws Exception {
        JsonArray holders = lock(member, name).getJsonArray("holders");
        assertThat(holders).as(name).hasSize(1);
        JsonObject lease = holders.getJsonObject(0);
        assertThat(lease.getMap()).as(name).containsEntry("kept", true).containsEntry("token", token);
        assertThat(Duration.ofMillis(lease.getLong("remaining"))).as(name).isBetween(hold.minusMinutes(5), hold);
    }

    private static Carabiner resume(Path directory, byte[] journal) throws Exception {
        Files.write(directory.resolve("journal"), journal);
        CarabinerOptions options = CarabinerOptions.defaults()
                .with(Map.of("cluster.name", "stored", "locks.shards", "4", "data.dir", directory.toString()))
                .with(Map.of("cluster.port", "0", "cluster.meshPort", "0", "http.port", "0"));
        return Carabiner.join(new VertxOptions(), options).await(60, SECONDS);
    }
}
