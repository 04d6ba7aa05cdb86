asyncapi: 3.0.0
info:
  title: Carabiner
  version: '1'
  description: |
    The messages on a WebSocket to a member: leases with fencing tokens, a consistent-hash ring and membership, with
    events. The page "WebSocket" of the documentation has the rules that a client must follow.

    The operations, their arguments and their results are those of the OpenAPI document at `/openapi.yaml`.
  license:
    name: Apache-2.0
defaultContentType: application/json
servers:
  member:
    host: localhost:8080
    protocol: ws
    description: Any member. With TLS, the protocol is `wss`.
channels:
  socket:
    address: /v1/ws
    description: |
      One session. Offer the subprotocol `carabiner.v1`, and the member sends `hello`, `welcome` and `ping`.
    bindings:
      ws: {method: GET}
    messages:
      auth:
        summary: Presents a credential, or replaces it before it expires
        payload:
          type: object
          additionalProperties: false
          required: [op, args]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            op: {const: auth}
            args:
              type: object
              additionalProperties: false
              required: [token]
              properties:
                token: {type: string, description: An access token or a JWT.}
      auth.answer:
        payload:
          type: object
          required: [id, ok, result]
          properties:
            id: {$ref: '#/components/schemas/AnsweredId'}
            ok: {const: true}
            result:
              type: object
              description: Empty if this member requires no credentials.
              properties:
                subject: {type: string}
                scopes: {type: array, items: {type: string}}
                expires: {$ref: '#/components/schemas/Instant'}
      ping:
        summary: Checks that the member is responsive. Works before authentication too
        payload:
          type: object
          additionalProperties: false
          required: [id, op]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            op: {const: ping}
            args: {type: object, additionalProperties: true, description: Any object. It is echoed in the response.}
      ping.answer:
        payload:
          type: object
          required: [id, ok, result]
          properties:
            id: {$ref: '#/components/schemas/AnsweredId'}
            ok: {const: true}
            result: {type: object, additionalProperties: true}
      watch.start:
        summary: Returns the current state of the topics, and reports their changes from then on
        description: Events can be lost on an open socket. Resend this request every 5 s to read the state again.
        payload:
          type: object
          additionalProperties: false
          required: [id, op, args]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            op: {const: watch.start}
            args: {$ref: '#/components/schemas/Topics'}
      watch.start.answer:
        payload:
          type: object
          required: [id, ok, result]
          properties:
            id: {$ref: '#/components/schemas/AnsweredId'}
            ok: {const: true}
            result:
              type: object
              required: [watching, state]
              properties:
                watching: {type: array, items: {$ref: '#/components/schemas/Topic'}}
                state:
                  type: object
                  description: |
                    The state of each topic under its name: the result of `members.list`, `ring.get`, `lock.get` or, for
                    `locks:PREFIX`, the first page of `lock.list`.
                  additionalProperties: {type: object, additionalProperties: true}
      watch.stop:
        summary: Stops watching these topics
        payload:
          type: object
          additionalProperties: false
          required: [id, op, args]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            op: {const: watch.stop}
            args: {$ref: '#/components/schemas/Topics'}
      watch.stop.answer:
        payload:
          type: object
          required: [id, ok, result]
          properties:
            id: {$ref: '#/components/schemas/AnsweredId'}
            ok: {const: true}
            result:
              type: object
              required: [watching]
              properties:
                watching: {type: array, items: {$ref: '#/components/schemas/Topic'}}
      # The operations come from the OpenAPI document. On a WebSocket, a lease can end with its connection.
      lock.acquire:
        payload:
          properties:
            args:
              properties:
                onClose:
                  description: What happens to the lease when the client closes the socket.
                  enum: [keep, release]
      failure:
        summary: The response to any request that failed
        payload:
          type: object
          required: [id, ok, error]
          properties:
            id: {$ref: '#/components/schemas/AnsweredId'}
            ok: {const: false}
            error: {$ref: '#/components/schemas/Error/properties/error'}
      hello:
        summary: The first message
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: hello}
            data:
              type: object
              required: [frame, ping, authenticated]
              properties:
                frame: {type: integer, minimum: 1, description: 'The longest message that the member reads, in bytes.'}
                ping: {type: integer, minimum: 1, description: 'How often the member pings a silent client, in milliseconds.'}
                authenticated: {type: boolean, description: 'If false, `auth` must be the first request.'}
      welcome:
        summary: Sent once the client has authenticated and the member has joined the cluster
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: welcome}
            data:
              type: object
              required: [member, cluster, voters, ttl, wait, members]
              properties:
                member: {$ref: '#/components/schemas/MemberName'}
                cluster: {type: string}
                clusterId:
                  type: string
                  description: |
                    A random text that lasts as long as the leases and counters do. If it changes, the member closes
                    the socket with 1012. Absent if it has not had a quorum since its start.
                formerClusterId:
                  type: string
                  description: The id that this member served before, if it has moved to other registers since its start.
                voters:
                  type: array
                  description: The members that keep the registers.
                  items: {$ref: '#/components/schemas/MemberName'}
                ttl:
                  type: object
                  required: [default, min, max]
                  properties:
                    default: {$ref: '#/components/schemas/Millis'}
                    min: {$ref: '#/components/schemas/Millis'}
                    max: {$ref: '#/components/schemas/Millis'}
                wait:
                  type: object
                  required: [max]
                  properties:
                    max: {$ref: '#/components/schemas/Millis'}
                members: {type: array, description: The URLs of the other members., items: {type: string}}
                owner: {type: string, description: The member that owns all locks. Absent while they are spread.}
                features:
                  type: array
                  description: |
                    What this member serves: `lock.renewAll`, `lock.names`, `holding`, `owner`, `entity.request`,
                    `entity.hosts`, `cluster.health`, `counter.get`, `counter.add`, `counter.compareAndSet`, `renew.timeout`. Read it anew on each socket, and
                    ignore unknown entries.
                  items: {type: string}
      ping.event:
        summary: Sent to a silent client, along with the WebSocket ping frame. Needs no response
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: ping}
            data: {type: object, additionalProperties: true}
      members:
        summary: The other members have changed. Sent only to a client that has also offered the subprotocol `carabiner.members`
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: members}
            data:
              type: object
              additionalProperties: true
              required: [members]
              properties:
                members: {type: array, description: The URLs of the other members., items: {type: string}}
      leaving:
        summary: The member stops. Sent only to a client that has also offered the subprotocol `carabiner.leaving`
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: leaving}
            data:
              type: object
              additionalProperties: true
              required: [begun]
              properties:
                begun:
                  type: array
                  description: The ids of the entity requests and changes of counters that will still get a response. All other open ones are refused.
                  items: {type: string}
      lock.lost:
        summary: A lease that was last acquired or renewed over this socket has ended
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: lock.lost}
            data:
              type: object
              required: [lock, leaseId, token, reason]
              properties:
                lock: {$ref: '#/components/schemas/LockName'}
                leaseId: {$ref: '#/components/schemas/LeaseId'}
                token: {$ref: '#/components/schemas/Token'}
                reason: {type: string, enum: [expired, broken, released]}
      lock.changed:
        summary: A watched lock has changed
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: lock.changed}
            data:
              type: object
              required: [lock, state, holder, token, cause]
              properties:
                lock: {$ref: '#/components/schemas/LockName'}
                state: {type: string, enum: [free, held], description: The state after the change.}
                leaseId:
                  $ref: '#/components/schemas/LeaseId'
                  description: Absent if the client may not see it.
                holder: {$ref: '#/components/schemas/Label'}
                token: {$ref: '#/components/schemas/Token'}
                cause: {type: string, enum: [granted, released, expired, broken, renewed]}
                kept:
                  type: boolean
                  description: True with `renewed`, if the lease was released with `after`. `released` follows when that is over.
                mode: {type: string, const: shared, description: 'With `renewed`, if the lease was downgraded.'}
      members.changed:
        summary: Members have joined, left or changed
        description: Also sent, with the same version, when `reachable` or `quorum` changes.
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: members.changed}
            data:
              type: object
              required: [joined, left, changed, members, version, quorum]
              properties:
                joined: {type: array, items: {$ref: '#/components/schemas/Member'}}
                left: {type: array, items: {$ref: '#/components/schemas/Member'}}
                changed: {type: array, items: {$ref: '#/components/schemas/Member'}}
                members: {type: array, items: {$ref: '#/components/schemas/Member'}}
                version: {$ref: '#/components/schemas/Version'}
                quorum: {$ref: '#/components/schemas/Quorum'}
      ring.changed:
        summary: The ring has a new version
        payload:
          type: object
          required: [event, data]
          properties:
            event: {const: ring.changed}
            data:
              type: object
              required: [version, previous, joined, left, moved]
              properties:
                version: {$ref: '#/components/schemas/Version'}
                previous: {$ref: '#/components/schemas/Version'}
                joined: {type: array, items: {$ref: '#/components/schemas/MemberName'}}
                left: {type: array, items: {$ref: '#/components/schemas/MemberName'}}
                moved: {type: number, minimum: 0, maximum: 1, description: The share of all keys that changed owner.}
