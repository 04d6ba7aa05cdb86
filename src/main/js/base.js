/** What all modules of the client use: errors, time, and the names of leases and holders. */

/** Leaves room for the process id in the 256 characters of a holder. */
const HOST_LIMIT = 240;

/** How much earlier than its end the client stops relying on a lease, because stopping takes time. */
export const MARGIN = 20;

/** The method that `await using` calls. Where the runtime has no such symbol, compilers use the second one. */
export const DISPOSE = Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose');

/**
 * The failure of a request: what a member has answered, or `unavailable` if none has. If the client has sent the
 * request more than once, `details.repeated` is true: an earlier one may have been carried out.
 */
export class CarabinerError extends Error {
  constructor(code, message, details = {}) {
    super(message);
    this.name = 'CarabinerError';
    this.code = code;
    this.details = details;
  }
}

export const unavailable = message => new CarabinerError('unavailable', message);
export const badRequest = message => new CarabinerError('bad_request', message);

/**
 * @param {unknown} value
 * @returns {string} such as `Map`. Unlike `instanceof`, this knows the values of another frame, or of Jest's sandbox
 */
export function typeOf(value) {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/**
 * @param {string} field
 * @param {unknown} value
 * @param {string} expected
 * @returns {TypeError}
 */
export function wrongType(field, value, expected) {
  const shown = Object(value) === value ? Object.prototype.toString.call(value) : String(value);
  return new TypeError(`${field}: ${shown} (expected: ${expected})`);
}

/**
 * Reads options as Web Locks does: null stands for none, and inherited ones count. Unlike there, a typo is an error.
 *
 * @param {unknown} options
 * @param {string[]} known
 * @returns {Record<string, any>}
 */
export function pick(options, known) {
  if (typeof (options ?? {}) !== 'object') {
    throw new TypeError(`options: a ${typeof options} (expected: an object)`); // It may be a credential.
  }
  const unknown = Object.keys(options ?? {}).find(key => !known.includes(key));
  if (unknown) {
    throw new TypeError(`${unknown}: unknown option (expected: ${known.filter(key => key !== 'steal').join(', ')})`);
  }
  return Object.fromEntries(known.map(key => [key, options?.[key]]).filter(([, value]) => value !== undefined));
}

/**
 * Milliseconds since some moment. Goes on while the machine sleeps, in which the monotonic clock of a
 * browser may stand still [H5]. Compare differences only.
 */
export class Clock {
  #slept = 0;
  #skew = Date.now() - performance.now();

  now() {
    const awake = performance.now();
    const skew = Date.now() - awake;
    if (skew - this.#skew > MARGIN) {
      this.#slept += skew - this.#skew;
    }
    this.#skew = skew;
    return awake + this.#slept;
  }
}

/**
 * Timers on that clock. Browsers run the timers of hidden pages late, so every message from a member runs
 * those that are due.
 */
export class Alarms {
  static #LONGEST = 1_000;
  #clock;
  #set = new Set();
  #timer = null;
  #armedFor = Infinity;
  #isFinished = false;

  constructor(clock) {
    this.#clock = clock;
  }

  /** Runs the action once, after this time. Returns a function that cancels the action. */
  after(millis, action) {
    const alarm = { at: this.#clock.now() + millis, action };
    this.#set.add(alarm);
    this.#arm(alarm.at);
    return () => this.#set.delete(alarm);
  }

  /**
   * The same for an action that is dropped when the client closes.
   *
   * @param {number} millis
   * @param {() => void} action
   * @returns {() => void}
   */
  afterUnlessFinished(millis, action) {
    return this.#isFinished ? () => {} : this.after(millis, () => this.#isFinished || action());
  }

  /** Resolves like the promise, or with null after this time. */
  async limit(millis, promise) {
    let cancel;
    const late = new Promise(resolve => (cancel = this.after(millis, () => resolve(null))));
    try {
      return await Promise.race([promise, late]);
    } finally {
      cancel();
    }
  }

  /** Runs all actions now, because a timer would keep a process alive. */
  finish() {
    this.#isFinished = true;
    clearTimeout(this.#timer);
    const all = [...this.#set];
    this.#set.clear();
    all.forEach(alarm => alarm.action());
  }

  /** Runs all actions that are due. Quick if none is, for this happens with each message. */
  wake() {
    if (this.#clock.now() >= this.#armedFor) {
      this.#run();
    }
  }

  #run() {
    const now = this.#clock.now();
    const due = [...this.#set].filter(alarm => alarm.at <= now).sort((one, other) => one.at - other.at);
    for (const alarm of due) {
      if (this.#set.delete(alarm)) {
        alarm.action();
      }
    }
    this.#armedFor = Infinity;
    this.#arm([...this.#set].reduce((next, alarm) => Math.min(next, alarm.at), Infinity));
  }

  #arm(time) {
    if (time < this.#armedFor) {
      clearTimeout(this.#timer);
      this.#armedFor = time;
      // Never long: a timer does not count the time in which the machine sleeps.
      const delay = Math.min(Math.max(time - this.#clock.now(), 0), Alarms.#LONGEST);
      this.#timer = setTimeout(() => this.#run(), delay);
    }
  }
}

/** Calls a listener of the application. What it throws must not stop the client, and is reported as usual. */
export function tell(listener, ...args) {
  try {
    listener(...args);
  } catch (failure) {
    queueMicrotask(() => {
      throw failure;
    });
  }
}

/** Pauses that double, each random between half and the whole. */
export class Backoff {
  #first;
  #longest;
  #next;

  constructor(first, longest) {
    this.#first = first;
    this.#longest = longest;
    this.#next = first;
  }

  next() {
    const pause = this.#next * (0.5 + Math.random() / 2);
    this.#next = Math.min(this.#next * 2, this.#longest);
    return pause;
  }

  reset() {
    this.#next = this.#first;
  }
}

/** A new lease id. `crypto.randomUUID` is missing on pages without TLS. */
export function newLeaseId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Names this process for people who inspect a lock.
 *
 * @returns {string | undefined} `HOST:PID` in Node, and nothing in a browser
 */
export function defaultHolder() {
  const { process } = globalThis;
  if (!process?.versions?.node) {
    return undefined;
  }
  // Not an import, which browsers and bundlers would try to resolve. Node has this function since 20.16 and 22.3.
  const host = process.getBuiltinModule?.('node:os').hostname() ?? 'unknown';
  return `${host.slice(0, HOST_LIMIT)}:${process.pid}`;
}
