/** The requests that have no answer yet. They outlast sockets. */

import { CarabinerError, unavailable } from './base.js';
import { failUnanswered } from './deadlines.js';
import { AT_MOST_ONCE, DrainingCalls } from './draining.js';
import { copyArguments, stringifyExactly } from './json.js';
import { SendWindow } from './window.js';

/** How many requests may be in flight, waits included. */
const UNANSWERED_LIMIT = 20_000;
/** The operations that take a `wait`, each with its default. */
const DEFAULT_WAITS = new Map([['lock.acquire', 0], ['entity.request', 30_000]]);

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

/**
 * @typedef {object} Caller
 * @property {(result: any) => void} resolve
 * @property {(failure: CarabinerError) => void} reject
 * @property {(granted: any) => void} [onLateGrant] gets the result of an acquire that was given up
 */

/**
 * @typedef {object} Request
 * @property {string} op
 * @property {Record<string, any>} args
 * @property {number} at when it was called
 * @property {number} wait as of that time
 * @property {number} after the minimum hold of a release, as of that time
 * @property {number | null} sentAt when it was last sent; null if no member has it
 * @property {number} [timeout] how long a renewal has asked its member to wait for the owner
 * @property {boolean} [repeated] whether it was sent more than once
 * @property {boolean} [isGivenUp] whether its caller has had a failure already
 * @property {WebSocket} [drainsOver] the earlier socket over which its answer comes
 */

/** @typedef {Request & Caller} Call */

/** @param {Call} call */
function isRepeatable({ op, args }) {
  return REPEATABLE.has(op) || (op === 'lock.break' && ('leaseId' in args || 'tokens' in args));
}

/** Sends each call over the present socket, and again over the next one if that is safe [L2]. */
export class Calls {
  /** The longest request that the member reads, in bytes. */
  frame = 65_536;
  #clock;
  #nextId = 1;
  /** @type {Map<number, Call>} */
  #calls = new Map();
  #draining = new DrainingCalls();
  /** @type {WebSocket | null} The present socket, once its member has welcomed the client. */
  #socket = null;
  /** @type {SendWindow | null} That of this socket. */
  #window = null;

  /** @param {import('./base.js').Clock} clock */
  constructor(clock) {
    this.#clock = clock;
  }

  get isEmpty() {
    return this.#calls.size === 0;
  }

