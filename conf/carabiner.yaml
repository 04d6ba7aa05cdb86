# All settings of a Carabiner member. A copy of this file changes nothing, because every line that is not commented
# out sets the default.
#
# A member reads this file only if you name it: `node --config FILE` or CARABINER_CONFIG=FILE. Environment variables
# override the file (http.port is CARABINER_HTTP_PORT, locks.coldStartGrace is CARABINER_LOCKS_COLD_START_GRACE), and
# flags override both. A member does not start with unknown keys or invalid values. Durations: 500ms, 30s, 5m, 24h.
# Sizes: 512B, 64KiB, 1MiB.
#
# (same) = must be the same on all members. A member that differs is refused when it joins.

# The stable name of the member. It decides the member's place on the ring, so a member that comes back under its name
# gets its keys back. 1 to 128 printable characters, unique in the cluster. Default: host name and cluster port.
# name: node-1

# A part of your site that can fail as a whole: a rack, a data centre. Replicas of a key go to different zones first.
# Default: none. Cost of leaving it out: all replicas of a key may be in one rack.
# zone: rack-a

# The member's share of the ring relative to the others, 0.001 to 100. Default: 1. A member of weight 2 owns twice as
# many keys and lock shards. Cost: memory and time to rebuild the ring grow with weight times ring.virtualNodes.
weight: 1

cluster:
  # Only members with the same cluster name join each other. 1 to 128 printable characters. Default: carabiner- and
  # the name of the user. A process needs this name to join, but it is no password: it crosses the network in
  # clear text.
  # name: carabiner-alice

  # The one address on which the member listens for other members, and which it tells them. Default: 127.0.0.1, which
  # only members on this host can reach. The traffic at cluster.port has neither encryption nor authentication, and
  # cannot have them: the open edition of Hazelcast has none. Every process that reaches that port can divert messages
  # of the event bus, and stop members. If you set any other address, give the members a network of their own (a VLAN, a
  # security group, WireGuard) or a firewall. The member logs a warning about this at the start.
  host: 127.0.0.1

  # TCP port of Hazelcast. Default: 5801, or if that is in use, the next free port up to 5820. If you set a port here,
  # it must be free: the member does not start otherwise. 0: any free port. Open it between all members.
  # port: 5801

  # TCP port for the event bus between members. Default: 0, any free port. Set it if there is a firewall between
  # members.
  # busPort: 0

  # TCP port at which members find each other, and exchange registers and locks. Default: 5901, or if that is in use,
  # the next free port up to 5920. If you set a port here, it must be free. 0: any free port. Open it between all
  # members, in both directions: a member cannot serve locks whose owner it does not reach.
  # meshPort: 5901

  # Where to look for members: the host of each, and its cluster.meshPort if that is not 5901. A name may stand for
  # several members. Default: this host, ports 5901 to 5920, and those around a meshPort set above. A new member needs
  # only one running member to find the others. Name all members, so that it does not matter which one is running, and
  # use the same list on all of them. The member does not start if it finds none of this cluster, but something else
  # that listens there.
  # join: [10.0.0.1, 10.0.0.2, 10.0.0.3:5902]

  # How many members keep the registers by Raft consensus: 3, 5, 7 or auto. (same) 3 survives the loss of one member, 5
  # of two, 7 of three. The cluster grants nothing until that many members are there, or while most of them are away.
  # Default: auto. This means 3 if join names three members or more. Otherwise it means as many as there are, three at
  # most, and one alone may begin and go on. Use that for development only: when a member dies or is cut off, a lock can
  # be granted twice. Cost: each change waits until a majority of them has it, one round trip.
  raft: auto

  # Whether this member may be one of those. Default: true. Set it to false for an application that comes and goes
  # beside members that stay. Cost of false: this member grants nothing while it is alone.
  vote: true

  # Whether this member, if it finds no cluster, forms one without waiting for the others of `join`. Default: false. Leave
  # it so here, and give --form to one start of one member. Cost of true: if the cluster runs out of the reach of this
  # member, there are two, and a lock can be granted twice.
  form: false

  # TLS 1.3 for the locks (cluster.meshPort) and the event bus (cluster.busPort) between members. Both sides show a
  # certificate. (same: on for all members or for none.) Set all three files, or none. Paths are relative to the working
  # directory. Default: none. The traffic is then in clear text, and every process that reaches these ports may take
  # locks and send to any address of the event bus. TLS does not cover cluster.port: see host. Cost: some CPU time per
  # message. The member checks the files every 5s, and uses changed ones for new connections. If it cannot use them, it
  # logs the reason and keeps the old ones.
  tls:
    # PEM: the certificate of this member, then those of its issuers. An authority in ca must have issued it. It must
    # be valid for both ends of a connection (extended key usage serverAuth and clientAuth, or none at all). Among its
    # subject alternative names must be the name of this member, or cluster.host if it has no name, and one that join
    # or names below admit.
    # certificate: /etc/carabiner/member.pem
    # PEM: its private key, RSA or EC, not encrypted.
    # key: /etc/carabiner/member.key
    # PEM: the authorities whose certificates this member accepts from other members. Use an authority that certifies
    # only members, because the event bus accepts all its certificates. To replace an authority, first add the new one
    # everywhere, then give out its certificates, then remove the old one. No step needs a restart.
    # ca: /etc/carabiner/members-ca.pem
    # Members to admit besides those in join: names or hosts, of which one must be in the certificate of such a member.
    # Up to 100. Default: none. Set it for members that join does not name. "*" admits every certificate of ca. Use that
    # only if the authority signs for this cluster alone.
    # names: [worker-1, worker-2, 10.0.0.9]

