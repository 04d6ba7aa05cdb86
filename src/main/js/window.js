/** The order in which requests go over a socket. */

/** A member with a rate of 1,000 reads this many requests in 200 ms. */
export const UNREAD_LIMIT = 200;
/** A member stops reading at 1,000 unanswered releases and cancels, and would then see no renewal. */
const ENDING_LIMIT = 400;

/** @typedef {{lock?: unknown, leaseId?: unknown, token?: unknown, leases?: unknown}} Arguments */

/** @param {Arguments | null} args the arguments of a request, or one lease of a bulk renewal */
const leaseKeyOf = args => (args?.leaseId === undefined ? '' : JSON.stringify([args.lock, args.leaseId]));

/** Unsent requests in their order, with an index by lease. */
class RequestQueue {
  /** @type {Map<number, string>} Each request with its lease. */
  leases = new Map();
  /** @type {Map<string, Set<number>>} */
  byLease = new Map();

  /**
   * @param {number} id
   * @param {string} lease empty if the request names none
   */
  add(id, lease) {
    this.leases.set(id, lease);
    if (lease !== '') {
      this.byLease.set(lease, (this.byLease.get(lease) ?? new Set()).add(id));
    }
  }

  /** @param {number} id */
  delete(id) {
    const lease = this.leases.get(id) ?? '';
    if (this.leases.delete(id) && this.byLease.get(lease)?.delete(id) && !this.byLease.get(lease)?.size) {
      this.byLease.delete(lease);
    }
  }
}

/**
 * Keeps the client only a little ahead of what its member has read. Nothing overtakes inside a socket, so a burst
 * waits here. It follows the ordering rule (see the page Architecture). A renewal, or a request with a token, takes
 * the earlier requests for its lease along. Any other waits behind them.
 *
 * A request has been read when it is answered. A wait may not be answered for an hour, so a client whose window is
 * full sends a `ping`: its answer confirms all requests before it.
 */
export class SendWindow {
  #send;
  #ping;
  #backlog = new RequestQueue();
  #urgent = new RequestQueue();
  /** @type {Set<number>} */
  #unread = new Set();
  /** @type {Set<number>} The releases and cancels in the urgent queue. */
  #unsentEndings = new Set();
  /** @type {Set<number>} */
  #sentEndings = new Set();
  /** @type {{id: number, confirms: number[]} | null} */
  #openPing = null;

  /**
   * @param {(id: number) => void} send sends a request
   * @param {() => number} ping sends a ping, and returns its id
   */
  constructor(send, ping) {
    this.#send = send;
    this.#ping = ping;
  }

  /**
   * Sends a request after those before it.
   *
   * @param {number} id
   * @param {Arguments} args
   */
  add(id, args) {
    this.#backlog.add(id, leaseKeyOf(args));
    this.flush();
  }

  /**
   * Sends a renewal, release, cancel or downgrade ahead of the other requests.
   *
   * @param {number} id
   * @param {Arguments} args
   * @param {string} op
   */
  addUrgent(id, args, op) {
    const lease = leaseKeyOf(args);
    if (this.#backlog.byLease.has(lease) && op !== 'lock.renew' && (args.token ?? null) === null) {
      this.add(id, args);
    } else if (op === 'lock.release' || op === 'lock.cancel') {
      for (const earlier of this.#backlog.byLease.get(lease) ?? []) {
        this.#backlog.delete(earlier);
        this.#urgent.add(earlier, lease);
      }
      this.#urgent.add(id, lease);
      this.#unsentEndings.add(id);
      this.flush();
    } else {
      for (const key of Array.isArray(args.leases) ? args.leases.map(leaseKeyOf) : [lease]) {
        [this.#urgent, this.#backlog].forEach(queue => queue.byLease.get(key)?.forEach(each => this.sendNow(each)));
      }
      this.#send(id);
    }
  }

  /** @param {number} id */
  holdsBack(id) {
    return this.#backlog.leases.has(id) || this.#urgent.leases.has(id);
  }

  /** @param {number} id of a request or ping that was answered or given up */
  remove(id) {
    this.#backlog.delete(id);
    this.#urgent.delete(id);
    this.#unread.delete(id);
    this.#unsentEndings.delete(id);
    this.#sentEndings.delete(id);
    if (this.#openPing && this.#openPing.id === id) {
      this.#openPing.confirms.forEach(read => this.#unread.delete(read));
      this.#openPing = null;
    }
  }

  /** Sends as much as there is room for. */
  flush() {
    for (const id of this.#urgent.leases.keys()) {
      if (this.#sentEndings.size >= ENDING_LIMIT) {
        return;
      }
      this.sendNow(id);
    }
    for (const id of this.#backlog.leases.keys()) {
      if (this.#unread.size >= UNREAD_LIMIT) {
        this.#openPing ??= { confirms: [...this.#unread], id: this.#ping() };
        return;
      }
      this.sendNow(id);
    }
  }

  /** @param {number} id of a request that is held back, and goes whether there is room or not */
  sendNow(id) {
    const sent = this.#unsentEndings.has(id) ? this.#sentEndings : this.#unread;
    this.remove(id);
    sent.add(id);
    this.#send(id);
  }
}
