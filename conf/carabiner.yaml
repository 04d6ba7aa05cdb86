# Every setting of a Carabiner member. Each line that is not commented out sets the default, so an unmodified copy
# changes nothing.
#
# A member reads this file only if you specify it: `node --config FILE` or CARABINER_CONFIG=FILE. Environment variables
# override the file (http.port is CARABINER_HTTP_PORT, locks.coldStartGrace is CARABINER_LOCKS_COLD_START_GRACE), and
# flags override both. An unknown key or an invalid value prevents the member from starting. Durations: 500ms, 30s, 5m,
# 24h. Sizes: 512B, 64KiB, 1MiB. A key without a value, or with null, keeps its default.
#
# (same) = must be the same on all members. A member with a different value is refused when it joins.

# The member's stable name. It determines the member's place on the ring, so a member that restarts under the same name
# gets its keys back. 1 to 128 printable characters, unique in the cluster. Default: the name in its data
# directory; node-1, node-2 and so on in a new default directory; else host and mesh port.
# name: node-1

# The member's failure domain, such as a rack or a data centre. Replicas of a key are spread across zones first.
# Default: none, so all replicas of a key may end up in one rack.
# zone: rack-a

# The member's share of the ring relative to the others, 0.001 to 100. Default: 1. A member of weight 2 owns twice as
# many keys and lock shards; different weights imply locks.spread. Cost: the ring's memory and rebuild time grow with
# weight times ring.virtualNodes.
weight: 1

cluster:
  # Only members with the same cluster name join each other. 1 to 128 printable characters. Default: carabiner- plus
  # the user name. The name is not a password: it crosses the network in clear text.
  # name: carabiner-alice

  # The single address that the member listens on for other members, and advertises to them. Default: 127.0.0.1, which
  # only members on this host can reach. cluster.port has no encryption or authentication, because the open-source
  # edition of Hazelcast has none. Any process that reaches it can divert event-bus messages and stop members. With any
  # other address, use a private network (a VLAN, a security group, WireGuard) or a firewall. The member logs a warning
  # about this at startup.
  host: 127.0.0.1

  # Hazelcast's TCP port. Default: 5801, or the next free port up to 5820. If you set a port and it is in use, the
  # member does not start. 0: any free port. Open it between all members.
  # port: 5801

  # TCP port of the clustered event bus. Default: 0, any free port. Set it if there is a firewall between members.
  # busPort: 0

  # TCP port for discovery, the registers and lock traffic between members. Default: 5901, or the next free port up to
  # 5920. If you set a port, it must be free. 0: any free port. Open it between all members, in both directions: a
  # member cannot serve locks whose owner it cannot reach.
  # meshPort: 5901

  # Where to look for members: each one's host, plus its cluster.meshPort if that is not 5901. A name may resolve to
  # several members. Default: this host, ports 5901 to 5920, and the ports around a meshPort set above. One running
  # member is enough for a new one to find the rest. List all voters, because any of them may be down, and use the
  # same list everywhere. The member does not start if all it finds is a listener that is not part of this cluster.
  # join: [10.0.0.1, 10.0.0.2, 10.0.0.3:5902]

  # The number of voters, which store the registers using Raft: 1, 3, 5, 7 or auto. (same) 3 tolerates one failure, 5
  # two, and 7 three. Nothing is granted until that many voters have started, or while there is no quorum.
  # Default: auto, which means 3 if join lists three or more members. Otherwise it means 1 for a node or an embedded
  # member on loopback; any other voter must write the number. Cost: each change takes one round trip to a quorum.
  raft: auto

  # Whether this member may be a voter, if it has a data directory. Default: true. A member that `join` lists needs a
  # directory, or false here. Cost of false: this member grants nothing while the voters are down.
  vote: true

  # Whether this member forms a cluster if it finds none, without waiting for the others in `join`. Default: false. Do
  # not change it here; pass --form to one member, for one start. Cost of true: if the cluster is running but
  # unreachable, there will be two clusters, and a lock can be granted twice.
  form: false

  # Among healthy voters, one with the highest priority leads: 0 to 100. Cost: it wins over distance, and the lead moves
  # back after each restart of that voter. A spare can take the vote of a lower one.
  priority: 0

  # The silence after which Hazelcast expels a member: 5s to 1h, in whole seconds. Locks with a quorum do not
  # depend on it. Default: 5s in `carabiner node`, and 60s in an application. The shortest value in a cluster can win, so
  # set 60s if applications are members too. Cost of less: a pause can undo writes to their shared maps, and run their
  # HA verticles twice. Cost of more: maps and new members wait longer for a frozen member.
  # expelAfter: 60s

  # Mutual TLS 1.3 between members, for locks (cluster.meshPort) and the event bus (cluster.busPort). (same: on for all
  # members or for none.) Set all three files or none. Paths are relative to the working directory. Default: none, so
  # traffic is in clear text, and any process that reaches these ports can take locks and send to any event-bus address.
  # TLS does not cover cluster.port: see host. Cost: some CPU time per message. The member checks the files every 5s and
  # uses changed ones for new connections. If they are invalid, it logs the reason and keeps the old ones.
  tls:
    # PEM: this member's certificate, followed by its issuers. It must be issued by a CA in ca, and be valid for both
    # ends of a connection (extended key usage serverAuth and clientAuth, or none at all). Its subject alternative names
    # must include this member's name (cluster.host if it has none), and an entry of join or of names below.
    # certificate: /etc/carabiner/member.pem
    # PEM: its unencrypted private key, RSA or EC.
    # key: /etc/carabiner/member.key
    # PEM: the CAs that this member trusts for other members. Use a CA that signs only for members, because the event
    # bus accepts all its certificates. To rotate the CA, add the new one everywhere, distribute its certificates, and
    # then remove the old one. No step needs a restart.
    # ca: /etc/carabiner/members-ca.pem
    # Members to admit in addition to those in join: up to 100 names or hosts, one of which must be in the member's
    # certificate. Default: none. "*" admits every certificate from ca; use it only if the CA signs for this cluster
    # alone.
    # names: [worker-1, worker-2, 10.0.0.9]

  # Further classes that shared maps may hold, besides the application's own and the JDK's value classes: up to 100
  # packages or classes. Default: none. Cost: any process that reaches cluster.port can have objects of these classes
  # deserialized.
  # serializable: com.example.model

