package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.lock.rules.Principal;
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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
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
    private static final int OVERFLOW_LOCK_LIMIT = 200;

    private final LockPorts ports;
    private final Surveys surveys;
    private final boolean isOn;
    private final Kind released;
    private final Kind lost;
    private final Map<LockChange.Cause, LossLog> logs = new EnumMap<>(LockChange.Cause.class);
    private long startedMillis;
    private long missedMillis;
    /** Up to this time, members that handed over their history may have dropped leases of any lock. */
    private long forgottenMillis;
    /** False once the handover has begun, which walks the stores over many iterations. */
    private boolean isRecording;

    /** Released and lost leases have separate budgets, or releases would evict all losses. */
    private record Kind(PastLeases stored, List<Copy> copies, Set<LockName> overflowLocks) {
        Kind(long bytes) {
            this(new PastLeases(bytes), new ArrayList<>(), new HashSet<>());
        }
    }

    private record Copy(LockName lock, PastLease lease) {
        JsonObject toJson() {
            return JsonObject.of("lock", lock.value(), "lease", lease.toRow());
        }
    }

    LeaseHistory(LockPorts ports, Surveys surveys, long bytes) {
        this.ports = ports;
        this.surveys = surveys;
        this.isOn = bytes > 0;
        this.isRecording = isOn;
        this.released = new Kind(bytes / 2);
        this.lost = new Kind(bytes / 2);
        this.startedMillis = ports.ticker().wallMillis();
        surveys.register(Op.LOCK_HISTORY.label(), query -> localHistory(HistoryArgs.parse(query)));
        surveys.register(COPIES, this::onCopies);
    }

    @Override
    public void confirmed(List<LockStep.Ended> leases) {
        for (LockStep.Ended ended : leases) {
            LockName lock = ended.lease().key().lock();
            PastLease lease = PastLease.of(ended);
            if (!lease.isReleased()) {
                logs.computeIfAbsent(lease.end(), first -> new LossLog(ports)).add(lock, lease);
            }
            if (isRecording) {
                store(lock, lease, kindOf(lease));
            }
        }
    }

    /** Also called when a member has left, because the leases it had not copied are missing. */
    @Override
    public void missed() {
        missedMillis = ports.ticker().wallMillis();
    }

    /** Returns the result of {@code lock.history}. Only an admin, who may break leases, sees their notes. */
    public Future<JsonObject> of(HistoryArgs args, Principal reader) {
        HistoryDocument document = new HistoryDocument(args, reader);
        return surveys.queryAll(
                        Op.LOCK_HISTORY.label(),
                        JsonObject.of("lock", args.lock().value(), "count", args.count()),
                        document::add)
                .map(document::toJson);
    }

    /** Adds a note to those of these broken leases that have none, and to their unsent copies. */
    void addNote(LockName lock, Set<Long> tokens, BreakNote note) {
        if (!isRecording) {
            return;
        }
        UnaryOperator<PastLease> noted = lease ->
                tokens.contains(lease.token()) && lease.note().isEmpty() ? lease.with(Optional.of(note)) : lease;
        lost.copies().replaceAll(copy -> copy.lock().equals(lock) ? new Copy(lock, noted.apply(copy.lease())) : copy);
        List<PastLease> named = lost.stored()
                .newestFirst(lock)
                .filter(lease -> tokens.contains(lease.token()))
                .toList();
        named.forEach(lease -> lost.stored().add(lock, noted.apply(lease)));
    }

    boolean isRecording() {
        return isRecording;
    }

    void stopRecording() {
        isRecording = false;
    }

    /** Returns all leases, once recording has stopped. Losses matter most, so they come first. */
    Iterator<PastLeases.Entry> entries() {
        return Stream.concat(lost.stored().entries(), released.stored().entries())
                .iterator();
    }

    HistoryPiece.Gaps gaps() {
        return new HistoryPiece.Gaps(
                startedMillis,
                missedMillis,
                Math.max(
                        forgottenMillis,
                        Math.max(
                                released.stored().forgottenMillis(),
                                lost.stored().forgottenMillis())));
    }

    /** Adds a piece of another member's history. The last piece brings the gaps of that history. */
    void inherit(HistoryPiece piece) {
        piece.entries().forEach(entry -> kindOf(entry.lease()).stored().inherit(entry));
        piece.gaps().ifPresent(gaps -> {
            startedMillis = Math.min(startedMillis, gaps.startedMillis());
            missedMillis = Math.max(missedMillis, gaps.missedMillis());
            forgottenMillis = Math.max(forgottenMillis, gaps.forgottenMillis());
        });
    }

    private Kind kindOf(PastLease lease) {
        return lease.isReleased() ? released : lost;
    }

    private void store(LockName lock, PastLease lease, Kind kind) {
        kind.stored().add(lock, lease);
        if (kind.copies().isEmpty()) {
            ports.timers().after(COPY_INTERVAL, () -> sendCopies(kind));
        }
        if (kind.copies().size() < COPY_LIMIT
                || (kind.overflowLocks().size() < OVERFLOW_LOCK_LIMIT
                        && kind.overflowLocks().add(lock))) {
            kind.copies().add(new Copy(lock, lease));
        }
    }

    private void sendCopies(Kind kind) {
        List<JsonObject> copies = kind.copies().stream().map(Copy::toJson).toList();
        surveys.tellAll(COPIES, JsonObject.of("owner", ports.memberId(), COPIES, new JsonArray(copies)));
        kind.copies().clear();
        kind.overflowLocks().clear();
    }

    private JsonObject onCopies(JsonObject message) {
        if (isRecording && !message.getString("owner").equals(ports.memberId())) {
            Surveys.objects(message, COPIES).forEach(copy -> {
                PastLease lease = PastLease.from(copy.getJsonArray("lease"));
                kindOf(lease).stored().add(new LockName(copy.getString("lock")), lease);
            });
        }
        return new JsonObject();
    }

    /** This member's history of a lock. One extra lease of each kind shows that more exist. */
    private JsonObject localHistory(HistoryArgs args) {
        List<JsonArray> rows = Stream.of(released, lost)
                .flatMap(kind -> kind.stored().newestFirst(args.lock()).limit(args.count() + 1L))
                .map(PastLease::toRow)
                .toList();
        long dropped = Math.max(
                released.stored().droppedMillis(args.lock()), lost.stored().droppedMillis(args.lock()));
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
                Math.max(dropped, forgottenMillis));
    }
}
