package dev.carabiner.internal.settings;

import dev.carabiner.config.SettingGuide;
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
            "stable name of the member, which determines its place on the ring",
            "a new name moves keys; a member that restarts under its old name gets its keys back"),
    ZONE(
            "zone",
            "",
            "1 to 128 characters",
            "failure domain, such as a rack; replicas are spread across zones first",
            "if unset, all replicas may end up in one rack"),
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
            "it is not a password: keep the port private"),
    CLUSTER_HOST(
            "cluster.host",
            "127.0.0.1",
            "one address",
            "address that the member listens on for other members, and advertises to them",
            "if not loopback, any process that reaches the port is trusted"),
    CLUSTER_PORT(
            "cluster.port",
            "5801",
            "TCP port, 0: any free",
            "Hazelcast's port; the default moves to the next free port, but a port that you set must be free",
            "open it between all members"),
    CLUSTER_BUS_PORT(
            "cluster.busPort",
            "0",
            "TCP port, 0: any free",
            "port of the clustered event bus",
            "set it if there is a firewall between members"),
    CLUSTER_MESH_PORT(
            "cluster.meshPort",
            "5901",
            "TCP port, 0: any free",
            "port for discovery, registers and lock traffic between members; the default moves to the next"
                    + " free port, but a port that you set must be free",
            "open it between all members, in both directions"),
    CLUSTER_JOIN(
            "cluster.join",
            "",
            "`HOST[:PORT]`, up to 100",
            "where to look for members: the host and `cluster.meshPort` (5901 if omitted) of each",
            "list all voters, because any of them may be down"),
    CLUSTER_RAFT(
            "cluster.raft",
            "auto",
            "`auto`, 1, 3, 5, 7; the same on all members",
            "number of voters: 3 tolerate one failure, 5 two, 7 three. A new cluster waits for that many,"
                    + " and nothing is granted without a quorum. `auto`: 3 if `cluster.join` lists"
                    + " three or more members; otherwise 1, which only a node or embedded member on loopback may leave unwritten",
            "each change takes one round trip to a quorum"),
    CLUSTER_VOTE(
            "cluster.vote", "true", "true, false", "whether this member may be a voter, if it has a `data.dir`", ""),
    CLUSTER_FORM(
            "cluster.form",
            "false",
            "true, false",
            "forms a cluster if none is found, without waiting for the others in `cluster.join`. Use it on"
                    + " one member, for one start (`--form`)",
            "if the cluster is running but unreachable, there will be two, and a lock can be granted twice"),
    CLUSTER_PRIORITY(
            "cluster.priority",
            "0",
            "0 to 100",
            "among healthy voters, one with the highest priority leads. A spare can take the vote of a lower one",
            "it wins over distance, and the lead moves back after each restart of that voter"),
    CLUSTER_EXPEL_AFTER(
            "cluster.expelAfter",
            "60s",
            "5s to 1h, whole seconds",
            "silence after which Hazelcast expels a member; 5s in `carabiner node`. The shortest value in a cluster can win,"
                    + " so give nodes that of your applications. Locks with a quorum do not depend on it",
            "less: a pause can undo writes to shared maps, and run HA verticles twice; more: maps and new members"
                    + " wait longer for a frozen member"),
    CLUSTER_TLS_CERTIFICATE(
            "cluster.tls.certificate",
            "",
            "path of a PEM file; on for all members or for none, always with "
                    + "`cluster.tls.key` and `cluster.tls.ca`",
            "the member's certificate. Turns on mutual TLS 1.3 for locks and the event bus, but not for"
                    + " `cluster.port`. The files are checked for changes every 5 s",
            "CPU time per message"),
    CLUSTER_TLS_KEY("cluster.tls.key", "", "path of a PEM file", "private key of that certificate", ""),
    CLUSTER_TLS_CA("cluster.tls.ca", "", "path of a PEM file", "CAs that the member trusts for other members", ""),
    CLUSTER_TLS_NAMES(
            "cluster.tls.names",
            "",
            "up to 100 names or hosts, or `*`",
            "members to admit in addition to those in `cluster.join`, by a name in their certificates",
            "`*` admits every certificate from `cluster.tls.ca`: use it only if that CA signs for this cluster alone"),
    CLUSTER_SERIALIZABLE(
            "cluster.serializable",
            "",
            "up to 100 packages or classes",
            "further classes that shared maps may hold, besides the application's own and the JDK's value classes",
            "any process that reaches `cluster.port` can have objects of these classes deserialized"),
    DATA_DIR(
            "data.dir",
            "",
            "path of a directory, one for each member",
            "where the member keeps leases and counters; created if missing. Each voter needs one. `carabiner node` on loopback has a default",
            "each change waits for a disk sync on a quorum"),
    REMOTE_MEMBERS(
            "remote.members",
            "",
            "up to 100 URLs of gateways; set on all processes of an application, or on none",
            "for `CarabinerClusterManager` only: a cluster of its own that serves `getLock` and `getCounter`. The application then has no vote and no disk",
            "one more network hop, and the limits of that cluster's gateways"),
    REMOTE_PREFIX(
            "remote.prefix",
            "",
            "up to 128 characters of printable ASCII; the same on all processes of an application",
            "is put before each name of a lock or counter, to keep applications apart that share a cluster",
            "it counts toward the 512 bytes of a name"),
    REMOTE_CREDENTIAL("remote.credential", "", "text", "the access token for `remote.members`", ""),
    REMOTE_CREDENTIAL_FILE(
            "remote.credentialFile",
            "",
            "path of a file; not together with `remote.credential`",
            "a file with that token, which is read again every second, so that you can replace the token without a restart",
            ""),
    REMOTE_CACERT(
            "remote.cacert",
            "",
            "PEM, or the path or `classpath:` location of a PEM file",
            "CAs to trust for `remote.members`, in place of those of the JVM",
            ""),
    REMOTE_CERT("remote.cert", "", "as `remote.cacert`", "the client certificate, if those members require one", ""),
    REMOTE_KEY(
            "remote.key",
            "",
            "as `remote.cacert`",
            "private key of that certificate, unless `remote.cert` has it too",
            ""),
    HTTP_HOST(
            "http.host",
            "127.0.0.1",
            "name or address",
            "address that HTTP and WebSocket listen on and advertise to clients; with 0.0.0.0 or ::,"
                    + " `cluster.host` is advertised",
            "if not loopback, needs `auth.mode`, or `--insecure` to admit unauthenticated clients"),
    HTTP_PORT(
            "http.port",
            "8080",
            "TCP port, 0: any free, `none`: no port",
            "the gateway's port; the default moves to the next free port, but a port that you set must be free",
            "with `none`, your application must serve the gateway"),
    HTTP_NAMES(
            "http.names",
            "",
            "up to 100 names, `*.NAME`",
            "names accepted in `Host`, in addition to loopback and `http.host`",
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
            "proxies whose `X-Forwarded-*` headers are trusted",
            "such a proxy can claim any client address"),
    HTTP_TLS_CERTIFICATE(
            "http.tls.certificate",
            "",
            "path of a PEM file, always with `http.tls.key`",
            "the gateway's certificate. Turns on TLS for HTTP and WebSocket; the files are checked for"
                    + " changes every 5 s",
            "there is no clear-text port"),
    HTTP_TLS_KEY("http.tls.key", "", "path of a PEM file", "private key of that certificate", ""),
    HTTP_TLS_CLIENT_CA(
            "http.tls.clientCa",
            "",
            "path of a PEM file",
            "CAs for client certificates (mutual TLS)",
            "every client must present a certificate, including health probes and browsers"),
    AUTH_MODE(
            "auth.mode",
            "none",
            "`none`, `tokens`, `jwt`; the same on all members",
            "how HTTP and WebSocket clients authenticate; with `none`, every client has full access",
            "clients need a credential; a hash or a signature check per request"),
    AUTH_TOKENS(
            "auth.tokens",
            "",
            "path of a file",
            "hashes of the access tokens for mode `tokens`; reloaded every 5 s",
            ""),
    AUTH_JWT_KEYS(
            "auth.jwt.keys",
            "",
            "path of a PEM or JWKS file, or `https` address of a JWKS",
            "public keys of the issuer whose tokens are accepted in mode `jwt`. A file is reloaded every 5 s; an"
                    + " address every 5 minutes, and when a token names an unknown key",
            "with an address, a member starts only while the issuer answers"),
    AUTH_JWT_KEYS_CA(
            "auth.jwt.keysCa",
            "",
            "path of a PEM file",
            "CAs to trust for the address in `auth.jwt.keys`, in place of those of the JVM",
            ""),
    AUTH_JWT_KEYS_TOKEN(
            "auth.jwt.keysToken",
            "",
            "path of a file",
            "bearer token that the member sends to the address in `auth.jwt.keys`; Kubernetes asks for one",
            ""),
    AUTH_JWT_ISSUER("auth.jwt.issuer", "", "text", "required value of the `iss` claim", ""),
    AUTH_JWT_AUDIENCE("auth.jwt.audience", "", "text", "required value of the `aud` claim", ""),
    AUTH_JWT_ALGORITHMS("auth.jwt.algorithms", "RS256", "JWA algorithm names", "accepted signature algorithms", ""),
    AUTH_JWT_LEEWAY(
            "auth.jwt.leeway",
            "10s",
            "0s to 5m, whole seconds",
            "how long after its `exp` a token is still accepted",
            "more: an expired token works for that much longer"),
    AUTH_JWT_SCOPES(
            "auth.jwt.scopes",
            "scope",
            "up to 16 names or paths of claims",
            "the claims that hold the scopes of a token, such as `scp` or `realm_access.roles`",
            ""),
    AUTH_JWT_SUBJECTS(
            "auth.jwt.subjects",
            "",
            "up to 1000 entries `SUBJECT=SCOPE SCOPE`",
            "scopes for subjects whose tokens carry none, such as Kubernetes service accounts",
            "a change needs a restart"),
    LOCKS_SHARDS(
            "locks.shards",
            "32",
            "1 to 1024; the same on all members",
            "number of registers that the lock table is split into",
            "more: smaller batches, slower changes of owner; fewer: larger commits"),
    LOCKS_SPREAD(
            "locks.spread",
            "false",
            "true, false; the leader's value counts",
            "spreads the shards over all members by the ring, as different weights do, and usually over 1 MiB of leases. Otherwise the leader owns all",
            "far fewer locks per second; in return, a failure affects fewer locks, and waits share the heap of all members"),
    LOCKS_TTL_DEFAULT(
            "locks.ttl.default",
            "30s",
            "`locks.ttl.min` to `locks.ttl.max`",
            "time to live of a lease whose request specifies none; nothing is granted for that long after `--begin-anew`",
            "more: a lock stays held for longer after its holder dies; less: more renewals"),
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
            "clients that may wait for one lock; further ones get `too_many`",
            "heap at the owner and at the client's member: allow 3 kB per wait in total"),
    LOCKS_MEMORY(
            "locks.memory",
            "32MiB",
            "1MiB to 128MiB",
            "total size of all leases in the cluster. A lease counts 100 bytes plus its strings, such as"
                    + " its metadata. Each shard gets an equal share, and returns `too_many` when that is used up",
            "each member needs 16 times this much heap, plus more for waits, which may use a quarter of the heap"),
    LOCKS_HISTORY(
            "locks.history",
            "8MiB",
            "0B to 256MiB",
            "memory for past leases, at about 200 bytes each: half for released ones, half for expired and broken ones. 0 keeps none",
            "this much heap"),
    LOCKS_COLD_START_GRACE(
            "locks.coldStartGrace",
            "2s",
            "1s to 720h",
            "how long a newly created shard register grants nothing, so that tokens keep increasing across"
                    + " a full restart; if unset, 0 with one voter",
            "a new cluster waits once"),
    RING_VIRTUAL_NODES(
            "ring.virtualNodes",
            "256",
            "1 to 4096; the same on all members",
            "points on the ring per unit of weight; the ring holds at most 16777216",
            "more: memory, and time at each change; fewer: less even shares"),
    RING_HASH(
            "ring.hash",
            "xxh3",
            "`xxh3`, `md5`; the same on all members",
            "hash function for keys and points",
            "`md5` is slower"),
    RING_MIN_MEMBERS(
            "ring.minMembers",
            "1",
            "1 to 1000",
            "with fewer active members, keys and locks have no owner",
            "higher: nothing is granted until that many members are active"),
    RING_KEYS(
            "ring.keys",
            "true",
            "true, false",
            "false: the member owns no keys, until it calls takeKeys(). It may still vote, lead and own locks. Set it on spares and other members that run none of your code",
            "if all members have false, keyed messages fail and shards run nowhere"),
    LIMITS_FRAME("limits.frame", "64KiB", "1KiB to 16MiB", "largest WebSocket message", "a share of the heap"),
    LIMITS_BODY("limits.body", "1MiB", "1KiB to 64MiB", "largest HTTP body", "a share of the heap"),
    LIMITS_HEADERS(
            "limits.headers",
            "32KiB",
            "1KiB to 1MiB",
            "largest size of all headers of a request; a JWT with many groups needs more than most",
            "a share of the heap"),
    LIMITS_CONNECTIONS(
            "limits.connections",
            "20000",
            "1 to 1000000",
            "most open connections per member",
            "a file descriptor each, and heap: allow 20 kB"),
    /** The default depends on who can reach the gateway. */
    LIMITS_RATE(
            "limits.rate",
            "",
            "requests per second, 1 to 1000000, or `none`",
            "rate limit for one client, across all its connections; due renewals and releases do not count",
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
            "after this much silence, members reconnect and retry their requests, and replace a silent"
                    + " leader (after at least 500ms); up to three times as long on hosts that stall",
            "more: callers wait longer for a dead member; less: more reconnects after pauses"),
    LOG_FORMAT(
            "log.format",
            "text",
            "`text`, `json`",
            "log format of `node`: plain text, or one JSON object per line",
            "json: three times as many bytes"),
    LOG_LEVEL(
            "log.level",
            "info",
            "`debug`, `info`, `warning`, `error`, `off`, or the names of SLF4J and Log4j",
            "lowest level that is logged",
            "debug: several lines per request"),
    /**
     * Only a flag can set this, so that no member inherits an open gateway from a file or an image.
     */
    INSECURE("insecure", "false", "flag only", "admits unauthenticated clients from other hosts", "");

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

    /** Returns the documentation of this setting. */
    SettingGuide guide() {
        String words = switch (this) {
            case NAME -> "host and mesh port; in a default directory, `node-1` and so on";
            case CLUSTER_NAME -> "`carabiner-` plus the user name";
            case CLUSTER_JOIN -> "this host, ports 5901 to 5920";
            case LIMITS_RATE -> "none on loopback, otherwise 10000 if authenticated and 1000 if not";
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
            case CLUSTER_SERIALIZABLE, AUTH_JWT_ALGORITHMS, AUTH_JWT_SCOPES, AUTH_JWT_SUBJECTS, REMOTE_MEMBERS -> true;
            default -> false;
        };
    }

    /** Whether the value may be a secret, which no message shows. */
    boolean isSecret() {
        return this == REMOTE_CREDENTIAL || this == REMOTE_CERT || this == REMOTE_KEY;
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