data:
  # The directory in which this member keeps its journal. Each voter needs one of its own, on a local disk, so that
  # leases and counters survive a crash or restart of any members. It is created if missing; a relative path starts at
  # the working directory. Never copy it or restore it from a backup. Default: for a node on loopback, a folder in
  # $XDG_STATE_HOME/carabiner or ~/.local/state/carabiner; else none. Cost: each change waits for a disk sync on a quorum.
  # dir: /var/lib/carabiner

# Only for applications with CarabinerClusterManager. A node refuses remote.members.
remote:
  # The gateways of a cluster of its own that serves getLock and getCounter. The application then has no vote and no
  # disk. Set it on all of its processes, or on none. Default: none. Cost: one more network hop.
  # members: https://node-1:8080,https://node-2:8080,https://node-3:8080

  # Is put before each name of a lock or counter. The same on all processes of the application. Default: none.
  # prefix: shop/

  # The access token. Prefer the variable CARABINER_REMOTE_CREDENTIAL. Default: none.
  # credential: TOKEN

  # A file with that token, in place of credential. It is read again every second, so you can replace the token without a
  # restart. Default: none.
  # credentialFile: /var/run/secrets/shop/token

  # The CAs to trust in place of those of the JVM, and the client certificate with its key. Each is PEM, or the path or
  # classpath: location of a PEM file. Default: none.
  # cacert: /etc/shop/ca.pem
  # cert: /etc/shop/client.pem
  # key: /etc/shop/client.key

