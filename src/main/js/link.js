/** The connection to the members, over one WebSocket after another. */

import { listedUrls } from './addresses.js';
import { CarabinerError, unavailable } from './base.js';
import { OwnCluster } from './cluster.js';
import { Deadlines, FAILOVER_TIMEOUT, failUnanswered } from './deadlines.js';
import { SlowDials } from './dials.js';
import { AT_MOST_ONCE, DrainingCalls } from './draining.js';
import { FailoverPolicy, RENEW_TIMEOUT } from './failover.js';
import { copyArguments, parseExactly, stringifyExactly } from './json.js';
import { Pauses } from './pauses.js';
import { CredentialRefusals } from './refusals.js';
import { ClusterSearch } from './search.js';
import { Silence } from './silence.js';
import { closeSocket, MOVED } from './socket.js';
import { warnOnce } from './trouble.js';
import { SendWindow } from './window.js';

const SUBPROTOCOL = 'carabiner.v1';
/** Offered beside it, to get the event `leaving`. */
const LEAVING_SUBPROTOCOL = 'carabiner.leaving';
/** The same, for the event `members`. */
const MEMBERS_SUBPROTOCOL = 'carabiner.members';
/** A member that leaves closes its socket before this time, unless its host has failed. */
const DRAIN_TIMEOUT = 15_000;
/** How long a member that the client has left may take to answer the at-most-once calls that it has got [R3]. */
const LEFT_DRAIN_TIMEOUT = 6_000;

/** How long a member may take to accept a socket and to welcome the client. */
const CONNECT_TIMEOUT = 5_000;
/** The same for a member whose address the client has from another member. */
const LEARNED_CONNECT_TIMEOUT = 2_000;
/** A stuck member is left after 4 s and up to two ticks. The next one must still have time to serve an acquire. */
const TICK_INTERVAL = 100;
/** How long an abandoned socket stays open after the next one has opened, so that waits keep their places. */
const OVERLAP = 1_000;
/** How many requests may be in flight, waits included. */
const UNANSWERED_LIMIT = 20_000;
/** The operations that take a `wait`, each with its default. */
const DEFAULT_WAITS = { __proto__: null, 'lock.acquire': 0, 'entity.request': 30_000 };

/**
 * Operations that may be sent again although a member may have carried them out. Not `lock.renewAll`: the next member
 * may not know it, or accept less, so its leases are bundled anew.
 */
const REPEATABLE = new Set(['lock.acquire', 'lock.renew', 'lock.release', 'lock.downgrade', 'lock.cancel', 'lock.get',
  'lock.list', 'lock.names', 'lock.history', 'lock.deadlocks',
  'lock.check', 'entity.hosts', 'ring.get', 'ring.owner', 'ring.diff', 'members.list', 'cluster.get', 'watch.start',
  'watch.stop', 'cluster.health', 'counter.get']);

/** Operations that go first and get as much room again, so that waits never keep a lease from being renewed or ended. */
const UPKEEP = new Set(['lock.renew', 'lock.renewAll', 'lock.release', 'lock.downgrade', 'lock.cancel']);

/** Sends requests to the members, over one socket after another. */
export class Link {
  #options;
  #alarms;
  #clock;
  #addresses;
  #cluster;
  /** @type {ClusterSearch | null} The last one. It runs while the present socket leads to another cluster. */
  #search = null;
  #user;
  #socket = null;
  #up = false;
  #deadlines = new Deadlines();
  #hurriedAt = -Infinity;
  #slowDials;
  #left = null;
  #nextId = 1;
  #calls = new Map();
  #draining = new DrainingCalls();
  #marksLostQuorum = false;
  /** That of the present socket, while it is up. */
  #window = null;
  #silence = new Silence();
  #pauses = new Pauses();
  #openedAt = 0;
  #failover = new FailoverPolicy(null);
  #takesTimeouts = false;
  #frame = 65_536;
  #credential = null;
  /** Whether the application is looking for a credential. The client does not connect meanwhile. */
  #asking = false;
  /** Why a member has refused the last credential, and which one that was. */
  #refused = null;
  #refusedCredential = null;
  #isSocketRefused = false;
  #credentialRefusals = new CredentialRefusals();
  /** @type {string | null} The URL of the last member that has welcomed the client. */
  #lastUrl = null;
  #cancelTimeout = () => {};
  #cancelAuth = () => {};
  #cancelPause = () => {};
  #ended = null;
  #state = 'connecting';

