package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the leases that end at this member, and queries all members for the history of a lock. It
 * sends copies to the other members at a limited rate, so that under light load the history
 * survives the loss of the owner.
 */
public final class LeaseHistory implements EndedLeases {
    private static final String COPIES = "copies";
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(1);
    /** How many leases of each kind this member copies in one {@link #COPY_INTERVAL}. */
    private static final int COPY_LIMIT = 100;
    /**
     * Above {@link #COPY_LIMIT}, this many locks still get one lease each copied, so that a busy
     * lock does not crowd out the quiet ones.
     */
    private static final int LATE_LOCK_LIMIT = 200;

    private final LockPorts ports;
    private final Surveys surveys;
    private final boolean isOn;
    private final Kind released;
    private final Kind lost;
    private final Map<LockChange.Cause, LossLog> logs = new EnumMap<>(LockChange.Cause.class);
    private final long startedMillis;
    private long missedMillis;

    /** Released and lost leases have separate budgets, or releases would evict all losses. */
    private record Kind(PastLeases kept, List<JsonObject> copies, Set<LockName> late) {
        Kind(long bytes) {
            this(new PastLeases(bytes), new ArrayList<>(), new HashSet<>());
        }
    }

    LeaseHistory(LockPorts ports, Surveys surveys, long bytes) {
        this.ports = ports;
        this.surveys = surveys;
        this.isOn = bytes > 0;
        this.released = new Kind(bytes / 2);
        this.lost = new Kind(bytes / 2);
        this.startedMillis = ports.ticker().wallMillis();
        surveys.answer(Op.LOCK_HISTORY.label(), question -> known(HistoryArgs.parse(question)));
        surveys.answer(COPIES, this::takeCopies);
    }

    @Override
    public void confirmed(List<LockStep.Ended> leases) {

        for (LockStep.Ended ended : leases) {
            LockName lock = ended.lease().key().lock();
            PastLease lease = PastLease.of(ended);
            if (!lease.isReleased()) {
                logs.computeIfAbsent(lease.end(), first -> new LossLog(ports)).add(lock, lease);
            }
            if (isOn) {
                keep(lock, lease, kindOf(lease));
            }
        }
    }

    /** Also called when a member has left, because the leases it had not copied are missing. */
    @Override
    public void missed() {
        missedMillis = ports.ticker().wallMillis();
    }

    /** Returns the result of {@code lock.history}. */
    public Future<JsonObject> of(HistoryArgs args) {
        return surveys.askAll(
                        Op.LOCK_HISTORY.label(),
                        JsonObject.of("lock", args.lock().value(), "count", args.count()))
                .map(answers -> HistoryDocument.of(args, answers));
    }

    private Kind kindOf(PastLease lease) {
        return lease.isReleased() ? released : lost;
    }

    private void keep(LockName lock, PastLease lease, Kind kind) {
        kind.kept().add(lock, lease);
        if (kind.copies().isEmpty()) {
            var unused = ports.timers().after(COPY_INTERVAL, () -> sendCopies(kind));
        }
        if (kind.copies().size() < COPY_LIMIT
                || (kind.late().size() < LATE_LOCK_LIMIT && kind.late().add(lock))) {
            kind.copies().add(JsonObject.of("lock", lock.value(), "lease", lease.toRow()));
        }
    }

    private void sendCopies(Kind kind) {
        var unused =
                surveys.askAll(COPIES, JsonObject.of("owner", ports.memberId(), COPIES, new JsonArray(kind.copies())));
        kind.copies().clear();
        kind.late().clear();
    }

    private JsonObject takeCopies(JsonObject message) {
        if (isOn && !message.getString("owner").equals(ports.memberId())) {
            Surveys.objects(message, COPIES).forEach(copy -> {
                PastLease lease = PastLease.from(copy.getJsonArray("lease"));
                kindOf(lease).kept().add(new LockName(copy.getString("lock")), lease);
            });
        }
        return new JsonObject();
    }

    /** This member's history of a lock. One extra lease of each kind shows that more exist. */
    private JsonObject known(HistoryArgs args) {
        List<JsonArray> rows = Stream.of(released, lost)
                .flatMap(kind -> kind.kept().newestFirst(args.lock()).limit(args.count() + 1L))
                .map(PastLease::toRow)
                .toList();
        long dropped =
                Math.max(released.kept().droppedMillis(args.lock()), lost.kept().droppedMillis(args.lock()));
        return JsonObject.of(
                "leases",
                new JsonArray(rows),
                "on",
                isOn,
                "started",
                startedMillis,
                "missed",
                missedMillis,
                "dropped",
                dropped);
    }
}
