package dev.carabiner.internal.settings;

import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.config.SettingGuide;
import dev.carabiner.internal.base.text.Words;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The settings of one member as typed values: the only implementation of {@link CarabinerOptions}.
 * The constructor checks each value alone, and all together.
 */
public final class ParsedOptions extends CarabinerOptions {
    private static final Duration MAX_DURATION = Duration.ofDays(30);
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(10);
    private static final int UNAUTHENTICATED_RATE_LIMIT = 1_000;
    private static final int AUTHENTICATED_RATE_LIMIT = 10_000;
    private static final String AUTO = "auto";
    private static final List<String> VOTER_COUNTS = List.of(AUTO, "1", "3", "5", "7");
    private static final Set<String> ALL_ADDRESSES = Set.of("0.0.0.0", "::");

    private final Settings settings;
    private final Optional<String> name;
    private final Optional<String> zone;
    private final double weight;
    private final Cluster cluster;
    private final List<String> serializable;
    private final Duration expelAfter;
    private final int priority;
    private final Optional<Path> dataDir;
    private final Optional<RemoteOptions> remote;
    private final Http http;
    private final AuthOptions auth;
    private final Locks locks;
    private final boolean spreadsLocks;
    private final Ring ring;
    private final boolean takesKeys;
    private final int historyBytes;
    private final Limits limits;
    private final OptionalInt subjectRate;
    private final Detection detection;
    private final Log log;
    private final boolean insecure;

    /** Returns the values of the options that an application has passed. */
    public static ParsedOptions of(CarabinerOptions options) {
        return (ParsedOptions) options;
    }

    /** As {@link CarabinerOptions#defaults}. */
    public static ParsedOptions defaults() {
        return new ParsedOptions(Settings.none());
    }

    /** As {@link CarabinerOptions#load}. */
    public static ParsedOptions load(Map<String, String> environment, Map<String, String> flags) {
        return new ParsedOptions(Settings.gather(environment, flags));
    }

    private ParsedOptions(Settings settings) {
        this.settings = settings;
        this.name = settings.optionalWord(OptionKey.NAME, 128);
        if (name.filter(Set.of(".", "..")::contains).isPresent()) {
            // Clients and proxies would remove such a name from a path.
            throw settings.refused(OptionKey.NAME, "any name but . and ..");
        }
        this.zone = settings.optionalWord(OptionKey.ZONE, 128);
        this.weight = settings.decimal(OptionKey.WEIGHT, 0.001, RingMember.MAX_WEIGHT);
        this.cluster = cluster(settings);
        this.serializable = settings.entries(OptionKey.CLUSTER_SERIALIZABLE, 100, JavaNames::name, JavaNames.EXPECTED);
        this.expelAfter =
                settings.wholeSeconds(OptionKey.CLUSTER_EXPEL_AFTER, Duration.ofSeconds(5), Duration.ofHours(1));
        this.priority = settings.integer(OptionKey.CLUSTER_PRIORITY, 0, 100);
        this.dataDir = settings.directory(OptionKey.DATA_DIR);
        this.remote = RemoteOptions.of(settings);
        this.insecure = settings.flag(OptionKey.INSECURE);
        this.auth = AuthOptions.of(settings);
        this.http = http(settings, auth, insecure);
        this.locks = locks(settings, cluster.voters() > 1);
        this.spreadsLocks = settings.flag(OptionKey.LOCKS_SPREAD);
        this.ring = new Ring(
                settings.integer(OptionKey.RING_VIRTUAL_NODES, 1, HashRing.MAX_VIRTUAL_NODES),
                settings.oneOf(OptionKey.RING_HASH, List.of("xxh3", "md5")),
                settings.integer(OptionKey.RING_MIN_MEMBERS, 1, 1_000));
        this.historyBytes = settings.bytes(OptionKey.LOCKS_HISTORY, 0, 256 << 20);
        this.takesKeys = settings.flag(OptionKey.RING_KEYS);
        this.limits = new Limits(
                settings.bytes(OptionKey.LIMITS_FRAME, 1 << 10, 16 << 20),
                settings.bytes(OptionKey.LIMITS_BODY, 1 << 10, 64 << 20),
                settings.integer(OptionKey.LIMITS_CONNECTIONS, 1, 1_000_000),
                rate(settings, http, UNAUTHENTICATED_RATE_LIMIT),
                settings.bytes(OptionKey.LIMITS_HEADERS, 1 << 10, 1 << 20));
        this.subjectRate = rate(settings, http, AUTHENTICATED_RATE_LIMIT);
        this.detection = detection(settings);
        this.log = new Log(
                settings.oneOf(OptionKey.LOG_FORMAT, List.of("text", "json")),
                settings.oneOf(
                        OptionKey.LOG_LEVEL, List.of("debug", "info", "warning", "error", "off"), Words::logLevel));
    }