http:
  # Address of the HTTP and WebSocket gateway. Default: 127.0.0.1. While auth.mode is none, the member refuses any
  # address except loopback, unless you add the flag --insecure to let every client in. With 0.0.0.0 or ::, the
  # gateway listens on all addresses, and clients are told cluster.host.
  host: 127.0.0.1

  # TCP port of the gateway. Default: 8080, or if that is in use, the next free port. If you set a port here, it must
  # be free. 0: any free port. none: no port, for an application that serves the gateway in its own server
  # (carabiner.router()).
  # port: 8080

  # Names that requests may carry in Host, besides localhost, loopback addresses and http.host. List the names under
  # which clients and proxies know this gateway. *.NAME stands for all names below NAME. Up to 100. Default: none. If
  # http.host is 0.0.0.0 or ::, Host may carry any address, but no name that is not in this list. The gateway refuses
  # a request with any other Host with 403, because a page from another site can point its own host name here (DNS
  # rebinding).
  # names: [locks.example.org, "*.carabiner.svc.cluster.local"]

  # Other origins whose pages may use the gateway from a browser, over HTTP (CORS) and WebSocket. Write them as
  # browsers do: scheme, name and port. Up to 100. Default: none, only pages that this gateway serves. "*" lets all
  # pages in, without their credentials. The member refuses "*" while auth.mode is none, unless you add the flag
  # --insecure. Cost: a page from a listed origin can do everything that its user's credentials allow.
  # origins: [https://app.example.org, http://localhost:3000]

  # Proxies whose X-Forwarded-For, -Proto, -Host, -Port and -Prefix count: addresses, or networks in CIDR notation. Up
  # to 100. Default: none, these headers are ignored. Set it behind a reverse proxy, or all its clients share one rate
  # limit. The proxy must set or remove each of these headers, because it would pass on what a client writes there. Do
  # not list a network in which clients are.
  # trustedProxies: [127.0.0.1, 10.0.7.0/24]

  # TLS 1.2 or 1.3 for HTTP and WebSocket. Default: none, clear text. The member checks the files every 5s, and uses
  # changed ones for new connections. If it cannot use them, it logs the reason and keeps the old ones. If it cannot
  # use them at the start, it does not start. With TLS, there is no clear-text port besides.
  tls:
    # PEM: the certificate of this gateway, then those of its issuers.
    # certificate: /etc/carabiner/web.pem
    # PEM: its private key, RSA or EC, not encrypted. Set it together with certificate, or not at all.
    # key: /etc/carabiner/web.key
    # PEM: authorities of clients. Default: none. If set, every client must show a certificate that one of them has
    # issued, including health probes and browsers. auth.mode then decides what the client may do.
    # clientCa: /etc/carabiner/clients-ca.pem

auth:
  # How HTTP and WebSocket clients authenticate. Use the same mode on all members, because one member without
  # authentication gives access to the whole cluster. Default: none. Every client that reaches the gateway may then do
  # everything, and the gateway must be on a loopback address. tokens: clients need an API token from the file below.
  # jwt: clients need a JSON Web Token that is signed as described below. Cost of both: clients need a credential. A
  # token costs one SHA-256 per request (on a socket: once), a JWT one signature check (some 50 us).
  mode: none

  # The file of API tokens. Mode tokens needs it, and no other mode accepts it. It holds only the hashes of the
  # tokens. `carabiner token SUBJECT --scope S` makes a token and its entry. Members read the file again every 5 s. If
  # you remove or change an entry, they close the sockets that used it. If a file cannot be used, the old entries stay
  # in force, and the log says so.
  # tokens: /etc/carabiner/tokens.yaml

  jwt:
    # The file of the issuer's keys: public keys as PEM, one after the other, or a JWKS document. Mode jwt needs it.
    # Members read it again every 5 s, so you can change keys while they run.
    # keys: /etc/carabiner/issuer.jwks

    # The value that iss must have, and the value that aud must have or contain. Mode jwt needs both, so that a token
    # for another service is useless here.
    # issuer: https://issuer.example
    # audience: carabiner

    # The accepted signature algorithms, separated by commas: any of RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384
    # ES512 EdDSA HS256 HS384 HS512. Default: RS256. A token signed by any other algorithm, or by none, is refused
    # unread.
    algorithms: RS256

    # How long after its exp a token is still accepted, to allow for clocks that differ. Whole seconds, 0s to 5m.
    # Default: 10s. Cost of more: an expired token works for that much longer.
    leeway: 10s

    # The claim that holds the scopes, as words in one text or as a list. Default: scope. Words that are not scopes
    # are ignored.
    scopes: scope

