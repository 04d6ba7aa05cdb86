/** When a client gives up its credential. */

const REFUSAL_PERIOD = 60_000;

/** Members get a new token file one after another, so one refusal says nothing about the others [A3]. */
export class CredentialRefusals {
  /** @type {number | null} */
  #since = null;
  #triesWithoutRefusal = 0;
  #triesAfterPeriod = 0;
  /** How many tries have failed since the first refusal, that one included. */
  tries = 0;

  forget() {
    this.#since = null;
    this.#triesAfterPeriod = 0;
    this.tries = 0;
  }

  /**
   * Records a failed try.
   *
   * @param {boolean} refused
   * @param {number} round how many tries it takes to try each address once
   * @param {number} now
   * @returns {boolean} whether to give up: after the period, and a last try of each address
   */
  givesUpAfter(refused, round, now) {
    this.#triesWithoutRefusal = refused ? 0 : this.#triesWithoutRefusal + 1;
    if (refused) {
      this.#since ??= now;
    } else if (this.#triesWithoutRefusal >= round) {
      this.forget(); // An outage does not count toward the period.
    }
    if (this.#since !== null) {
      this.tries++;
      this.#triesAfterPeriod += now - this.#since >= REFUSAL_PERIOD ? 1 : 0;
    }
    return refused && this.#triesAfterPeriod >= round;
  }
}
