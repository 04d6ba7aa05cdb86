package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;

import dev.carabiner.internal.settings.JoinAddress;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The hosts before and after a run. Pure.
 *
 * @param before including those whose folder is missing
 */
record HostChange(List<Host> before, List<Host> after) {
    private static final int LEAST_HOSTS = 3;

    /**
     * Applies the arguments of a run.
     *
     * @param given new hosts, and new addresses of old ones
     * @param removed names or addresses
     */
    static HostChange of(List<Host> before, List<Host> given, List<String> removed) {
        List<Host> after = new ArrayList<>(before);
        for (String name : removed) {
            require(
                    given.stream().noneMatch(host -> host.name().equals(name)),
                    "--remove",
                    name,
                    "a host that is not also given");
            require(
                    after.removeIf(
                            host -> host.name().equals(name) || host.address().equals(name)),
                    "--remove",
                    name,
                    "the name or address of one of " + before);
        }
        for (Host host : given) {
            if (after.contains(host)) {
                continue;
            }
            after.removeIf(old -> old.name().equals(host.name()) && before.contains(old) && !given.contains(old));
            for (Host other : after) {
                // Certificates, and some file systems, ignore the case of a name.
                boolean differs = !other.name().equalsIgnoreCase(host.name())
                        && !other.address().equals(host.address());
                require(differs, "HOST", host, "another name and another address than " + other);
            }
            after.add(host);
        }
        require(
                !before.isEmpty() || (after.size() >= LEAST_HOSTS && after.size() <= Layout.LIST_LIMIT),
                "HOST",
                after.size() + " given",
                "3 to " + Layout.LIST_LIMIT + " for a new cluster, because fewer voters tolerate no failure");
        return new HostChange(before, after);
    }

    /** Returns the hosts that are removed, and the old addresses of those that have moved. */
    List<Host> gone() {
        return before.stream().filter(host -> !after.contains(host)).toList();
    }

    boolean isGone(String address) {
        return gone().stream().anyMatch(host -> host.isAt(address))
                && after.stream().noneMatch(host -> host.isAt(address));
    }

    /** Returns a list of {@code cluster.join} in which other hosts take the places of those that are gone. */
    List<String> join(List<JoinAddress> old, Map<Host, ParsedOptions> served) {
        List<JoinAddress> kept =
                old.stream().filter(entry -> !isGone(entry.host())).toList();
        Stream<String> others = served.entrySet().stream()
                .filter(host -> host.getValue().cluster().vote()
                        && kept.stream().noneMatch(entry -> host.getKey().isAt(entry.host())))
                .sorted(Comparator.comparing(host -> before.contains(host.getKey())))
                .map(host ->
                        host.getKey().at(host.getValue().cluster().meshPort().number()));
        List<String> join = Stream.concat(kept.stream().map(JoinAddress::toString), others)
                .limit(Math.max(old.size(), LEAST_HOSTS))
                .toList();
        int least = served.values().stream()
                .mapToInt(settings -> settings.cluster().raft().orElse(LEAST_HOSTS))
                .max()
                .orElse(LEAST_HOSTS);
        require(
                join.size() >= Math.max(LEAST_HOSTS, Math.min(least, old.size())),
                "cluster.join",
                join,
                "at least " + least + " voters, so add a host first");
        require(
                kept.size() > old.size() / 2 || kept.size() == old.size(),
                "cluster.join",
                join,
                "a majority of " + old + ", or a second cluster could form; change one host at a time");
        return join;
    }
}
