package dev.carabiner.examples;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NightlyReportIT {
    private static Carabiner member;

    @BeforeAll
    static void startMember(@TempDir Path data) throws TimeoutException {
        CarabinerOptions options = CarabinerOptions.defaults()
                .with(Map.of(
                        "data.dir", data.toString(),
                        "cluster.name", "test-" + UUID.randomUUID(),
                        "cluster.port", "0",
                        "cluster.meshPort", "0",
                        "http.port", "0"));
        member = await(Carabiner.join(new VertxOptions(), options));
    }

    @AfterAll
    static void stopMember() throws TimeoutException {
        await(member.close());
    }

    @Test
    void report_whileLockIsHeld_isRejectedUntilRelease() throws TimeoutException {
        Function<Lease, Future<String>> work = lease -> Future.succeededFuture("written");
        Lease rival = await(member.locks().acquire("reports/monday"));

        LockException failure = assertThrows(LockException.class, () -> await(report("monday", work)));
        assertEquals("held", failure.code());

        await(rival.release());
        assertEquals("written", await(report("monday", work)));
    }

    @Test
    void report_whenLeaseIsLost_fails() {
        JsonObject breakLock =
                JsonObject.of("op", "lock.break", "args", JsonObject.of("lock", "reports/tuesday", "reason", "test"));
        Function<Lease, Future<String>> work = lease -> member.vertx()
                .eventBus()
                .request("carabiner", breakLock)
                .compose(broken -> lease.lost())
                .map("written too late");

        LockException failure = assertThrows(LockException.class, () -> await(report("tuesday", work)));
        assertEquals("lost", failure.code());
    }

    /** Stands in for the code under test. */
    private static Future<String> report(String day, Function<Lease, Future<String>> work) {
        return member.locks().withLock("reports/" + day, LockOptions.defaults(), work);
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(60, SECONDS);
    }
}
