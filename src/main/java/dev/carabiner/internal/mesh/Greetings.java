package dev.carabiner.internal.mesh;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Creates this member's hellos, and accepts or refuses each peer by its hello. */
final class Greetings {
    private static final String SAME_MEMBER = "this is the same member";
    private static final String CONNECTED_ALREADY = "connected already";

    /** How long a connected member has to prove it is alive when a same-name member appears. */
    private static final long PROBE_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);
    /** How long a refused member counts as present. If it runs, it dials again by then. */
    private static final long REFUSED_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();

    private final Connections connections;
    private final Function<String, Optional<String>> wantedName;
    private final Ticker ticker;
    private final Timers timers;
    private final Consumer<String> refusals;
    private final Map<String, Long> numbers = new Numbers();
    private final Map<String, Refused> refused = new HashMap<>();
    private Hello own;
    private long lastNumber;

    /** A member of this cluster that this one has refused. */
    private record Refused(Hello hello, long atNanos) {}

    /** The highest hello number of each incarnation, for a bounded number of incarnations. */
    private static final class Numbers extends LinkedHashMap<String, Long> {
        private static final long serialVersionUID = 1L;
        private static final int LIFE_LIMIT = 1_000;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > LIFE_LIMIT;
        }
    }

    /**
     * @param wantedName returns the name that the ring gives an incarnation, or empty if the ring
     *     lacks it. An incarnation in the ring wins against a same-name member
     * @param refusals receives the reason of each refusal, for the log
     */
    Greetings(
            Hello own,
            Connections connections,
            Function<String, Optional<String>> wantedName,
            Ticker ticker,
            Timers timers,
            Consumer<String> refusals) {
        this.own = own;
        this.connections = connections;
        this.wantedName = wantedName;
        this.ticker = ticker;
        this.timers = timers;
        this.refusals = refusals;
    }

    String cluster() {
        return own.cluster();
    }

    /** Returns the hello for the next connection. */
    Hello next() {
        return own.numbered(++lastNumber);
    }

    /** Sets a notice in all further hellos. */
    void notice(String notice, String text) {
        own = own.noticing(notice, text);
    }

    /** Returns the members of this cluster that were refused recently, and so may still run. */
    List<Hello> refusedLately() {
        long now = ticker.nanoTime();
        refused.values().removeIf(each -> now - each.atNanos > REFUSED_TIMEOUT_NANOS);
        return refused.values().stream().map(Refused::hello).toList();
    }

    /** Whether a refusal only means that the connection was redundant, which is no error. */
    static boolean isUsual(String refusal) {
        return refusal.equals(SAME_MEMBER) || refusal.equals(CONNECTED_ALREADY);
    }

    /** Returns the name of a member that was refused recently because its formats are too old. */
    Optional<String> outdated() {
        return refusedLately().stream()
                .filter(hello -> hello.formats().newest() < own.formats().oldest())
                .map(Hello::name)
                .findAny();
    }

    /** Whether the given incarnation belongs to this cluster, and was refused recently. */
    boolean isRefusedLately(String life) {
        return refusedLately().stream().anyMatch(hello -> hello.life().equals(life));
    }

    /** Accepts or refuses a connection: at once, or within a second if its name is in use. */
    void judge(MeshConnection connection, Hello hello) {
        if (hello.life().equals(own.life())) {
            connection.verdict(Optional.of(SAME_MEMBER));
            return;
        }
        if (connection.isDialled() && connections.to(hello.life()).isPresent()) {
            // The peer has dialled this member meanwhile.
            connection.verdict(Optional.of(CONNECTED_ALREADY));
            return;
        }
        Optional<String> refusal = own.refusal(hello)
                .or(() -> usurped(hello))
                .or(() -> connection.isDialled() ? Optional.empty() : repeated(hello));
        if (refusal.isPresent()) {
            refuse(connection, hello, refusal.get());
            return;
        }
        Optional<MeshConnection> namesake =
                connections.named(hello.name()).filter(stands -> !stands.isOf(hello.life()));
        if (namesake.isPresent() && wantedName.apply(hello.life()).isEmpty()) {
            probe(namesake.get(), namesake.get().reads(), connection, hello, ticker.nanoTime());
        } else {
            namesake.ifPresent(stands -> stands.close("the ring gives its name to another member"));
            connection.verdict(Optional.empty());
        }
    }

    private void refuse(MeshConnection connection, Hello hello, String reason) {
        boolean ofThisCluster = hello.cluster().equals(own.cluster());
        if (ofThisCluster) {
            refused.put(hello.life(), new Refused(hello, ticker.nanoTime()));
        }
        // Members of all clusters on one host dial the same ports, which is not worth a warning.
        if (ofThisCluster || !connection.isLocal()) {
            refusals.accept(hello.name() + ": " + reason);
        }
        connection.verdict(Optional.of(reason));
    }

    /**
     * Refuses a peer that claims the incarnation of a member with another name. TLS proves only the
     * name, and the peer must not receive the other member's messages.
     */
    private Optional<String> usurped(Hello hello) {
        return wantedName
                .apply(hello.life())
                .or(() -> connections.to(hello.life()).map(MeshConnection::name))
                .filter(name -> !name.equals(hello.name()))
                .map(name -> "the id of " + name + " (expected: a unique id)");
    }

    private Optional<String> repeated(Hello hello) {
        if (hello.number() <= numbers.getOrDefault(hello.life(), 0L)) {
            return Optional.of("a replayed greeting");
        }
        numbers.put(hello.life(), hello.number());
        return Optional.empty();
    }

    /**
     * Decides between two same-name members. The connected one keeps the name if any bytes arrive
     * from it within {@link #PROBE_TIMEOUT_NANOS}. Otherwise the newcomer replaces it.
     */
    private void probe(MeshConnection stands, long reads, MeshConnection newcomer, Hello hello, long sinceNanos) {
        if (stands.isClosed() || ticker.nanoTime() - sinceNanos > PROBE_TIMEOUT_NANOS) {
            stands.close("a new incarnation of " + hello.name() + " has connected");
            newcomer.verdict(Optional.empty());
        } else if (stands.reads() != reads) {
            String taken = "name: " + hello.name() + " (expected: another name, because a running member at "
                    + stands.remote() + " has this one)";
            refuse(newcomer, hello, taken);
        } else {
            Timers.Timer unused = timers.after(PROBE_INTERVAL, () -> probe(stands, reads, newcomer, hello, sinceNanos));
        }
    }
}
