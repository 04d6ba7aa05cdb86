package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.base.timing.LogRate;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.protocol.LogValues;
import dev.carabiner.internal.values.LockName;
import java.time.Duration;

/** Logs the leases that are lost for one cause, at a limited rate, and counts the rest. */
final class LossLog {
    private static final System.Logger LOG = System.getLogger(LossLog.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int LINE_LIMIT = 10;

    private final LockPorts ports;
    private final LogRate rate = new LogRate(LINE_LIMIT, INTERVAL);
    private long leftOut;

    LossLog(LockPorts ports) {
        this.ports = ports;
    }

    void add(LockName lock, PastLease lease) {
        if (!LOG.isLoggable(System.Logger.Level.INFO)) {
            return;
        }
        if (rate.allows(ports.ticker().nanoTime())) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "lease " + lease.end().label() + ": lock=" + LogValues.quote(lock.value()) + " holder="
                            + LogValues.quote(lease.holder()) + " token=" + lease.token() + " held="
                            + Math.max(0, lease.endedMillis() - lease.acquiredMillis()) + "ms");
        } else if (leftOut++ == 0) {
            ports.timers().after(INTERVAL, () -> {
                LOG.log(
                        System.Logger.Level.INFO,
                        leftOut + " more leases " + lease.end().label() + "; see carabiner history");
                leftOut = 0;
            });
        }
    }
}
