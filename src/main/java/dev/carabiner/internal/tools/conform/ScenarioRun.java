package dev.carabiner.internal.tools.conform;

import dev.carabiner.internal.tools.conform.judge.Entry;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import dev.carabiner.internal.tools.conform.judge.Transcript;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One try of a client at one scenario. Owned by the event loop of the member. */
final class ScenarioRun {
    private static final String CONNECT = "connect";
    private static final String GRANTED = "granted";
    /** The credential of clients that have only one. */
    private static final String CREDENTIAL = "conform";

    private final Vertx vertx;
    private final Scenario scenario;
    private final Set<String> spent;
    private final long begunNanos = System.nanoTime();
    private final List<Entry> entries = new ArrayList<>();
    private final List<ScriptedSocket> sockets = new ArrayList<>();
    private final ScriptedLocks locks;
    private final Map<Fault, Integer> used = new HashMap<>();
    private final Set<String> refused = new HashSet<>();
    private long awayUntilMillis;
    private boolean granted;
    private boolean over;

    /** @param spent the lease ids of earlier runs */
    ScenarioRun(Vertx vertx, Scenario scenario, Set<String> spent) {
        this.vertx = vertx;
        this.scenario = scenario;
        this.spent = spent;
        this.locks = new ScriptedLocks(
                scenario.longestWait(),
                scenario.busy(),
                (socket, change) -> sockets.get(socket).tell("lock.changed", change));
    }

    Scenario scenario() {
        return scenario;
    }

    ScriptedLocks locks() {
        return locks;
    }

    /** Milliseconds since this run began. */
    long now() {
        return (System.nanoTime() - begunNanos) / 1_000_000;
    }

    void log(Entry entry) {
        if (!over) {
            entries.add(entry);
        }
    }

    /** Whether a handshake is refused, by the script. */
    boolean refusesHandshake(String member) {
        boolean isAway = now() < awayUntilMillis && !scenario.spares(member);
        boolean refuses = isAway || next(member, CONNECT).kind() == Fault.Kind.REFUSE;
        if (refuses) {
            log(new Entry.Rejected(now(), member));
        }
        return refuses;
    }

    /** Refuses handshakes for this long, however many sockets the client opens meanwhile. */
    void stayAway(long millis) {
        awayUntilMillis = now() + millis;
    }

    /**
     * A client has reached a member.
     *
     * @param others the URLs of the other members
     */
    void accept(ServerWebSocket socket, String member, List<String> others) {
        sockets.forEach(ScriptedSocket::wake);
        List<String> listed = scenario.members() > 1 && !scenario.isForeign(member) ? others : List.of();
        ScriptedSocket next = new ScriptedSocket(vertx, this, socket, sockets.size(), member, listed);
        sockets.add(next);
        next.begin();
    }

    /** What happens to the next request for this operation at this member. */
    Fault next(String member, String op) {
        boolean isSpared = scenario.spares(member);
        for (Fault fault : scenario.faults()) {
            if (!isSpared && fault.on().equals(op) && used.getOrDefault(fault, 0) < fault.times()) {
                used.merge(fault, 1, Integer::sum);
                return fault;
            }
        }
        return new Fault(op, 1, Fault.Kind.SERVE, 0, 0, "", new JsonObject());
    }

    boolean accepts(String credential) {
        return credential.startsWith(CREDENTIAL) && !refused.contains(credential);
    }

    void refuse(String credential) {
        refused.add(credential);
    }

    /** For how long this credential is good; empty if it does not end. */
    Optional<Long> lifetime(String credential) {
        return scenario.credential().filter(millis -> !credential.equals(CREDENTIAL));
    }

    /**
     * The client has been told of a grant. The first one begins the faults that come after a time.
     */
    void granted() {
        if (granted) {
            return;
        }
        granted = true;
        scenario.faults().stream()
                .filter(fault -> fault.on().equals(GRANTED))
                .forEach(fault -> vertx.setTimer(Math.max(1, fault.millis()), now -> strike(fault)));
    }

    private void strike(Fault fault) {
        ScriptedLock lock = locks.at(new LockName(scenario.task().lock()), now());
        Optional<ScriptedLock.Held> held = lock.held();
        if (over || held.isEmpty()) {
            return; // The client has released the lock.
        }
        ScriptedLock.Held lease = held.get();
        ScriptedSocket socket = sockets.get(lease.socket());
        String leaseId = lease.leaseId().value();
        switch (fault.kind()) {
            case TELL_OTHER -> tellTwice(socket, "another-" + leaseId, lease.token() - 1);
            case TELL_OLDER -> tellTwice(socket, leaseId, lease.token() - 1);
            case TAKE -> {
                lock.end(lease.leaseId(), "broken");
                tellTwice(socket, leaseId, lease.token());
            }
            default -> socket.end(fault);
        }
    }

    private void tellTwice(ScriptedSocket socket, String leaseId, long token) {
        for (int i = 0; i < 2; i++) {
            socket.tell(
                    "lock.lost",
                    new JsonObject()
                            .put("lock", scenario.task().lock())
                            .put("leaseId", leaseId)
                            .put("token", token)
                            .put("reason", "broken"));
        }
    }

    /**
     * The program has said something about its client.
     *
     * @return whether it was understood
     */
    boolean report(String what, long token) {
        Optional<Entry.Report> report = Arrays.stream(Entry.Report.values())
                .filter(one -> one.name().equalsIgnoreCase(what))
                .findFirst();
        report.ifPresent(one -> log(new Reported(now(), one, token)));
        return report.isPresent();
    }

    boolean hasOpenSocket() {
        return sockets.stream().anyMatch(ScriptedSocket::isOpen);
    }

    /** Ends this run, and returns what happened. */
    Transcript end() {
        Transcript transcript =
                new Transcript(scenario.task(), scenario.about(), scenario.ends(), spent, entries, now());
        over = true;
        sockets.forEach(ScriptedSocket::cut);
        return transcript;
    }
}
