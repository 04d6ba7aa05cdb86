/** The order in which requests go over a socket. */

/** A member with a rate of 1,000 reads this many requests in 200 ms. */
const UNREAD_LIMIT = 200;
/** A member stops reading at 1,000 unanswered releases and cancels, and would then see no renewal. */
const ENDING_LIMIT = 400;

/** @typedef {{lock?: unknown, leaseId?: unknown, token?: unknown, leases?: unknown}} Arguments */

/** @param {Arguments | null} args the arguments of a request, or one lease of a bulk renewal */
const leaseKeyOf = args => (args?.leaseId === undefined ? '' : JSON.stringify([args.lock, args.leaseId]));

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
  /** @type {Set<number>} The unsent requests without priority. */
  #backlog = new Set();
  /** @type {Map<number, string>} All unsent requests, each with its lease. */
  #unsent = new Map();
  /** @type {Map<string, Set<number>>} The unsent requests of each lease, in order. */
  #unsentByLease = new Map();
  /** @type {Set<number>} */
  #unread = new Set();
  /** @type {Set<number>} */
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
    this.#enqueue(this.#backlog, id, args);
  }

  /**
   * Sends a renewal, release, cancel or downgrade ahead of the other requests.
   *
   * @param {number} id
   * @param {Arguments} args
   * @param {string} op
   */
  addUrgent(id, args, op) {
    const ends = op === 'lock.release' || op === 'lock.cancel';
    const leases = op === 'lock.renewAll' && Array.isArray(args.leases) ? args.leases : [args];
    const earlier = this.#unsent.size === 0 ? []
      : leases.flatMap(lease => [...this.#unsentByLease.get(leaseKeyOf(lease)) ?? []]);
    const behindBacklog = earlier.some(other => this.#backlog.has(other));
    if (behindBacklog && !op.startsWith('lock.renew') && (args.token ?? null) === null) {
      this.#enqueue(this.#backlog, id, args);
      return;
    }
    if (behindBacklog || !ends) {
      earlier.forEach(other => this.#sendNow(other));
    }
    if (ends) {
      this.#enqueue(this.#unsentEndings, id, args);
    } else {
      this.#send(id);
    }
  }

  /** @param {number} id */
  holdsBack(id) {
    return this.#unsent.has(id);
  }

  /** @param {number} id of a request or ping that was answered or given up */
  remove(id) {
    const lease = this.#unsent.get(id) ?? '';
    if (this.#unsentByLease.get(lease)?.delete(id) && this.#unsentByLease.get(lease)?.size === 0) {
      this.#unsentByLease.delete(lease);
    }
    this.#unsent.delete(id);
    this.#backlog.delete(id);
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
    for (const id of this.#unsentEndings) {
      if (this.#sentEndings.size >= ENDING_LIMIT) {
        return;
      }
      this.#sendNow(id);
    }
    for (const id of this.#backlog) {
      if (this.#unread.size >= UNREAD_LIMIT) {
        this.#openPing ??= { confirms: [...this.#unread], id: this.#ping() };
        return;
      }
      this.#sendNow(id);
    }
  }

  /**
   * @param {Set<number>} queue
   * @param {number} id
   * @param {Arguments} args
   */
  #enqueue(queue, id, args) {
    const lease = leaseKeyOf(args);
    queue.add(id);
    this.#unsent.set(id, lease);
    if (lease !== '') {
      this.#unsentByLease.set(lease, (this.#unsentByLease.get(lease) ?? new Set()).add(id));
    }
    this.flush();
  }

  /** @param {number} id */
  #sendNow(id) {
    if (this.#unsent.has(id)) {
      const sent = this.#backlog.has(id) ? this.#unread : this.#sentEndings;
      this.remove(id);
      sent.add(id);
      this.#send(id);
    }
  }
}
