/** The acquires that a member had no room for. */

const RETRY_PIECE = 128;
const RETRY_INTERVAL = 25;

/**
 * @typedef {object} Retry
 * @property {number} serial rises with each acquire of the client; the oldest goes first
 * @property {() => void} run
 */

/**
 * Repeats refused acquires in order and in small pieces, and each refusal stops them again. So the retries do not
 * grow with the number of callers.
 */
export class RetryQueue {
  #alarms;
  /** @type {Set<Retry>} */
  #waiting = new Set();
  #paused = false;
  #cancelTimer = () => {};

  /** @param {import('./base.js').Alarms} alarms */
  constructor(alarms) {
    this.#alarms = alarms;
  }

  /**
   * @param {number} pause the milliseconds that the member has asked for
   * @param {Retry} retry
   * @returns {() => void} cancels the retry
   */
  add(pause, retry) {
    this.#waiting.add(retry);
    if (!this.#paused) {
      this.#paused = true;
      this.#cancelTimer();
      // Clients that were refused together should not return together.
      this.#cancelTimer = this.#alarms.after(pause * (1 + Math.random() / 5), () => this.#resume());
    }
    return () => this.#waiting.delete(retry);
  }

  #resume() {
    this.#paused = false;
    this.#waiting = new Set([...this.#waiting].sort((one, other) => one.serial - other.serial));
    this.#runPiece();
  }

  #runPiece() {
    let left = RETRY_PIECE;
    for (const retry of this.#waiting) {
      if (left-- === 0) {
        this.#cancelTimer = this.#alarms.after(RETRY_INTERVAL, () => this.#runPiece());
        return;
      }
      this.#waiting.delete(retry);
      retry.run();
    }
  }
}