    private static Cluster cluster(Settings settings) {
        if (ALL_ADDRESSES.contains(settings.text(OptionKey.CLUSTER_HOST))) {
            // Members advertise this address to each other, so they must be able to reach it.
            throw settings.refused(OptionKey.CLUSTER_HOST, "one address of this host that the other members can reach");
        }
        return new Cluster(
                settings.word(OptionKey.CLUSTER_NAME, 128),
                settings.host(OptionKey.CLUSTER_HOST),
                settings.port(OptionKey.CLUSTER_PORT),
                settings.port(OptionKey.CLUSTER_BUS_PORT),
                settings.port(OptionKey.CLUSTER_MESH_PORT),
                settings.addresses(OptionKey.CLUSTER_JOIN, 100),
                raft(settings),
                settings.flag(OptionKey.CLUSTER_VOTE),
                settings.flag(OptionKey.CLUSTER_FORM),
                TlsSettings.cluster(settings),
                TlsSettings.clusterNames(settings));
    }

    private static OptionalInt raft(Settings settings) {
        String members = settings.text(OptionKey.CLUSTER_RAFT).replaceFirst("\\.0$", "");
        if (!VOTER_COUNTS.contains(members)) {
            members = settings.oneOf(OptionKey.CLUSTER_RAFT, VOTER_COUNTS);
        }
        return members.equals(AUTO) ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(members));
    }

    private static Http http(Settings settings, AuthOptions auth, boolean insecure) {
        Http http = new Http(
                settings.host(OptionKey.HTTP_HOST),
                settings.portOrNone(OptionKey.HTTP_PORT),
                settings.entries(OptionKey.HTTP_NAMES, 100, WebNames::name, WebNames.NAME_EXPECTED),
                settings.entries(OptionKey.HTTP_ORIGINS, 100, WebNames::origin, WebNames.ORIGIN_EXPECTED),
                settings.entries(OptionKey.HTTP_TRUSTED_PROXIES, 100, Networks::network, Networks.EXPECTED),
                TlsSettings.http(settings));
        if (!http.isLoopback() && auth.isOpen() && !insecure) {
            throw settings.refused(
                    OptionKey.HTTP_HOST,
                    "a loopback address while auth.mode is none, or --insecure to allow unauthenticated access");
        }
        if (http.origins().contains("*") && !insecure && auth.isOpen()) {
            throw settings.refused(
                    OptionKey.HTTP_ORIGINS,
                    "explicit origins while auth.mode is none, or --insecure to allow any origin");
        }
        return http;
    }

    private static Locks locks(Settings settings, boolean replicated) {
        Duration ttlMin = settings.duration(OptionKey.LOCKS_TTL_MIN, Duration.ofMillis(10), Duration.ofHours(1));
        Duration ttlMax = settings.duration(OptionKey.LOCKS_TTL_MAX, ttlMin, MAX_DURATION);
        Duration grace = settings.duration(OptionKey.LOCKS_COLD_START_GRACE, Duration.ofSeconds(1), MAX_DURATION);
        return new Locks(
                settings.integer(OptionKey.LOCKS_SHARDS, 1, 1_024),
                settings.duration(OptionKey.LOCKS_TTL_DEFAULT, ttlMin, ttlMax),
                ttlMin,
                ttlMax,
                settings.duration(OptionKey.LOCKS_WAIT_MAX, Duration.ZERO, MAX_DURATION),
                settings.integer(OptionKey.LOCKS_WAITERS_MAX, 1, 1_000_000),
                settings.bytes(OptionKey.LOCKS_MEMORY, 1 << 20, 128 << 20),
                replicated || settings.has(OptionKey.LOCKS_COLD_START_GRACE) ? grace : Duration.ZERO);
    }

    private static OptionalInt rate(Settings settings, Http http, int usual) {
        boolean configured = !settings.text(OptionKey.LIMITS_RATE).isEmpty();
        // Without a port, an application serves the gateway, perhaps to remote clients.
        boolean local = http.isLoopback() && http.port().isPresent();
        OptionalInt byDefault = local ? OptionalInt.empty() : OptionalInt.of(usual);
        return configured ? settings.integerOrNone(OptionKey.LIMITS_RATE, 1, 1_000_000) : byDefault;
    }

    private static Detection detection(Settings settings) {
        // The timeout covers at least two heartbeats, so a longer heartbeat would leave no valid
        // timeout.
        Duration heartbeat =
                settings.duration(OptionKey.DETECTION_HEARTBEAT, Duration.ofMillis(20), LONGEST_TIMEOUT.dividedBy(2));
        return new Detection(
                heartbeat, settings.duration(OptionKey.DETECTION_TIMEOUT, heartbeat.multipliedBy(2), LONGEST_TIMEOUT));
    }

    /** As {@link CarabinerOptions#guides}. */
    public static List<SettingGuide> guides() {
        return Arrays.stream(OptionKey.values())
                .filter(key -> !key.isFlagOnly())
                .map(OptionKey::guide)
                .toList();
    }

    @Override
    public ParsedOptions with(String key, String text) {
        return with(Map.of(key, text));
    }

    @Override
    public ParsedOptions with(Map<String, String> texts) {
        return new ParsedOptions(settings.and(texts));
    }

    /** Whether the file, the environment, a flag or code has set this key, even to its default. */
    public boolean isSet(String key) {
        return OptionKey.of(key).filter(settings::has).isPresent();
    }

    /** Returns the stable name of the member, if one was configured. */
    public Optional<String> name() {
        return name;
    }

    /**
     * Returns the zone of the member: a unit that may fail as a whole, such as a rack. Replicas are
     * spread over zones.
     */
    public Optional<String> zone() {
        return zone;
    }

    /** Returns the member's share of the ring, relative to the others: 0.001 to 100. */
    public double weight() {
        return weight;
    }

    public Cluster cluster() {
        return cluster;
    }

    /** The packages and classes that {@code cluster.serializable} admits to shared maps. */
    public List<String> serializable() {
        return serializable;
    }

    /** Returns {@code cluster.expelAfter}: the silence after which Hazelcast expels a member. */
    public Duration expelAfter() {
        return expelAfter;
    }

    /** Returns {@code cluster.priority}: among healthy voters, one with the highest priority leads. */
    public int priority() {
        return priority;
    }

    /** Returns the directory in which the member keeps its journal; without one, it does not vote. */
    public Optional<Path> dataDir() {
        return dataDir;
    }

    /** Returns the settings {@code remote.*}; empty unless {@code remote.members} is set. */
    public Optional<RemoteOptions> remote() {
        return remote;
    }

    public Http http() {
        return http;
    }

    public AuthOptions auth() {
        return auth;
    }

    public Locks locks() {
        return locks;
    }

    /** Whether {@code locks.spread} gives the shards to all members, and not to the leader alone. */
    public boolean spreadsLocks() {
        return spreadsLocks;
    }

    /** Whether {@code ring.keys} lets the ring give keys to this member. */
    public boolean takesKeys() {
        return takesKeys;
    }

    /** Returns {@code locks.history}: the memory for past leases on this member, in bytes. */
    public int historyBytes() {
        return historyBytes;
    }

    public Ring ring() {
        return ring;
    }

    public Limits limits() {
        return limits;
    }

    /**
     * Returns how many requests a second an authenticated client may make; empty: no limit. It
     * differs from {@link Limits#rate} only if {@code limits.rate} is not set.
     */
    public OptionalInt subjectRate() {
        return subjectRate;
    }

    public Detection detection() {
        return detection;
    }

    public Log log() {
        return log;
    }

    /**
     * Returns the host name or address at which clients reach the HTTP gateway. If the gateway
     * listens on all addresses, this is the address that members use.
     */
    public String httpAddress() {
        return ALL_ADDRESSES.contains(http.host()) ? cluster.host() : http.host();
    }

    /**
     * Returns the variables that have the name of a setting but were set by Kubernetes or Docker,
     * to publish the address of a service: {@code CARABINER_HTTP_PORT=tcp://10.96.0.12:8080} for a
     * service called {@code carabiner-http}. A member logs them when it starts.
     */
    public List<String> ignoredVariables() {
        return settings.ignored();
    }

    /** Whether a flag allows an open HTTP gateway on an address that others can reach. */
    public boolean insecure() {
        return insecure;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ParsedOptions that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return values().toString();
    }

    private List<Object> values() {
        return List.of(
                name,
                zone,
                weight,
                cluster,
                serializable,
                expelAfter,
                priority,
                dataDir,
                remote,
                http,
                auth,
                locks,
                spreadsLocks,
                ring,
                takesKeys,
                historyBytes,
                limits,
                subjectRate,
                detection,
                log,
                insecure);
    }

    /**
     * How members find and reach each other.
     *
     * @param name only members of the same name join each other
     * @param host the one address that the member listens on and advertises to the others
     * @param port Hazelcast's port
     * @param busPort the port of the event bus between members
     * @param meshPort the port for discovery, Raft and lock traffic between members
     * @param join where to look for members; empty: ports 5901 to 5920 on this host
     * @param raft the number of voters: 1, 3, 5 or 7. Empty: three if {@code join} names three
     *     members or more, else one
     * @param vote whether this member may be a voter, which also takes a data directory
     * @param form whether this member forms a cluster without others if it finds none
     * @param tls the TLS files for {@code meshPort} and {@code busPort}, always with a CA; empty:
     *     no TLS
     * @param tlsNames further members to admit besides those in {@code join}: names that their
     *     certificates carry, or {@code *} for all certificates of the CA
     */
    public record Cluster(
            String name,
            String host,
            Port port,
            Port busPort,
            Port meshPort,
            List<JoinAddress> join,
            OptionalInt raft,
            boolean vote,
            boolean form,
            Optional<TlsFiles> tls,
            List<String> tlsNames) {
        public Cluster {
            join = join.stream().distinct().toList();
            tlsNames = List.copyOf(tlsNames);
        }

        /** Returns the number of voters. Nothing is granted without a majority of them. */
        public int voters() {
            return raft.orElse(join.size() >= 3 ? 3 : 1);
        }

        /** Whether this member is the only voter of its cluster, provided that it has a data directory. */
        public boolean isOnlyVoter() {
            return vote && voters() == 1;
        }

        /**
         * Whether only this host can reach the ports for members. Judged by the text: a name is
         * never looked up.
         */
        public boolean isLoopback() {
            return WebNames.isLoopback(host);
        }
    }

    /**
     * The HTTP gateway.
     *
     * @param port the port to listen on; empty: none, because the application mounts the router
     * @param names that requests may carry in {@code Host} besides those of loopback and
     *     {@code host}, in lower case; {@code *.} at the beginning stands for any one or
     *     more labels
     * @param origins other origins whose pages may use the gateway, as browsers write them, or
     *     {@code *} for all
     * @param trustedProxies addresses and networks of proxies whose {@code X-Forwarded-*} headers
     *     are trusted
     * @param tls the files for TLS; if they include CAs, each client must present a certificate
     *     from one of them. Empty: no TLS
     */
    public record Http(
            String host,
            Optional<Port> port,
            List<String> names,
            List<String> origins,
            List<String> trustedProxies,
            Optional<TlsFiles> tls) {
        public Http {
            trustedProxies = List.copyOf(trustedProxies);
            names = List.copyOf(names);
            origins = List.copyOf(origins);
        }

        /**
         * Whether only this host can reach the gateway. Judged by the text: a name is never
         * looked up.
         */
        public boolean isLoopback() {
            return WebNames.isLoopback(host);
        }
    }

    /**
     * The lock service.
     *
     * @param shards the number of lock shards; the same on all members
     * @param ttlDefault the time to live for requests that specify none
     * @param waitMax the longest wait that a request may ask for
     * @param waitersMax how many callers may wait for one lock
     * @param memoryBytes the size of all leases of the cluster; each shard has an equal part
     * @param coldStartGrace how long a newly created lock shard grants nothing, so that fencing
     *     tokens keep rising across a full restart. By default zero with one voter
     */
    public record Locks(
            int shards,
            Duration ttlDefault,
            Duration ttlMin,
            Duration ttlMax,
            Duration waitMax,
            int waitersMax,
            int memoryBytes,
            Duration coldStartGrace) {}

    /**
     * How keys are distributed among members.
     *
     * @param virtualNodes points per unit of weight; the same on all members
     * @param hash {@code xxh3} or {@code md5}; the same on all members
     * @param minMembers with fewer active members than this, no key has an owner
     */
    public record Ring(int virtualNodes, String hash, int minMembers) {}

    /**
     * Limits for clients.
     *
     * @param frame the largest WebSocket message, in bytes
     * @param body the largest HTTP body, in bytes
     * @param connections the maximum number of open connections at one member
     * @param rate requests a second from one client that has not authenticated; empty: no limit. For
     *     the others, see {@link ParsedOptions#subjectRate}
     * @param headers the largest size of all headers of a request, in bytes
     */
    public record Limits(int frame, int body, int connections, OptionalInt rate, int headers) {}

    /**
     * Failure detection: when a member closes its connection to a silent member.
     *
     * @param heartbeat the time between two heartbeats
     * @param timeout how long a member may be silent; at least twice the heartbeat. On machines
     *     that stall, up to three times as long
     */
    public record Detection(Duration heartbeat, Duration timeout) {}

    /**
     * What the process of {@code carabiner node} logs. An application that embeds a member sets up
     * its own log.
     *
     * @param format {@code text}, or {@code json}: one object a line
     * @param level the lowest level that is logged: {@code debug}, {@code info}, {@code warning},
     *     {@code error}, or {@code off} for nothing
     */
    public record Log(String format, String level) {}
}
