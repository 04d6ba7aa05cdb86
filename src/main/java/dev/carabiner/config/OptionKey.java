package dev.carabiner.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All settings, each with its name in files and its default text. */
enum OptionKey {
    NAME(
            "name",
            "",
            "1 to 128 characters",
            "stable name of the member, which decides its place on the ring",
            "a new name moves keys; a member that comes back under its old name gets its keys back"),
    ZONE(
            "zone",
            "",
            "1 to 128 characters",
            "what can fail together, such as a rack; replicas go to different zones first",
            "if left out: all replicas may be in one rack"),
    WEIGHT(
            "weight",
            "1",
            "0.001 to 100",
            "share of the ring relative to other members",
            "more points, and more time to rebuild the ring"),
    CLUSTER_NAME(
            "cluster.name",
            "carabiner-" + userName(),
            "1 to 128 characters",
            "only members with the same cluster name join each other",
            "it is no password: keep the port private"),
    CLUSTER_HOST(
            "cluster.host",
            "127.0.0.1",
            "one address",
            "address where the member listens for other members, and which it tells them",
            "if not loopback: every process that reaches the port is trusted"),
    CLUSTER_PORT(
            "cluster.port",
            "5801",
            "TCP port, 0: any free",
            "port of Hazelcast; if the default is in use, the member takes the next one; if "
                    + "you set a port, it must be free",
            "open it between all members"),
    CLUSTER_BUS_PORT(
            "cluster.busPort",
            "0",
            "TCP port, 0: any free",
            "event bus between members",
            "set it if there is a firewall between members"),
    CLUSTER_MESH_PORT(
            "cluster.meshPort",
            "5901",
            "TCP port, 0: any free",
            "port at which members find each other, and exchange registers and locks; if the default is in use, "
                    + "the member takes the next one; if you set a port, it must be free",
            "open it between all members, in both directions"),
    CLUSTER_JOIN(
            "cluster.join",
            "",
            "`HOST[:PORT]`, up to 100",
            "where to look for members: the `cluster.meshPort` of each, 5901 if you name no port",
            "name all members, because any of them may be down"),
    CLUSTER_RAFT(
            "cluster.raft",
            "auto",
            "`auto`, 3, 5, 7; the same on all members",
            "members that keep the registers: 3 survive the loss of one, 5 of two, 7 of three. Nothing is granted "
                    + "before so many were here at once, or while a majority of them is away. `auto`: 3 if `cluster.join` names three members or "
                    + "more; otherwise as many as there are, three at most, and a partition can grant a lock twice",
            "each change waits for a majority, one round trip"),
    CLUSTER_VOTE(
            "cluster.vote",
            "true",
            "true, false",
            "whether this member may be one of those; set it to false for an application beside members that stay",
            ""),
    CLUSTER_FORM(
            "cluster.form",
            "false",
            "true, false",
            "if this member finds no cluster, it forms one without waiting for the others of `cluster.join`. For one start of one member (`--form`)",
            "if the cluster runs out of its reach, there are two, and a lock can be granted twice"),
    CLUSTER_TLS_CERTIFICATE(
            "cluster.tls.certificate",
            "",
            "path of a PEM file; on for all members or for none, always with "
                    + "`cluster.tls.key` and `cluster.tls.ca`",
            "certificate of the member. It turns on TLS 1.3 with certificates on both sides "
                    + "for locks and the event bus between members; does not cover `cluster.port`. The files "
                    + "are checked for changes every 5 s",
            "CPU time per message"),
    CLUSTER_TLS_KEY("cluster.tls.key", "", "path of a PEM file", "private key of that certificate", ""),
    CLUSTER_TLS_CA(
            "cluster.tls.ca",
            "",
            "path of a PEM file",
            "authorities whose certificates the member accepts from other members",
            ""),
    CLUSTER_TLS_NAMES(
            "cluster.tls.names",
            "",
            "up to 100 names or hosts, or `*`",
            "members to admit besides those in `cluster.join`, by a name that their certificates carry",
            "`*` admits every certificate of `cluster.tls.ca`: use it only if that signs for this cluster alone"),
    HTTP_HOST(
            "http.host",
            "127.0.0.1",
            "name or address",
            "where HTTP and WebSocket listen, and the address told to clients; with 0.0.0.0 "
                    + "or ::, clients are told `cluster.host`",
            "if not loopback: needs `auth.mode`, or `--insecure` to let everyone in"),
    HTTP_PORT(
            "http.port",
            "8080",
            "TCP port, 0: any free, `none`: no port",
            "port of the gateway; if the default is in use, the member takes the next one; if "
                    + "you set a port, it must be free",
            "with `none`, an application serves the gateway"),
    HTTP_NAMES(
            "http.names",
            "",
            "up to 100 names, `*.NAME`",
            "names that `Host` may contain besides loopback and `http.host`",
            ""),
    HTTP_ORIGINS(
            "http.origins",
            "",
            "up to 100 origins, or `*`",
            "other origins whose pages may use the gateway",
            "such a page can do everything that its user's credentials allow"),
    HTTP_TRUSTED_PROXIES(
            "http.trustedProxies",
            "",
            "up to 100 addresses or networks",
            "proxies whose `X-Forwarded-*` counts",
            "such a proxy can name any client address"),
    HTTP_TLS_CERTIFICATE(
            "http.tls.certificate",
            "",
            "path of a PEM file, always with `http.tls.key`",
            "certificate of the gateway. It turns on TLS for HTTP and WebSocket; the files "
                    + "are checked for changes every 5 s",
            "no clear-text port besides"),
    HTTP_TLS_KEY("http.tls.key", "", "path of a PEM file", "private key of that certificate", ""),
    HTTP_TLS_CLIENT_CA(
            "http.tls.clientCa",
            "",
            "path of a PEM file",
            "authorities that must have certified each client",
            "every client must show a certificate, health probes and browsers too"),
    AUTH_MODE(
            "auth.mode",
            "none",
            "`none`, `tokens`, `jwt`; the same on all members",
            "how HTTP and WebSocket clients authenticate; `none`: every client that reaches "
                    + "the gateway may do everything",
            "clients need a credential; a hash or a signature check per request"),
    AUTH_TOKENS(
            "auth.tokens",
            "",
            "path of a file",
            "the API tokens of mode `tokens`, as hashes; read again every 5 s",
            ""),
    AUTH_JWT_KEYS(
            "auth.jwt.keys",
            "",
            "path of a PEM or JWKS file",
            "public keys of the issuer whose tokens are accepted in mode `jwt`",
            ""),
    AUTH_JWT_ISSUER("auth.jwt.issuer", "", "text", "the issuer that tokens must name as `iss`", ""),
    AUTH_JWT_AUDIENCE("auth.jwt.audience", "", "text", "the audience that tokens must name as `aud`", ""),
    AUTH_JWT_ALGORITHMS("auth.jwt.algorithms", "RS256", "words of JWA", "accepted signature algorithms", ""),
    AUTH_JWT_LEEWAY(
            "auth.jwt.leeway",
            "10s",
            "0s to 5m, whole seconds",
            "how long after its `exp` a token is still accepted",
            "more: an expired token works for that much longer"),
    AUTH_JWT_SCOPES("auth.jwt.scopes", "scope", "name of a claim", "the claim that holds the scopes of a token", ""),
    LOCKS_SHARDS(
            "locks.shards",
            "32",
            "1 to 1024; the same on all members",
            "number of registers that the lock table is split into",
            "more: smaller batches, slower change of owners; fewer: work spread less evenly, " + "larger commits"),
    LOCKS_TTL_DEFAULT(
            "locks.ttl.default",
            "30s",
            "`locks.ttl.min` to `locks.ttl.max`",
            "time to live of a lease whose request names none",
            "more: a lock stays held for longer after its holder died; less: more renewals"),
    LOCKS_TTL_MIN(
            "locks.ttl.min",
            "100ms",
            "10ms to 1h",
            "shortest time to live that a client may request",
            "less: a short pause can end a lease"),
    LOCKS_TTL_MAX(
            "locks.ttl.max",
            "24h",
            "`locks.ttl.min` to 720h",
            "longest time to live that a client may request",
            "more: locks of dead holders stay held for that long"),
    LOCKS_WAIT_MAX("locks.wait.max", "1h", "0s to 720h", "longest wait that a client may request", ""),
    LOCKS_WAITERS_MAX(
            "locks.waiters.max",
            "100000",
            "1 to 1000000",
            "clients that may wait for one lock; one more gets `too_many`",
            "some hundred bytes each, at the owner and at the client's member"),
    LOCKS_MEMORY(
            "locks.memory",
            "32MiB",
            "1MiB to 128MiB",
            "size of all leases of the cluster. A lease counts 100 bytes and its texts, such as its metadata. Each "
                    + "shard has an equal part, and answers `too_many` when that is used up",
            "give each member 16 times as much heap, and more for waiting clients, which may take a quarter of the heap"),
    LOCKS_COLD_START_GRACE(
            "locks.coldStartGrace",
            "2s",
            "1s to 720h",
            "how long a newly created shard register grants nothing, so that tokens keep "
                    + "rising across a full restart; 0 if not set where one member alone may begin",
            "a new cluster waits once"),
    RING_VIRTUAL_NODES(
            "ring.virtualNodes",
            "256",
            "1 to 4096; the same on all members",
            "points on the ring for each unit of weight; all members together may have at " + "most 16777216",
            "more: memory, and time at each change; fewer: less even shares"),
    RING_HASH(
            "ring.hash",
            "xxh3",
            "`xxh3`, `md5`; the same on all members",
            "hash of keys and points",
            "`md5` is slower"),
    RING_MIN_MEMBERS(
            "ring.minMembers",
            "1",
            "1 to 1000",
            "with fewer active members, keys and locks have no owner",
            "higher: nothing is granted until that many members are there"),
    LIMITS_FRAME(
            "limits.frame",
            "64KiB",
            "1KiB to 16MiB",
            "largest WebSocket message",
            "as much memory for each socket that sends one"),
    LIMITS_BODY(
            "limits.body", "1MiB", "1KiB to 64MiB", "largest HTTP body", "as much memory for each request under way"),
    LIMITS_CONNECTIONS(
            "limits.connections",
            "20000",
            "1 to 1000000",
            "open connections at one member",
            "a file descriptor and some kilobytes each"),
    /** The default depends on who can reach the gateway. */
    LIMITS_RATE(
            "limits.rate",
            "",
            "requests a second, 1 to 1000000, or `none`",
            "requests that one client may make over all its connections",
            "none: one client can keep a member busy"),
    DETECTION_HEARTBEAT(
            "detection.heartbeat",
            "100ms",
            "20ms to 5s",
            "time between heartbeats among members",
            "less: more traffic"),
    DETECTION_TIMEOUT(
            "detection.timeout",
            "500ms",
            "twice the heartbeat to 10s",
            "a member that is silent for this long is connected anew, and requests to it are repeated; "
                    + "a silent leader is replaced after this time, 500ms at least; up to three times as long on hosts that stall",
            "more: callers wait longer for the answers of a dead member; less: more connections after pauses"),
    LOG_FORMAT(
            "log.format",
            "text",
            "`text`, `json`",
            "format of the log of `node`: lines for people, or one JSON object per line",
            "json: three times as many bytes"),
    LOG_LEVEL(
            "log.level",
            "info",
            "`debug`, `info`, `warning`, `error`, `off`",
            "lowest level that is logged",
            "debug: several lines for each request"),
    /**
     * Only a flag can set this, so that no member inherits an open gateway from a file or an image.
     */
    INSECURE("insecure", "false", "flag only", "lets clients on other hosts in without authentication", "");

