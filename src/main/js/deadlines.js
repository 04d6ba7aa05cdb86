/** When the client gives up a call that has no answer, and what it then tells the caller. */

import { CarabinerError } from './base.js';
import { AT_MOST_ONCE } from './draining.js';

/** How long after the end of its wait a call may be unanswered by all members. */
const RESPONSE_TIMEOUT = 10_000;
/** The same for a call that may wait, while there is no connection: time enough to move to another member. */
export const FAILOVER_TIMEOUT = 2_000;
/** The same for an acquire while no lock request is served. It outlasts a stuck member, and ends within 5 s [L2]. */
const UNSERVED_TIMEOUT = 4_800;

const LOCK_REQUESTS = new Set(['lock.acquire', 'lock.renew', 'lock.renewAll', 'lock.release', 'lock.downgrade',
  'lock.cancel']);
/** The errors that only the owner of a lock can give. */
export const OWNER_REFUSALS = new Set(['held', 'timeout', 'lost']);

/** Each deadline counts from the end of a wait, whatever failovers and retries happen. One for each client. */
export class Deadlines {
  /** @type {number | null} When the connection was lost, or the first attempt at one failed; null while it is up. */
  #downAt = null;
  /** The start of the time in which no lock request was served. It does not start before the first connection. */
  #unservedSince = Infinity;

  get downAt() {
    return this.#downAt;
  }

  /** @param {number} now */
  connected(now) {
    this.#downAt = null;
    if (this.#unservedSince === Infinity) {
      this.#unservedSince = now;
    }
  }

  /** @param {number} now */
  disconnected(now) {
    this.#downAt ??= now;
  }

  /** @param {number} now the end of a pause of the client, in which it could neither read nor fail over */
  resumed(now) {
    this.#unservedSince = Math.max(this.#unservedSince, now);
  }

  /**
   * @param {string} op
   * @param {{ok: boolean, error?: {code: string}}} answer
   * @param {number} now
   */
  answered(op, { ok, error }, now) {
    if (LOCK_REQUESTS.has(op) && (ok || OWNER_REFUSALS.has(error?.code ?? ''))) {
      this.#unservedSince = now;
    }
  }

  /**
   * @param {{op: string, at: number, wait: number, isGivenUp?: boolean}} call
   * @returns {number}
   */
  ofCall({ op, at, wait, isGivenUp }) {
    const waitEnd = at + wait;
    if (op === 'lock.acquire' && !isGivenUp) {
      return Math.min(waitEnd + RESPONSE_TIMEOUT, this.ofAcquire(waitEnd));
    }
    return Math.min(waitEnd + RESPONSE_TIMEOUT, op === 'entity.request' ? this.#ofOutage(waitEnd) : Infinity);
  }

  /**
   * @param {number} waitEnd
   * @returns {number} when the caller is told, whatever step the acquire is at
   */
  ofAcquire(waitEnd) {
    return Math.min(Math.max(waitEnd, this.#unservedSince) + UNSERVED_TIMEOUT, this.#ofOutage(waitEnd));
  }

  /** @param {number} waitEnd */
  #ofOutage(waitEnd) {
    return Math.max(waitEnd, this.#downAt ?? Infinity) + FAILOVER_TIMEOUT;
  }
}

/**
 * Fails a call that has no answer. For an at-most-once call, `unavailable` means that it was not delivered.
 *
 * @param {{op: string, sentAt: number | null, reject: (failure: CarabinerError) => void}} call
 * @param {CarabinerError} failure
 */
export function failUnanswered({ op, sentAt, reject }, failure) {
  if (!AT_MOST_ONCE.has(op)) {
    reject(failure);
  } else if (sentAt === null) {
    reject(new CarabinerError(failure.code, failure.message, { ...failure.details, delivered: false }));
  } else {
    const doubt = op === 'entity.request'
      ? 'the message may or may not have been handled'
      : 'the counter may or may not have been changed';
    reject(new CarabinerError('internal', `${doubt}: ${failure.message}`));
  }
}
