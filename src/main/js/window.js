/** The order in which requests go over a socket. */

/** A member with a rate of 1,000 reads this many requests in 200 ms. */
const UNREAD_LIMIT = 200;
/** A member stops reading at 1,000 unanswered releases and cancels, and would then see no renewal. */
const ENDING_LIMIT = 400;

/**
 * Keeps the client only a little ahead of what its member has read. Nothing overtakes inside a socket, so a burst
 * waits here, where renewals and releases can pass it.
 *
 * A request has been read when it is answered. A wait may not be answered for an hour, so a client whose window is
 * full sends a `ping`: its answer confirms all requests before it.
 */
export class SendWindow {
  #send;
  #ping;
  /** @type {Map<number, string | undefined>} The requests that were not sent yet, each with its lease id. */
  #backlog = new Map();
  /** @type {Map<string | undefined, number>} How many of them each lease id has. */
  #backlogByLease = new Map();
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
   * Sends a request in its turn.
   *
   * @param {number} id
   * @param {string} [leaseId]
   */
  add(id, leaseId) {
    this.#backlog.set(id, leaseId);
    this.#count(leaseId, 1);
    this.flush();
  }

  /**
   * Sends a request ahead of the others, unless it would pass one for the same lease.
   *
   * @param {number} id
   * @param {string | undefined} leaseId
   * @param {string} op
   */
  addUrgent(id, leaseId, op) {
    if (leaseId !== undefined && this.#backlogByLease.has(leaseId)) {
      this.add(id, leaseId);
    } else if (['lock.release', 'lock.cancel'].includes(op)) {
      this.#unsentEndings.add(id);
      this.flush();
    } else {
      this.#send(id);
    }
  }

  /** @param {number} id */
  holdsBack(id) {
    return this.#backlog.has(id) || this.#unsentEndings.has(id);
  }

  /** @param {number} id of a request or ping that was answered or given up */
  remove(id) {
    if (this.#backlog.has(id)) {
      this.#count(this.#backlog.get(id), -1);
      this.#backlog.delete(id);
    }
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
      this.#unsentEndings.delete(id);
      this.#sentEndings.add(id);
      this.#send(id);
    }
    for (const id of this.#backlog.keys()) {
      if (this.#unread.size >= UNREAD_LIMIT) {
        this.#openPing ??= { confirms: [...this.#unread], id: this.#ping() };
        return;
      }
      this.remove(id);
      this.#unread.add(id);
      this.#send(id);
    }
  }

  /**
   * @param {string | undefined} leaseId
   * @param {number} change
   */
  #count(leaseId, change) {
    const count = (this.#backlogByLease.get(leaseId) ?? 0) + change;
    if (count === 0) {
      this.#backlogByLease.delete(leaseId);
    } else {
      this.#backlogByLease.set(leaseId, count);
    }
  }
}
