/** The times in which the client itself does not run, as in a frozen or throttled page. */

import { PING_DELAY } from './silence.js';

/** A longer time between two ticks is a pause. Browsers run the timers of a hidden page once a second at most. */
const PAUSE_THRESHOLD = 800;

/**
 * After a pause, timers may run before the messages that have arrived meanwhile. So the client judges members and
 * calls as of the start of the pause, until a ping has had its time. The next pause ends that too, so a page that is
 * always throttled judges one tick late.
 */
export class Pauses {
  #tickedAt = Infinity;
  #pausedAt = -Infinity;
  #resumedAt = -Infinity;

  /**
   * @param {number} now
   * @returns {boolean} whether this tick ends a pause
   */
  tick(now) {
    const wasPaused = now - this.#tickedAt > PAUSE_THRESHOLD;
    if (wasPaused) {
      this.#pausedAt = this.#tickedAt;
      this.#resumedAt = now;
    }
    this.#tickedAt = now;
    return wasPaused;
  }

  /**
   * @param {number} now
   * @returns {number} the time by which to judge what is late
   */
  asOf(now) {
    return now - this.#resumedAt <= PING_DELAY ? this.#pausedAt : now;
  }
}
