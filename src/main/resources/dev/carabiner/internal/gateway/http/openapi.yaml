openapi: 3.1.0
info:
  title: Carabiner
  version: '1'
  summary: Leases with fencing tokens, a consistent-hash ring and membership, over plain HTTP.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    Every member serves all of these operations for the whole cluster, so you can send a request to any member. The
    member validates each request against this document first.

    **Requests.** Bodies are JSON objects in UTF-8. The member ignores their `Content-Type`, so `curl -d` works without
    options. An absent body counts as an empty object, and a field with `null` as absent. The member reads the values of
    `mode` and `onClose` in any letter case. Percent-encode names in paths, a slash as `%2F`. The member
    rejects fields and query parameters that are not in this document, so a misspelt option is never silently ignored.
    Durations are integer milliseconds. An integer may be written as `5000.0` or `5e3`, for languages without integers.
    Write numbers from 2^53 on without a fraction and an exponent, because otherwise they lose precision.

    **Limits.** For times to live and waits, this document gives the widest range that a member can be configured
    for. Each member also applies its settings `locks.ttl.min` (100 ms), `locks.ttl.max` (24 h) and
    `locks.wait.max` (1 h); its error gives the bounds in force. A body has at most `limits.body` bytes (1 MiB), and
    the headers have at most `limits.headers` (32 KiB).

    **Waits.** If a client disconnects while its request waits for a lock or for a change, the member cancels the wait.

    **Errors** all have the same form, with a `code` from one table. Each code has one status. `bad_request` names
    the field, the value and what was expected. `unavailable`, `too_many` and `timeout` come with `Retry-After`.
    If a path does not support the method, the response is `method_not_allowed`
    with `Allow`. Each `GET` also answers `HEAD`, and each path `OPTIONS`.

    **Browsers.** `Host` must name the member (or loopback), and `Origin`, if present, must match it.

    Events, and leases that end with their connection, need a WebSocket: `/v1/ws`.
# A whole URL, because the OpenAPI reader of Vert.x rejects a relative one.
servers: [{url: 'http://localhost:8080'}]
security:
  - {}
  - token: []
tags:
  - name: locks
    description: Leases on locks, with fencing tokens.
  - name: ring
    description: The consistent-hash ring, which assigns each key to a member.
  - name: members
    description: The members of the cluster.
  - name: entities
    description: The live instances of keys, which members host.
  - name: counters
    description: Shared integers of 64 bits, the same as `getCounter` of Vert.x returns on members.
  - name: upkeep
    description: For probes, scrapers and tools.

