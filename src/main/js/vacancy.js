/** Warns of partitions that run nowhere, and says why. */

/** Longer than any move, and than any participant leaves a partition to the others. */
export const VACANCY_LIMIT = 20_000;
const VACANCY_WARNING_INTERVAL = 60_000;

/** The warnings of one participant: at most one a minute. */
export class VacancyAlarm {
  #clock;
  #name;
  #count;
  #nextAt = -Infinity;

  /**
   * @param {import('./base.js').Clock} clock
   * @param {string} name of the group
   * @param {number} count of its partitions
   */
  constructor(clock, name, count) {
    this.#clock = clock;
    this.#name = name;
    this.#count = count;
  }

  /**
   * @param {string[]} vacant the locks of the partitions that have been free for too long
   * @param {Error | undefined} refusal of a partition in this round
   */
  check(vacant, refusal) {
    if (vacant.length > 0 && this.#takeTurn()) {
      console.warn('%d of %d partitions run nowhere, such as %s: %s', vacant.length, this.#count, vacant[0],
        refusal?.message ?? 'no participant takes them');
    }
  }

  /** @param {Error} refusal of this participant's place */
  placeRefused(refusal) {
    if (this.#takeTurn()) {
      console.warn('cannot take part in the partitions of %s: %s', this.#name, refusal.message);
    }
  }

  /** @returns {boolean} whether a warning is due. If so, the next minute begins */
  #takeTurn() {
    const now = this.#clock.now();
    const isDue = now >= this.#nextAt;
    this.#nextAt = isDue ? now + VACANCY_WARNING_INTERVAL : this.#nextAt;
    return isDue;
  }
}
