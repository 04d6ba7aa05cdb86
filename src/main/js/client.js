/**
 * Locks of a Carabiner cluster, for browsers, workers and Node. No dependencies.
 *
 *     import { connect } from './client.js';
 *
 *     const carabiner = connect('http://127.0.0.1:8080');
 *     await carabiner.locks.request('orders/42', async lease => {
 *       await ship(order, { fencingToken: lease.token, signal: lease.signal });
 *     });
 *
 * The client keeps one WebSocket to one of the members. If that ends, it continues over another one: it repeats
 * unanswered requests, waits included, and renews its leases. It follows the rules on the page "WebSocket" of the
 * documentation. Marks such as [H1] name the rule that a line is there for.
 */

import { AcquireRequest } from './acquire.js';
import { Addresses } from './addresses.js';
import { Alarms, Clock, defaultHolder, DISPOSE, pick, tell, unavailable } from './base.js';
import { refuseBigInts } from './json.js';
import { Link } from './link.js';
import { Locks, optionsOf } from './locks.js';
import { leavePage } from './page.js';
import { RenewalSchedule } from './renewals.js';
import { RetryQueue } from './retries.js';
import { MOVED } from './socket.js';
import { Election, ELECTIONS, Watches } from './watch.js';

export { CarabinerError } from './base.js';
export { Lease } from './lease.js';

/** How long closing waits for work under locks, and how long after it has aborted the signals of that work. */
const WORK_TIMEOUT = 10_000;
const ABORT_TIMEOUT = 1_000;
/** How long closing waits for the members to confirm the end of all leases. */
const CLOSE_TIMEOUT = 3_000;

/** A client of a Carabiner cluster. `connect` returns it. */
export class Client {
  #link;
  #alarms;
  #context;
  #watches;
  #listeners = new Set();
  #closing = null;

  constructor(urls, options) {
    // May throw, so before any timer is set.
    const addresses = new Addresses(urls, options.discover ?? true, Boolean(options.credential));
    const clock = new Clock();
    this.#alarms = new Alarms(clock);
    this.#context = {
      clock,
      alarms: this.#alarms,
      leases: new Set(),
      /** @type {Map<Lease, Promise<void>>} The leases under which a callback runs, each with the end of that work. */
      works: new Map(),
      watchesForSleep: false,
      acquisitions: new Set(),
      acquiresFrom: -Infinity,
      lastSerial: 0,
      retries: new RetryQueue(this.#alarms),
      endings: new Set(),
      groups: new Set(),
      features: [],
      hasAbandonedWork: false,
      longestWait: 3_600_000,
      longestHold: Infinity,
      defaults: {
        holder: options.holder === undefined ? defaultHolder() : options.holder,
        ...optionsOf({ onClose: options.onClose }),
      },
      closing: false,
      closed: false,
    };
    this.#watches = new Watches(this.#context);
    this.#context.watches = this.#watches;
    /** `connecting`, `unauthenticated`, `connected` or `closed`. */
    this.state = 'connecting';
    /** What the member has told at the beginning: its name, the cluster, the bounds of times. */
    this.welcome = null;
    /** What the member has said about the credential: its subject, its scopes, and when it expires. */
    this.identity = null;
    this.locks = new Locks(this.#context);
    this.ring = {
      get: () => this.call('ring.get'),
      owner: (key, replicas = 1) => this.call('ring.owner', { key, replicas }),
    };
    this.#link = new Link(addresses, options, { clock, alarms: this.#alarms }, {
      identified: ({ subject, scopes, expires }) => (this.identity = { subject, scopes, expires }),
      up: welcome => this.#up(welcome),
      followed: () => [...this.#context.leases].forEach(lease => lease.lose('gone')),
      tick: now => this.#context.acquisitions.forEach(acquisition => acquisition.giveUpIfLate(now)),
      event: (name, data) => this.#heard(name, data),
      state: (state, error) => this.#enter(state, error),
    });
    this.#context.link = this.#link;
    this.#context.renewals = new RenewalSchedule(this.#link, clock, this.#alarms);
    this.#listenToPage('addEventListener');
  }

  /** The WebSocket URL of the member to which the client is connected, or null. */
  get url() {
    return this.#link.url;
  }