operations:
  events:
    action: send
    channel: {$ref: '#/channels/socket'}
    summary: Sends events to the client
    messages:
      - {$ref: '#/channels/socket/messages/hello'}
      - {$ref: '#/channels/socket/messages/welcome'}
      - {$ref: '#/channels/socket/messages/ping.event'}
      - {$ref: '#/channels/socket/messages/members'}
      - {$ref: '#/channels/socket/messages/leaving'}
      - {$ref: '#/channels/socket/messages/lock.lost'}
      - {$ref: '#/channels/socket/messages/lock.changed'}
      - {$ref: '#/channels/socket/messages/members.changed'}
      - {$ref: '#/channels/socket/messages/ring.changed'}
components:
  schemas:
    Id:
      description: Echoed in the response. A string or a number of at most 64 characters.
      anyOf: [{type: string, maxLength: 64}, {type: number}]
    AnsweredId:
      description: The id of the request; null if the request had none that could be read.
      anyOf: [{type: string}, {type: number}, {type: 'null'}]
    Ring: # Adds to the schema of this name in openapi.yaml.
      properties:
        hot:
          type: object
          additionalProperties: true
          description: |
            The most requested keys and locks that this member owns, at most 20 of each, the busiest first. Only in the result
            of `ring.get`, and only for the scope `admin`, because it reveals names. The member keeps 64 counters
            (Space-Saving), so it finds every key that gets more than 1/64 of the requests. It skips keys longer than 256
            characters.
          required: [halfLife, keys, locks]
          properties:
            halfLife: {type: number, description: The milliseconds after which a request counts half.}
            keys:
              type: array
              items:
                type: object
                additionalProperties: true
                required: [address, key, count, error]
                properties:
                  address: {type: string}
                  key: {type: string}
                  count: {type: number}
                  error: {type: number, description: How much too high `count` may be.}
            locks:
              type: array
              items:
                type: object
                additionalProperties: true
                required: [lock, count, error]
                properties:
                  lock: {$ref: '#/components/schemas/LockName'}
                  count: {type: number}
                  error: {type: number, description: How much too high `count` may be.}
    Topic:
      type: string
      description: One of `members`, `ring`, `lock:NAME` and `locks:PREFIX`.
    Topics:
      type: object
      additionalProperties: false
      required: [topics]
      properties:
        topics: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Topic'}}
