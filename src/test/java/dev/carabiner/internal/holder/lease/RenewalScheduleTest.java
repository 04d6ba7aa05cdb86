package dev.carabiner.internal.holder.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a holder of 10,000 leases does not flood members that are in trouble. */
final class RenewalScheduleTest {
    private final ManualHolder time = new ManualHolder();
    private int bulkBytes = 64_000;
    private final JsonLink link = new JsonLink(
            (op, args) -> respond(args), () -> bulkBytes, JsonObject::new, Optional::empty, OptionalLong::empty);
    private final RenewalSchedule schedule = new RenewalSchedule(time, link);
    private final List<RenewalSchedule.Entry> entries = new ArrayList<>();
    private final BitSet renewed = new BitSet();
    private Duration delay = Duration.ofMillis(10);
    private long ttlMillis = 90_000;
    private int inFlight;
    private int renewals;
    private int requests;

    private Future<JsonObject> respond(JsonObject args) {
        int leases = args.getJsonArray("leases", JsonArray.of(args)).size();
        Promise<JsonObject> response = Promise.promise();
        inFlight += leases;
        requests++;
        var _ = time.after(delay, () -> {
            inFlight -= leases;
            response.complete(JsonObject.of("ttl", ttlMillis, "otherTtl", JsonArray.of(), "failed", JsonArray.of()));
        });
        return response.future();
    }

    @BeforeEach
    void hold() {
        IntStream.range(0, 10_000).forEach(i -> {
            GrantId grant = new GrantId(new LeaseKey(new LockName("l" + i), new LeaseId("a")), new FencingToken(1));
            entries.add(schedule.entry(grant, new RenewalSchedule.Listener() {
                @Override
                public void renewed(long sentNanos, long ttlMillis) {
                    renewals++;
                    renewed.set(i);
                    entries.get(i).renewed(sentNanos, ttlMillis);
                }

                @Override
                public void notRenewed(Throwable failure) {
                    throw new AssertionError(failure);
                }
            }));
            entries.get(i).renewed(time.nanoTime(), 90_000);
        });
    }

    @Test
    void slowResponses_shrinkTheWindow_untilTheyAreQuickAgain() {
        delay = Duration.ofMillis(1_500);
        time.passMillis(35_000);
        assertThat(inFlight).as("the renewals of three seconds").isEqualTo(1_000);

        delay = Duration.ofMillis(100);
        time.passMillis(2_500);
        assertThat(renewals).isEqualTo(10_000);
    }

    @Test
    void slowResponses_leaveAWindowInWhichEachLeaseIsRenewedInTime() {
        delay = Duration.ofMillis(2_900);
        ttlMillis = 30_000;
        entries.forEach(entry -> entry.renewed(time.nanoTime(), ttlMillis));

        time.passMillis(ttlMillis - 1_000);

        assertThat(renewed.cardinality()).isEqualTo(10_000);
    }

    @Test
    void lateResponseInBulk_isAwaitedUntilTheNextRenewalIsDue() {
        delay = Duration.ofSeconds(5);
        entries.subList(0, 32).forEach(entry -> entry.renewed(time.nanoTime(), 10_000));

        time.passMillis(6_400);
        assertThat(requests).isOne();

        time.passMillis(400);
        assertThat(requests).isEqualTo(2);
    }

    @Test
    void lostResponseInBulk_isRetriedInTimeForTheShortestLease() {
        delay = Duration.ofMinutes(1);
        entries.get(0).renewed(time.nanoTime(), 20_000);
        time.passMillis(16_000); // Its renewals get no response, so it is the first to expire.
        entries.get(1).renewed(time.nanoTime(), 6_000);
        entries.get(0).reconnected(0);
        entries.get(1).reconnected(1);
        time.passMillis(1_900);
        int before = inFlight;

        time.passMillis(200);

        assertThat(inFlight - before).isEqualTo(2);
    }

    @Test
    void leasesThatHaveEnded_keepNoWindowOpen() {
        delay = Duration.ofMillis(1_500);
        entries.subList(0, 5_000).forEach(entry -> {
            entry.renewed(time.nanoTime(), 5_000);
            entry.stop();
            entry.stop();
            entry.renewed(time.nanoTime(), 5_000);
        });

        time.passMillis(35_000);

        assertThat(inFlight).isEqualTo(500);
    }

    @Test
    void reconnection_renewsAllAheadOfTime_butNotAtOnce() {
        IntStream.range(0, entries.size()).forEach(i -> entries.get(i).reconnected(i));

        time.passMillis(500);
        assertThat(renewals).isBetween(256, 1_000);

        time.passMillis(20_000);
        assertThat(renewals).isEqualTo(10_000);
    }

    @Test
    void reconnection_shortlyBeforeTheRegularRenewals_addsOnlyAFew() {
        time.passMillis(20_000);

        IntStream.range(0, entries.size()).forEach(i -> entries.get(i).reconnected(i));
        time.passMillis(8_000);

        assertThat(renewals).isEqualTo(256);
    }

    @Test
    void leasesThatFallDueBetweenSockets_waitToGoInBulk() {
        disconnectUntilAllAreDue();
        assertThat(requests).isOne();

        bulkBytes = 64_000;
        link.reconnected();
        time.passMillis(4_000);

        assertThat(renewed.cardinality()).isEqualTo(10_000);
        assertThat(requests).isLessThan(20);
    }

    @Test
    void leasesThatFallDueBetweenSockets_goSinglyToAMemberWithoutBulk() {
        disconnectUntilAllAreDue();

        link.reconnected();
        time.passMillis(4_000);

        assertThat(renewed.cardinality()).isEqualTo(10_000);
    }

    /** A renewal makes the client try all members again, however long its pause has grown. */
    @Test
    void aLongOutage_getsARenewalEveryFourSeconds() {
        disconnectUntilAllAreDue();
        delay = Duration.ofMinutes(1);
        time.passMillis(1_000);
        int before = requests;

        time.passMillis(30_000);

        assertThat(requests - before).isBetween(7, 8);
    }

    private void disconnectUntilAllAreDue() {
        bulkBytes = 0;
        link.disconnected();
        delay = Duration.ofSeconds(1);
        time.passMillis(30_500);
        delay = Duration.ofMillis(10);
    }

    @Test
    void holdChecks_ofABurst_shareOneRenewal() {
        for (int i = 0; i < 100; i++) {
            var _ = link.checkHold(new LeaseKey(new LockName("l" + i), new LeaseId("a")), 60_000);
        }

        assertThat(inFlight).isOne();
    }

    @Test
    void reconnection_addsNoCopyOfABulkRequestInFlight() {
        entries.subList(100, entries.size()).forEach(RenewalSchedule.Entry::stop);
        delay = Duration.ofSeconds(5);
        time.passMillis(31_000);

        IntStream.range(0, 100).forEach(i -> entries.get(i).reconnected(i));
        time.passMillis(100);

        assertThat(inFlight).isEqualTo(100);
    }
}