  /** Calls any operation of a member, such as `lock.get` or `members.list`. */
  async call(op, args = {}, options = {}) {
    const { bigint } = pick(options, ['bigint']);
    const result = await (op === 'lock.acquire' && (args.leaseId ?? null) === null
      ? new AcquireRequest(this.#context, args.lock, args.ttl).sendOnce(args)
      : this.#link.call(op, args));
    if (!bigint) {
      refuseBigInts(op, result);
    }
    return result;
  }

  /**
   * Sends a message to an entity, never twice, and resolves with its reply.
   *
   * @param {string} entity
   * @param {string} key
   * @param {unknown} message
   * @param {{wait?: number, bigint?: boolean}} [options]
   * @returns {Promise<any>}
   */
  async request(entity, key, message, options = {}) {
    const { wait, bigint } = pick(options, ['wait', 'bigint']);
    const { reply } = await this.call('entity.request', { entity, key, message, wait }, { bigint });
    return reply;
  }

  election(name) {
    return new Election(this.locks, this.#link, this.#watches, name);
  }

  /**
   * Watches topics: `members`, `ring`, `lock:NAME`, `locks:PREFIX`. The listener gets `watching` with the
   * present state, now, after each change of sockets and after it has missed events, then the events, and `ended`
   * with an error if a member refuses the topics. Returns a function that ends this.
   */
  watch(topics, listener) {
    return this.#watches.add(topics, listener);
  }

  /** Tells the listener of each change of `state`, with the reason. Returns a function that ends this. */
  onState(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Gives up all waits, lets work under locks end, releases the leases, and closes the socket. A lease whose work
   * still runs is left to expire. Takes 14 s at most, 3 s without such work, and never fails.
   */
  close() {
    this.#closing ??= this.#close();
    return this.#context.handlerCall ? Promise.resolve() : this.#closing; // The close waits for that handler.
  }

  /** @returns {Promise<void>} */
  [DISPOSE]() {
    return this.close();
  }

  async #close() {
    const { acquisitions, leases, works, endings } = this.#context;
    this.#context.closing = true;
    this.#context.groups.forEach(group => group.close());
    const waits = [...acquisitions].map(acquisition => {
      acquisition.giveUp(unavailable('this client is closed'));
      return acquisition.outcome.catch(() => {});
    });
    if (works.size > 0) {
      await this.#awaitWork();
    }
    for (const lease of [...leases]) {
      lease.lose('closed'); // Work under it may still go on.
      if (works.has(lease)) {
        waits.push(lease.leaveToExpire().catch(() => {}));
      } else {
        lease.release().catch(() => {});
      }
    }
    if (this.welcome) { // Otherwise no member knows of this client.
      // Cancels and releases are repeated until they are answered [L5].
      await this.#alarms.limit(CLOSE_TIMEOUT, Promise.allSettled([...waits, ...endings]));
    }
    this.#listenToPage('removeEventListener');
    this.#link.flushEndings();
    // After any other code, the member would release leases with `onClose: release` under the work that still runs.
    this.#link.close(works.size > 0 || this.#context.hasAbandonedWork ? MOVED : 1000);
    this.#alarms.finish();
  }

  /**
   * Waits for the callbacks that run under locks. All leases are renewed meanwhile, because a callback may rely on
   * any of them.
   *
   * @returns {Promise<void>}
   */
  async #awaitWork() {
    const { leases, works } = this.#context;
    const ended = Promise.all(works.values());
    // A leader works until it is told to stop, so waiting for it first would only delay its successor.
    [...works.keys()].filter(lease => lease.lock.startsWith(ELECTIONS)).forEach(lease => lease.dismiss());
    await this.#alarms.limit(WORK_TIMEOUT, ended);
    leases.forEach(lease => lease.dismiss());
    await this.#alarms.limit(ABORT_TIMEOUT, ended);
  }

  #up(welcome) {
    this.welcome = welcome;
    this.#context.features = welcome.features ?? [];
    this.#context.longestWait = welcome.wait?.max ?? this.#context.longestWait;
    this.#context.longestHold = welcome.ttl?.max ?? Infinity;
    this.#context.renewals.reconnected(welcome);
    this.#watches.startAgain();
  }

  #heard(event, data) {
    if (event === 'lock.lost') {
      [...this.#context.leases]
        .filter(lease => lease.leaseId === data.leaseId && lease.token === data.token)
        .forEach(lease => lease.lose(data.reason));
      this.#context.acquisitions.forEach(acquisition => acquisition.heardLost(data.leaseId));
    } else {
      this.#watches.heard(event, data);
    }
  }

  #enter(state, error = null) {
    this.state = state;
    this.#context.closed = state === 'closed';
    this.#listeners.forEach(listener => tell(listener, { state, error }));
  }

  /** A page that was frozen, or whose machine slept, looks at once at what has become of its leases. */
  #listenToPage(method) {
    globalThis.document?.[method]('visibilitychange', this.#woken);
    globalThis.document?.[method]('resume', this.#woken);
    globalThis[method]?.('online', this.#woken);
    globalThis[method]?.('pagehide', this.#pageLeft);
  }

  #woken = () => this.#link.hurry();

  #pageLeft = () => leavePage(this.#context);
}

/**
 * Connects to a cluster. Returns at once; requests wait for the first connection.
 *
 * @param urls the URL of a member or of several; in a page, the page's own member if left out
 * @param options `credential` (text, or a function that returns it), `holder` (shown to people), `onClose` (the
 *     default of its leases), `discover` (whether to use further members that a member names), `WebSocket` (for
 *     runtimes without one)
 */
export function connect(urls = '.', options = {}) {
  if (!(options.WebSocket ?? globalThis.WebSocket)) {
    throw new TypeError('WebSocket: this runtime has none (expected: the option WebSocket, or Node 26)');
  }
  pick(options, ['credential', 'holder', 'onClose', 'discover', 'WebSocket']);
  return new Client(Array.isArray(urls) ? urls : [urls], options);
}
