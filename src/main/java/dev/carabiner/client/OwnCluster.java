package dev.carabiner.client;

import dev.carabiner.internal.protocol.ClusterIdentity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The cluster that a client keeps to, and the rule for following another one (R6 of the protocol). A wrong
 * address must not move the client, but a loss of state or a move of its addresses must. Pure; owned by
 * the context of the link.
 */
final class OwnCluster {
    /** How long a silent address may hide the own cluster, while a familiar address leads elsewhere. */
    static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(60);

    private static final int FAMILIAR_LIMIT = 256;

    /** A member's welcome, and where it came from. */
    record Answer(Address address, String ip, ClusterIdentity cluster) {
        /** The names under which a cluster may have listed this member. */
        List<Address> aliases() {
            return List.of(address, new Address(ip, address.port(), address.tls(), address.path()));
        }
    }

    /**
     * What all addresses have said at about the same time.
     *
     * @param ips the IP addresses that each address has had
     * @param anySilent whether one of them has neither answered nor failed
     */
    record Round(List<Answer> answers, Map<Address, List<String>> ips, boolean anySilent) {
        Round {
            answers = List.copyOf(answers);
            ips = Map.copyOf(ips);
        }

        /**
         * Whether most of its IP addresses lead there, so that one stale record of a name is not enough. Members
         * may listen on only one version of IP, so each version is counted by itself.
         */
        boolean leads(Address address, ClusterIdentity cluster) {
            Set<String> there = answers.stream()
                    .filter(answer ->
                            answer.address().equals(address) && answer.cluster().matches(cluster))
                    .map(Answer::ip)
                    .collect(Collectors.toSet());
            Map<Boolean, List<String>> byVersion = ips.getOrDefault(address, List.of()).stream()
                    .collect(Collectors.partitioningBy(ip -> ip.contains(":")));
            return byVersion.values().stream()
                    .anyMatch(records ->
                            2 * records.stream().filter(there::contains).count() > records.size());
        }
    }

    private final Set<Address> given;

    private Optional<ClusterIdentity> identity = Optional.empty();

    /** Where the own cluster has answered, and what it has listed. The oldest comes first. */
    private final Set<Address> familiar = new LinkedHashSet<>();

    /** The addresses that have led to another cluster in this outage. */
    private final Map<Address, Answer> strangers = new LinkedHashMap<>();

    private long firstStrangerNanos;

    OwnCluster(List<Address> given) {
        this.given = Set.copyOf(given);
    }

    /** Empty until the client has used a member that has sent a welcome. */
    Optional<ClusterIdentity> identity() {
        return identity;
    }

    boolean isAnother(ClusterIdentity cluster) {
        return identity.filter(own -> !own.matches(cluster)).isPresent();
    }

    /** Records an answer of another cluster. Returns whether it is the first at this address in this outage. */
    boolean addStranger(Answer stranger, long nowNanos) {
        if (strangers.isEmpty()) {
            firstStrangerNanos = nowNanos;
        }
        return strangers.put(stranger.address(), stranger) == null;
    }

    /** Says where the first wrong address of this outage leads. */
    Optional<String> wrongAddress() {
        return strangers.values().stream().findFirst().map(this::describe);
    }

    String describe(Answer stranger) {
        return stranger.address() + " leads to another cluster, " + stranger.cluster() + "; this client keeps to "
                + identity.orElseThrow();
    }

    boolean hasId(String id) {
        return identity.flatMap(ClusterIdentity::id).filter(id::equals).isPresent();
    }

    /**
     * Decides whether the client follows another cluster.
     *
     * @param succeedsOwn whether its member has served the own cluster before
     */
    boolean follows(ClusterIdentity other, boolean succeedsOwn, Round round, long nowNanos) {
        if (round.answers().stream().anyMatch(answer -> !isAnother(answer.cluster()))) {
            return false;
        }
        long leadingThere =
                given.stream().filter(address -> round.leads(address, other)).count();
        if (succeedsOwn || 2 * leadingThere > given.size()) {
            return true;
        }
        boolean isAtFamiliarAddress = round.answers().stream()
                .filter(answer ->
                        given.contains(answer.address()) && answer.cluster().matches(other))
                .flatMap(answer -> answer.aliases().stream())
                .anyMatch(familiar::contains);
        return isAtFamiliarAddress
                && other.name().equals(identity.orElseThrow().name())
                && (!round.anySilent() || nowNanos - firstStrangerNanos >= SILENCE_TIMEOUT.toNanos());
    }

    /** Records that the client uses this member, which ends the outage. */
    void keepTo(Answer member) {
        if (isAnother(member.cluster())) {
            familiar.clear();
            identity = Optional.empty();
        }
        // These belong to a cluster that runs beside the own one, so an answer there proves no restart.
        strangers.values().forEach(stranger -> stranger.aliases().forEach(familiar::remove));
        strangers.clear();
        // A member tells no id before its first quorum, so the known one stays.
        identity = identity.filter(own -> own.id().isPresent()).or(() -> Optional.of(member.cluster()));
        addFamiliar(member.aliases());
    }

    /** Records addresses of members of the own cluster. */
    void addFamiliar(List<Address> addresses) {
        for (Address address : addresses) {
            familiar.remove(address);
            familiar.add(address);
            if (familiar.size() > FAMILIAR_LIMIT) {
                familiar.remove(familiar.iterator().next());
            }
        }
    }
}
