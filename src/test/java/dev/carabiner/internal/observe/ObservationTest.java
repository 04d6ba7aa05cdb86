package dev.carabiner.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.carabiner.ErrorCode;
import dev.carabiner.MemberState;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.gateway.MetricsPage;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockObserver.Confirmation;
import dev.carabiner.internal.lock.LockObserver.WaitEnd;
import dev.carabiner.internal.lock.RingShift;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.member.MemberStats;
import dev.carabiner.internal.ports.JournalStats;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.protocol.CertificateDocument;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ObservationTest {
    /** All labels that a page may have. Users cannot choose any of them. */
    private static final Set<String> LABELS = Set.of(
            "voter", "op", "gateway", "outcome", "target", "code", "status", "cause", "loop", "state", "version", "le",
            "area", "id", "action", "gc", "setting", "serial", "subject");

    private static final MemberStats STATS = new MemberStats(
            Optional.of(new LockStats(7, 3, 2, 31, 1, 900, 2_048, true, Duration.ZERO, 0)),
            42,
            Map.of(MemberState.ACTIVE, 3L),
            Optional.of(new MemberStats.Raft(
                    3,
                    3,
                    1,
                    Map.of("node-1", false, "node-2", true),
                    Map.of("node-1", false, "node-2", true),
                    "whole",
                    2)),
            Optional.of(new JournalStats(
                    4_096, List.of(5L, 0L, 2L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 1L), 3_500_000_000L, 6, true)),
            List.of("auth.tokens"),
            List.of(new CertificateDocument("cluster.tls.ca", "CN=ca", "1", Instant.EPOCH, Instant.ofEpochSecond(9))),
            1);

    private final Observation observation = Observation.begin("1.2.3");

    @AfterEach
    void close() {
        observation.close();
    }

    private Exposition page() {
        return Exposition.parse(text("").body());
    }

    private MetricsPage.Text text(String accept) {
        return observation
                .watch(() -> Future.succeededFuture(STATS))
                .metrics()
                .orElseThrow()
                .write(accept, new GatewayGauges(5, 4, 3))
                .result();
    }

    private void everythingHappensOnce() {
        for (Gateway gateway : Gateway.values()) {
            for (Op op : Op.values()) {
                observation.gateways().succeeded(gateway, op, 1_000_000);
                observation.gateways().failed(gateway, op, ErrorCode.HELD, 1_000_000);
            }
            observation.gateways().refused(gateway, ErrorCode.BAD_REQUEST);
        }
        observation.gateways().responded(404);
        observation.gateways().loopDelay(3_000_000);
        LockObserver locks = observation.locks();
        locks.granted(3_000_000);
        for (WaitEnd end : WaitEnd.values()) {
            locks.waited(end, TimeUnit.SECONDS.toNanos(2));
        }
        for (LockChange.Cause cause : LockChange.Cause.values()) {
            locks.leaseChanged(cause);
        }
        locks.confirmed(Confirmation.COMMIT, 12, 800_000);
        locks.confirmed(Confirmation.READ, 0, 400_000);
        locks.commitLost(5_000_000);
        locks.shardLost();
        locks.indeterminateBegan();
        locks.shardClaimed();
        locks.shardHandedOver();
        locks.ringChanged(new RingShift(11, 0.25));
        locks.loopDelay(3_000_000);
    }

    @Test
    void page_everyMetric_hasHelpTypeAndOnlyKnownLabels() {
        everythingHappensOnce();
        Exposition page = page();
        assertThat(page.samples).isNotEmpty().allSatisfy(sample -> {
            String family = page.family(sample);
            assertThat(page.help).as("help of %s", family).containsKey(family);
            assertThat(LABELS)
                    .as("labels of %s", sample)
                    .containsAll(sample.labels().keySet());
        });
        assertThat(page.help.keySet()).isEqualTo(page.types.keySet());
    }

    @Test
    void page_names_followTheConventions() {
        everythingHappensOnce();
        Exposition page = page();
        assertThat(page.types.keySet().stream().filter(name -> name.startsWith("carabiner_")))
                .isNotEmpty()
                .allSatisfy(name -> {
                    String type = page.types.get(name);
                    assertThat(name.endsWith("_total")).as(name).isEqualTo("counter".equals(type));
                    assertThat(name).matches("[a-z_]+");
                });
        assertThat(page.types)
                .containsEntry("carabiner_request_seconds", "histogram")
                .containsEntry("carabiner_grant_seconds", "histogram")
                .containsEntry("carabiner_wait_seconds", "histogram")
                .containsEntry("carabiner_shard_commit_seconds", "histogram")
                .containsEntry("carabiner_shard_batch_commands", "histogram")
                .containsEntry("carabiner_loop_delay_seconds", "histogram")
                .containsKeys("jvm_memory_used_bytes", "jvm_gc_live_data_size_bytes", "jvm_threads_live_threads")
                .containsKeys("process_cpu_usage", "system_cpu_usage", "process_uptime_seconds");
    }

    @Test
    void page_counters_sayWhatHappened() {
        everythingHappensOnce();
        observation.gateways().failed(Gateway.HTTP, Op.LOCK_ACQUIRE, ErrorCode.HELD, 1);
        Exposition page = page();
        assertThat(page.value("carabiner_requests_total", "op", "lock.acquire", "gateway", "http", "outcome", "held"))
                .isEqualTo(2);
        assertThat(page.value("carabiner_requests_total", "op", "none", "outcome", "bad_request"))
                .isEqualTo(4);
        assertThat(page.value("carabiner_request_seconds_count", "op", "lock.renew"))
                .isEqualTo(8);
        assertThat(page.value("carabiner_http_responses_total", "status", "404"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_wait_seconds_count", "outcome", "timeout"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_wait_seconds_sum", "outcome", "granted"))
                .isCloseTo(2, within(1e-9));
        assertThat(page.value("carabiner_lease_changes_total", "cause", "expired"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_shard_batch_commands_count")).isEqualTo(1);
        assertThat(page.value("carabiner_shard_batch_commands_sum")).isEqualTo(12);
        assertThat(page.value("carabiner_shard_commit_seconds_count", "outcome", "won"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_shard_commit_seconds_count", "outcome", "lost"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_shard_read_seconds_count")).isEqualTo(1);
        assertThat(page.value("carabiner_shards_indeterminate")).isEqualTo(1);
        assertThat(page.value("carabiner_ring_changes_total")).isEqualTo(1);
        assertThat(page.value("carabiner_ring_shards_moved_total")).isEqualTo(11);
        assertThat(page.value("carabiner_ring_moved_share_total")).isEqualTo(0.25);
        observation.locks().indeterminateEnded();
        assertThat(page().value("carabiner_shards_indeterminate")).isZero();
        assertThat(page().value("carabiner_shard_indeterminate_writes_total")).isEqualTo(1);
    }

    @Test
    void page_failures_beginAtZero_soThatPrometheusSeesTheFirst() {
        Exposition before = page();
        observation.gateways().failed(Gateway.HTTP, Op.LOCK_ACQUIRE, ErrorCode.HELD, 1);
        observation.gateways().failed(Gateway.JAVA, Op.LOCK_ACQUIRE, ErrorCode.HELD, 1);
        observation.gateways().refused(Gateway.HTTP, ErrorCode.TOO_MANY);
        observation.gateways().failed(Gateway.HTTP, Op.ENTITY_REQUEST, ErrorCode.UNAVAILABLE, 1);

        for (ErrorCode code : ErrorCode.values()) {
            assertThat(before.samples)
                    .contains(
                            new Exposition.Sample(
                                    "carabiner_failures_total", Map.of("target", "cluster", "code", code.label()), 0),
                            new Exposition.Sample(
                                    "carabiner_http_responses_total",
                                    Map.of("status", Integer.toString(code.status())),
                                    0));
        }
        assertThat(page().value("carabiner_failures_total", "code", "held")).isEqualTo(2);
        assertThat(page().value("carabiner_failures_total", "target", "cluster"))
                .isEqualTo(3);
        assertThat(page().value("carabiner_failures_total", "target", "entity")).isEqualTo(1);
    }

    @Test
    void page_histogram_buckets_riseToTheCount() {
        for (long millis : new long[] {0, 3, 40, 700, 60_000}) {
            observation.locks().granted(TimeUnit.MILLISECONDS.toNanos(millis));
        }
        Exposition page = page();
        var buckets = page.samples.stream()
                .filter(sample -> sample.name().equals("carabiner_grant_seconds_bucket"))
                .toList();
        assertThat(buckets).hasSize(Buckets.RESPONSE.length + 1);
        assertThat(buckets.stream().map(Exposition.Sample::value).toList()).isSorted();
        assertThat(page.value("carabiner_grant_seconds_bucket", "le", "0.005")).isEqualTo(2);
        assertThat(page.value("carabiner_grant_seconds_bucket", "le", "+Inf")).isEqualTo(5);
    }

    @Test
    void page_levels_areThoseOfTheStats() {
        Exposition page = page();
        assertThat(page.value("carabiner_leases")).isEqualTo(7);
        assertThat(page.value("carabiner_backlog")).isEqualTo(900);
        assertThat(page.value("carabiner_shard_inbox_bytes")).isEqualTo(2_048);
        assertThat(page.value("carabiner_saturated")).isEqualTo(1);
        assertThat(page.value("carabiner_waits")).isEqualTo(3);
        assertThat(page.value("carabiner_waiting_callers")).isEqualTo(2);
        assertThat(page.value("carabiner_shards_owned")).isEqualTo(31);
        assertThat(page.value("carabiner_shards_claiming")).isEqualTo(1);
        assertThat(page.value("carabiner_ring_version")).isEqualTo(42);
        assertThat(page.value("carabiner_members", "state", "active")).isEqualTo(3);
        assertThat(page.value("carabiner_raft_members")).isEqualTo(3);
        assertThat(page.value("carabiner_raft_members_durable")).isEqualTo(1);
        assertThat(page.value("carabiner_raft_voter_slow", "voter", "node-1")).isZero();
        assertThat(page.value("carabiner_raft_voter_slow", "voter", "node-2")).isEqualTo(1);
        assertThat(page.value("carabiner_raft_groups_led")).isEqualTo(2);
        assertThat(page.value("carabiner_raft_state", "state", "whole")).isEqualTo(1);
        assertThat(page.value("carabiner_raft_state")).isEqualTo(1);
        assertThat(page.value("carabiner_connections")).isEqualTo(5);
        assertThat(page.value("carabiner_sockets")).isEqualTo(4);
        assertThat(page.value("carabiner_unsent_bytes")).isEqualTo(3);
        assertThat(page.value("carabiner_file_unusable", "setting", "auth.tokens"))
                .isEqualTo(1);
        assertThat(page.value("carabiner_file_unusable", "setting", "auth.jwt.keys"))
                .isZero();
        assertThat(page.value("carabiner_build_info", "version", "1.2.3")).isEqualTo(1);
    }

    @Test
    void page_journal_isThatOfTheStats() {
        Exposition page = page();
        assertThat(page.value("carabiner_journal_bytes")).isEqualTo(4_096);
        assertThat(page.value("carabiner_journal_failing")).isEqualTo(1);
        assertThat(page.value("carabiner_journal_failures_total")).isEqualTo(6);
        assertThat(page.types).containsEntry("carabiner_journal_sync_seconds", "histogram");
        String buckets = "carabiner_journal_sync_seconds_bucket";
        assertThat(page.value(buckets, "le", "2.5E-4")).isEqualTo(5);
        assertThat(page.value(buckets, "le", "0.001")).isEqualTo(7);
        assertThat(page.value(buckets, "le", "2.5")).isEqualTo(7);
        assertThat(page.value(buckets, "le", "+Inf")).isEqualTo(8);
        assertThat(page.value("carabiner_journal_sync_seconds_count")).isEqualTo(8);
        assertThat(page.value("carabiner_journal_sync_seconds_sum")).isEqualTo(3.5);
    }

    @Test
    void page_raftStates_areAllThereAre() {
        assertThat(page().samples.stream()
                        .filter(sample -> sample.name().equals("carabiner_raft_state"))
                        .map(sample -> sample.labels().get("state")))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(RaftStatus.State.values())
                        .map(RaftStatus.State::label)
                        .toList());
    }

    @Test
    void page_beforeJoining_saysThatItDoesNotKnow() {
        MemberStats early = MemberStats.UNKNOWN;
        String body = observation
                .watch(() -> Future.succeededFuture(early))
                .metrics()
                .orElseThrow()
                .write("", new GatewayGauges(0, 0, 0))
                .result()
                .body();
        assertThat(Exposition.parse(body).value("carabiner_leases")).isNaN();
        assertThat(Exposition.parse(body).value("carabiner_journal_bytes")).isNaN();
        assertThat(body).contains("carabiner_journal_failures_total 0", "carabiner_journal_sync_seconds_count 0");
    }

    @Test
    void page_forOpenMetrics_isThat() {
        var page = text("application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5");
        assertThat(page.contentType()).isEqualTo("application/openmetrics-text; version=1.0.0; charset=utf-8");
        assertThat(page.body()).endsWith("# EOF\n");
        assertThat(text("*/*").contentType()).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
    }

    @Test
    void close_leavesNothingBehind() {
        Set<String> threadsBefore = threads();
        int listenersBefore = collectorListeners();
        Observation other = Observation.begin("x");
        other.locks().granted(1);
        other.close();
        other.locks().granted(1); // Later events are ignored, and do not fail.
        other.gateways().failed(Gateway.HTTP, Op.LOCK_GET, ErrorCode.INTERNAL, 1);
        assertThat(threads()).isEqualTo(threadsBefore);
        assertThat(collectorListeners()).isEqualTo(listenersBefore);
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.contains("micrometer") || name.contains("prometheus"))
                .collect(Collectors.toSet());
    }

    /**
     * The number of listeners on this JVM's garbage collectors: those of a closed member would stay
     * for ever.
     */
    private static int collectorListeners() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToInt(ObservationTest::listeners)
                .sum();
    }

    private static int listeners(Object collector) {
        try {
            for (Class<?> type = collector.getClass(); type != null; type = type.getSuperclass()) {
                for (var field : type.getDeclaredFields()) {
                    if (field.getName().equals("listenerList")) {
                        field.setAccessible(true);
                        return ((List<?>) field.get(collector)).size();
                    }
                }
            }
            throw new AssertionError(collector.getClass() + " has no listenerList");
        } catch (IllegalAccessException hidden) {
            throw new AssertionError(hidden);
        }
    }
}
