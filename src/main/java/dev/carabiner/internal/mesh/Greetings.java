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

/** Decides whether this member speaks with a peer that has said who it is. */
final class Greetings {
    private static final String SAME_MEMBER = "this is the same member";
    private static final String CONNECTED_ALREADY = "connected already";

    /** How long a member is given to show that it lives, when another life of its name appears. */
    private static final long PROBE_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);
    /**
     * How long a member that was refused counts as there. If it still is, it greets again by then.
     */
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

    /** A member of this cluster with which this one does not speak. */
    private record Refused(Hello hello, long atNanos) {}

    /** The greatest number of a hello that each life has sent, for as many lives as matter. */
    private static final class Numbers extends LinkedHashMap<String, Long> {
        private static final long serialVersionUID = 1L;
        private static final int LIFE_LIMIT = 1_000;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > LIFE_LIMIT;
        }
    }

    /**
     * @param wantedName the name that the ring gives this life of a member, which then keeps it;
     *     empty if the ring does not know this life
     * @param refusals gets the reason of each refusal, for the log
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

    /** Changes what the next greetings tell of this member. */
    void notice(String notice, String text) {
        own = own.noticing(notice, text);
    }

    /**
     * Returns the members of this cluster that were refused a moment ago, for they may be
     * there still.
     */
    List<Hello> refusedLately() {
        long now = ticker.nanoTime();
        refused.values().removeIf(each -> now - each.atNanos > REFUSED_TIMEOUT_NANOS);
        return refused.values().stream().map(Refused::hello).toList();
    }

    /**
     * Whether a connection that is refused for this reason was one too many, and nothing is wrong.
     */
    static boolean isUsual(String refusal) {
        return refusal.equals(SAME_MEMBER) || refusal.equals(CONNECTED_ALREADY);
    }

    /** Returns the name of a member that was refused a moment ago, because its formats are too old. */
    Optional<String> outdated() {
        return refusedLately().stream()
                .filter(hello -> hello.formats().newest() < own.formats().oldest())
                .map(Hello::name)
                .findAny();
    }

    /** Whether this member was refused a moment ago, and is one of this cluster. */
    boolean isRefusedLately(String life) {
        return refusedLately().stream().anyMatch(hello -> hello.life().equals(life));
    }

    /** Gives the connection its verdict, now or within a second. */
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
        // On one host, members of all clusters look for each other at the same ports.
        if (ofThisCluster || !connection.isLocal()) {
            refusals.accept(hello.name() + ": " + reason);
        }
        connection.verdict(Optional.of(reason));
    }

    /** With TLS, a member has proven its name. It must not get what is meant for another one. */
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

    /** Lets a member keep its name if something comes from it within a moment. */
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
