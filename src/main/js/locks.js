/** What `client.locks` offers, and the checks of its arguments. */

import { badRequest, CarabinerError, pick, typeOf, unavailable, wrongType } from './base.js';
import { refuseBigInts } from './json.js';
import { Acquisition, lostUnderWork, refusalOfHold, releaseBriefly } from './lease.js';
import { Partitions } from './partitions.js';
import { warnOnce } from './trouble.js';

/** How many locks a caller may acquire together, and how many bytes of UTF-8 a name may have. */
const SET_LIMIT = 100;
const NAME_LIMIT = 512;
/** How many locks `query` collects, and how many it asks for at a time. */
const QUERY_LIMIT = 10_000;
const QUERY_PAGE = 1_000;

/**
 * Sorts the names of a set by their UTF-8 bytes, as clients in all languages do. The order of strings differs
 * beyond U+FFFF.
 *
 * @param {string[]} names
 * @returns {string[]}
 */
function inOrder(names) {
  if (!Array.isArray(names) || [...names].some(name => typeof name !== 'string')) {
    throw new TypeError(`names: ${JSON.stringify(names)} (expected: an array of strings)`);
  }
  if (names.length < 1 || names.length > SET_LIMIT) {
    throw badRequest(`names: ${names.length} names (expected: 1 to ${SET_LIMIT})`);
  }
  const byBytes = new Map();
  for (const name of names) {
    const bytes = new TextEncoder().encode(name);
    if (bytes.length > NAME_LIMIT || /^\.{0,2}$|[\p{Cc}\p{Cs}]/u.test(name)) {
      const expected = `1 to ${NAME_LIMIT} bytes of UTF-8 without control characters, and neither . nor ..`;
      throw badRequest(`names: ${JSON.stringify(name.slice(0, 60))} (expected: ${expected})`);
    }
    const key = String.fromCharCode(...bytes);
    if (byBytes.has(key)) {
      throw badRequest(`names: ${JSON.stringify(name)} twice (expected: each name once)`);
    }
    byBytes.set(key, name);
  }
  return [...byBytes.keys()].sort().map(key => byBytes.get(key));
}

/**
 * What the callback of `requestAll` gets. Each lease is renewed and lost by itself.
 *
 * @param {Lease[]} leases
 * @returns {import('./client.js').LeaseSet}
 */
function setOf(leases) {
  const first = new AbortController();
  leases.forEach(({ signal }) => signal.addEventListener('abort', () => first.abort(signal.reason)));
  return {
    leases: [...leases],
    signal: first.signal,
    held: () => leases.every(lease => lease.held()),
    get(name) {
      const found = leases.find(lease => lease.lock === name);
      if (!found) {
        throw new TypeError(`name: ${name} (expected: one of ${leases.map(lease => lease.lock).join(', ')})`);
      }
      return found;
    },
  };
}

const OPTIONS = ['mode', 'ttl', 'wait', 'ifAvailable', 'signal', 'holder', 'metadata', 'onClose', 'renew', 'permits',
  'limit', 'atLeast', 'atMost', 'holding', 'otherLimits'];

/**
 * Throws if no member could accept these options.
 *
 * @param {unknown} options
 * @returns {import('./client.js').LockOptions}
 */
export function optionsOf(options) {
  const { steal, ...given } = pick(options, [...OPTIONS, 'steal']);
  if (steal) {
    throw new DOMException(`steal: ${steal} (expected: false; an administrator can call lock.break)`, 'NotSupportedError');
  }
  const text = ['ttl', 'wait', 'atLeast', 'atMost'].find(key => !['number', 'undefined'].includes(typeof given[key]));
  if (text) {
    throw wrongType(text, given[text], 'a number of milliseconds');
  }
  const { mode = 'exclusive', onClose, signal, atLeast, atMost = Infinity, holding = [] } = given;
  if (!(atMost > 0) || atMost < atLeast) {
    throw badRequest(`atMost: ${atMost} (expected: above zero, and no less than atLeast)`);
  }
  if (!Array.isArray(holding) || holding.some(lease => typeof lease?.lock !== 'string' || !Number.isInteger(lease.token))) {
    throw wrongType('holding', holding, 'an array of leases');
  }
  if (holding.length > SET_LIMIT) {
    throw badRequest(`holding: ${holding.length} leases (expected: at most ${SET_LIMIT})`);
  }
  if (!['exclusive', 'shared', 'permit'].includes(mode)) {
    throw wrongType('mode', mode, 'exclusive or shared');
  }
  if (!['keep', 'release'].includes(onClose ?? 'keep')) {
    throw wrongType('onClose', onClose, 'keep or release');
  }
  if (atLeast > 0 && onClose === 'release') {
    throw wrongType('onClose', onClose, 'keep, because of atLeast');
  }
  // Not instanceof: the signal may come from another frame.
  if ((signal ?? null) !== null && typeof signal.throwIfAborted !== 'function') {
    throw wrongType('signal', signal, 'an AbortSignal');
  }
  if (given.ifAvailable && given.wait > 0) {
    warnOnce('ifAvailable ignores the option wait');
  }
  // A null would take the place of this client's default, and the member would then apply its own.
  ['onClose', 'holder'].filter(key => given[key] === null).forEach(key => delete given[key]);
  return given;
}

