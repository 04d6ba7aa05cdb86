/** When to leave a member whose socket still works. */

import { AT_MOST_ONCE } from './draining.js';
import { UNREAD_LIMIT } from './window.js';

/** How late an answer may be, and for how long all answers may be `unavailable`. */
const USUAL_LIMITS = { late: 4_000, refusing: 1_000 };
/** The same for a member that is merely slow. */
const SLOW_LIMITS = { late: 8_000, refusing: 6_000 };
/** So many refusals in a row count. A member that wakes from a pause has no quorum until it has reconnected. */
const REFUSAL_LIMIT = 3;
/** How late an answer must be for the client to probe, and how long the probe may take. */
const PROBE_DELAY = 1_000;
const PROBE_TIMEOUT = 3_000;
const PROBE_INTERVAL = 500;
/** How much later an at-most-once request counts as late. No other member can take it over. */
const AT_MOST_ONCE_DELAY = 5_000;

/**
 * A request without an answer.
 *
 * @typedef {object} Unanswered
 * @property {string} op
 * @property {number} at when it was called
 * @property {number} wait
 * @property {number} sentAt
 * @property {number} [timeout] how long a renewal has asked this member to wait for the owner
 */

/**
 * @typedef {object} Load
 * @property {Unanswered[]} sent
 * @property {number} pending the number of requests, with those that wait to be sent. Each lease of a renewal counts
 */

/**
 * Tells a slow member from one that is cut off or stuck [R3]. While answers are late or `unavailable`, the client
 * probes with `cluster.health`. While that is answered without `noQuorum`, no other member would do better, and a
 * failover would send every request again. One for each socket.
 */
export class FailoverPolicy {
  #sendProbe;
  /** @type {number | null} The id of the probe without an answer. */
  #probe = null;
  #probedAt = -Infinity;
  #failedProbes = 0;
  #inDoubt = false;
  #refusals = 0;
  #firstRefusalAt = 0;
  #servedAt = -Infinity;

  /** @param {() => number} sendProbe returns the id of the request */
  constructor(sendProbe) {
    this.#sendProbe = sendProbe;
  }

  /** @param {number} now when the member has granted, renewed or released a lease */
  served(now) {
    this.#servedAt = now;
  }

  /**
   * @param {boolean} refused whether the answer to a request was `unavailable`
   * @param {number} now
   */
  answered(refused, now) {
    this.#inDoubt ||= refused;
    if (!refused) {
      this.#refusals = 0;
    } else if (this.#refusals++ === 0) {
      this.#firstRefusalAt = now;
    }
  }

  /**
   * @param {unknown} id of any answer
   * @param {boolean} noQuorum
   */
  heard(id, noQuorum) {
    if (this.#probe !== null && id === this.#probe) {
      this.#probe = null;
      this.#inDoubt = noQuorum;
      this.#failedProbes = noQuorum ? this.#failedProbes + 1 : 0;
    }
  }

  /** @param {number} now */
  keepsRefusing(now) {
    return this.#refusals >= REFUSAL_LIMIT && now - this.#firstRefusalAt > this.#limits(now).refusing;
  }

  /**
   * @param {Load} load
   * @param {number} now
   */
  probeIfInDoubt(load, now) {
    this.#inDoubt ||= this.#isLateBy(PROBE_DELAY, load, now);
    if (this.#inDoubt && this.#probe === null && now - this.#probedAt >= PROBE_INTERVAL) {
      this.#probedAt = now;
      this.#probe = this.#sendProbe();
    }
  }

  /**
   * @param {Load} load
   * @param {number} now
   */
  isOverdue(load, now) {
    return this.#isLateBy(this.#limits(now).late, load, now);
  }

  /**
   * A member with a quorum is rarely to blame, so the try is not worth sending a burst again.
   *
   * @param {Load} load
   * @param {boolean} seemsPaused whether even a ping has no answer. By the time such a member has woken and rejoined,
   *   a short lease is over
   * @param {number} now
   * @returns {boolean} whether a renewal should go to another member, while its lease has the time for that
   */
  risksLease({ sent, pending }, seemsPaused, now) {
    const isBurst = pending > UNREAD_LIMIT;
    const renewals = sent.filter(({ op }) => op === 'lock.renew' || op === 'lock.renewAll');
    if (this.#failedProbes > 0 || (seemsPaused && !isBurst)) {
      return renewals.some(({ sentAt }) => now - sentAt > PROBE_DELAY);
    }
    return !isBurst && renewals.some(({ sentAt, timeout = Infinity }) => now - sentAt >= timeout * 3 / 4);
  }

  /**
   * @param {number} limit
   * @param {Load} load
   * @param {number} now
   */
  #isLateBy(limit, { sent, pending }, now) {
    const worksThroughBurst = pending > UNREAD_LIMIT && now - this.#servedAt <= limit;
    return !worksThroughBurst && sent.some(({ op, at, wait, sentAt }) =>
      now - Math.max(sentAt, at + wait + (AT_MOST_ONCE.has(op) ? AT_MOST_ONCE_DELAY : 0)) > limit);
  }

  /** @param {number} now */
  #limits(now) {
    const isMerelySlow = this.#failedProbes < REFUSAL_LIMIT
      && (this.#probe === null || now - this.#probedAt < PROBE_TIMEOUT);
    return isMerelySlow ? SLOW_LIMITS : USUAL_LIMITS;
  }
}