  /** @param user what to tell: identified(answer), up(welcome), followed(), tick(now), event(name, data), state(state, error) */
  constructor(addresses, options, clock, alarms, user) {
    this.#options = options;
    this.#clock = clock;
    this.#alarms = alarms;
    this.#user = user;
    this.#addresses = addresses;
    this.#cluster = new OwnCluster(addresses.given);
    this.#slowDials = new SlowDials(alarms, closeSocket);
    this.#connect();
    this.#watch();
  }

  get isUp() {
    return this.#up;
  }

  /** The longest request that the member reads, in bytes. */
  get frame() {
    return this.#frame;
  }

  get url() {
    return this.#up ? this.#addresses.current : null;
  }

  /**
   * @param {number} waitEnd when the wait of an acquire ends
   * @param {number} [now]
   * @returns {number} how much longer its caller may be kept waiting, unless a lock request is served meanwhile
   */
  timeLeft(waitEnd, now = this.#pauses.asOf(this.#clock.now())) {
    return Math.max(0, this.#deadlines.ofAcquire(waitEnd) - now);
  }

  /** @returns {CarabinerError} the failure of a call that is given up now */
  noResponse() {
    return unavailable(this.#state === 'unauthenticated' && this.#refused
      ? `a member has refused the credential: ${this.#refused.message}`
      : ['no member responded in time', ...this.#cluster.warnings].join('; '));
  }

  /**
   * Resolves with the result, in which an integer beyond 2^53 is a BigInt. Rejects with a CarabinerError.
   *
   * @param {string} op
   * @param {object} [args]
   * @param {{onLateGrant?: (granted: any) => void}} [options] `onLateGrant` gets the result of an
   *   acquire that was given up
   */
  call(op, args = {}, { onLateGrant } = {}) {
    return new Promise((resolve, reject) => {
      if (this.#ended) {
        failUnanswered({ op, sentAt: null, reject }, this.#ended);
        return;
      }
      const limit = UPKEEP.has(op) ? 2 * UNANSWERED_LIMIT : UNANSWERED_LIMIT;
      if (this.#calls.size >= limit) {
        reject(new CarabinerError('too_many', `${op}: ${this.#calls.size} requests in flight (expected: under ${limit})`));
        return;
      }
      const wait = op in DEFAULT_WAITS ? Math.max(0, Number(args.wait ?? DEFAULT_WAITS[op]) || 0) : 0;
      const after = op === 'lock.release' ? Number(args.after ?? 0) : 0;
      const copy = copyArguments(op, args);
      const call = { op, args: copy, wait, after, resolve, reject, onLateGrant, at: this.#clock.now(), sentAt: null };
      const id = this.#nextId++;
      this.#calls.set(id, call);
      this.#present(id, call);
      if (op === 'lock.acquire') {
        this.#endLongPause(call.at);
      }
    });
  }

  /** @param {number} now the time of an acquire, which would give up within the pause although the cluster is back */
  #endLongPause(now) {
    if (now - Math.max(this.#deadlines.downAt ?? now, this.#hurriedAt) >= FAILOVER_TIMEOUT) {
      this.#hurriedAt = now;
      this.#alarms.after(0, () => this.hurry());
    }
  }

  #present(id, { op, args }) {
    if (UPKEEP.has(op)) {
      this.#window?.addUrgent(id, args, op);
    } else if (!this.#draining.holdsBack(id, { op, args })) {
      this.#window?.add(id, args);
    }
  }

  #forget(id) {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    this.#window?.remove(id);
    if (call) {
      this.#draining.remove(id, call).forEach(freed => this.#present(freed, this.#calls.get(freed)));
    }
  }

  #send(id) {
    const call = this.#calls.get(id);
    const now = this.#clock.now();
    if (call.op === 'entity.request' && call.wait > 0 && now - call.at >= call.wait) {
      this.#forget(id);
      failUnanswered(call, unavailable('no member took the message in time'));
      return;
    }
    if (call.wait > 0) {
      // The rest of the wait; at least 1, so that the answer is still `timeout` and not `held` [L3].
      call.args.wait = Math.max(1, Math.round(call.wait - (now - call.at)));
    }
    if (call.after > 0) {
      call.args.after = Math.max(1, Math.ceil(call.after - (now - call.at))); // A repeat does not prolong the hold.
    }
    let { args } = call;
    if (call.op === 'lock.renew' || call.op === 'lock.renewAll') {
      call.timeout = this.#takesTimeouts ? args.timeout ?? undefined : undefined;
      args = { ...args, timeout: call.timeout };
    }
    const text = stringifyExactly({ id, op: call.op, args });
    if (text.length > this.#frame / 3 && new TextEncoder().encode(text).length > this.#frame) {
      this.#forget(id);
      call.reject(new CarabinerError('too_large', `a request is longer than ${this.#frame} bytes`));
      return;
    }
    call.repeated = call.sentAt !== null;
    call.sentAt = now;
    this.#socket.send(text);
  }

  #connect() {
    if (this.#ended) {
      return;
    }
    let socket;
    try {
      socket = this.#open(this.#addresses.current);
    } catch (refused) {
      // The rules of the page forbid this address, and will not change.
      const failure = unavailable(`${this.#addresses.current}: ${refused.message}`);
      if (this.#addresses.dropCurrent()) {
        this.#connect();
      } else {
        this.#finish(failure);
      }
      return;
    }
    this.#listenTo(socket);
    this.#limitWelcome();
    // A member that the client has abandoned may be nearer than the healthy ones, and win each race.
    if (this.#addresses.hasUntried && !this.#left) {
      this.#slowDials.takeIfSlow(socket, this.#addresses.current, CONNECT_TIMEOUT, () => {
        this.#addresses.moveOn(false, false);
        this.#connect();
      });
    }
  }

  /** @param {string} url */
  #open(url) {
    const WebSocket = this.#options.WebSocket ?? globalThis.WebSocket;
    return new WebSocket(url, [SUBPROTOCOL, LEAVING_SUBPROTOCOL, MEMBERS_SUBPROTOCOL]);
  }

  /** @param {WebSocket} socket becomes the present one */
  #listenTo(socket) {
    this.#socket = socket;
    this.#isSocketRefused = false;
    socket.onmessage = ({ data }) => this.#hear(socket, data);
    socket.onclose = ({ code, reason }) => this.#closed(socket, code, reason);
    // Some libraries fire no close after a failed connect [R1]. Where one follows, it comes first, and its code counts.
    socket.onerror = () => this.#alarms.after(0, () => this.#closed(socket, 1006, 'the connection failed'));
  }

  /** @param {WebSocket} socket has brought a message. Of overlapping dials, the first that does so wins */
  #endDialing(socket) {
    const url = this.#slowDials.remove(socket);
    if (url !== undefined) {
      const overtaken = this.#socket;
      this.#socket = socket;
      this.#addresses.moveTo(url);
      this.#cancelPause();
      this.#limitWelcome();
      if (overtaken) {
        closeSocket(overtaken);
      }
    }
    if (socket === this.#socket) {
      this.#slowDials.closeAll();
    }
  }

  #limitWelcome() {
    this.#cancelTimeout();
    const timeout = this.#addresses.isLearned ? LEARNED_CONNECT_TIMEOUT : CONNECT_TIMEOUT;
    this.#cancelTimeout = this.#alarms.after(timeout, () => this.#leave('the member did not welcome the client'));
  }

  #hear(socket, text) {
    if (!this.#up) {
      this.#endDialing(socket);
    }
    if (socket !== this.#socket) {
      return;
    }
    this.#silence.heard(this.#clock.now());
    let message;
    try {
      message = parseExactly(text);
    } catch {
      this.#leave('the member sent something other than JSON');
      return;
    }
    if (message.event) {
      this.#hearEvent(message.event, message.data ?? {});
    } else {
      this.#hearAnswer(message);
    }
    this.#alarms.wake();
  }

  #hearEvent(name, data) {
    if (name === 'hello') {
      this.#frame = data.frame ?? this.#frame;
      if (data.authenticated === false) {
        this.#authenticate(this.#socket);
      }
    } else if (name === 'welcome' && this.#cluster.matches(data)) {
      this.#welcomed(data);
    } else if (name === 'welcome') {
      this.#metOtherCluster({ url: this.#addresses.current, socket: this.#socket, welcome: data });
    } else if (name === 'members' && this.#up) {
      this.#learn(data);
    } else if (name === 'leaving' && Array.isArray(data.begun)) {
      this.#drain(this.#socket, new Set(data.begun));
    } else if (name !== 'ping') {
      this.#user.event(name, data);
    }
  }

  #hearAnswer(answer) {
    const { id, ok, result, error } = answer;
    const call = this.#calls.get(id);
    this.#forget(id);
    this.#window?.flush();
    const now = this.#clock.now();
    this.#failover.heard(id, error?.details?.noQuorum === true);
    this.#deadlines.answered(call?.op, answer, now);
    if (ok) {
      if (call) {
        this.#failover.answered(false, now); // The answer to a ping says nothing about requests.
      }
      if (call?.op === 'lock.acquire' || (UPKEEP.has(call?.op) && call?.op !== 'lock.cancel')) {
        this.#failover.served(now);
      }
      if (call?.op === 'lock.acquire') {
        // The member counts the wait from when it got the request; here it began with the call.
        result.waited += Math.round(call.sentAt - call.at);
      }
      call?.resolve(result);
      return;
    }
    const { code = 'internal', message = 'no reason given', details } = error ?? {};
    const stated = { ...detailsInMessage(code, message), ...details };
    const failure = new CarabinerError(code, message, call?.repeated ? { ...stated, repeated: true } : stated);
    const concernsEntities = this.#marksLostQuorum
      ? 'delivered' in failure.details && !failure.details.noQuorum
      : failure.details.loadFailed;
    // A member that is cut off answers a change of a counter with `internal`, and must not seem healthy for it.
    const isRefusal = code === 'unavailable' || (code === 'internal' && call?.op.startsWith('counter.'));
    const refused = isRefusal && !isTooOld(failure) && !concernsEntities && !call?.drainsOver;
    if (call || failure.details.noQuorum) { // No other failure of a probe or a ping says anything about requests.
      this.#failover.answered(refused, now);
    }
    call?.reject(failure);
    if (refused && this.#addresses.hasOthers && this.#failover.keepsRefusing(now)) {
      this.#leave('the member keeps refusing requests');
    }
  }

  /**
   * Moves on, and keeps the socket of the leaving member for the replies of entities and counters.
   *
   * @param {WebSocket} socket
   * @param {Set<string>} begun the ids of those requests. The member has refused the others
   */
  #drain(socket, begun) {
    this.#awaitReplies(socket, begun, DRAIN_TIMEOUT);
    this.#closed(socket, 1001, 'the member is leaving');
  }

  /**
   * @param {WebSocket} socket
   * @param {Set<string>} begun
   * @param {number} timeout after which the socket is closed, and the outcome of those requests is unknown
   */
  #awaitReplies(socket, begun, timeout) {
    for (const [id, call] of [...this.#calls].filter(([, each]) => AT_MOST_ONCE.has(each.op) && !each.drainsOver)) {
      if (begun.has(String(id))) {
        call.drainsOver = socket;
        this.#draining.add(id, call);
      } else {
        call.sentAt = null;
      }
    }
    const end = () => {
      if (socket !== this.#left) { // That one keeps the places of the waits, until another socket carries them.
        closeSocket(socket, MOVED);
      }
      for (const [id, call] of [...this.#calls].filter(([, each]) => each.drainsOver === socket)) {
        this.#forget(id);
        failUnanswered(call, unavailable('its member has not responded'));
      }
    };
    socket.onclose = end;
    socket.onmessage = ({ data }) => {
      let message;
      try {
        message = parseExactly(data);
      } catch {
        return; // The client may have left the member for this.
      }
      if (this.#calls.get(message?.id)?.drainsOver === socket) {
        this.#hearAnswer(message);
      }
    };
    this.#alarms.after(timeout, end);
  }

  #enter(state, reason) {
    if (this.#state !== state) {
      this.#state = state;
      this.#user.state(state, reason);
    }
  }

  /** Sends the credential, which the application may have to ask its user for. */
  async #authenticate(socket) {
    if (this.#asking) {
      return;
    }
    const { credential } = this.#options;
    if (typeof credential !== 'function') {
      this.#credential = credential ?? null;
    } else if (this.#credential === null) {
      this.#asking = true;
      this.#cancelTimeout(); // A user may think for longer.
      this.#enter('unauthenticated', this.#refused);
      try {
        this.#credential = await credential({ refused: this.#refused }) ?? null;
      } catch (failure) {
        // Perhaps only the network has failed. The client asks again, with pauses that grow.
        this.#asking = false;
        this.#comeBack(`no credential: ${failure?.message ?? failure}`);
        return;
      }
      this.#asking = false;
      if (this.#credential !== this.#refusedCredential) {
        this.#credentialRefusals.forget();
        this.#enter('connecting');
      }
    }
    if (this.#credential === null) {
      const failure = this.#refused ?? new CarabinerError('unauthenticated', 'the members require a credential');
      if (typeof credential === 'function' || this.#lastUrl === null) {
        this.#finish(failure);
      } else {
        this.#refuse(failure);
        this.#leave(failure.message);
      }
    } else if (socket === this.#socket && socket.readyState === 1) {
      this.#sendCredential(socket);
    } else if (this.#socket === null) {
      this.#connect();
    }
  }

  /** Leaves the socket, if there still is one, and connects again later. */
  #comeBack(reason) {
    if (this.#socket) {
      this.#leave(reason);
    } else if (!this.#ended) {
      this.#enter('connecting', unavailable(reason));
      this.#cancelPause = this.#alarms.after(this.#addresses.moveOn(false, false), () => this.#connect());
    }
  }

  #sendCredential(socket) {
    if (!this.#up) {
      this.#limitWelcome();
    }
    const id = this.#nextId++;
    const resolve = answer => {
      this.#refused = null;
      this.#refusedCredential = null;
      this.#isSocketRefused = false;
      this.#credentialRefusals.forget();
      this.#user.identified(answer);
      this.#renewCredential(socket, answer.expires);
    };
    const reject = failure => this.#refuse(failure);
    const now = this.#clock.now();
    this.#calls.set(id, { op: 'auth', args: {}, wait: 0, resolve, reject, at: now, sentAt: now });
    socket.send(JSON.stringify({ id, op: 'auth', args: { token: String(this.#credential).trim() } }));
  }

  /** Sends another credential in time, if this one expires and the application has others [A2]. */
  #renewCredential(socket, expires) {
    this.#cancelAuth();
    if (expires && typeof this.#options.credential === 'function') {
      const told = Date.parse(expires) - Date.now();
      const left = told > 1_000 ? told : 60_000; // The member has just accepted it, so the clock here is ahead.
      this.#cancelAuth = this.#alarms.after(Math.min(left * 0.8, 2 ** 31), async () => {
        let next = null;
        try {
          next = await this.#options.credential({ refused: null });
        } catch {
          // The application is asked again once the present credential has expired.
        }
        if (next && next !== this.#refusedCredential) {
          this.#credential = next; // For the next socket, if this one has ended meanwhile.
          if (socket === this.#socket) {
            this.#sendCredential(socket);
          }
        }
      });
    }
  }

  #refuse(failure) {
    if (failure.code === 'unauthenticated' || failure.code === 'forbidden') {
      this.#refused = failure;
      this.#isSocketRefused = true;
      this.#refusedCredential = this.#credential ?? this.#refusedCredential;
      this.#credential = null;
    }
  }

  /** @param {import('./search.js').FoundMember} member */
  #metOtherCluster(member) {
    const cluster = this.#cluster;
    warnOnce(cluster.foundOther(member, this.#clock.now()));
    const urls = this.#addresses.recall();
    if (!cluster.mayFollow) {
      this.#endSearch(undefined); // A search would only add failing dials, after which browsers delay the next ones.
      return;
    }
    this.#cancelTimeout();
    const { credential = null } = this.#options;
    const context = { clock: this.#clock, alarms: this.#alarms, cluster, open: url => this.#open(url), close: closeSocket };
    this.#search = new ClusterSearch(context, member, found => this.#endSearch(found));
    this.#search.start(urls, typeof credential === 'function' ? this.#credential : credential);
  }

  /** @param {import('./search.js').FoundMember | undefined} member with which to go on */
  #endSearch(member) {
    if (!member) {
      this.#leave('it leads to another cluster');
      return;
    }
    const first = this.#socket;
    this.#listenTo(member.socket);
    this.#silence.heard(this.#clock.now());
    if (member.socket !== first) {
      closeSocket(first);
      this.#addresses.moveTo(member.url);
      this.#hearEvent('hello', member.hello ?? {}); // Authenticates again, to learn the identity and its expiry.
    }
    const loss = this.#cluster.matches(member.welcome) ? null : this.#cluster.follow(member.welcome);
    if (loss) {
      console.error('%s', loss);
      this.#user.followed();
    }
    this.#welcomed(member.welcome);
  }

  /** @param {{members?: string[]}} listing */
  #learn({ members }) {
    const urls = listedUrls(members ?? []);
    this.#cluster.listed(urls);
    this.#addresses.learn(urls);
  }

  #welcomed(welcome) {
    this.#cancelTimeout();
    this.#cluster.foundOwn({ url: this.#addresses.current, welcome });
    this.#up = true;
    this.#marksLostQuorum = welcome.features?.includes('cluster.health') ?? false;
    this.#lastUrl = this.#addresses.current;
    this.#credentialRefusals.forget();
    this.#deadlines.connected(this.#clock.now());
    this.#window = new SendWindow(id => this.#send(id), () => this.#sendPing());
    this.#openedAt = this.#clock.now();
    this.#takesTimeouts = welcome.features?.includes(RENEW_TIMEOUT) ?? false;
    this.#failover = new FailoverPolicy(this.#takesTimeouts ? () => this.#sendPing('cluster.health') : null);
    this.#learn(welcome);
    for (const [id, call] of [...this.#calls]) {
      if (call.op !== 'auth') {
        this.#present(id, call);
      }
    }
    this.#user.up(welcome);
    this.#enter('connected');
    const left = this.#left;
    this.#left = null;
    if (left) {
      this.#alarms.after(OVERLAP, () => this.#closeLeft(left));
    }
  }

  /** @param {WebSocket | null} socket stays open if it owes replies, until {@link #awaitReplies} closes it */
  #closeLeft(socket) {
    if (socket && ![...this.#calls.values()].some(call => call.drainsOver === socket)) {
      closeSocket(socket, MOVED);
    }
  }

  /** Goes on with another member, though this one has not closed the socket. */
  #leave(reason) {
    const socket = this.#socket;
    if (!socket) {
      return;
    }
    if (this.#up) {
      // Closed later: the member gives up the waits of a closed socket, and they would lose their places.
      this.#closeLeft(this.#left);
      this.#left = socket;
      const sent = [...this.#calls].filter(([, call]) => AT_MOST_ONCE.has(call.op) && call.sentAt !== null && !call.drainsOver);
      if (sent.length > 0) {
        this.#awaitReplies(socket, new Set(sent.map(([id]) => String(id))), LEFT_DRAIN_TIMEOUT);
      }
    } else {
      closeSocket(socket);
    }
    this.#closed(socket, 0, reason);
  }

  #closed(socket, code, reason) {
    if (socket !== this.#socket) {
      return;
    }
    this.#slowDials.cancelTaking();
    this.#search?.cancel();
    const wasUp = this.#up;
    const why = unavailable(`the connection to ${this.#addresses.current} has ended: ${reason || `code ${code}`}`);
    this.#socket = null;
    this.#up = false;
    this.#window = null;
    this.#cancelTimeout();
    this.#cancelAuth();
    this.#deadlines.disconnected(this.#clock.now());
    if (wasUp && this.#clock.now() - this.#openedAt > 1_000) {
      this.#addresses.settle();
    }
    if (code === 4401 && wasUp) {
      this.#refuse(new CarabinerError('unauthenticated', why.message)); // It has expired or was revoked [A3].
    }
    if (code === 1009) {
      this.#refuseLongest();
    }
    for (const [id, call] of [...this.#calls]) {
      if (call.op === 'auth' || call.isGivenUp || (call.sentAt !== null && !isRepeatable(call) && !call.drainsOver)) {
        this.#forget(id);
        failUnanswered(call, unavailable(`${call.op} may or may not have been executed: ${why.message}`));
      }
    }
    if (this.#asking) {
      return; // #authenticate connects, once there is a credential.
    }
    this.#countFailedTry(why);
    if (!this.#ended) {
      const isUnreachable = !wasUp && this.#credentialRefusals.tries === 0; // It may be the one that accepts.
      this.#cancelPause = this.#alarms.after(this.#addresses.moveOn(code === 1001, isUnreachable), () => this.#connect());
    }
  }

  /** @param {CarabinerError} why the socket has ended */
  #countFailedTry(why) {
    const refusals = this.#credentialRefusals;
    const round = this.#addresses.count;
    const isFixed = typeof this.#options.credential !== 'function'; // A function may yet find another one.
    const isOver = refusals.givesUpAfter(this.#isSocketRefused, round, this.#clock.now());
    const isAwaited = this.#lastUrl === null && this.#calls.size > 0; // The credential is probably a mistake.
    if (isFixed && (isOver || (isAwaited && refusals.tries >= round))) {
      this.#finish(this.#refused);
    } else if (refusals.tries === 0) {
      this.#enter('connecting', why);
    } else {
      this.#enter('unauthenticated', this.#refused);
    }
  }

  /** One request was too long for the member, probably the longest. It would end the next socket too. */
  #refuseLongest() {
    const longest = [...this.#calls].sort((one, other) =>
      JSON.stringify(other[1].args).length - JSON.stringify(one[1].args).length)[0];
    if (longest) {
      this.#forget(longest[0]);
      longest[1].reject(new CarabinerError('too_large', 'the request is longer than the member accepts'));
    }
  }

  /** Looks after the socket and the unanswered requests. */
  #watch() {
    if (this.#ended) {
      return;
    }
    this.#alarms.after(TICK_INTERVAL, () => this.#watch());
    const now = this.#clock.now();
    if (this.#pauses.tick(now)) {
      this.#deadlines.resumed(now);
    }
    const asOf = this.#pauses.asOf(now);
    if (this.#up) {
      this.#watchSocket(now, asOf);
    }
    this.#user.tick(asOf);
    this.#calls.forEach((call, id) => {
      if (asOf >= this.#deadlines.ofCall(call)) {
        this.#giveUp(id, call);
      }
    });
  }

  /** An acquire on this socket is kept, but never sent again: it may yet be granted, and shows how late the member is. */
  #giveUp(id, call) {
    failUnanswered(call, this.noResponse());
    if (call.op === 'lock.acquire' && !call.isGivenUp && this.#up && !this.#window.holdsBack(id)) {
      Object.assign(call, { isGivenUp: true, resolve: granted => call.onLateGrant?.(granted) });
    } else {
      this.#forget(id);
    }
  }

  #watchSocket(now, asOf) {
    const load = this.#loadAt(now);
    if (this.#silence.isGone(asOf) || this.#failover.isOverdue(load, asOf)
      || (this.#addresses.hasOthers && this.#failover.risksLease(load, this.#silence.seemsPaused(asOf), asOf))) {
      this.#leave('the member is not responding');
      return;
    }
    this.#failover.probeIfInDoubt(load, now);
    if (this.#silence.takePing(now)) {
      this.#sendPing();
    }
  }

  /** @returns {import('./failover.js').Load} without the waits that go on, of which there may be thousands */
  #loadAt(now) {
    const load = { sent: [], pending: 0 };
    this.#calls.forEach((call, id) => {
      load.pending += call.args?.leases?.length ?? 1;
      if (now > call.at + call.wait && !this.#window.holdsBack(id) && call.sentAt !== null && !call.drainsOver
        && (isRepeatable(call) || UPKEEP.has(call.op) || AT_MOST_ONCE.has(call.op))) {
        load.sent.push(call);
      }
    });
    return load;
  }

  #sendPing(op = 'ping') {
    const id = this.#nextId++;
    this.#socket.send(JSON.stringify({ id, op }));
    return id;
  }

  /** Tries to connect now, because the machine has woken or its network is back. */
  hurry() {
    this.#addresses.settle();
    this.#alarms.wake();
    if (this.#socket === null && !this.#asking) {
      this.#cancelPause();
      this.#connect();
    }
  }

  /**
   * Sends the releases and cancels that wait for room in the window, because the socket is about to end. By the
   * ordering rule, the earlier requests for their leases go first. Unsent acquires fail instead.
   */
  flushEndings() {
    for (const [id, call] of [...this.#calls].filter(([each]) => this.#window?.holdsBack(each))) {
      if (call.op === 'lock.acquire') {
        this.#forget(id);
        failUnanswered(call, unavailable('the connection is ending'));
      } else if ('leaseId' in call.args) {
        this.#window.sendNow(id);
      }
    }
  }

  /** @returns {import('./page.js').Stranded | null} the releases and cancels that have no open socket */
  get strandedEndings() {
    if (this.#lastUrl === null || (this.#up && this.#socket.readyState === 1)) {
      return null;
    }
    const calls = ['lock.release', 'lock.cancel'].flatMap(op => [...this.#calls.values()].filter(call => call.op === op));
    return { url: this.#lastUrl, credential: this.#credential, calls };
  }

  /** @param {number} code the close code of the socket */
  close(code) {
    this.#finish(unavailable('this client is closed'), code);
  }

  /** @param code 1000 lets the member release leases with `onClose: release`. Otherwise their holders still count on them */
  #finish(failure, code = MOVED) {
    if (this.#ended) {
      return;
    }
    this.#ended = failure;
    this.#search?.cancel();
    this.#slowDials.closeAll();
    this.#up = false;
    this.#window = null;
    this.#cancelTimeout();
    this.#cancelAuth();
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    calls.forEach(call => failUnanswered(call, failure));
    for (const socket of [this.#socket, this.#left]) {
      if (socket) {
        closeSocket(socket, code);
      }
    }
    this.#socket = null;
    this.#left = null;
    this.#enter('closed', failure);
  }
}

function isRepeatable({ op, args }) {
  return REPEATABLE.has(op) || (op === 'lock.break' && ('leaseId' in args || 'tokens' in args));
}

/**
 * @param {CarabinerError} failure
 * @returns {boolean} whether the member, or another one of its cluster, is of a release without minimum holds
 */
export function isTooOld({ details }) {
  return details.format !== undefined || (details.field === 'after' && details.unknown === true);
}

/**
 * @param {string} code
 * @param {string} message
 * @returns {object} the details that this client needs, and that members up to 0.2.0 state only in the message
 */
function detailsInMessage(code, message) {
  const unknown = code === 'bad_request' && /^(\w+): unknown field/.exec(message);
  const inUse = code === 'conflict' && /mode permit and limit (\d+)$/.exec(message);
  return { ...(unknown && { field: unknown[1], unknown: true }), ...(inUse && { limit: Number(inUse[1]) }) };
}
