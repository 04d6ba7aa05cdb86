// Locks that are only kept: their holders have released them, and a minimum hold keeps them taken.

/**
 * @param {{holders: {kept?: boolean, remaining: number}[]}} lock its document
 * @returns {number | null} for how many milliseconds the lock stays taken; null if it is free or somebody holds it
 */
export function keptFor({ holders }) {
  return holders.length > 0 && holders.every(({ kept }) => kept)
    ? holders.reduce((longest, { remaining }) => Math.max(longest, remaining), 0)
    : null;
}

/** The end of a lease can go unheard, so the oldest are forgotten. */
const REMEMBERED_LIMIT = 10_000;

/** Since when leases are kept. The event at the end of a minimum hold is that of any release. */
export class KeptLeases {
  /** @type {Map<string, number>} */
  #since = new Map();

  /**
   * @param {{lock: string, token: number, kept?: boolean}} change an event `lock.changed`
   * @returns {number | null} for how many milliseconds the lease was kept, if this event ends that
   */
  heard({ lock, token, kept }) {
    const key = `${token} ${lock}`;
    const since = this.#since.get(key);
    this.#since.delete(key);
    if (kept) {
      this.#since.set(key, since ?? Date.now());
    }
    if (this.#since.size > REMEMBERED_LIMIT) {
      const [oldest] = this.#since.keys();
      this.#since.delete(oldest);
    }
    return kept || since === undefined ? null : Date.now() - since;
  }
}