  /** @returns {Call[]} the releases, and then the cancels */
  get endings() {
    return ['lock.release', 'lock.cancel'].flatMap(op => [...this.#calls.values()].filter(call => call.op === op));
  }

  /**
   * Throws if there is no room, or if the arguments cannot be sent.
   *
   * @param {string} op
   * @param {Record<string, any>} args
   * @param {Caller} caller
   */
  add(op, args, caller) {
    const limit = UPKEEP.has(op) ? 2 * UNANSWERED_LIMIT : UNANSWERED_LIMIT;
    if (this.#calls.size >= limit) {
      throw new CarabinerError('too_many', `${op}: ${this.#calls.size} requests in flight (expected: under ${limit})`);
    }
    const wait = DEFAULT_WAITS.has(op) ? Math.max(0, Number(args.wait ?? DEFAULT_WAITS.get(op)) || 0) : 0;
    const after = op === 'lock.release' ? Number(args.after ?? 0) : 0;
    const call = { op, args: copyArguments(op, args), wait, after, at: this.#clock.now(), sentAt: null, ...caller };
    const id = this.#nextId++;
    this.#calls.set(id, call);
    this.#present(id);
  }

  /**
   * Sends a credential at once, also before the welcome. The call keeps no copy of it.
   *
   * @param {WebSocket} socket
   * @param {string} token
   * @param {Caller} caller
   */
  sendAuth(socket, token, caller) {
    const id = this.#nextId++;
    const now = this.#clock.now();
    this.#calls.set(id, { op: 'auth', args: {}, wait: 0, after: 0, at: now, sentAt: now, ...caller });
    socket.send(JSON.stringify({ id, op: 'auth', args: { token } }));
  }

  /** @returns {number} the id of a request for whose answer no caller waits */
  sendPing(op = 'ping') {
    const id = this.#nextId++;
    this.#socket?.send(JSON.stringify({ id, op }));
    return id;
  }

  /**
   * @param {number} id of an answer
   * @returns {Call | undefined} its call, which the caller of this method ends
   */
  take(id) {
    const call = this.#calls.get(id);
    this.#forget(id);
    this.#window?.flush();
    return call;
  }

  /** @param {WebSocket} socket */
  connected(socket) {
    this.#socket = socket;
    this.#window = new SendWindow(id => this.#send(id), () => this.sendPing());
    this.#matching(call => call.op !== 'auth').forEach(([id]) => this.#present(id));
  }

  /**
   * Fails the calls that must not be sent again.
   *
   * @param {number} code the close code
   * @param {CarabinerError} why
   */
  disconnected(code, why) {
    this.#socket = null;
    this.#window = null;
    if (code === 1009) {
      this.#refuseLongest();
    }
    for (const [id, call] of [...this.#calls]) {
      if (call.op === 'auth' || call.isGivenUp || (call.sentAt !== null && !isRepeatable(call) && !call.drainsOver)) {
        this.#fail(id, call, unavailable(`${call.op} may or may not have been executed: ${why.message}`));
      }
    }
  }

  /** @param {CarabinerError} failure of all calls */
  close(failure) {
    this.#socket = null;
    this.#window = null;
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    calls.forEach(call => failUnanswered(call, failure));
  }

  /**
   * Lets the at-most-once calls that a member has begun await their answers over its socket, which the client leaves.
   *
   * @param {WebSocket} socket
   * @param {Set<string>} [begun] their ids, if the member has refused the others. Otherwise, all that were sent
   */
  drainOver(socket, begun) {
    for (const [id, call] of this.#matching(each => AT_MOST_ONCE.has(each.op) && !each.drainsOver)) {
      if (begun ? begun.has(String(id)) : call.sentAt !== null) {
        call.drainsOver = socket;
        this.#draining.add(id, call);
      } else {
        call.sentAt = null;
      }
    }
  }

  /**
   * @param {WebSocket} socket
   * @param {number} id
   */
  awaitsOver(socket, id) {
    return this.#calls.get(id)?.drainsOver === socket;
  }

  /** @param {WebSocket} socket */
  awaitsAnyOver(socket) {
    return [...this.#calls.values()].some(call => call.drainsOver === socket);
  }

  /** @param {WebSocket} socket brings no more answers */
  endDrain(socket) {
    for (const [id, call] of this.#matching(each => each.drainsOver === socket)) {
      this.#fail(id, call, unavailable('its member has not responded'));
    }
  }

  /**
   * An acquire on this socket is kept, but never sent again: it may yet be granted, and shows how late the member is.
   *
   * @param {(call: Call) => boolean} isLate
   * @param {() => CarabinerError} failure
   */
  giveUp(isLate, failure) {
    this.#calls.forEach((call, id) => {
      if (!isLate(call)) {
        return;
      }
      if (call.op === 'lock.acquire' && !call.isGivenUp && this.#window && !this.#window.holdsBack(id)) {
        call.reject(failure());
        call.isGivenUp = true;
        call.resolve = granted => call.onLateGrant?.(granted);
      } else {
        this.#fail(id, call, failure());
      }
    });
  }

  /**
   * @param {number} now
   * @returns {import('./failover.js').Load} without the waits that go on, of which there may be thousands
   */
  loadAt(now) {
    /** @type {import('./failover.js').Load} */
    const load = { sent: [], pending: 0 };
    this.#calls.forEach((call, id) => {
      load.pending += call.args.leases?.length ?? 1;
      if (now > call.at + call.wait && !this.#window?.holdsBack(id) && call.sentAt !== null && !call.drainsOver
        && (isRepeatable(call) || UPKEEP.has(call.op) || AT_MOST_ONCE.has(call.op))) {
        load.sent.push(/** @type {import('./failover.js').Unanswered} */ (call));
      }
    });
    return load;
  }

  /**
   * Sends the releases and cancels that wait for room in the window, because the socket is about to end. By the
   * ordering rule, the earlier requests for their leases go first. Unsent acquires fail instead.
   */
  flushEndings() {
    for (const [id, call] of [...this.#calls].filter(([each]) => this.#window?.holdsBack(each))) {
      if (call.op === 'lock.acquire') {
        this.#fail(id, call, unavailable('the connection is ending'));
      } else if ('leaseId' in call.args) {
        this.#window?.sendNow(id);
      }
    }
  }

  /**
   * @param {(call: Call) => boolean} matches
   * @returns {[number, Call][]} a copy, so that calls can end meanwhile
   */
  #matching(matches) {
    return [...this.#calls].filter(([, call]) => matches(call));
  }

  /** @param {number} id */
  #present(id) {
    const call = this.#calls.get(id);
    if (call && UPKEEP.has(call.op)) {
      this.#window?.addUrgent(id, call.args, call.op);
    } else if (call && !this.#draining.holdsBack(id, call)) {
      this.#window?.add(id, call.args);
    }
  }

  /** @param {number} id */
  #send(id) {
    const call = /** @type {Call} */ (this.#calls.get(id));
    const now = this.#clock.now();
    if (call.op === 'entity.request' && call.wait > 0 && now - call.at >= call.wait) {
      this.#fail(id, call, unavailable('no member took the message in time'));
      return;
    }
    if (call.wait > 0) {
      // The rest of the wait; at least 1, so that the answer is still `timeout` and not `held` [L3].
      call.args.wait = Math.max(1, Math.round(call.wait - (now - call.at)));
    }
    if (call.after > 0) {
      call.args.after = Math.max(1, Math.ceil(call.after - (now - call.at))); // A repeat does not prolong the hold.
    }
    if (call.op === 'lock.renew' || call.op === 'lock.renewAll') {
      call.timeout = call.args.timeout ?? undefined;
    }
    const text = stringifyExactly({ id, op: call.op, args: call.args });
    if (text.length > this.frame / 3 && new TextEncoder().encode(text).length > this.frame) {
      this.#forget(id);
      call.reject(new CarabinerError('too_large', `a request is longer than ${this.frame} bytes`));
      return;
    }
    call.repeated = call.sentAt !== null;
    call.sentAt = now;
    this.#socket?.send(text);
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

  /**
   * @param {number} id
   * @param {Call} call
   * @param {CarabinerError} failure
   */
  #fail(id, call, failure) {
    this.#forget(id);
    failUnanswered(call, failure);
  }

  /** @param {number} id */
  #forget(id) {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    this.#window?.remove(id);
    if (call) {
      this.#draining.remove(id, call).forEach(freed => this.#present(freed));
    }
  }
}