/** Locks with leases. The shape is that of the Web Locks API. */
export class Locks {
  #context;

  constructor(context) {
    this.#context = context;
  }

  /**
   * Acquires a lock, runs the callback, and releases the lock. Resolves with the result of the callback.
   * Rejects with `lost` if the lease was lost before the callback had ended: its work may have overlapped with
   * that of another client.
   */
  async request(name, options, callback) {
    const [given, work] = optionsAndWork(options, callback);
    const lease = await unlessTaken(given, this.#take(name, given));
    return lease === null ? work(null) : this.#runUnder([lease], given, () => work(lease));
  }

  /**
   * The same for several locks, all or none. The callback gets the set of their leases.
   *
   * @param {string[]} names
   * @param {import('./client.js').LockOptions | Function} options
   * @param {Function} [callback]
   * @returns {Promise<unknown>}
   */
  async requestAll(names, options, callback) {
    const [given, work] = optionsAndWork(options, callback);
    const leases = await unlessTaken(given, this.#takeAll(inOrder(names), given));
    return leases === null ? work(null) : this.#runUnder(leases, given, () => work(setOf(leases)));
  }

  /**
   * @param {Lease[]} leases
   * @param {import('./client.js').LockOptions} options
   * @param {() => unknown} work
   * @returns {Promise<unknown>} the result of the work, once the leases are released
   */
  async #runUnder(leases, options, work) {
    const { closing, works } = this.#context;
    if (closing) {
      throw unavailable('this client is closed'); // Closing began right after the grant, and releases the leases.
    }
    let ended;
    let result;
    let lost;
    const end = new Promise(resolve => (ended = resolve));
    leases.forEach(lease => works.set(lease, end));
    try {
      if (leases.every(lease => lease.held())) {
        leases.forEach(lease => lease.handOver(options));
        result = await work();
      }
    } finally {
      lost = leases.find(lease => !lease.held());
      const released = Promise.all(leases.map(lease => releaseBriefly(this.#context, lease)));
      leases.forEach(lease => works.delete(lease));
      ended();
      const failures = await released; // A failure of the work matters more.
      lost ??= leases.find((_, index) => failures[index]?.code === 'lost');
    }
    if (lost) {
      throw lostUnderWork(lost);
    }
    return result;
  }

  /**
   * Acquires a lock that the caller will release. Resolves with the lease, or with null if
   * `ifAvailable` is set and the lock is not free. Only `wait`, `signal` and `close` end the wait.
   */
  async acquire(name, options) {
    const given = optionsOf(options);
    const lease = await unlessTaken(given, this.#take(name, given));
    lease?.handOver(given);
    return lease;
  }

  /**
   * @param {string} name
   * @param {import('./client.js').LockOptions} options
   * @returns {Promise<Lease>}
   */
  async #take(name, options) {
    if (typeof name !== 'string') {
      throw wrongType('name', name, 'a string');
    }
    return new Acquisition(this.#context, name, this.#settings(options)).outcome;
  }

  /**
   * Asks for a lock only when it holds all those before it, so that no two callers can wait for each other.
   *
   * @param {string[]} names in order
   * @param {import('./client.js').LockOptions} options
   * @returns {Promise<Lease[]>} rejects once what was taken has been given back
   */
  async #takeAll(names, options) {
    const { signal, wait } = this.#settings(options);
    const deadline = this.#context.clock.now() + Math.max(0, wait);
    const leases = [];
    const stop = new AbortController();
    const giveBack = () => Promise.all(leases.map(lease =>
      releaseBriefly(this.#context, lease, this.#context.link.timeLeft(deadline))));
    const onAbort = () => stop.abort(signal.reason);
    const onLoss = ({ lock }) => stop.abort(this.#context.closing
      ? unavailable('this client is closed')
      : new CarabinerError('lost', `the lease of ${lock} ended before all locks were granted`));
    const each = { ...options, waitEnd: deadline, signal: stop.signal };
    const ask = (name, left) => this.#take(name, { ...each, wait: left }).catch(failure => {
      stop.signal.throwIfAborted();
      if (!(failure instanceof CarabinerError)) {
        throw failure;
      }
      if (failure.code === 'timeout' && left > 0 && this.#context.link.isUp) {
        return ask(name, 0); // The wait may have been shorter than a round trip, with the lock free.
      }
      throw failure.code === 'held' && wait > 0
        ? new CarabinerError('timeout', `${name}: the lock was not granted in time`, failure.details)
        : new CarabinerError(failure.code, `${name}: ${failure.message}`, failure.details);
    });
    signal?.addEventListener('abort', onAbort);
    stop.signal.addEventListener('abort', giveBack); // Without waiting for the answer to the cancel.
    try {
      for (const name of names) {
        const lease = await ask(name, Math.max(0, Math.floor(deadline - this.#context.clock.now())));
        leases.push(lease);
        lease.signal.addEventListener('abort', () => onLoss(lease));
        leases.filter(one => !one.held()).forEach(onLoss); // A timer may be late.
        stop.signal.throwIfAborted();
      }
      return leases;
    } catch (failure) {
      await giveBack();
      throw failure;
    } finally {
      signal?.removeEventListener('abort', onAbort);
      stop.signal.removeEventListener('abort', giveBack); // After a later loss, work may still run under the others.
    }
  }

  /**
   * Throws if nothing may be acquired with these options now.
   *
   * @param {import('./client.js').LockOptions} options
   * @returns {Record<string, any>} the options with their defaults
   */
  #settings(options) {
    const tooLong = refusalOfHold(this.#context, options);
    if (tooLong) {
      throw tooLong;
    }
    options.signal?.throwIfAborted();
    if (this.#context.closing) {
      throw unavailable('this client is closed'); // Closing would not release the lease.
    }
    const wait = options.ifAvailable ? 0 : options.wait ?? Infinity;
    const settings = { ...this.#context.defaults, ...options, wait };
    return options.atLeast > 0 ? { ...settings, onClose: 'keep' } : settings; // A hold outlasts its socket and page.
  }

  /** A lock that as many clients can hold at once as it has permits. */
  semaphore(name, limit) {
    const settings = options => {
      const given = pick(options, [...OPTIONS, 'steal'].filter(key => key !== 'mode' && key !== 'limit'));
      return { permits: 1, ...given, mode: 'permit', limit };
    };
    return {
      request: async (options, callback) => typeof options === 'function'
        ? this.request(name, settings({}), options)
        : this.request(name, settings(options), callback),
      acquire: async options => this.acquire(name, settings(options)),
    };
  }

  /**
   * Shares work among all callers of this name, in any language.
   *
   * @param {string} name
   * @param {number} count
   * @param {import('./client.js').PartitionOptions | import('./client.js').PartitionHandler} options may be left out
   * @param {import('./client.js').PartitionHandler} [handler]
   * @returns {Partitions}
   */
  partitions(name, count, options, handler) {
    const given = { ttl: 10_000, ...optionsOf(pick(handler ? options : {}, ['ttl', 'holder', 'onClose'])), wait: 0 };
    const acquire = (lock, more) => this.#take(lock, { ...given, ...more });
    return new Partitions(this.#context, acquire, { name, count, ttl: given.ttl, handler: handler ?? options });
  }

  /** The state of a lock: its holders and waiters. */
  async get(name) {
    const state = await this.#context.link.call('lock.get', { lock: name });
    refuseBigInts('lock.get', state);
    return state;
  }

  /**
   * The leases and waits of all clients, in the shape of Web Locks.
   *
   * @param {{prefix?: string}} [options]
   * @returns {Promise<import('./client.js').LockSnapshot>}
   */
  async query(options) {
    const { prefix = '' } = pick(options, ['prefix']);
    const locks = [];
    let after;
    do {
      const page = await this.#context.link.call('lock.list', { prefix, after, count: QUERY_PAGE });
      if (locks.push(...page.locks) > QUERY_LIMIT) {
        const expected = `one that at most ${QUERY_LIMIT} locks have; lock.list pages through more`;
        throw new CarabinerError('too_many', `prefix: ${JSON.stringify(prefix)} (expected: ${expected})`);
      }
      after = page.next;
    } while (after);
    return {
      held: locks.flatMap(({ lock, mode, holders }) =>
        holders.map(({ holder }) => ({ name: lock, mode, clientId: holder }))),
      pending: locks.flatMap(({ lock, waiters }) =>
        waiters.map(({ holder, mode }) => ({ name: lock, mode, clientId: holder }))),
    };
  }
}

/**
 * @param {object | Function} options may be left out
 * @param {Function} [callback]
 * @returns {[object, Function]}
 */
function optionsAndWork(options, callback) {
  const [given, work] = typeof options === 'function' ? [{}, options] : [options, callback];
  if (typeof work !== 'function') {
    throw wrongType('callback', work ?? 'missing', 'a function that receives the lease');
  }
  if (typeOf(work).endsWith('GeneratorFunction')) {
    throw wrongType('callback', work, 'a plain or async function; a generator would run after the release');
  }
  return [optionsOf(given), work];
}

/**
 * @template T
 * @param {{ifAvailable?: boolean}} options
 * @param {Promise<T>} acquired
 * @returns {Promise<T | null>} null if a lock is taken, and the caller wants it only if it is available
 */
function unlessTaken(options, acquired) {
  return acquired.catch(failure => (options.ifAvailable && failure?.code === 'held' ? null : Promise.reject(failure)));
}
