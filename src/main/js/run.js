/** Starts and stops one partition under one lease. */

/** How often in a row a method of the handler may fail. */
const ATTEMPT_LIMIT = 6;
/** A start that fails slowly is not tried again after this time. */
const START_TIMEOUT = 20_000;

/**
 * @typedef {object} RunContext what the runs of one participant share
 * @property {import('./base.js').Clock} clock
 * @property {import('./base.js').Alarms} alarms
 * @property {import('./handlers.js').HandlerCalls} calls
 */

export class PartitionRun {
  /** Whether the participant still wants the partition, and has its lease. */
  isKept = true;
  isRunning = false;
  #participant;
  #handler;
  #partition;
  /** @type {(value?: unknown) => void} */
  #wake = () => {};
  #givenUp = new Promise(resolve => (this.#wake = resolve));

  /**
   * @param {RunContext} participant
   * @param {import('./client.js').PartitionHandler} handler
   * @param {number} partition
   * @param {import('./client.js').Lease} lease
   */
  constructor(participant, handler, partition, lease) {
    this.#participant = participant;
    this.#handler = handler;
    this.#partition = partition;
    this.lease = lease;
  }

  giveUp() {
    this.isKept = false;
    this.#wake();
  }

  /** @returns {Promise<'stopped' | 'not started' | 'not stopped'>} after the last of these, the work may still run */
  async run() {
    const stop = () => this.#attempt('stop', () => this.#handler.stop(this.#partition), () => true);
    /** @type {Promise<boolean> | undefined} */
    let early;
    const stopEarly = () => (early = stop()); // Little time is left, so this does not wait for the start.
    const start = async () => {
      this.lease.signal.addEventListener('abort', stopEarly);
      try {
        await this.#handler.start(this.#partition, this.lease);
      } finally {
        this.lease.signal.removeEventListener('abort', stopEarly);
      }
    };
    this.lease.signal.addEventListener('abort', () => this.giveUp());
    const { clock } = this.#participant;
    const lateAt = clock.now() + START_TIMEOUT;
    this.isRunning = await this.#attempt('start', start, () => this.lease.held() && this.isKept && clock.now() < lateAt);
    if (!this.isRunning && !early) {
      return this.isKept ? 'not started' : 'stopped';
    }
    await Promise.all([early, this.#givenUp]);
    this.isRunning = false;
    return await stop() ? 'stopped' : 'not stopped';
  }

  /**
   * @param {string} method
   * @param {() => unknown} call
   * @param {() => boolean} isWanted
   * @returns {Promise<boolean>} whether a call has succeeded
   */
  async #attempt(method, call, isWanted) {
    for (let failures = 0; failures < ATTEMPT_LIMIT; failures++) {
      if (failures > 0) {
        await new Promise(resolve => this.#participant.alarms.after(50 * 2 ** failures, resolve));
      }
      if (!isWanted()) {
        break;
      }
      if (await this.#participant.calls.make(this.lease.lock, method, call)) {
        return true;
      }
    }
    return false;
  }
}
