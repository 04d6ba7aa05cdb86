/** How many partitions one participant runs, and which free ones it tries to take. */

/** How long a partition is free before it is taken above quota. */
const ADOPTION_DELAY = 5_000;
/** How long a partition that did not start is left to the others: enough to notice and adopt it. */
const RESTART_DELAY = 15_000;
/** What is run above quota is offered again, ever more rarely: the others may have recovered. */
const FIRST_OFFER_DELAY = 30_000;
const LAST_OFFER_DELAY = 600_000;
/** How long one whose starts fail takes only what the others leave: as long as the pauses between their offers. */
const LAST_REST = 300_000;
/** How long a newcomer leaves a free partition to the older participants. It may be the next to crash. */
export const YIELD_DELAY = 200;
/** How many partitions are asked for at once. */
const TAKE_LIMIT = 128;
/** A group that is several times this size stretches its intervals by that factor, up to a limit. */
export const SMALL_GROUP = 40;
const GOLDEN_RATIO = 1.618034;

export class Share {
  /** Whether this participant has yet to show that it stays. */
  isNew = false;
  #count;
  #rank = 0;
  #participants = 1;
  #adopted = 0;
  #offerAt = 0;
  #offerDelay = FIRST_OFFER_DELAY;
  #restsUntil = -Infinity;
  #nextRest = FIRST_OFFER_DELAY;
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
   * Begins a rest, because a start has failed and nothing runs here.
   *
   * @param {number} now
   */
  rest(now) {
    if (now >= this.#restsUntil) {
      this.#restsUntil = now + this.#nextRest;
      this.#nextRest = Math.min(2 * this.#nextRest, LAST_REST);
    }
  }

  /**
   * @param {number} millis
   * @param {number} now
   * @returns {number[]} the partitions that have been free for so long, as of the last choice
   */
  freeFor(millis, now) {
    return [...this.#freeSince].filter(([, since]) => now - since >= millis).map(([partition]) => partition);
  }

  /**
   * @param {number} now
   * @returns {boolean} whether the last choice left a partition to the older participants, for a moment only
   */
  yields(now) {
    return [...this.#freeSince.values()].some(since => this.#yieldsAfter(now - since));
  }

  /**
   * @param {number} timeFree of a partition
   * @returns {boolean}
   */
  #yieldsAfter(timeFree) {
    return this.isNew && this.#rank > 0 && timeFree < YIELD_DELAY;
  }

  /**
   * Chooses among the free partitions, and adapts the limit.
   *
   * @param {number[]} free
   * @param {number} running how many partitions this participant has, including those that are starting
   * @param {boolean} hasStarted whether one of them has started
   * @param {number} now
   * @returns {number[]}
   */
  choose(free, running, hasStarted, now) {
    if (hasStarted) {
      this.#restsUntil = -Infinity;
      this.#nextRest = FIRST_OFFER_DELAY;
    }
    this.#freeSince = new Map(free.map(partition => [partition, this.#freeSince.get(partition) ?? now]));
    this.#adopted = Math.max(0, Math.min(this.#adopted, running - this.quota));
    if (this.#adopted > 0 && now >= this.#offerAt) {
      this.#adopted = 0;
      this.#offerDelay = Math.min(2 * this.#offerDelay, LAST_OFFER_DELAY);
      return [];
    }
    // Each participant begins at another place, so that few ask for the same partition.
    // In a large group, those below their quota have neighbouring ranks. The golden ratio spreads any run of ranks.
    const first = Math.floor(this.#participants > SMALL_GROUP
      ? this.#rank * GOLDEN_RATIO % 1 * free.length
      : this.#rank * free.length / this.#participants);
    const timeFree = (/** @type {number} */ partition) => now - (this.#freeSince.get(partition) ?? now);
    const isLeftToOthers = (/** @type {number} */ partition) =>
      now - (this.#failedAt.get(partition) ?? -Infinity) < RESTART_DELAY ||
      (now < this.#restsUntil && timeFree(partition) < RESTART_DELAY);
    const candidates = [...free.slice(first), ...free.slice(0, first)].filter(partition =>
      this.#participants === 1 || !(isLeftToOthers(partition) || this.#yieldsAfter(timeFree(partition))));
    if (running < this.quota) {
      return candidates.slice(0, Math.min(this.quota - running, TAKE_LIMIT));
    }
    if (running > 0 && !hasStarted) {
      return []; // Its own starts may yet fail.
    }
    const overdue = candidates.filter(partition => timeFree(partition) >= ADOPTION_DELAY);
    // Each round may double what is adopted, in case few of many participants are healthy.
    const most = Math.max(this.#adopted, Math.ceil(overdue.length / this.#participants));
    const chosen = overdue.slice(0, Math.min(most, TAKE_LIMIT));
    if (this.#adopted === 0) {
      this.#offerAt = now + this.#offerDelay;
    }
    this.#adopted += chosen.length;
    return chosen;
  }
}