locks:
  # The number of registers that the lock table is split into, 1 to 1024. (same) Default: 32. Locks of one shard share
  # one queue of commits. Cost of more: smaller batches, so less throughput, and a slower change of owners. Cost of
  # fewer: work is spread less evenly, and each commit carries more leases.
  shards: 32

  ttl:
    # Time to live of a lease whose request names none. Default: 30s. Cost of more: a lock stays held for longer after
    # its holder has died. Cost of less: more renewals, and less tolerance for a slow holder.
    default: 30s
    # The shortest and the longest time to live that a client may request. Defaults: 100ms and 24h; at most 1h and
    # 720h.
    min: 100ms
    max: 24h

  wait:
    # The longest wait for a lock that a client may request, 0s to 720h. Default: 1h.
    max: 1h

  waiters:
    # How many clients may wait for one lock, 1 to 1000000. One more is refused with too_many. Default: 100000. Cost:
    # some hundred bytes each, on the member that the client is connected to and on the owner.
    max: 100000

  # The size of all leases of the cluster, 1MiB to 128MiB. Default: 32MiB. A lease counts 100 bytes and its texts, such
  # as its metadata. Each shard has an equal part, and refuses with too_many when that is used up. Cost: give each member
  # 16 times as much heap.
  memory: 32MiB

  # How long a shard register that had to be created anew grants nothing, 1s to 720h. Default: 2s. This keeps tokens
  # rising across a restart of all members, if their clocks are right within this time. If you set it to the longest
  # ttl in use, new leases also cannot overlap leases from before the restart. Cost: a new cluster waits once. If you do
  # not set it, it is 0 where one member alone may begin: see cluster.raft.
  # coldStartGrace: 2s

ring:
  # Points on the ring for each unit of weight, 1 to 4096. (same) Default: 256. All members together may have 16777216
  # points. A member that would exceed this cannot join. Cost of more: memory, and time to rebuild the ring at each
  # change of members. Cost of fewer: less even shares.
  virtualNodes: 256

  # The hash function: xxh3 or md5. (same) Default: xxh3. md5 with virtualNodes 3 gives the textbook ring, but is
  # slower.
  hash: xxh3

  # With fewer active members than this, keys and locks have no owner, and nothing is granted. 1 to 1000. Default: 1.
  minMembers: 1

limits:
  # The largest WebSocket message, 1KiB to 16MiB. Default: 64KiB. Cost: as much memory for each connection.
  frame: 64KiB
  # The largest HTTP body, 1KiB to 64MiB. Default: 1MiB. Cost: as much memory for each request under way.
  body: 1MiB
  # The number of connections that may be open at one member, 1 to 1000000. Default: 20000. Cost: a file descriptor
  # and some kilobytes each.
  connections: 20000
  # Requests a second that one client may make over all its connections: none, or 1 to 1000000. After a pause, a client
  # may make as many at once. A client is the subject of its credential. Without one, it is an IPv4 address, or the
  # first 64 bits of an IPv6 address: many clients behind a NAT then count as one, and so do those behind a proxy that
  # is not in http.trustedProxies. Default: none if http.host is a loopback address and http.port is not none, else
  # 1000. Effect: over HTTP, the member answers any further request with too_many (429) and Retry-After. It reads a
  # WebSocket or a bridge socket more slowly instead, and answers too_many only when the client's sockets together are a
  # second ahead. Probes of /health do not count. Cost of none: one client can keep a member busy.
  # rate: 1000

detection:
  # Time between heartbeats among members, 20ms to 5s. Default: 100ms. Cost of less: more traffic.
  heartbeat: 100ms
  # If a member is silent for this long, the others give up their connections to it, and repeat their requests when they
  # reach it or its successor. Twice the heartbeat to 10s. Default: 500ms; up to three times as long on hosts that stall.
  # Cost of more: callers wait longer for the answers of a dead member. Cost of less: more connections after pauses
  # (garbage collection, a busy host). A member leaves the ring when it has been silent for 1 s more.
  timeout: 500ms

# The log of `carabiner node`, on standard error. An application that embeds a member configures its own.
log:
  # text for people, or json: one object per line, with time, level, logger, message, member, request and throwable.
  # Default: text. Cost of json: three times as many bytes.
  format: text
  # The lowest level that is logged: debug, info, warning, error, off. Default: info. Cost of debug: several lines for
  # each request.
  level: info