paths:
  /v1/locks:
    get:
      operationId: lock.list
      tags: [locks]
      summary: Lists the locks that are held or waited for
      description: |
        Lists the locks of all members, sorted by name. Each entry was accurate at some point during the request, but the
        list is not a snapshot.
      security: [{}, {token: ['lock:read']}]
      parameters:
        - name: prefix
          in: query
          description: The prefix of the names to list. The default is empty and lists all names.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: orders/
        - name: contains
          in: query
          description: |
            A part that the names must have, in any letter case. May be combined with `prefix`. One request looks at up
            to 8,192 names, so a page may be empty and yet have `next`.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: RDERS/4
        - name: after
          in: query
          description: The list begins after this name. Use `next` of the previous page.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: orders/41
        - name: count
          in: query
          description: The maximum number of locks in the response.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 100}
          example: 2
      responses:
        '200':
          description: One page of the list.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockPage'}
              examples:
                page: {$ref: '#/components/examples/LockPage'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/lock-names:
    get:
      operationId: lock.names
      tags: [locks]
      summary: Lists the names of the locks that are held or waited for
      description: Works as `lock.list` does, but reads no lock, and so costs far less.
      security: [{}, {token: ['lock:read']}]
      parameters:
        - name: prefix
          in: query
          description: The prefix of the names to list. The default is empty and lists all names.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: orders/
        - name: contains
          in: query
          description: |
            A part that the names must have, in any letter case. May be combined with `prefix`. One request looks at up
            to 8,192 names, so a page may be empty and yet have `next`.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: RDERS/4
        - name: after
          in: query
          description: The list begins after this name. Use `next` of the previous page.
          schema: {$ref: '#/components/schemas/Prefix'}
          example: orders/41
        - name: count
          in: query
          description: The maximum number of locks in the response.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 100}
          example: 2
      responses:
        '200':
          description: One page of the list.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamesPage'}
              examples:
                page: {value: {names: [orders/42, orders/43], next: orders/43}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    get:
      operationId: lock.get
      tags: [locks]
      summary: Shows the state of a lock, whether held or free
      security: [{}, {token: ['lock:read']}]
      responses:
        '200':
          description: The lock.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockDocument'}
              examples:
                held: {$ref: '#/components/examples/HeldLock'}
                free: {$ref: '#/components/examples/FreeLock'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: lock.break
      tags: [locks]
      summary: Forcibly ends leases
      description: |
        Without `leaseId` or `token`, breaks the leases that hold the lock when the request arrives, and no later ones.
        To retry safely, pass the tokens. Otherwise the retry breaks whichever leases hold the lock by then.

        The holders get the event `lock.lost` with reason `broken`, but may continue to act until it arrives.
      security: [{}, {token: [admin]}]
      parameters:
        - name: reason
          in: query
          description: A human-readable reason.
          schema: {$ref: '#/components/schemas/Label'}
          example: the job is stuck
        - name: leaseId
          in: query
          description: The id of the lease to break. Cannot be combined with `token`.
          schema: {$ref: '#/components/schemas/LeaseId'}
          example: billing-7/0193
        - name: token
          in: query
          x-argument: tokens
          description: The tokens of the leases to break, separated by commas.
          style: form
          explode: false
          schema: {$ref: '#/components/schemas/Tokens'}
          example: [1843772417835009]
      responses:
        '200':
          description: The leases that were broken. Leases that had already ended are not listed.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, broken]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  broken:
                    type: array
                    items:
                      type: object
                      additionalProperties: true
                      required: [token, holder]
                      properties:
                        token: {$ref: '#/components/schemas/Token'}
                        holder: {$ref: '#/components/schemas/Label'}
              examples:
                broken: {value: {lock: orders/42, broken: [{token: 1843772417835009, holder: billing-7}]}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/history:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    get:
      operationId: lock.history
      tags: [locks]
      summary: Shows who held a lock, and how each lease ended
      description: Asks all members, which keep past leases in memory.
      security: [{}, {token: ['lock:read']}]
      parameters:
        - name: count
          in: query
          description: The most released leases in the response, and the most expired or broken ones.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 100}
          example: 2
      responses:
        '200':
          description: The past leases, newest grant first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/History'}
              examples:
                expired:
                  value:
                    lock: orders/42
                    leases:
                      - holder: billing-7
                        token: 1843772417835009
                        mode: exclusive
                        acquiredAt: '2026-11-23T03:11:58.120Z'
                        endedAt: '2026-11-23T03:12:28.121Z'
                        end: expired
                    incomplete:
                      - {reason: started, message: no member that responded has run for longer, until: '2026-11-20T09:00:02Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/deadlocks:
    get:
      operationId: lock.deadlocks
      tags: [locks]
      summary: Shows the callers that have waited for each other for 5 s
      description: Sees only waits with `holding`, and breaks nothing.
      security: [{}, {token: ['admin']}]
      responses:
        '200':
          description: The deadlocks of about a second ago.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deadlocks'}
              examples:
                one:
                  value:
                    deadlocks:
                      - waits:
                          - {holder: bob, lock: a, mode: exclusive, waited: 6100, heldBy: [{holder: alice, token: 11}]}
                          - {holder: alice, lock: b, mode: exclusive, waited: 6200, heldBy: [{holder: bob, token: 12}]}
                        commands: [carabiner break --token 12 --reason deadlock -- b]
                    silent: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/acquire:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.acquire
      tags: [locks]
      summary: Acquires a lock, optionally waiting for it
      description: |
        Requests wait in a queue: first come, first served. Count `ttl` from the moment when you *sent* the request. Send
        the `token` with each write to a resource, so that the resource can reject writes from former holders.

        A retry with the same `leaseId` gets the same grant, never a second one. Choose the `leaseId` yourself, and
        retry after `unavailable` or a lost connection.
      security: [{}, {token: ['lock:write']}]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AcquireRequest'}
            examples:
              try: {value: {ttl: 60000, leaseId: billing-7/0193, holder: billing-7}}
              wait: {value: {wait: 5000, leaseId: billing-7/0194, metadata: {job: 'invoices', run: 12}}}
              shared: {value: {mode: shared, onClose: keep}}
              permits: {value: {mode: permit, permits: 2, limit: 10}}
              defaults: {value: {}}
      responses:
        '200':
          description: Granted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Granted'}
              examples:
                granted:
                  value:
                    lock: orders/42
                    leaseId: billing-7/0193
                    token: 1843772417835009
                    mode: exclusive
                    permits: 1
                    ttl: 60000
                    holder: billing-7
                    waited: 2
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/HeldOrConflict'}
        '410': {$ref: '#/components/responses/Lost'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/renew:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.renew
      tags: [locks]
      summary: Extends a lease from now
      description: Never shortens a lease, and does not change its token.
      security: [{}, {token: ['lock:write']}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [leaseId]
              properties:
                leaseId: {$ref: '#/components/schemas/LeaseId'}
                token: {$ref: '#/components/schemas/MeantToken'}
                ttl:
                  $ref: '#/components/schemas/Ttl'
                  description: The new time to live in milliseconds, counted from now. The default is the previous one.
                timeout: {$ref: '#/components/schemas/RenewalTimeout'}
            examples:
              renew: {value: {leaseId: billing-7/0193, token: 1843772417835009}}
              longer: {value: {leaseId: billing-7/0193, token: 1843772417835009, ttl: 120000}}
      responses:
        '200':
          description: Renewed.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, leaseId, token, ttl]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  leaseId: {$ref: '#/components/schemas/LeaseId'}
                  token: {$ref: '#/components/schemas/Token'}
                  ttl: {$ref: '#/components/schemas/Ttl'}
              examples:
                renewed: {value: {lock: orders/42, leaseId: billing-7/0193, token: 1843772417835009, ttl: 60000}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Lost'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/leases/renew:
    post:
      operationId: lock.renewAll
      tags: [locks]
      summary: Extends several leases from now, each by its own time to live
      description: |
        Each lease is renewed or refused by itself, as by `lock.renew`, so read `failed` even if the status is 200. The
        whole request fails if an entry is malformed, or if the outcome for every lease is `unavailable`. Safe to retry.

        The response waits for the slowest owner, up to 2 s longer than for the others. Renew leases with a `ttl` under 5 s one by one.
      security: [{}, {token: ['lock:write']}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [leases]
              properties:
                leases:
                  type: array
                  title: a list of 1 to 1000 leases
                  x-member-checks: true
                  minItems: 1
                  maxItems: 1000
                  items: {$ref: '#/components/schemas/LeaseToRenew'}
                timeout: {$ref: '#/components/schemas/RenewalTimeout'}
            examples:
              three:
                value:
                  leases:
                    - {lock: orders/42, leaseId: billing-7/0193, token: 1843772417835009}
                    - {lock: orders/43, leaseId: billing-7/0194, token: 1843772417835010}
                    - {lock: orders/44, leaseId: billing-7/0195}
      responses:
        '200':
          description: The outcomes. A lease that is in neither list was renewed for `ttl`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RenewedAll'}
              examples:
                all: {value: {renewed: 3, ttl: 30000, otherTtl: [], failed: []}}
                some:
                  value:
                    renewed: 2
                    ttl: 30000
                    otherTtl: [{index: 1, lock: orders/43, leaseId: billing-7/0194, ttl: 5000}]
                    failed:
                      - index: 2
                        lock: orders/44
                        leaseId: billing-7/0195
                        error: {code: lost, message: 'leaseId: not held (expected: a live lease)', details: {}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/release:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.release
      tags: [locks]
      summary: Releases a lease
      description: |
        A retry within a minute gets the same response. An unknown lease fails with `lost`.

        With `after`, the lock stays taken for so much longer (a minimum hold). The lease needs no renewal for that, and
        its holder is told of no loss. No retry prolongs or shortens the time; only a break ends it early.
      security: [{}, {token: ['lock:write']}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [leaseId]
              properties:
                leaseId: {$ref: '#/components/schemas/LeaseId'}
                token: {$ref: '#/components/schemas/MeantToken'}
                after:
                  type: integer
                  format: int64
                  minimum: 0
                  maximum: 2592000000
                  x-member-bounds: true
                  description: |
                    How many milliseconds longer the lock stays taken, at most `locks.ttl.max`.
            examples:
              lease: {value: {leaseId: billing-7/0193, token: 1843772417835009}}
              keep: {value: {leaseId: billing-7/0193, token: 1843772417835009, after: 30000}}
      responses:
        '200':
          description: Released.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, leaseId, token, released]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  leaseId: {$ref: '#/components/schemas/LeaseId'}
                  token: {$ref: '#/components/schemas/Token'}
                  released: {type: boolean, description: Always true.}
              examples:
                released:
                  value: {lock: orders/42, leaseId: billing-7/0193, token: 1843772417835009, released: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Lost'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/downgrade:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.downgrade
      tags: [locks]
      summary: Makes an exclusive lease a shared one
      description: |
        The lease keeps its token and its remaining time, and the readers at the head of the queue join it. A retry gets
        the same response. Permits of a semaphore fail with `conflict`. There is no way back: release the lease, and
        acquire another one.
      security: [{}, {token: ['lock:write']}]
      requestBody: {$ref: '#/components/requestBodies/Lease'}
      responses:
        '200':
          description: The lease is shared.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, leaseId, token, mode]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  leaseId: {$ref: '#/components/schemas/LeaseId'}
                  token: {$ref: '#/components/schemas/Token'}
                  mode: {type: string, const: shared}
              examples:
                downgraded:
                  value: {lock: orders/42, leaseId: billing-7/0193, token: 1843772417835009, mode: shared}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/HeldOrConflict'}
        '410': {$ref: '#/components/responses/Lost'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/cancel:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.cancel
      tags: [locks]
      summary: Cancels a wait
      description: The caller holds nothing afterwards, even if the lock was granted at the same moment.
      security: [{}, {token: ['lock:write']}]
      requestBody: {$ref: '#/components/requestBodies/Lease'}
      responses:
        '200':
          description: The caller holds nothing and waits for nothing.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, leaseId, cancelled]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  leaseId: {$ref: '#/components/schemas/LeaseId'}
                  cancelled: {type: boolean, description: Whether there was a wait or a lease to end.}
                  token:
                    $ref: '#/components/schemas/Token'
                    description: The token of the lease that this request ended. Absent if it ended a wait, or nothing.
              examples:
                cancelled: {value: {lock: orders/42, leaseId: billing-7/0193, cancelled: true}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/locks/{lock}/check:
    parameters:
      - {$ref: '#/components/parameters/Lock'}
    post:
      operationId: lock.check
      tags: [locks]
      summary: Checks whether a token belongs to a live lease
      description: |
        For a resource that must check the token of a request. Fails with `stale` if no live lease has the token and
        a newer one was granted.
      security: [{}, {token: ['lock:read']}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [token]
              properties:
                token: {$ref: '#/components/schemas/Token'}
            examples:
              check: {value: {token: 1843772417835009}}
      responses:
        '200':
          description: No token newer than this one was granted, or a live lease still has it.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [lock, token, current, newest]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  token: {$ref: '#/components/schemas/Token'}
                  current: {type: boolean, description: Whether a live lease has this token.}
                  newest:
                    $ref: '#/components/schemas/Token'
                    description: The newest token granted, or an upper bound of it while the lock is free.
              examples:
                current:
                  value: {lock: orders/42, token: 1843772417835009, current: true, newest: 1843772417835009}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/ring:
    get:
      operationId: ring.get
      tags: [ring]
      summary: Shows the ring, or long-polls for a new version
      description: |
        With `version` and `wait`, the member responds immediately if the ring's version differs from yours.
        Otherwise it responds as soon as the ring changes, or after `wait` with the same version. You miss no
        change in between. Send your next request with the version from the response. If that version is lower than
        yours, this member has not yet learned of the change, or the cluster was restarted with its clock set back.
      security: [{}, {token: ['ring:read']}]
      parameters:
        - {$ref: '#/components/parameters/Version'}
        - {$ref: '#/components/parameters/Wait'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The ring.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ring'}
              examples:
                ring: {$ref: '#/components/examples/Ring'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/ring/owner:
    get:
      operationId: ring.owner
      tags: [ring]
      summary: Shows which members own a key
      security: [{}, {token: ['ring:read']}]
      parameters:
        - name: key
          in: query
          required: true
          description: Any string, including the empty one.
          schema: {type: string}
          example: user1
        - name: replicas
          in: query
          description: The number of distinct members to return. The response has fewer if the ring has fewer.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 1}
          example: 3
      responses:
        '200':
          description: The owner of the key and its replicas.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [key, hash, owner, replicas, version]
                properties:
                  key: {type: string}
                  hash: {$ref: '#/components/schemas/Point'}
                  owner: {$ref: '#/components/schemas/MemberName'}
                  replicas:
                    type: array
                    description: Distinct members, the owner first, in as many zones as possible.
                    minItems: 1
                    maxItems: 1000
                    items: {$ref: '#/components/schemas/MemberName'}
                  version: {$ref: '#/components/schemas/Version'}
              examples:
                owner:
                  value: {key: user1, hash: 8bd3f42a01e2cc07, owner: node-2, replicas: [node-2, node-1], version: 7}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/ring/diff:
    get:
      operationId: ring.diff
      tags: [ring]
      summary: Shows what moved between two versions of the ring
      description: Returns the exact ranges of keys that changed owner. A member remembers the last 32 versions.
      security: [{}, {token: ['ring:read']}]
      parameters:
        - name: from
          in: query
          required: true
          schema: {$ref: '#/components/schemas/Version'}
          example: 6
        - name: to
          in: query
          description: The default is the current version.
          schema: {$ref: '#/components/schemas/Version'}
          example: 7
        - name: replicas
          in: query
          description: |
            How many replicas of each key to compare. 1 compares only the owners, more compares the lists of members.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000, default: 1}
          example: 1
      responses:
        '200':
          description: What moved.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [from, to, ranges, moved]
                properties:
                  from: {$ref: '#/components/schemas/Version'}
                  to: {$ref: '#/components/schemas/Version'}
                  ranges:
                    type: array
                    items:
                      anyOf:
                        - {$ref: '#/components/schemas/MovedRange'}
                        - {$ref: '#/components/schemas/MovedReplicas'}
                  moved: {type: number, minimum: 0, maximum: 1, description: The share of the whole ring that moved.}
                  replicas: {type: integer, format: int64, minimum: 2, description: The requested number. Absent for 1.}
                  copied:
                    type: number
                    minimum: 0
                    description: With replicas, how much data must be copied, as a multiple of all data.
              examples:
                diff:
                  value:
                    from: 6
                    to: 7
                    ranges: [{start: 00f3a1d20394cc01, end: 0a8810ff00b1d2c3, from: node-1, to: node-2}]
                    moved: 0.0375
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/entities/{entity}:
    get:
      operationId: entity.hosts
      tags: [entities]
      summary: Lists the hosts of entities, with their instances and waiting messages
      description: The figures are up to a second old. A host that does not respond within 2 s is left out.
      security: [{}, {token: ['lock:read']}]
      parameters:
        - {name: entity, in: path, required: true, schema: {$ref: '#/components/schemas/EntityName'}, example: accounts}
      responses:
        '200':
          description: The hosts. The list is empty if there is none.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [entity, hosts]
                properties:
                  entity: {$ref: '#/components/schemas/EntityName'}
                  hosts:
                    type: array
                    items:
                      type: object
                      additionalProperties: true
                      required: [member, partitions, instances, waiting, open]
                      properties:
                        member: {$ref: '#/components/schemas/MemberName'}
                        partitions: {type: integer, minimum: 0}
                        instances: {type: integer, minimum: 0}
                        waiting: {type: integer, minimum: 0, description: The messages that wait for their instances.}
                        open: {type: boolean, description: Whether this host takes messages from clients.}
              examples:
                hosts:
                  value: {entity: accounts, hosts: [{member: node-1, partitions: 128, instances: 40, waiting: 0, open: true}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/entities/{entity}/{key}:
    post:
      operationId: entity.request
      tags: [entities]
      summary: Sends a message to an entity, and returns its reply
      description: |
        A member must host the entities, and have opened this message to clients. **Not safe to retry,** except after
        `unavailable` or `too_many` from a member: those mean that the message was not delivered. `conflict` is a refusal by
        the entity. After `internal`, the message may have had an effect. A proxy may answer 503 to a message that has
        arrived, and proxies and HTTP libraries may repeat a POST by themselves.
      security: [{}, {token: ['entity:send']}]
      parameters:
        - {name: entity, in: path, required: true, schema: {$ref: '#/components/schemas/EntityName'}, example: accounts}
        - name: key
          in: path
          required: true
          description: The key of the entity, percent-encoded.
          schema: {type: string, title: the key of an entity, maxLength: 1024}
          example: alice
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [message]
              properties:
                message:
                  title: a JSON value
                  description: The message. For a sealed interface, an object whose `type` names the record.
                wait:
                  type: integer
                  title: milliseconds
                  minimum: 1
                  maximum: 600000
                  default: 30000
                  description: How long to wait for a host, and for the reply.
            examples:
              deposit: {value: {message: {type: Deposit, amount: 10}}}
      responses:
        '200':
          description: The entity has handled the message.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [reply]
                properties:
                  reply: {description: The reply. It is null if the entity has none.}
              examples:
                balance: {value: {reply: 110}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/HeldOrConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/counters/{counter}:
    get:
      operationId: counter.get
      tags: [counters]
      summary: Returns the value of a counter
      description: A counter that was never changed is 0. Safe to retry.
      security: [{}, {token: ['counter:read']}]
      parameters:
        - {$ref: '#/components/parameters/Counter'}
      responses:
        '200':
          description: The value.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [value]
                properties:
                  value: {$ref: '#/components/schemas/CounterValue'}
              examples:
                result: {value: {value: 41}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/counters/{counter}/add:
    post:
      operationId: counter.add
      tags: [counters]
      summary: Adds to a counter, and returns its new value
      description: |
        `delta` may be negative, and the sum wraps around. **Not safe to retry,** except after `unavailable` or `too_many`
        from a member: those mean that nothing was changed. After `internal`, the change may have been applied. A proxy may
        answer 503 to a change that was applied, and proxies and HTTP libraries may repeat a POST by themselves.
        `too_many` without `details.retryAfter` means that the cluster has no room for a further counter.
      security: [{}, {token: ['counter:write']}]
      parameters:
        - {$ref: '#/components/parameters/Counter'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [delta]
              properties:
                delta: {$ref: '#/components/schemas/CounterValue'}
            examples:
              increment: {value: {delta: 1}}
      responses:
        '200':
          description: The value after the addition.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [value]
                properties:
                  value: {$ref: '#/components/schemas/CounterValue'}
              examples:
                result: {value: {value: 42}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/counters/{counter}/compare-and-set:
    post:
      operationId: counter.compareAndSet
      tags: [counters]
      summary: Sets a counter to `value` if it is `expected`
      description: It fails as `counter.add` does, and is likewise **not safe to retry.**
      security: [{}, {token: ['counter:write']}]
      parameters:
        - {$ref: '#/components/parameters/Counter'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [expected, value]
              properties:
                expected: {$ref: '#/components/schemas/CounterValue'}
                value: {$ref: '#/components/schemas/CounterValue'}
            examples:
              reset: {value: {expected: 42, value: 0}}
      responses:
        '200':
          description: Whether the counter had the expected value, and was set.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [set]
                properties:
                  set: {type: boolean}
              examples:
                result: {value: {set: true}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/members:
    get:
      operationId: members.list
      tags: [members]
      summary: Lists the members, or long-polls for a change
      description: |
        Members and ring are in one register and share one version, which rises when a member joins, leaves or changes its
        state. `version` and `wait` work as they do for the ring. A wait also ends, with the same version, when `reachable`
        or `quorum` changes. Such a change between two requests shows only in the next response, so keep `wait` short.
      security: [{}, {token: ['ring:read']}]
      parameters:
        - {$ref: '#/components/parameters/Version'}
        - {$ref: '#/components/parameters/Wait'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The members, sorted by name.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [members, version, quorum]
                properties:
                  members:
                    type: array
                    items: {$ref: '#/components/schemas/Member'}
                  version: {$ref: '#/components/schemas/Version'}
                  quorum: {$ref: '#/components/schemas/Quorum'}
              examples:
                members: {$ref: '#/components/examples/Members'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/members/{name}/drain:
    post:
      operationId: members.drain
      tags: [members]
      summary: Makes a member leave gracefully
      description: |
        Responds once other members have taken over its locks. The member's process then exits. Do not retry it,
        because the retry could stop the member again after its restart.
      security: [{}, {token: [admin]}]
      parameters:
        - name: name
          in: path
          required: true
          schema: {$ref: '#/components/schemas/Label'}
          example: node-3
      requestBody:
        description: No body, or an empty object.
        content:
          application/json:
            schema: {type: object, additionalProperties: false, properties: {}}
            examples:
              empty: {value: {}}
      responses:
        '200':
          description: The member has left the ring.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [name, drained]
                properties:
                  name: {$ref: '#/components/schemas/MemberName'}
                  drained: {type: boolean, description: Always true.}
              examples:
                drained: {value: {name: node-3, drained: true}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/HeldOrConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/cluster:
    get:
      operationId: cluster.get
      tags: [members]
      summary: Shows the Raft voters, and how many failures the cluster tolerates
      description: |
        A member that has not joined yet responds with `unavailable`, unless the quorum is lost. It then reports
        `members: 0`, and may know only the surviving voters.
      security: [{}, {token: ['ring:read']}]
      responses:
        '200':
          description: The state of the cluster.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
              examples:
                whole:
                  value:
                    cluster: shop
                    clusterId: 6f1c2a9e-3b7d-4e58-9a40-d2c81f5b7e63
                    member: node-1
                    members: 4
                    raft:
                      mode: '3'
                      voters: [node-1, node-2, node-3]
                      durable: [node-1, node-2, node-3]
                      missing: []
                      slow: []
                      starved: []
                      required: 3
                      survives: 1
                      state: 'whole: all 3 voters are present'
                      leader: node-2
                      group: 117667706470400000/5d0c7c5e@10.0.0.1:5901
                      generation: 4
                      begun: '2026-11-23T02:05:14.210Z'
                    version: 0.6.0
                    started: '2026-11-23T02:05:11Z'
                    format: 7
                    unusableFiles: []
                    saturated: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/cluster/health:
    get:
      operationId: cluster.health
      tags: [members]
      summary: Checks whether this member can serve locks
      description: |
        Fails with `unavailable` if the quorum is lost, or this member has not reached one for 6 s. Takes no lock, and needs no scope.
      security: [{}, {token: []}]
      responses:
        '200':
          description: It can.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [contact]
                properties:
                  contact: {type: integer, format: int64, description: Milliseconds since the last contact with a quorum.}
              examples:
                healthy: {value: {contact: 740}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /v1/cluster/begin-anew:
    post:
      operationId: cluster.beginAnew
      tags: [members]
      summary: Recovers from a permanent loss of quorum, using the state of one surviving voter
      description: |
        The leases known to this voter are kept, and tokens keep increasing. The newest leases may be missing, so nothing is
        granted or renewed for the longer of `locks.coldStartGrace` and `locks.ttl.default`.
        Fails with `conflict` unless a majority of the voters is known to be gone.
        Name the voter in `raft.survivor` of `cluster.get`. Any member accepts the request, even one that is not ready.
      security: [{}, {token: [admin]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [member]
              properties:
                member: {$ref: '#/components/schemas/Label'}
                reason: {$ref: '#/components/schemas/Label'}
            examples:
              survivor: {value: {member: node-3, reason: rack 2 lost power}}
      responses:
        '200':
          description: The new group has started. It serves requests once it has a quorum.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: true
                required: [group]
                properties:
                  group: {type: string, description: The id of the new group.}
              examples:
                begun: {value: {group: '117667706470400000/5d0c7c5e@10.0.0.3:5901'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/HeldOrConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /health/live:
    get:
      operationId: health.live
      tags: [upkeep]
      summary: Shows that the member is running
      security: []
      responses:
        '200':
          description: The member is running.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              examples:
                up: {value: {status: UP}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /health/ready:
    get:
      operationId: health.ready
      tags: [upkeep]
      summary: Shows whether the member is in the ring and able to commit
      security: []
      responses:
        '200':
          description: The member is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              examples:
                up: {value: {status: UP}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503':
          description: The member is not ready, with the reasons, or it has too many connections to check.
          headers:
            Retry-After: {$ref: '#/components/headers/Retry-After'}
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/Health'}
                  - {$ref: '#/components/schemas/Error'}
              examples:
                down: {value: {status: DOWN, reasons: [this member is not in the ring]}}

  /metrics:
    get:
      operationId: metrics.get
      tags: [upkeep]
      summary: Returns the metrics of the member for Prometheus
      security: [{}, {token: []}]
      responses:
        '200':
          description: The metrics in the text format of Prometheus.
          content:
            text/plain:
              schema: {type: string}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /openapi.yaml:
    get:
      operationId: contract.get
      tags: [upkeep]
      summary: Returns this document
      security: []
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The document, as `application/yaml`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /asyncapi.yaml:
    get:
      operationId: messages.get
      tags: [upkeep]
      summary: Returns the AsyncAPI document of the WebSocket at `/v1/ws`
      security: []
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The document, as `application/yaml`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: |
        An access token or a JWT, in the header `Authorization: Bearer …`, never in a query string. The setting `auth.mode`
        of the member decides which of them it needs. With `none`, the default, every client that reaches the gateway may
        do everything; this mode needs a loopback `http.host`. Each operation lists the scopes that it needs. `lock:*` and `counter:*`
        scopes can be narrowed to names with a prefix. `renew`, `renewAll`, `release`, `downgrade` and `cancel` also need the
        subject that took the lease, or `admin`.

  parameters:
    Lock:
      name: lock
      in: path
      required: true
      description: The name of the lock, percent-encoded.
      schema: {$ref: '#/components/schemas/LockName'}
      example: orders/42
    Counter:
      name: counter
      in: path
      required: true
      description: The name of the counter, percent-encoded. It follows the rules for the names of locks.
      schema: {$ref: '#/components/schemas/LockName'}
      example: invoices/2027
    Version:
      name: version
      in: query
      x-http-only: true
      description: The version that you know. Use it with `wait`.
      schema: {$ref: '#/components/schemas/Version'}
      example: 0
    Wait:
      name: wait
      in: query
      x-http-only: true
      description: |
        How many milliseconds to wait for a version other than `version`, which is then required. A member lets 1000
        such requests wait at a time, and rejects more with `too_many`.
      schema: {type: integer, format: int64, title: milliseconds, minimum: 0, maximum: 300000, default: 0}
      example: 1000
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The `ETag` of the response that you already have.
      schema: {type: string}

  headers:
    ETag:
      description: Identifies this content. It is the same on all members.
      required: true
      schema: {type: string}
    Retry-After:
      description: The number of seconds to wait before retrying.
      required: true
      schema: {type: integer, minimum: 1}

  requestBodies:
    Lease:
      required: true
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [leaseId]
            properties:
              leaseId: {$ref: '#/components/schemas/LeaseId'}
              token: {$ref: '#/components/schemas/MeantToken'}
          examples:
            lease: {value: {leaseId: billing-7/0193}}

  schemas:
    # Each object of a response allows further fields, or generated clients would reject those of a later release.
    # Patterns do without \p{...}, which Python lacks.
    # (?![\s\S]) is the end. In some languages, Java among them, $ also matches before a line break that comes last.
    LockName:
      type: string
      title: 1 to 512 bytes of UTF-8 with no control character, and neither . nor ..
      minLength: 1
      maxLength: 512
      pattern: '^(?!\.\.?(?![\s\S]))[^\u0000-\u001f\u007f-\u009f]+(?![\s\S])'
    CounterValue:
      type: integer
      format: int64
      minimum: -9223372036854775808
      maximum: 9223372036854775807
    EntityName:
      type: string
      title: the name of entities
      minLength: 1
      maxLength: 450
    LeaseId:
      type: string
      title: 1 to 128 printable characters
      description: |
        Identifies one lease, or one wait for it. The length counts UTF-16 characters. Beyond this pattern, a member
        rejects the other characters of Unicode's categories C, Zl and Zp, such as a zero-width space.
      minLength: 1
      maxLength: 128
      pattern: '^[^\u0000-\u001f\u007f-\u009f]+(?![\s\S])'
    Label:
      type: string
      title: text of at most 256 characters, none of them a control character
      description: Human-readable text. The length counts UTF-16 characters.
      maxLength: 256
      pattern: '^[^\u0000-\u001f\u007f-\u009f]*(?![\s\S])'
    Prefix:
      type: string
      title: text of at most 512 characters
      maxLength: 512
    Ttl:
      type: integer
      format: int64
      description: A time to live in milliseconds, on the owner's monotonic clock.
      x-member-bounds: true
      minimum: 10
      maximum: 2592000000
    Token:
      type: integer
      format: int64
      description: |
        A fencing token. Each grant of a lock has a greater token than all grants before it. JavaScript represents it
        exactly.
      minimum: 0
      maximum: 9223372036854775807
    MeantToken:
      type: integer
      format: int64
      description: |
        The token of the grant that the request applies to. Other grants of the same `leaseId` are not affected. Without
        a token, the request applies to the newest grant of that `leaseId`. Send it with each renewal and release: a lost
        lease can be granted again under its `leaseId`, and only a request with the first token then gets `lost`.
      minimum: 1
      maximum: 9007199254740991
    Tokens:
      type: array
      title: 1 to 1000 fencing tokens
      minItems: 1
      maxItems: 1000
      items: {$ref: '#/components/schemas/MeantToken'}
    Version:
      type: integer
      format: int64
      description: |
        The version of the register that holds members and ring. Each change raises it by one. In a cluster that starts
        empty or begins anew, it jumps to the time in milliseconds since 1970, so that no version is used twice.
      minimum: 0
      maximum: 9223372036854775807
    Mode:
      type: string
      enum: [exclusive, shared, permit]
    Millis:
      type: integer
      format: int64
      minimum: 0
    Point:
      type: string
      description: A point on the ring, 16 lower-case hex digits.
      pattern: '^[0-9a-f]{16}$'
    MemberName:
      type: string
      minLength: 1
    Instant:
      type: string
      format: date-time
      description: Wall-clock time, for display only.

    AcquireRequest:
      type: object
      additionalProperties: false
      properties:
        ttl:
          $ref: '#/components/schemas/Ttl'
          default: 30000
        wait:
          type: integer
          format: int64
          description: How many milliseconds to wait in the queue. With 0, the request does not wait.
          x-member-bounds: true
          minimum: 0
          maximum: 2592000000
          default: 0
        mode:
          $ref: '#/components/schemas/Mode'
          description: |
            An `exclusive` lease holds the lock alone. `shared` leases hold it together. A `permit` lease takes `permits` of
            `limit`.
          default: exclusive
        permits:
          type: integer
          format: int64
          description: The number of permits that this lease takes, at most `limit`. In the other modes it is 1.
          minimum: 1
          maximum: 1000000
          default: 1
        limit:
          type: integer
          format: int64
          description: |
            The number of permits that may be in use at once. All requests without `otherLimits` must name the same one. Required with mode
            `permit`, and only there.
          minimum: 1
          maximum: 1000000
        leaseId:
          $ref: '#/components/schemas/LeaseId'
          description: The member chooses an id by default. Choose it yourself so that you can retry.
        holder:
          $ref: '#/components/schemas/Label'
          description: Your name, for display only.
          default: ''
        metadata:
          type: object
          additionalProperties: true
          description: Data to show with the lease, at most 1024 bytes of JSON.
        otherLimits:
          type: boolean
          title: true or false
          description: |
            With mode `permit`: whether the semaphore may be in use with other limits. The smallest one among the holders
            and this request counts.
        holding:
          type: array
          title: a list of at most 100 objects, each with lock and token
          description: The leases that you do not release while this request waits, so that members can name a deadlock.
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [lock, token]
            properties:
              lock: {$ref: '#/components/schemas/LockName'}
              token: {type: integer, format: int64, minimum: 1, maximum: 9007199254740991}
        onClose:
          type: string
          description: What happens to the lease when its connection closes. Over HTTP, the lease is always kept.
          enum: [keep]
          default: keep
    Granted:
      type: object
      additionalProperties: true
      required: [lock, leaseId, token, mode, permits, ttl, holder, waited]
      properties:
        lock: {$ref: '#/components/schemas/LockName'}
        leaseId: {$ref: '#/components/schemas/LeaseId'}
        token: {$ref: '#/components/schemas/Token'}
        mode: {$ref: '#/components/schemas/Mode'}
        permits: {type: integer, format: int64, minimum: 1, maximum: 1000000}
        ttl: {$ref: '#/components/schemas/Ttl'}
        holder: {$ref: '#/components/schemas/Label'}
        waited:
          $ref: '#/components/schemas/Millis'
          description: The milliseconds between the arrival of the request and the grant.
    RenewalTimeout:
      type: integer
      title: an integer, milliseconds, 1800 to 8000
      minimum: 1800
      maximum: 8000
      description: |
        How many milliseconds the member waits for the owner, before it responds with `unavailable`. The default is 1800.
        A longer one lets a renewal outlast a slow failover.
    LeaseToRenew:
      type: object
      additionalProperties: false
      required: [lock, leaseId]
      properties:
        lock: {$ref: '#/components/schemas/LockName'}
        leaseId: {$ref: '#/components/schemas/LeaseId'}
        token: {$ref: '#/components/schemas/MeantToken'}
    LeaseIndex:
      type: integer
      description: The position of the lease in the request, from 0.
      minimum: 0
    RenewedAll:
      type: object
      additionalProperties: true
      required: [renewed, otherTtl, failed]
      properties:
        renewed: {type: integer, minimum: 0, description: The number of leases that were renewed.}
        ttl:
          $ref: '#/components/schemas/Ttl'
          description: The time to live of the leases that are in neither list. Absent if none was renewed.
        otherTtl:
          type: array
          description: The leases that were renewed for another time than `ttl`.
          items:
            type: object
            additionalProperties: true
            required: [index, lock, leaseId, ttl]
            properties:
              index: {$ref: '#/components/schemas/LeaseIndex'}
              lock: {$ref: '#/components/schemas/LockName'}
              leaseId: {$ref: '#/components/schemas/LeaseId'}
              ttl: {$ref: '#/components/schemas/Ttl'}
        failed:
          type: array
          description: The leases whose renewal failed, each with the error that `lock.renew` would give.
          items:
            type: object
            additionalProperties: true
            required: [index, lock, leaseId, error]
            properties:
              index: {$ref: '#/components/schemas/LeaseIndex'}
              lock: {$ref: '#/components/schemas/LockName'}
              leaseId: {$ref: '#/components/schemas/LeaseId'}
              error:
                type: object
                additionalProperties: true
                required: [code, message, details]
                properties:
                  code: {type: string, description: 'A code of `Error`, such as `lost`, `forbidden` or `unavailable`.'}
                  message: {type: string, description: Human-readable text.}
                  details: {type: object, additionalProperties: true}
    LockDocument:
      type: object
      additionalProperties: true
      required: [lock, state, newestToken, holders, waiters, waiting, shard]
      properties:
        lock: {$ref: '#/components/schemas/LockName'}
        state: {type: string, enum: [free, held]}
        mode:
          $ref: '#/components/schemas/Mode'
          description: The mode of the holders. Absent for a free lock.
        limit:
          type: integer
          format: int64
          description: The number of permits, 1 for an exclusive holder. Absent for a free lock and for shared holders.
          minimum: 1
        newestToken:
          $ref: '#/components/schemas/Token'
          description: The newest token granted, or an upper bound of it while the lock is free.
        holders:
          type: array
          items: {$ref: '#/components/schemas/Holder'}
        waiters:
          type: array
          description: The first 100 waiting requests, in the order in which they will be granted.
          maxItems: 100
          items: {$ref: '#/components/schemas/Waiter'}
        waiting: {type: integer, format: int64, minimum: 0, description: The number of all waiting requests.}
        owner:
          $ref: '#/components/schemas/MemberName'
          description: The member that serves the lock, if known.
        shard: {type: integer, format: int64, minimum: 0}
    Holder:
      type: object
      additionalProperties: true
      required: [holder, token, permits, ttl, remaining, acquired, renewals, metadata]
      properties:
        leaseId:
          $ref: '#/components/schemas/LeaseId'
          description: Absent if the caller may not see it.
        holder: {$ref: '#/components/schemas/Label'}
        token: {$ref: '#/components/schemas/Token'}
        permits: {type: integer, format: int64, minimum: 1}
        ttl: {$ref: '#/components/schemas/Ttl'}
        remaining:
          $ref: '#/components/schemas/Millis'
          description: The milliseconds until the lease ends, as far as the owner knows.
        acquired: {$ref: '#/components/schemas/Instant'}
        renewals: {type: integer, format: int64, minimum: 0}
        metadata: {type: object, additionalProperties: true}
        kept:
          type: boolean
          description: True if the holder has released the lease with `after`, so that it only keeps the lock taken. Else absent.
    Waiter:
      type: object
      additionalProperties: true
      required: [holder, position, mode, waited]
      properties:
        leaseId:
          $ref: '#/components/schemas/LeaseId'
          description: Absent if the caller may not see it.
        holder: {$ref: '#/components/schemas/Label'}
        position: {type: integer, format: int64, minimum: 1}
        mode: {$ref: '#/components/schemas/Mode'}
        waited: {$ref: '#/components/schemas/Millis'}
    LockPage:
      type: object
      additionalProperties: true
      required: [locks]
      properties:
        locks:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/LockDocument'}
        next:
          $ref: '#/components/schemas/LockName'
          description: The value of `after` for the next page. Absent on the last page.
    History:
      type: object
      additionalProperties: true
      required: [lock, leases, incomplete]
      properties:
        lock: {$ref: '#/components/schemas/LockName'}
        leases:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [holder, token, mode, acquiredAt, endedAt, end]
            properties:
              holder: {$ref: '#/components/schemas/Label'}
              token: {$ref: '#/components/schemas/Token'}
              mode: {$ref: '#/components/schemas/Mode'}
              acquiredAt: {$ref: '#/components/schemas/Instant'}
              endedAt: {$ref: '#/components/schemas/Instant'}
              end: {type: string, enum: [released, expired, broken]}
              broken:
                type: object
                additionalProperties: true
                description: Who broke the lease, if that is known. Only a caller with the scope `admin` gets it.
                required: [by, from, reason]
                properties:
                  by: {type: string, description: The subject of that caller. Empty if authentication is off.}
                  from: {type: string, description: Its gateway and address.}
                  reason: {type: string, description: Empty if it gave none.}
        incomplete:
          type: array
          description: Why leases may be missing.
          items:
            type: object
            additionalProperties: true
            required: [reason, message]
            properties:
              reason: {type: string, description: 'Such as `started`, `left`, `dropped`, `count`, `silent` or `off`.'}
              message: {type: string}
              until:
                $ref: '#/components/schemas/Instant'
                description: Leases that ended later are not missing for this reason. Absent if any may be.
    Deadlocks:
      type: object
      additionalProperties: true
      required: [deadlocks, silent]
      properties:
        deadlocks:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [waits, commands]
            properties:
              waits: {type: array, items: {$ref: '#/components/schemas/StuckWait'}}
              commands: {type: array, description: Shell commands that together end it., items: {type: string}}
        silent: {type: array, description: The members that did not respond., items: {type: string}}
    StuckWait:
      type: object
      additionalProperties: true
      required: [holder, lock, mode, waited, heldBy]
      properties:
        holder: {$ref: '#/components/schemas/Label'}
        lock: {$ref: '#/components/schemas/LockName'}
        mode: {$ref: '#/components/schemas/Mode'}
        waited: {$ref: '#/components/schemas/Millis'}
        heldBy:
          type: array
          description: Up to 20 of the leases in its way. Empty if it only waits behind another wait of the deadlock.
          items:
            type: object
            additionalProperties: true
            required: [holder, token]
            properties:
              holder: {$ref: '#/components/schemas/Label'}
              token: {$ref: '#/components/schemas/Token'}
    NamesPage:
      type: object
      additionalProperties: true
      required: [names]
      properties:
        names:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/LockName'}
        next:
          $ref: '#/components/schemas/LockName'
          description: The value of `after` for the next page. Absent on the last page.
    Quorum:
      type: boolean
      description: |
        False while the member that answers cannot confirm what it shows: it knows that the quorum is lost, or has not
        reached it for 6 s. Members that have died then stay in the list and in the ring. Only watchers of the members
        hear of a change.
    Ring:
      type: object
      additionalProperties: true
      required: [version, quorum, hash, virtualNodes, digest, members, balance]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        quorum: {$ref: '#/components/schemas/Quorum'}
        hash: {type: string, enum: [xxh3, md5]}
        virtualNodes: {type: integer, format: int64, minimum: 1, description: The number of points for a weight of 1.}
        digest:
          $ref: '#/components/schemas/Point'
          description: Two rings with the same digest assign every key to the same member.
        members:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [name, weight]
            properties:
              name: {$ref: '#/components/schemas/MemberName'}
              weight: {type: number, exclusiveMinimum: 0}
              zone: {type: string}
        balance:
          type: object
          additionalProperties: true
          description: |
            The share of keys for each member and zone. `maxToMean` and `minToMean` are the largest and smallest share per
            unit of weight, relative to the mean.
          required: [members, zones, maxToMean, minToMean]
          properties:
            members: {$ref: '#/components/schemas/Shares'}
            zones: {$ref: '#/components/schemas/Shares'}
            maxToMean: {type: number, minimum: 1}
            minToMean: {type: number, minimum: 0, maximum: 1}
            expected:
              type: object
              additionalProperties: true
              description: The range within which both fall for 99% of such rings. If they do not, check the member names.
              properties:
                maxToMean: {type: number, minimum: 1}
                minToMean: {type: number, minimum: 0, maximum: 1}
    Shares:
      type: object
      additionalProperties: {type: number, minimum: 0, maximum: 1}
    MovedRange:
      type: object
      additionalProperties: true
      description: The keys from `start` up to, but not including, `end`. The range may wrap around the end of the ring.
      required: [start, end]
      properties:
        start: {$ref: '#/components/schemas/Point'}
        end: {$ref: '#/components/schemas/Point'}
        from:
          $ref: '#/components/schemas/MemberName'
          description: The previous owner. Absent if there was none.
        to:
          $ref: '#/components/schemas/MemberName'
          description: The new owner. Absent if there is none.
    MovedReplicas:
      type: object
      additionalProperties: true
      description: |
        The keys from `start` up to, but not including, `end`, with their previous and current members, the owner first.
      required: [start, end, from, to]
      properties:
        start: {$ref: '#/components/schemas/Point'}
        end: {$ref: '#/components/schemas/Point'}
        from: {type: array, items: {$ref: '#/components/schemas/MemberName'}}
        to: {type: array, items: {$ref: '#/components/schemas/MemberName'}}
    Member:
      type: object
      additionalProperties: true
      required: [name, id, state, reachable, weight, address, joined, incarnation, format, votes]
      properties:
        name: {$ref: '#/components/schemas/MemberName'}
        id: {type: string, minLength: 1, description: 'Identifies one incarnation of the member. It changes at every start.'}
        state: {type: string, enum: [joining, active, leaving]}
        reachable: {type: boolean, description: 'Whether the member that answers has a connection to this one, or is this one.'}
        zone: {type: string}
        weight: {type: number, exclusiveMinimum: 0}
        keys: {type: boolean, description: 'False if the member owns no keys (`ring.keys`), and so is absent from the ring. Otherwise left out.'}
        address: {type: string, description: Its host and `cluster.meshPort`.}
        http: {type: string, description: 'The base URL of its HTTP gateway, if it has one.'}
        joined: {$ref: '#/components/schemas/Instant'}
        incarnation:
          $ref: '#/components/schemas/Version'
          description: The first version that contained this incarnation of the member.
        format:
          type: integer
          minimum: 1
          description: The format in which this member writes messages and registers.
        release:
          type: string
          description: The version of Carabiner that this member runs.
        votes: {type: boolean, description: 'Whether this member may be a voter (`cluster.vote`).'}
    Cluster:
      type: object
      additionalProperties: true
      required: [cluster, member, members, raft, version, started, format]
      properties:
        cluster: {type: string}
        clusterId:
          type: string
          description: |
            A random text that lasts as long as the leases and counters do. It tells two clusters of one name apart.
            Absent at a member that has not had a quorum since its start.
        member: {$ref: '#/components/schemas/MemberName'}
        members: {type: integer, format: int64, minimum: 0}
        raft:
          type: object
          additionalProperties: true
          description: The Raft group that stores the registers.
          required: [mode, voters, missing, required, survives, state]
          properties:
            mode: {type: string, enum: [auto, '1', '3', '5', '7'], description: The setting `cluster.raft`.}
            voters: {type: array, items: {$ref: '#/components/schemas/MemberName'}, description: The names of the voters.}
            durable:
              type: array
              items: {$ref: '#/components/schemas/MemberName'}
              description: |
                The names of the voters that have a data directory (`data.dir`), reachable or not. Leases and counters
                survive a restart of all members if these voters are a quorum. Empty while the member knows no `group`.
            missing:
              type: array
              items: {type: string}
              description: |
                The names of unreachable voters. One that had no data directory, in a journal of 0.6.0, is listed by its
                address.
            slow:
              type: array
              items: {$ref: '#/components/schemas/MemberName'}
              description: |
                The names of the voters whose disks are slow: for over a tenth of the recent time, a sync has been taking
                more than 100 ms.
            starved:
              type: array
              items: {$ref: '#/components/schemas/MemberName'}
              description: The names of the voters that lack processor time.
            priorities:
              type: object
              additionalProperties: {type: integer, minimum: 1, maximum: 100}
              description: |
                The `cluster.priority` of each connected member that has one above 0, by name. Absent if none has.
            required: {type: integer, minimum: 1, description: The target number of voters.}
            survives:
              type: integer
              minimum: 0
              description: |
                How many voters can fail at the same time while the others go on with every lease. For a restart of more
                voters, see `durable`.
            state:
              type: string
              description: |
                One word, a colon, and a human-readable explanation. The word is `forming`, `whole`, `degraded`, `parked` (too
                few voters are left: leases are kept, but nothing is granted), `silent` (a leader election is in progress) or
                `lost` (no quorum).
            leader: {$ref: '#/components/schemas/MemberName'}
            group:
              type: string
              description: |
                Identifies the group of voters. A new group starts empty, or with the state of one
                surviving voter.
            generation:
              type: integer
              format: int64
              minimum: 0
              description: How many times the group has changed its voters or truncated its log.
            begun: {$ref: '#/components/schemas/Instant'}
            survivor:
              $ref: '#/components/schemas/MemberName'
              description: The voter to name in `cluster.beginAnew`. Present only while the cluster waits for that.
        version: {type: string, description: The version of the program.}
        started: {$ref: '#/components/schemas/Instant'}
        format: {type: integer, minimum: 1, description: The current format of messages and registers.}
        certificates:
          type: array
          description: The certificates and CAs that the members use.
          items:
            type: object
            additionalProperties: true
            required: [member, setting, subject, serial, begins, ends, endsSoon]
            properties:
              member: {type: string}
              setting: {type: string, description: The setting that names its file.}
              subject: {type: string}
              serial: {type: string}
              begins: {type: string, format: date-time}
              ends: {type: string, format: date-time}
              endsSoon: {type: boolean, description: 'Whether it is in its last 30 days, or the last quarter of a shorter life.'}
        tokenFiles:
          type: array
          description: The names of the members, grouped by the access tokens that they accept. There should be one group.
          items: {type: array, items: {type: string}}
        unusableFiles:
          type: array
          items: {type: string}
          description: |
            The settings of the answering member, such as `auth.tokens`, whose file or address cannot be used at present.
            The previous contents stay in force.
        saturated:
          type: boolean
          description: |
            Whether, in the last 10 s, an acquire waited over 1 s for its turn at the answering member, or was refused for
            lack of room. Absent at a member that has not joined.
        grace:
          type: integer
          format: int64
          minimum: 1
          description: |
            The rest of the grace period, in milliseconds; absent if there is none. A cluster that is new or was begun anew
            grants and renews nothing until then. The period starts again if the owner of the locks crashes in it.
    Health:
      type: object
      additionalProperties: true
      required: [status]
      properties:
        status: {type: string, enum: [UP, DOWN]}
        reasons:
          type: array
          items: {type: string}

    Error:
      type: object
      additionalProperties: true
      required: [error]
      properties:
        error:
          type: object
          additionalProperties: true
          required: [code, message, details]
          properties:
            code:
              type: string
              enum:
                - bad_request
                - unauthenticated
                - forbidden
                - not_found
                - method_not_allowed
                - timeout
                - held
                - conflict
                - lost
                - stale
                - too_large
                - unsupported
                - too_many
                - internal
                - unavailable
            message: {type: string, description: Human-readable text.}
            details:
              type: object
              additionalProperties: true
              properties:
                holders:
                  type: array
                  description: With `held` and `conflict`, the holders of the lock, at most 100.
                  items: {$ref: '#/components/schemas/Holder'}
                waiting: {type: integer, format: int64, minimum: 0, description: The number of requests that wait for it.}
                limit: {type: integer, description: 'With `conflict`, the `limit` of permits with which the lock is in use.'}
                field: {type: string, description: 'With `bad_request`, the field at fault, such as `ttl` or `leases[0].token`.'}
                unknown: {type: boolean, description: True if the member does not know that field.}
                min: {type: integer, format: int64, description: 'If that field is an integer out of range, its lower bound.'}
                max: {type: integer, format: int64, description: 'If that field is an integer out of range, its upper bound.'}
                op: {type: string, description: 'With `forbidden` for a missing scope, the operation.'}
                scope: {type: string, description: 'With `forbidden`, the scope that the caller lacks.'}
                delivered:
                  type: boolean
                  description: For `entity.request`, whether the message has arrived. With `unavailable`, it never has.
                noQuorum:
                  type: boolean
                  description: With `unavailable`, that this member has lost the quorum.
                grace:
                  type: integer
                  format: int64
                  minimum: 1
                  description: For `lock.acquire`, the rest of the grace period in which the lock is not granted, in milliseconds.
                loadFailed:
                  type: boolean
                  description: For `entity.request`, that a host could not load the entity. Another member would fare no better.
                retryAfter:
                  type: integer
                  description: |
                    With `too_many` from `limits.rate` or from a saturated member, the number of seconds to wait before
                    retrying. The request had no effect.

  responses:
    NotModified:
      description: The content that you have is up to date.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
    BadRequest:
      description: '`bad_request`: the request is malformed or out of bounds.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            outOfBounds:
              value:
                error: {code: bad_request, message: 'count: 5000 (expected: an integer, 1 to 1000)', details: {field: count, min: 1, max: 1000}}
    Unauthenticated:
      description: '`unauthenticated`: the request has no valid credentials.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            missing:
              value: {error: {code: unauthenticated, message: 'no valid credentials', details: {}}}
    Forbidden:
      description: '`forbidden`: the caller may not use this lock or this operation, or the web page may not use the gateway.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            foreignOrigin:
              value:
                error:
                  code: forbidden
                  message: 'Origin: http://evil.example (expected: the same as Host, localhost:8080)'
                  details: {}
    NotFound:
      description: '`not_found`: there is no such path, member or version of the ring.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            member:
              value: {error: {code: not_found, message: 'name: node-9 (expected: the name of a running member; one that has died or left needs no drain)', details: {}}}
    MethodNotAllowed:
      description: '`method_not_allowed`: the path does not support this method. `Allow` lists those that it supports.'
      headers:
        Allow: {required: true, schema: {type: string}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            put:
              value:
                error:
                  code: method_not_allowed
                  message: 'method: PUT (expected: one of GET, HEAD, OPTIONS)'
                  details: {}
    Timeout:
      description: '`timeout`: the wait timed out. The caller holds nothing, and the owner has confirmed that.'
      headers:
        Retry-After: {$ref: '#/components/headers/Retry-After'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            late:
              value: {error: {code: timeout, message: 'lock: not granted within 5000 ms', details: {}}}
    HeldOrConflict:
      description: |
        `held`: another client holds the lock, and `wait` was 0. `conflict`: `mode`, `limit` or `leaseId` conflict with the
        current use of the lock, or, for a drain, no other active member could take over, or an entity refuses its message.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            held:
              value:
                error:
                  code: held
                  message: 'lock: held (expected: free)'
                  details:
                    holders:
                      - leaseId: billing-7/0193
                        holder: billing-7
                        token: 1843772417835009
                        permits: 1
                        ttl: 30000
                        remaining: 21544
                        acquired: '2026-11-23T02:05:11Z'
                        renewals: 3
                        metadata: {}
                    waiting: 2
    Lost:
      description: '`lost`: the lease is not held. It expired, was released or broken, or never existed.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            expired:
              value: {error: {code: lost, message: 'leaseId: not held (expected: a live lease)', details: {}}}
    Stale:
      description: '`stale`: a newer token has been granted.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            stale:
              value:
                error:
                  code: stale
                  message: 'token: 7 (expected: 9, the newest that was granted)'
                  details: {}
    TooLarge:
      description: '`too_large`: the target, the headers or the body exceed their limit.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            body:
              value:
                error:
                  code: too_large
                  message: 'body: too many bytes (expected: at most 1048576, the setting limits.body)'
                  details: {}
    Unsupported:
      description: '`unsupported`: the body is compressed, or not in UTF-8.'
      headers:
        Accept-Encoding: {description: The encoding that the member accepts., schema: {type: string}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            compressed:
              value:
                error:
                  code: unsupported
                  message: 'Content-Encoding: gzip (expected: a body that is not compressed)'
                  details: {}
    TooMany:
      description: |
        `too_many`: the request exceeds a limit of waiters, leases, requests in flight or requests per second, or the
        member is saturated.
      headers:
        Retry-After: {$ref: '#/components/headers/Retry-After'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            waiting:
              value:
                error: {code: too_many, message: 'wait: 1000 requests are already waiting (expected: below 1000)', details: {}}
    Internal:
      description: '`internal`: the member has a bug; see its log. Or an entity has failed, or the fate of its message is unknown.'
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            bug:
              value: {error: {code: internal, message: 'a bug in this member; see its log', details: {}}}
    Unavailable:
      description: |
        `unavailable`: there is no quorum, the owner is changing, or this member is leaving. The lock may or may not have
        been granted: retry with the same `leaseId`, or cancel it. If the client has disconnected, the member
        cancels the request itself. A message for an entity was not delivered.
      headers:
        Retry-After: {$ref: '#/components/headers/Retry-After'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
          examples:
            leaving:
              value:
                error: {code: unavailable, message: 'this member is leaving; try another one', details: {}}

  examples:
    HeldLock:
      value:
        lock: orders/42
        state: held
        mode: exclusive
        limit: 1
        newestToken: 1843772417835009
        holders:
          - leaseId: billing-7/0193
            holder: billing-7
            token: 1843772417835009
            permits: 1
            ttl: 30000
            remaining: 21544
            acquired: '2026-11-23T02:05:11Z'
            renewals: 3
            metadata: {job: invoices}
        waiters:
          - {leaseId: billing-9/0007, holder: billing-9, position: 1, mode: exclusive, waited: 812}
        waiting: 1
        owner: node-2
        shard: 17
    FreeLock:
      value:
        lock: orders/42
        state: free
        newestToken: 1843772417835009
        holders: []
        waiters: []
        waiting: 0
        owner: node-2
        shard: 17
    LockPage:
      value:
        locks:
          - lock: orders/42
            state: held
            mode: shared
            newestToken: 1843772417835009
            holders:
              - holder: report
                token: 1843772417835009
                permits: 1
                ttl: 30000
                remaining: 900
                acquired: '2026-11-23T02:05:11Z'
                renewals: 0
                metadata: {}
            waiters: []
            waiting: 0
            owner: node-2
            shard: 17
        next: orders/42
    Ring:
      value:
        version: 7
        quorum: true
        hash: xxh3
        virtualNodes: 256
        digest: 5c3a9e0b7d21f446
        members:
          - {name: node-1, weight: 1.0}
          - {name: node-2, weight: 1.0, zone: b}
        balance:
          members: {node-1: 0.51, node-2: 0.49}
          zones: {b: 0.49}
          maxToMean: 1.02
          minToMean: 0.98
    Members:
      value:
        members:
          - name: node-1
            id: 0d9e1c64-7a67-4f0e-9d8c-3a6ad1f0a7b2
            state: active
            reachable: true
            weight: 1.0
            address: 10.0.0.5:5901
            http: http://10.0.0.5:8080
            joined: '2026-11-23T02:05:11Z'
            incarnation: 3
            format: 7
            votes: true
            release: 0.6.0
        version: 7
        quorum: true