    private static final Map<String, OptionKey> BY_PATH =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(OptionKey::path, Function.identity()));

    private final String path;
    private final String defaultText;
    private final String bounds;
    private final String effect;
    private final String cost;

    /**
     * The last three texts are for people, as one cell each of a Markdown table. The page
     * "Configuration" and the command {@code settings} show them.
     */
    OptionKey(String path, String defaultText, String bounds, String effect, String cost) {
        this.path = path;
        this.defaultText = defaultText;
        this.bounds = bounds;
        this.effect = effect;
        this.cost = cost;
    }

    static Optional<OptionKey> of(String path) {
        return Optional.ofNullable(BY_PATH.get(path));
    }

    /** Returns the dotted name. */
    String path() {
        return path;
    }

    String defaultText() {
        return defaultText;
    }

    /** Returns what people need to know about this setting. */
    SettingGuide guide() {
        String words =
                switch (this) {
                    case NAME -> "host name and cluster port";
                    case CLUSTER_NAME -> "`carabiner-` and the name of the user";
                    case CLUSTER_JOIN -> "this host, ports 5901 to 5920";
                    case LIMITS_RATE -> "none on loopback, else 1000";
                    default -> defaultText.isEmpty() ? "none" : defaultText;
                };
        return new SettingGuide(path, variable(), words, bounds, effect, cost);
    }

    /**
     * Returns the environment variable, such as {@code CARABINER_LOCKS_COLD_START_GRACE} for
     * {@code locks.coldStartGrace}.
     */
    String variable() {
        String words = path.replaceAll("([A-Z])", "_$1").replace('.', '_');
        return "CARABINER_" + words.toUpperCase(Locale.ROOT);
    }

    /**
     * Whether a file may give the value as a list, which means the same as its entries joined
     * by commas.
     */
    boolean isList() {
        return switch (this) {
            case CLUSTER_JOIN, CLUSTER_TLS_NAMES, HTTP_NAMES, HTTP_ORIGINS, HTTP_TRUSTED_PROXIES -> true;
            default -> false;
        };
    }

    boolean isFlagOnly() {
        return this == INSECURE;
    }

    // The JDK reports "?" for a user without an entry in the password file, as is common
    // in containers.
    private static String userName() {
        return System.getProperty("user.name", "unknown").replaceAll("[^A-Za-z0-9._-]", "_");
    }
}
