/** When a member counts as gone, because nothing comes over its socket. */

/** How long a member may be quiet before the client pings it, and how long it then has at least to respond. */
export const PING_DELAY = 1_200;
const SILENCE_TIMEOUT = 3_000;

/** A member is never gone without an unanswered ping: after a pause of the client, any member looks silent [R3]. */
export class Silence {
  #heardAt = 0;
  /** When the ping without a response was sent. */
  #pingedAt = Infinity;

  /** @param {number} now when any message has arrived */
  heard(now) {
    this.#heardAt = now;
    this.#pingedAt = Infinity;
  }

  /**
   * @param {number} now
   * @returns {boolean} whether the caller must send a ping. It counts as sent
   */
  takePing(now) {
    const isDue = this.#pingedAt === Infinity && now - this.#heardAt > PING_DELAY;
    if (isDue) {
      this.#pingedAt = now;
    }
    return isDue;
  }

  /**
   * @param {number} now
   * @returns {boolean} whether the member has used half of its time to respond to a ping
   */
  seemsPaused(now) {
    return now - this.#pingedAt > PING_DELAY / 2;
  }

  /** @param {number} now */
  isGone(now) {
    return now - this.#heardAt > SILENCE_TIMEOUT && now - this.#pingedAt > PING_DELAY;
  }
}
