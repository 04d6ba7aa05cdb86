/**
 * Whom one participant counts for its quota. A process in a crash loop joins again and again, and would get most of the
 * partitions. So if two younger participants in a row have gone soon after they joined, the next ones count only once
 * they have stayed.
 */

const SHORTEST_PROBATION = 30_000;
/** Short lives are remembered for so many times the length of the probation. */
const MEMORY_FACTOR = 4;

export class Probation {
  #length;
  /** @type {Map<number, number>} when each participant was first seen, by token, oldest first */
  #since = new Map();
  #shortLived = { token: 0, at: -Infinity };
  #isActive = false;

  /** @param {number} ttl of the places */
  constructor(ttl) {
    this.#length = Math.max(SHORTEST_PROBATION, 3 * ttl);
  }

  /**
   * @param {number[]} tokens of all participants, oldest first
   * @param {number} own one of them
   * @param {number} now
   * @returns {number[]} those that count
   */
  counted(tokens, own, now) {
    const before = this.#since;
    this.#since = new Map(tokens.map(token => [token, before.get(token) ?? now]));
    this.#isActive &&= this.#remembers(now);
    for (const [token, since] of [...before].filter(([one]) => !this.#since.has(one))) {
      if (token > own && now - since < this.#length) {
        const last = this.#shortLived.token;
        const isInARow = !tokens.some(stays => stays > Math.min(token, last) && stays < Math.max(token, last));
        this.#isActive ||= isInARow && this.#remembers(now);
        this.#shortLived = { token, at: now };
      }
    }
    return tokens.filter(token => !this.#isActive || token <= own || !this.isNew(token, now));
  }

  /**
   * @param {number} now
   * @returns {boolean}
   */
  #remembers(now) {
    return now - this.#shortLived.at < MEMORY_FACTOR * this.#length;
  }

  /**
   * @param {number} token
   * @param {number} now
   * @returns {boolean} whether that participant has yet to show that it stays
   */
  isNew(token, now) {
    return now - (this.#since.get(token) ?? now) < this.#length;
  }
}