http:
  # Address of the HTTP and WebSocket gateway. Default: 127.0.0.1. While auth.mode is none, only loopback is allowed,
  # unless you pass --insecure to admit unauthenticated clients. With 0.0.0.0 or ::, the gateway listens on all
  # addresses, and advertises cluster.host to clients.
  host: 127.0.0.1

  # TCP port of the gateway. Default: 8080, or the next free port. If you set a port, it must be free. 0: any free port.
  # none: no port, for an application that mounts the gateway in its own server (carabiner.router()).
  # port: 8080

  # Names accepted in the Host header, in addition to localhost, loopback addresses and http.host. List the names that
  # clients and proxies use for this gateway, up to 100. *.NAME matches all names under NAME. Default: none. If
  # http.host is 0.0.0.0 or ::, any IP address is accepted too. Any other Host gets 403, because a page from another
  # site can point its own host name here (DNS rebinding).
  # names: [locks.example.org, "*.carabiner.svc.cluster.local"]

  # Other origins whose pages may use the gateway from a browser, over HTTP (CORS) and WebSocket. Write them as browsers
  # send them: scheme, host and port. Up to 100. Default: none, so only pages served by this gateway. "*" admits all
  # pages, without their credentials; while auth.mode is none, it needs --insecure. Cost: a page from a listed origin can
  # do everything that its user's credentials allow.
  # origins: [https://app.example.org, http://localhost:3000]

  # Proxies whose X-Forwarded-For, -Proto, -Host, -Port and -Prefix headers are trusted: up to 100 addresses or CIDR
  # networks. Default: none, so these headers are ignored. Set it behind a reverse proxy, or all its clients share one
  # rate limit. The proxy must set or remove each of these headers, or clients can forge them. Do not list a network
  # that contains clients.
  # trustedProxies: [127.0.0.1, 10.0.7.0/24]

  # TLS 1.2 or 1.3 for HTTP and WebSocket; there is then no clear-text port. Default: none. The member checks the files
  # every 5s and uses changed ones for new connections. If they are invalid, it logs the reason and keeps the old ones.
  # Invalid files at startup are fatal.
  tls:
    # PEM: this gateway's certificate, followed by its issuers.
    # certificate: /etc/carabiner/web.pem
    # PEM: its unencrypted private key, RSA or EC. Required with certificate.
    # key: /etc/carabiner/web.key
    # PEM: the CAs for client certificates. Default: none. If set, every client must present a certificate from one of
    # them, including health probes and browsers. auth.mode still decides what the client may do.
    # clientCa: /etc/carabiner/clients-ca.pem

auth:
  # How HTTP and WebSocket clients authenticate. Use the same mode on all members: one member without authentication
  # exposes the whole cluster. Default: none, so every client has full access, and the gateway must be on loopback.
  # tokens: clients need an access token from the file below. jwt: clients need a JSON Web Token, signed as described
  # below. Cost: one SHA-256 hash or one signature check per request (once per WebSocket).
  mode: none

  # The file of access token hashes. Required in mode tokens, and not allowed in other modes. `carabiner token SUBJECT
  # --scope S` creates a token and its entry. Members reload the file every 5 s, and close the sockets that used a
  # removed or changed entry. If the file is invalid, they log that and keep the old entries.
  # tokens: /etc/carabiner/tokens.yaml

  jwt:
    # The issuer's keys: concatenated PEM public keys, or a JWKS document. Required in mode jwt. Members reload the file
    # every 5 s, so you can rotate keys without a restart.
    # keys: /etc/carabiner/issuer.jwks

    # keys may also be the https address of a JWKS document. Members fetch it as they start, every 5 minutes, and when a
    # token names an unknown key. For such an address: the CAs to trust in place of those of the JVM, and a file with a
    # bearer token to send. The API server of Kubernetes needs both.
    # keysCa: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    # keysToken: /var/run/secrets/kubernetes.io/serviceaccount/token

    # The value that iss must have, and the value that aud must have or contain. Mode jwt requires both, so that a token
    # for another service is useless here.
    # issuer: https://issuer.example
    # audience: carabiner

    # The accepted signature algorithms, separated by commas: any of RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384
    # ES512 EdDSA HS256 HS384 HS512. Default: RS256. A token that uses any other algorithm, or is unsigned, is rejected
    # unread.
    algorithms: RS256

    # How long after its exp a token is still accepted, to allow for clock skew. Whole seconds, 0s to 5m. Default: 10s.
    # Cost of more: an expired token works for that much longer.
    leeway: 10s

    # The claims that hold the scopes, each as a space-separated string or a list. 1 to 16 names, or paths such as
    # realm_access.roles. Default: scope. Unknown scopes are ignored.
    scopes: scope

    # Scopes for subjects whose tokens carry none, such as Kubernetes service accounts. Default: none.
    # subjects: ["system:serviceaccount:shop:billing=lock:write:orders/ lock:read:orders/"]

