/**
 * Firefox delays a WebSocket after each failed one to its address, by up to a minute. It does not delay `fetch`, so the
 * client asks an address that keeps failing whether it is live, and dials it only then.
 */

/** After so many failures, the delay is still under a second. */
const FAILED_DIAL_LIMIT = 3;
/** Firefox has forgotten them after this time. The client then dials anyway, because the page may be unable to ask. */
const FAILED_DIAL_MEMORY = 65_000;

export class FailedDials {
  #isFirefox = globalThis.navigator?.userAgent?.includes('Firefox/') ?? false;
  /** @type {Map<string, {count: number, at: number}>} */
  #recent = new Map();

  /**
   * @param {string} url
   * @param {number} now
   */
  add(url, now) {
    this.#recent = new Map([...this.#recent].filter(([, { at }]) => now - at < FAILED_DIAL_MEMORY));
    this.#recent.set(url, { count: (this.#recent.get(url)?.count ?? 0) + 1, at: now });
  }

  /** @param {string} url has accepted a socket */
  forget(url) {
    this.#recent.delete(url);
  }

  /**
   * @param {string} url
   * @param {number} now
   */
  needsCheck(url, now) {
    const { count = 0, at = now } = this.#recent.get(url) ?? {};
    return this.#isFirefox && count >= FAILED_DIAL_LIMIT && now - at < FAILED_DIAL_MEMORY;
  }
}

/**
 * @param {string} url of a WebSocket
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} also true if a proxy does not pass the question on
 */
export function isLive(url, signal) {
  return fetch(url.replace(/^ws/, 'http').replace(/v1\/ws$/, 'health/live'), { cache: 'no-store', signal })
    .then(({ status }) => status < 500, () => false);
}
