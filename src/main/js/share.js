/** How many partitions one participant runs, and which free ones it tries to take. */

/** How long a partition is free before it is taken above quota. */
const ADOPTION_DELAY = 5_000;
/** How long a partition that did not start is left to the others: enough to notice and adopt it. */
const RESTART_DELAY = 15_000;
/** What is run above quota is offered again, ever more rarely: the others may have recovered. */
const FIRST_OFFER_DELAY = 30_000;
const LAST_OFFER_DELAY = 600_000;
/** How many partitions are asked for at once. */
const TAKE_LIMIT = 128;

export class Share {
  #count;
  #rank = 0;
  #participants = 1;
  #adopted = 0;
  #offerAt = 0;
  #offerDelay = FIRST_OFFER_DELAY;
  /** @type {Map<number, number>} */
  #freeSince = new Map();
  /** @type {Map<number, number>} */
  #failedAt = new Map();

  /** @param {number} count */
  constructor(count) {
    this.#count = count;
  }

  /**
   * @param {number} rank how many participants are older than this one
   * @param {number} participants
   */
  regrouped(rank, participants) {
    this.#rank = rank;
    this.#participants = participants;
    this.#adopted = 0;
    this.#offerDelay = FIRST_OFFER_DELAY;
    this.#freeSince.clear();
  }

  /** @returns {number} */
  get quota() {
    return Math.floor(this.#count / this.#participants) + (this.#rank < this.#count % this.#participants ? 1 : 0);
  }

  /** @returns {number} how many partitions may run here */
  get limit() {
    return this.quota + this.#adopted;
  }

  /**
   * @param {number} partition
   * @param {number} now
   */
  failed(partition, now) {
    this.#failedAt.set(partition, now);
  }

  /**
   * Chooses among the free partitions, and adapts the limit.
   *
   * @param {number[]} free
   * @param {number} running
   * @param {number} now
   * @returns {number[]}
   */
  choose(free, running, now) {
    this.#freeSince = new Map(free.map(partition => [partition, this.#freeSince.get(partition) ?? now]));
    this.#adopted = Math.max(0, Math.min(this.#adopted, running - this.quota));
    if (this.#adopted > 0 && now >= this.#offerAt) {
      this.#adopted = 0;
      this.#offerDelay = Math.min(2 * this.#offerDelay, LAST_OFFER_DELAY);
      return [];
    }
    // Each participant begins at another place, so that few ask for the same partition.
    const first = Math.floor(this.#rank * free.length / this.#participants);
    const candidates = [...free.slice(first), ...free.slice(0, first)].filter(partition =>
      this.#participants === 1 || now - (this.#failedAt.get(partition) ?? -Infinity) >= RESTART_DELAY);
    if (running < this.quota) {
      return candidates.slice(0, Math.min(this.quota - running, TAKE_LIMIT));
    }
    const overdue = candidates.filter(partition => now - (this.#freeSince.get(partition) ?? now) >= ADOPTION_DELAY);
    const chosen = overdue.slice(0, Math.min(Math.ceil(overdue.length / this.#participants), TAKE_LIMIT));
    if (this.#adopted === 0) {
      this.#offerAt = now + this.#offerDelay;
    }
    this.#adopted += chosen.length;
    return chosen;
  }
}
