/** The acquires whose lease ids the client chooses. Only the client can undo them. */

import { newLeaseId } from './base.js';
import { OWNER_REFUSALS } from './deadlines.js';
import { Ending } from './ending.js';

/** @typedef {{lock: string, leaseId: string, token: number, ttl: number}} Grant */

/** All requests for a lock under one lease id. With it, a repeat cannot take a second lease [L1]. */
export class AcquireRequest {
  leaseId = newLeaseId();
  /** Whether the members may hold a wait or a lease of which the client knows nothing [L2]. */
  isInDoubt = false;
  #context;
  #lock;
  #ttl;

  /**
   * @param {import('./ending.js').EndingContext} context
   * @param {string} lock
   * @param {number} [ttl]
   */
  constructor(context, lock, ttl) {
    this.#context = context;
    this.#lock = lock;
    this.#ttl = ttl ?? 30_000;
  }

  /**
   * @param {object} args
   * @param {(granted: Grant) => void} [onLateGrant] gets a grant that follows the failure
   * @returns {Promise<Grant>}
   */
  send(args, onLateGrant = granted => this.release(granted)) {
    return this.#context.link.call('lock.acquire', { ...args, lock: this.#lock, leaseId: this.leaseId }, { onLateGrant });
  }

  /**
   * The same for a caller that gets no retry, and sees to the lease by itself.
   *
   * @param {object} args
   */
  sendOnce(args) {
    return this.send(args).catch(failure => {
      this.failed(failure);
      if (this.isInDoubt) {
        this.cancel();
      }
      throw failure;
    });
  }

  /** @param {import('./ending.js').Failure} failure of the latest request. Those of earlier ones mean nothing [L3] */
  failed({ code, details }) {
    // Only the owner's refusal says what has become of an earlier request, whose answer was lost.
    this.isInDoubt ||= code === 'unavailable' || code === 'internal' || (details?.repeated === true && !OWNER_REFUSALS.has(code));
  }

  /** Withdraws the wait, and with it a grant that is on its way [L4]. */
  cancel() {
    return new Ending(this.#context, this.#ttl, () => this.#context.link.call('lock.cancel', { lock: this.#lock, leaseId: this.leaseId }));
  }

  /** @param {Grant} granted a lease that nobody will use [L4] */
  release({ lock, leaseId, token, ttl }) {
    void new Ending(this.#context, ttl, () => this.#context.link.call('lock.release', { lock, leaseId, token }));
  }
}
