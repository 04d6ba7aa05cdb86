/** The calls of one handler that are in progress. */

import { HUNG_TIMEOUT } from './trouble.js';

/** @typedef {{mayAwaitClose: boolean}} HandlerCall */

/** How long `close()` waits for the call that has certainly made it. */
const OWN_CALL_TIMEOUT = 1_000;

/** Reports the calls that hang, and keeps a `close()` from waiting for a call that waits for it. */
export class HandlerCalls {
  #context;
  #log;
  /** @type {Set<HandlerCall>} */
  #inProgress = new Set();

  /**
   * @param {{alarms: import('./base.js').Alarms, handlerCall?: HandlerCall}} context `handlerCall` is set while a
   *   handler of this client runs, until its first `await`
   * @param {import('./trouble.js').TroubleLog} log
   */
  constructor(context, log) {
    this.#context = context;
    this.#log = log;
  }

  /**
   * @param {string} lock of the partition
   * @param {string} method
   * @param {() => unknown} code
   * @returns {Promise<boolean>} whether the call has succeeded
   */
  async make(lock, method, code) {
    const cancel = this.#context.alarms.afterUnlessFinished(HUNG_TIMEOUT, () =>
      this.#log.warn(`partition %s has not finished its ${method} after 30 s`, lock));
    const call = { mayAwaitClose: false };
    this.#inProgress.add(call);
    try {
      await this.#inside(call, code);
      return true;
    } catch (failure) {
      this.#log.warn(`partition %s did not ${method}`, lock, failure);
      return false;
    } finally {
      cancel();
      this.#inProgress.delete(call);
    }
  }

  /**
   * Waits for the end of a participant, or until only calls remain that may be the caller. After its first `await`, a
   * handler looks like any other caller, and only time tells.
   *
   * @param {Promise<void>} closed
   * @returns {Promise<void>}
   */
  awaitFromCaller(closed) {
    const own = [...this.#inProgress].filter(call => call === this.#context.handlerCall);
    const suspects = own.length > 0 ? own : [...this.#inProgress];
    const isSuspected = () => suspects.some(call => this.#inProgress.has(call));
    return new Promise(resolve => {
      const check = () => {
        suspects.forEach(call => (call.mayAwaitClose = true));
        if (isSuspected() && [...this.#inProgress].every(call => call.mayAwaitClose)) {
          resolve();
        } else if (isSuspected()) {
          this.#context.alarms.afterUnlessFinished(OWN_CALL_TIMEOUT, check);
        }
      };
      if (isSuspected()) {
        this.#context.alarms.after(own.length > 0 ? OWN_CALL_TIMEOUT : HUNG_TIMEOUT, check);
      }
      closed.then(resolve);
    });
  }

  /**
   * @param {HandlerCall} call
   * @param {() => unknown} code
   * @returns {unknown}
   */
  #inside(call, code) {
    const outer = this.#context.handlerCall;
    this.#context.handlerCall = call;
    try {
      return code();
    } finally {
      this.#context.handlerCall = outer;
    }
  }
}
