/** When to leave a member whose socket still works. */

import { UNREAD_LIMIT } from './window.js';

/** The feature of members that take a `timeout` for renewals, and let `cluster.health` pass their queues. */
export const RENEW_TIMEOUT = 'renew.timeout';

/** How late an answer may be, and for how long all answers may be `unavailable`. */
const USUAL_LIMITS = { late: 4_000, refusing: 1_000 };
/** The same for a member that is merely slow. */
const SLOW_LIMITS = { late: 8_000, refusing: 6_000 };
/** So many refusals in a row count. A member that wakes from a pause has no quorum until it has reconnected. */
const REFUSAL_LIMIT = 3;
/** How late an answer must be for the client to probe, and how long the probe may take. */
const PROBE_DELAY = 1_000;
const PROBE_TIMEOUT = 3_000;

/**
 * A request without an answer, which another member could take.
 *
 * @typedef {object} Unanswered
 * @property {number} at when it was called
 * @property {number} wait
 * @property {number} sentAt
 * @property {number} [timeout] how long a renewal has asked this member to wait for the owner
 */

/**
 * Tells a slow member from one that is cut off or stuck [R3]. While answers are late or `unavailable`, the client
 * probes with `cluster.health`. While that is answered without `noQuorum`, no other member would do better, and a
 * failover would send every request again. One for each socket.
 */
export class FailoverPolicy {
  #sendProbe;
  /** @type {{id: number, sentAt: number} | null} */
  #probe = null;
  #failedProbes = 0;
  #inDoubt = false;
  #refusals = 0;
  #firstRefusalAt = 0;
  #servedAt = -Infinity;

  /** @param {(() => number) | null} sendProbe returns the id of the request; null for a member of an older release */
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
    if (this.#probe !== null && id === this.#probe.id) {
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
   * Probes if the member is in doubt. Call this twice a second.
   *
   * @param {Unanswered[]} sent
   * @param {number} pending the number of requests, with those that wait to be sent. Each lease of a renewal counts
   * @param {number} now
   * @returns {boolean} whether an answer is overdue
   */
  check(sent, pending, now) {
    // A member that works through a burst may be late.
    const isLateBy = (/** @type {number} */ limit) => !(pending > UNREAD_LIMIT && now - this.#servedAt <= limit)
      && sent.some(call => now - Math.max(call.sentAt, call.at + call.wait) > limit);
    if (this.#sendProbe && !this.#probe && (this.#inDoubt || isLateBy(PROBE_DELAY))) {
      this.#probe = { id: this.#sendProbe(), sentAt: now };
    }
    return isLateBy(this.#limits(now).late);
  }

  /**
   * A member with a quorum is rarely to blame, so the try is not worth sending a burst again.
   *
   * @param {Unanswered[]} sent
   * @param {number} pending
   * @param {number | null} pingedAt of a ping without an answer. By the time a paused member has woken and rejoined,
   *   a short lease is over
   * @param {number} now
   * @returns {boolean} whether a renewal should go to another member, while its lease has the time for that
   */
  risksLease(sent, pending, pingedAt, now) {
    const isBurst = pending > UNREAD_LIMIT;
    const isSuspect = this.#failedProbes > 0 || (!isBurst && pingedAt !== null && now - pingedAt >= PROBE_DELAY);
    return sent.some(({ sentAt, timeout }) => timeout !== undefined
      && (isSuspect ? now - sentAt >= PROBE_DELAY : !isBurst && now - sentAt >= timeout * 3 / 4));
  }

  /** @param {number} now */
  #limits(now) {
    const isMerelySlow = this.#sendProbe !== null && this.#failedProbes < REFUSAL_LIMIT
      && now - (this.#probe?.sentAt ?? now) < PROBE_TIMEOUT;
    return isMerelySlow ? SLOW_LIMITS : USUAL_LIMITS;
  }
}
