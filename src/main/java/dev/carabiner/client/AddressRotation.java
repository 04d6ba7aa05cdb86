package dev.carabiner.client;

import dev.carabiner.internal.base.timing.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Decides which member the client tries next, and how long it pauses before that. The first round
 * over all addresses is quick, because the end of one member says nothing about the others; each
 * further round without success doubles the pause. From the second round on, each pause is random
 * between half and the whole, so that clients that lost the same member do not all return at
 * once. Pure.
 *
 * <p>A host name may have several IP addresses. Each try of the name takes another one, and a round
 * lasts until all of them have been tried.
 */
final class AddressRotation {
    /** The longest pause in the first round. */
    static final Duration FIRST_DELAY = Duration.ofMillis(100);
    /** The longest pause of all. */
    static final Duration MAX_DELAY = Duration.ofSeconds(5);

    /** How long a dial runs alone, as in Happy Eyeballs (RFC 8305). */
    private static final Duration OVERLAP_DELAY = Duration.ofMillis(250);

    private final RandomGenerator random;
    private final Duration overlapDelay;
    /** How many addresses the user has named. They stay first among the addresses. */
    private final int givenCount;

    private final Backoff backoff = new Backoff(FIRST_DELAY, MAX_DELAY);
    private final Map<Address, Host> hosts = new HashMap<>();
    private List<Address> addresses;
    private int index;
    /** How many times the client has moved on since its last good connection. */
    private int moves;

    /** What the client knows of the IP addresses of one host. */
    private static final class Host {
        final Set<String> tried = new HashSet<>();
        String last = "";
        int count;
    }

    AddressRotation(List<Address> addresses, RandomGenerator random) {
        this(addresses, random, OVERLAP_DELAY);
    }

    AddressRotation(List<Address> addresses, RandomGenerator random, Duration overlapDelay) {
        this.overlapDelay = overlapDelay;
        this.addresses = List.copyOf(addresses);
        this.random = random;
        this.givenCount = addresses.size();
        this.index = random.nextInt(addresses.size());
    }

    List<Address> all() {
        return addresses;
    }

    /** The address to try now. */
    Address current() {
        return addresses.get(index);
    }

    /**
     * Chooses the IP address to try now: a random one that is untried in this round, so that
     * clients spread over the members. The preferred IP version comes first; the other may have no
     * route.
     *
     * @param resolved the IP addresses of {@link #current}, the preferred one first
     */
    String choose(List<String> resolved) {
        Host host = hosts.computeIfAbsent(current(), address -> new Host());
        host.count = resolved.size();
        host.tried.retainAll(resolved);
        if (host.tried.containsAll(resolved)) {
            host.tried.retainAll(resolved.size() > 1 ? Set.of(host.last) : Set.of());
        }
        List<String> left =
                resolved.stream().filter(ip -> !host.tried.contains(ip)).toList();
        boolean version6 = resolved.get(0).contains(":");
        List<String> preferred =
                left.stream().filter(ip -> ip.contains(":") == version6).toList();
        List<String> candidates = preferred.isEmpty() ? left : preferred;
        host.last = candidates.get(random.nextInt(candidates.size()));
        host.tried.add(host.last);
        return host.last;
    }

    /**
     * Returns when to dial the next address beside the current one. Empty at the end of the first
     * round, so that slow members get no further load.
     */
    Optional<Duration> overlapDelay() {
        return moves + 1 < triesPerRound() ? Optional.of(overlapDelay) : Optional.empty();
    }

    /** Records that the client has moved to this address, out of the usual order. */
    void moveTo(Address address, String ip) {
        Host host = hosts.computeIfAbsent(address, first -> new Host());
        host.count = Math.max(1, host.count);
        host.last = ip;
        host.tried.add(ip);
        index = addresses.indexOf(address);
    }

    /** Replaces the addresses. The new ones must include {@link #current}. */
    void replace(List<Address> next) {
        index = next.indexOf(current());
        addresses = List.copyOf(next);
        hosts.keySet().retainAll(addresses);
    }

    /** Whether there is more than one address. */
    boolean hasOthers() {
        return addresses.size() > 1 || triesPerAddress() > 1;
    }

    int triesPerRound() {
        return addresses.size() * triesPerAddress();
    }

    /** How many tries each address gets in a round. */
    private int triesPerAddress() {
        return hosts.values().stream().mapToInt(host -> host.count).max().orElse(1);
    }

    /** Records that the current member works: the next move begins a new first round. */
    void restartRounds() {
        moves = 0;
        hosts.forEach(
                (address, host) -> host.tried.retainAll(address.equals(current()) ? Set.of(host.last) : Set.of()));
    }

    /**
     * Moves on to the next address.
     *
     * @param goingAway whether the current member closed the socket because it is leaving
     * @return how long to pause before trying it; zero in the first round if {@code sentOn} is true
     *     and there is another address
     */
    Duration moveOn(boolean goingAway) {
        int round = moves / triesPerRound();
        // If all clients of a member took the next one, a rolling restart would gather all at one member.
        boolean scatters = goingAway && moves == 0 && givenCount > 2 && index < givenCount;
        index = scatters ? (index + random.nextInt(1, givenCount)) % givenCount : (index + 1) % addresses.size();
        moves = Math.min(moves + 1, Integer.MAX_VALUE - 1);
        if (round == 0) {
            return goingAway && hasOthers()
                    ? Duration.ZERO
                    : Duration.ofMillis(random.nextLong(FIRST_DELAY.toMillis()));
        }
        // The tries share the pause, or a host's only working IP address would be tried too rarely.
        long most =
                Math.max(FIRST_DELAY.toMillis(), backoff.afterFailures(round).toMillis() / triesPerAddress());
        return Duration.ofMillis(most / 2 + random.nextLong(most / 2 + 1));
    }
}