locks:
  # The number of registers that the lock table is split into, 1 to 1024. (same) Default: 32. The locks in a shard share
  # one commit queue. Cost of more: smaller batches, so less throughput, and slower changes of owner. Cost of fewer:
  # each commit carries more leases.
  shards: 32

  # Spreads the shards over all members by the ring. Default: false, so the leader owns all, unless weights differ or
  # the leases of many locks take over 1 MiB. The leader's value counts. Cost: far fewer locks per second. In return, a
  # failure affects fewer locks, and waits share the heap of all members.
  spread: false

  ttl:
    # Time to live of a lease whose request specifies none. Default: 30s. Cost of more: a lock stays held for longer
    # after its holder dies. Cost of less: more renewals, and less tolerance for a slow holder. Nothing is granted
    # for this long after --begin-anew.
    default: 30s
    # The shortest and the longest time to live that a client may request. Defaults: 100ms and 24h; at most 1h and
    # 720h.
    min: 100ms
    max: 24h

  wait:
    # The longest wait for a lock that a client may request, 0s to 720h. Default: 1h.
    max: 1h

  waiters:
    # How many clients may wait for one lock, 1 to 1000000. Further ones get too_many. Default: 100000. Cost: heap on
    # the client's member and on the owner; see "Sizing the heap" on the page "Running a cluster".
    max: 100000

  # The total size of all leases in the cluster, 1MiB to 128MiB. Default: 32MiB. A lease counts 100 bytes plus its
  # strings, such as its metadata. Each shard gets an equal share, and returns too_many when that is used up. Cost: each
  # member needs 16 times this much heap.
  memory: 32MiB

  # Memory for past leases, which "carabiner history" shows: 0B to 256MiB. Default: 8MiB. 0 keeps none.
  history: 8MiB

  # How long a newly created shard register grants nothing, 1s to 720h. Default: 2s. This keeps tokens increasing across
  # a full restart, as long as the clocks are accurate to within this time. Set it to the longest ttl in use, and new
  # leases cannot overlap those from before the restart either. Cost: a new cluster waits once. If unset, it is 0 with
  # one voter.
  # coldStartGrace: 2s

ring:
  # Points on the ring per unit of weight, 1 to 4096. (same) Default: 256. The ring holds at most 16777216 points; a
  # member that would exceed this cannot join. Cost of more: memory, and time to rebuild the ring at each membership
  # change. Cost of fewer: less even shares.
  virtualNodes: 256

  # The hash function: xxh3 or md5. (same) Default: xxh3. md5 with virtualNodes 3 gives the textbook ring, but is
  # slower.
  hash: xxh3

  # With fewer active members than this, keys and locks have no owner, and nothing is granted. 1 to 1000. Default: 1.
  minMembers: 1

  # Whether this member owns keys. Default: true. Set false on spares and other members that run none of your code.
  # They may still vote, lead and own locks. An application can take its keys later, with ring().takeKeys().
  keys: true

limits:
  # The largest WebSocket message, 1KiB to 16MiB. Default: 64KiB.
  frame: 64KiB
  # The largest HTTP body, 1KiB to 64MiB. Default: 1MiB.
  body: 1MiB
  # The largest size of all headers of a request, 1KiB to 1MiB. Default: 32KiB. A JWT with many groups needs more than
  # most. Messages, bodies and headers of all connections together get a share of the heap.
  headers: 32KiB
  # The most open connections per member, 1 to 1000000. Default: 20000. Cost: a file descriptor and some heap each; see
  # "Sizing the heap" on the page "Running a cluster". A member lowers it to what its heap and descriptors allow.
  connections: 20000
  # Requests per second for one client, across all its connections: none, or 1 to 1000000. After a pause, a client may
  # send that many in a burst. A client is the subject of its credential or, without one, an IPv4 address or the first
  # 64 bits of an IPv6 address. Clients behind a NAT then count as one, as do those behind a proxy that is not in
  # http.trustedProxies. Default: none if http.host is a loopback address and http.port is not none. Otherwise it is
  # 10000 if auth.mode makes clients authenticate, and 1000 if not.
  # Over HTTP, excess requests get too_many (429) with Retry-After. A WebSocket or bridge socket is read more slowly
  # instead, and gets too_many only when the client's sockets together are a second ahead. /health probes do not count.
  # Cost of none: one client can keep a member busy.
  # rate: 1000

detection:
  # Time between heartbeats among members, 20ms to 5s. Default: 100ms. Cost of less: more traffic.
  heartbeat: 100ms
  # If a member is silent for this long, the others drop their connections to it, and retry their requests once they
  # reach it or its successor. After 1 s more, it is removed from the ring. Twice the heartbeat to 10s. Default: 500ms;
  # up to three times as long on hosts that stall. Cost of more: callers wait longer for a dead member. Cost of less:
  # more reconnects after pauses (garbage collection, a busy host).
  timeout: 500ms

# The log of `carabiner node`, on standard error. An application that embeds a member configures its own logging.
log:
  # text, or json: one object per line, with time, level, logger, message, member, request and throwable.
  # Default: text. Cost of json: three times as many bytes.
  format: text
  # The lowest level that is logged: debug, info, warning, error, off. Default: info. Cost of debug: several lines per
  # request.
  level: info
