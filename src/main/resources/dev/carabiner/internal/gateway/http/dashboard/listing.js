// Reads the locks of the cluster, page by page.

import { Source } from './source.js';

/** @typedef {{lock: string, holders: {acquired: string}[]}} LockDocument */
/** @typedef {LockDocument & {since: number, readAt: number}} Listed */
/** @typedef {import('./session.js').Session} Session */

const PAGE_SIZE = 500;
/** More would fill the memory of a phone. */
const LOCKS_LIMIT = 50_000;
/** The members shall not spend more than a twentieth of their time on an open page. */
const COST = 20;
/** A list up to this length is cheap, even if it was slow, as on a member that has just started. */
const CHEAP_LIMIT = 100;
const SHORTEST_PAUSE = 1_000;

/**
 * Adds since when the lock is held, because sorting asks for that often, and when it was read.
 *
 * @param {LockDocument} lock
 * @returns {Listed}
 */
function withTimes(lock) {
  const since = lock.holders.length > 0 ? Date.parse(lock.holders[0].acquired) : Infinity;
  return { ...lock, since, readAt: Date.now() };
}

/**
 * Keeps reading the locks whose names begin with one of the prefixes, and have this part in any letter case.
 *
 * @param {Session} session
 * @param {string[]} prefixes none of which begins with another
 * @param {string} part
 * @returns {Source} of `{locks, more}`
 */
export function lockSource(session, prefixes, part) {
  const ask = async () => {
    /** @type {Listed[]} */
    const locks = [];
    for (const prefix of prefixes) {
      /** @type {string | undefined} */
      let after;
      do {
        if (locks.length >= LOCKS_LIMIT || source.isStopped) {
          return { locks, more: true };
        }
        /** @type {object} */
        const args = { count: PAGE_SIZE, ...(prefix && { prefix }), ...(after && { after }), ...(part && { contains: part }) };
        const page = /** @type {{locks: LockDocument[], next?: string}} */ (await session.call('lock.list', args));
        locks.push(...page.locks.map(withTimes));
        after = page.next;
      } while (after !== undefined);
    }
    return { locks, more: false };
  };
  /** @param {number} took */
  const pause = took => {
    const listed = /** @type {{locks: LockDocument[]} | null} */ (source.value);
    const isCheap = part === '' && listed !== null && listed.locks.length <= CHEAP_LIMIT
      && listed.locks.every(lock => lock.holders.length <= CHEAP_LIMIT);
    return Math.min(Math.max(SHORTEST_PAUSE, isCheap ? 0 : COST * took), 30_000);
  };
  /** @type {Source} */
  const source = new Source(ask, pause);
  return source;
}

/**
 * Keeps reading a few locks one by one, while their list is read too seldom to follow their leases.
 *
 * @param {Session} session
 * @param {() => Listed[]} inSight
 * @returns {Source} of a map from their names to the locks
 */
export function rereadSource(session, inSight) {
  /** @param {string} lock */
  const read = async lock => withTimes(/** @type {LockDocument} */ (await session.call('lock.get', { lock })));
  const ask = async () => {
    const due = inSight().filter(({ readAt }) => Date.now() - readAt > 1.5 * SHORTEST_PAUSE);
    const locks = await Promise.all(due.map(({ lock }) => read(lock)));
    return new Map(locks.map(lock => [lock.lock, lock]));
  };
  return new Source(ask, SHORTEST_PAUSE);
}
