/** The release or cancel of a lease. */

import { Backoff } from './base.js';

/**
 * @typedef {object} EndingContext what the parts of a client share
 * @property {import('./base.js').Clock} clock
 * @property {import('./base.js').Alarms} alarms
 * @property {import('./link.js').Link} link
 * @property {Set<Promise<boolean>>} endings those that have no answer yet
 * @property {boolean} closed
 */

/** @typedef {{code: string, details: Record<string, any>}} Failure */

/** Repeats a request that ends a lease, until a member has answered or the lease must be over [L5]. */
export class Ending {
  #context;
  #request;
  #giveUpAt;
  #backoff = new Backoff(50, 5_000);
  #repeated = false;
  /** @type {(value?: unknown) => void} */
  #tried = () => {};
  /** @type {{resolve: (hasEnded: boolean) => void, reject: (failure: Failure) => void}} */
  #answer = { resolve() {}, reject() {} };

  /**
   * @param {EndingContext} context
   * @param {number} ttl
   * @param {() => Promise<unknown>} request sends the request once
   */
  constructor(context, ttl, request) {
    this.#context = context;
    this.#request = request;
    this.#giveUpAt = context.clock.now() + ttl;
    /** Resolves when the first request has succeeded or failed. */
    this.tried = new Promise(resolve => (this.#tried = resolve));
    /** @type {Promise<boolean>} Resolves with whether this request has ended the lease, as far as can be told. */
    this.answered = new Promise((resolve, reject) => (this.#answer = { resolve, reject }));
    const over = () => context.endings.delete(this.answered);
    this.answered.then(over, over);
    context.endings.add(this.answered);
    this.#ask();
  }

  async #ask() {
    try {
      await this.#request();
      this.#answer.resolve(true);
    } catch (failure) {
      this.#failed(/** @type {Failure} */ (failure));
    }
    this.#tried();
  }

  /** @param {Failure} failure */
  #failed(failure) {
    const pause = this.#backoff.next();
    if (failure.code === 'lost') {
      // An earlier request, whose answer was lost, may have ended it.
      this.#answer.resolve(this.#repeated || failure.details.repeated === true);
    } else if (!isPassing(failure) || this.#context.closed || this.#context.clock.now() + pause > this.#giveUpAt) {
      this.#answer.reject(failure);
    } else {
      this.#repeated ||= failure.code !== 'too_many';
      this.#context.alarms.after(pause, () => this.#ask());
    }
  }
}

/**
 * Whether the same request may succeed later. Of most of these failures, it is not known what has happened.
 *
 * @param {{code: string}} failure
 */
export function isPassing({ code }) {
  return code === 'unavailable' || code === 'internal' || code === 'too_many';
}
