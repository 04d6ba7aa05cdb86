package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Searches for deadlocks while this member has an old {@link NestedWait}. The coordinator of a
 * deadlock's first wait reports it. No member breaks a lease by itself.
 *
 * <p>A search queries all members for their waits, reads the locks, and queries the members again.
 * It counts only the waits that occur in both surveys. Each lease that such a wait names was held
 * from before the wait until its lock was read. So all these waits and leases existed together at
 * the end of the first survey, and no cycle is pieced together from different moments.
 */
public final class Deadlocks {
    private static final System.Logger LOG = System.getLogger(Deadlocks.class.getName());
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(1);
    /** How many waits one search examines, and how many deadlocks one member reports. */
    private static final int WAIT_LIMIT = 256;

    private static final int REPORT_LIMIT = 16;
    private static final String FIELD = "deadlocks";

    private final LockPorts ports;
    private final Surveys surveys;
    private final NestedWaits waits;
    private final Function<LockName, Future<LockView>> read;
    private final Set<LeaseKey> logged = new HashSet<>();
    private List<Deadlock> found = List.of();
    private boolean searching;

    Deadlocks(LockPorts ports, Surveys surveys, NestedWaits waits, Function<LockName, Future<LockView>> read) {
        this.ports = ports;
        this.surveys = surveys;
        this.waits = waits;
        this.read = read;
        waits.onWait(this::searchLater);
        surveys.register(
                Op.LOCK_DEADLOCKS.label(),
                query -> JsonObject.of(
                        FIELD,
                        new JsonArray(found.stream().map(Deadlock::toJson).toList())));
    }

    /** Returns how many deadlocks this member reports. */
    public int count() {
        return found.size();
    }

    /** Returns the result of {@code lock.deadlocks}. */
    public Future<JsonObject> all() {
        JsonArray deadlocks = new JsonArray();
        return surveys.queryAll(
                        Op.LOCK_DEADLOCKS.label(),
                        new JsonObject(),
                        (member, response) -> deadlocks.addAll(response.getJsonArray(FIELD)))
                .map(silent -> JsonObject.of(FIELD, deadlocks, "silent", new JsonArray(silent)));
    }

    private void searchLater() {
        if (!searching) {
            searching = true;
            ports.timers().after(SEARCH_INTERVAL, this::search);
        }
    }

    private void search() {
        Future<List<Deadlock>> search = waits.hasOld()
                ? waits.queryAll().map(Deadlocks::suspects).compose(this::confirm)
                : Future.succeededFuture(List.of());
        search.otherwise(List.of()).onSuccess(deadlocks -> {
            found = deadlocks;
            logged.removeIf(key -> !waits.has(key));
            deadlocks.forEach(this::logOnce);
            searching = false;
            if (!waits.isEmpty() || !found.isEmpty()) {
                searchLater();
            }
        });
    }

    /** The waits whose lock names could form a cycle. Usually none, so no lock is read. */
    private static List<NestedWait> suspects(List<NestedWait> all) {
        Set<String> wanted = all.stream().map(wait -> wait.lock().value()).collect(Collectors.toSet());
        Set<String> held = all.stream()
                .flatMap(wait -> wait.holding().stream())
                .map(LockOptions.Held::lock)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(wait -> held.contains(wait.lock().value())
                        && wait.holding().stream().anyMatch(lease -> wanted.contains(lease.lock())))
                .limit(WAIT_LIMIT)
                .toList();
    }

    private Future<List<Deadlock>> confirm(List<NestedWait> suspects) {
        if (suspects.stream().noneMatch(this::isOwn)) {
            return Future.succeededFuture(List.of());
        }
        UnaryOperator<LockView> narrowed = WaitGraph.narrowingTo(suspects);
        List<Future<LockView>> reads = suspects.stream()
                .map(NestedWait::lock)
                .distinct()
                .map(lock -> read.apply(lock).map(narrowed))
                .toList();
        return Future.join(reads).transform(all -> waits.queryAll()).compose(again -> {
            Set<String> still = again.stream().map(NestedWait::id).collect(Collectors.toSet());
            Map<LockName, LockView> locks = reads.stream()
                    .filter(Future::succeeded)
                    .map(Future::result)
                    .collect(Collectors.toMap(LockView::lock, view -> view));
            List<NestedWait> lasting = suspects.stream()
                    .filter(wait -> still.contains(wait.id()) && locks.containsKey(wait.lock()))
                    .toList();
            return deadlocksAmong(lasting, locks);
        });
    }

    /** Choosing the leases to break takes several graphs, so each deadlock gets its own iteration. */
    private Future<List<Deadlock>> deadlocksAmong(List<NestedWait> lasting, Map<LockName, LockView> locks) {
        List<List<WaitGraph.Blocked>> cycles = new WaitGraph(lasting, locks, Set.of())
                .cycles().stream()
                        .filter(cycle -> isReportedHere(cycle, lasting))
                        .limit(REPORT_LIMIT)
                        .toList();
        List<Deadlock> deadlocks = new ArrayList<>();
        Future<?> done = Future.succeededFuture();
        for (List<WaitGraph.Blocked> cycle : cycles) {
            done = done.compose(before -> nextIteration())
                    .map(now -> deadlocks.add(Deadlock.of(cycle, broken -> new WaitGraph(lasting, locks, broken))));
        }
        return done.map(deadlocks);
    }

    private Future<Void> nextIteration() {
        return Future.future(next -> {
            ports.timers().after(Timers.NEXT_ITERATION, next::complete);
        });
    }

    private boolean isReportedHere(List<WaitGraph.Blocked> cycle, List<NestedWait> known) {
        return cycle.stream()
                .flatMap(stuck -> known.stream()
                        .filter(wait ->
                                wait.request().key().equals(stuck.request().key())))
                .findFirst()
                .filter(this::isOwn)
                .isPresent();
    }

    private boolean isOwn(NestedWait wait) {
        return wait.member().equals(ports.memberId());
    }

    private void logOnce(Deadlock deadlock) {
        List<LeaseKey> keys =
                deadlock.waits().stream().map(wait -> wait.request().key()).toList();
        if (keys.stream().noneMatch(logged::contains)) {
            LOG.log(System.Logger.Level.WARNING, "deadlock: " + deadlock.describe());
        }
        logged.addAll(keys);
    }
}
