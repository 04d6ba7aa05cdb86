/** Watches, and the elections that build on them. */

import { tell } from './base.js';
import { isPassing } from './ending.js';

/** How often watched topics are read again, because events can be lost on an open socket [R5]. */
const WATCH_INTERVAL = 5_000;

export const ELECTIONS = 'election/';

/** An election: the client that holds the lock `election/NAME` leads. */
export class Election {
  #locks;
  #link;
  #watches;
  #lock;

  constructor(locks, link, watches, name) {
    this.#locks = locks;
    this.#link = link;
    this.#watches = watches;
    this.#lock = ELECTIONS + name;
  }

  /** Waits until this client leads, and runs the callback, which leads until it ends or `lease.signal` aborts. */
  campaign(options, callback) {
    return this.#locks.request(this.#lock, options, callback);
  }

  /** The leader as `{holder, token}`, or null. */
  async leader() {
    return leaderIn(await this.#read());
  }

  /** Tells the listener who leads, now and after each change. Returns a function that ends this. */
  observe(listener) {
    let told;
    let asked = 0;
    const tell = document => {
      const leader = leaderIn(document);
      if (told === undefined || told?.token !== leader?.token) {
        told = leader;
        listener(leader);
      }
    };
    const stop = this.#watches.add([`lock:${this.#lock}`], (event, data) => {
      const question = ++asked; // Answers may come in another order. Only the last question counts.
      if (event === 'watching') {
        tell(data.state[`lock:${this.#lock}`]);
      } else if (event === 'lock.changed') {
        // After a failure, the next read of the watch tells it.
        this.#read().then(document => question === asked && tell(document), () => {});
      }
    }, { everyRead: true });
    return () => {
      asked++;
      stop();
    };
  }

  /** Not with `locks.get`, which the metadata of a candidate could fail. */
  #read() {
    return this.#link.call('lock.get', { lock: this.#lock });
  }
}

function leaderIn({ holders }) {
  const leader = holders.find(({ kept }) => !kept); // One whose lock is only kept has stepped down.
  return leader ? { holder: leader.holder, token: leader.token } : null;
}

/**
 * Tells two states of `members` or `ring` apart. Members can become unreachable within one version.
 *
 * @param {string} topic
 * @param {Record<string, any>} document
 * @returns {string}
 */
function editionOf(topic, { version, quorum, members = [] }) {
  return String(topic === 'ring' ? version : [version, quorum, members.map(member => member.reachable)]);
}

/** What the listener of a watch was told: the leases of its locks, and the editions of members and ring. */
class WatchedState {
  /** @type {Map<string, string | boolean>} editions, and for each lease whether it is only kept */
  #facts = new Map();

  /** @param {Record<string, any>} state by topic, as `watch.start` returns it */
  constructor(state) {
    for (const [topic, document] of Object.entries(state)) {
      if (topic === 'members' || topic === 'ring') {
        this.#facts.set(`${topic}.changed`, editionOf(topic, document));
      } else {
        for (const { lock, holders = [] } of document.locks ?? [document]) {
          holders.forEach(({ token, kept = false }) => this.#facts.set(`${token} ${lock}`, kept));
        }
      }
    }
  }

  /**
   * @param {string} event
   * @param {Record<string, any>} data
   */
  apply(event, data) {
    const { lock, token, cause, kept = false } = data;
    if (event !== 'lock.changed') {
      this.#facts.set(event, editionOf(event.split('.')[0], data));
    } else if (cause === 'granted' || cause === 'renewed') {
      this.#facts.set(`${token} ${lock}`, kept);
    } else {
      this.#facts.delete(`${token} ${lock}`);
    }
  }

  /**
   * @param {WatchedState | null} other
   * @returns {boolean}
   */
  equals(other) {
    return other !== null && other.#facts.size === this.#facts.size
      && [...this.#facts].every(([key, value]) => other.#facts.get(key) === value);
  }
}

/** Keeps the topics that the application watches, and watches them again over each new socket. */
export class Watches {
  #context;
  #all = new Set();

  constructor(context) {
    this.#context = context;
    context.alarms.after(WATCH_INTERVAL, () => this.#readAgain());
  }

  /**
   * @param {{everyRead?: boolean, polled?: boolean}} options whether the listener also gets a state that it knows
   *   already; and whether to read the topics again, unless the caller does so by itself
   */
  add(topics, listener, { everyRead = false, polled = true } = {}) {
    const watch = { topics: [...topics], listener, everyRead, polled, told: null };
    this.#all.add(watch);
    if (this.#context.link.isUp) {
      this.#start(watch);
    }
    return () => this.#stop(watch);
  }

  startAgain() {
    for (const watch of this.#all) {
      watch.told = null;
      this.#start(watch);
    }
  }

  /** Reads all at once: a member holds back the events of a socket while it reads for any of its watches. */
  #readAgain() {
    if (!this.#context.closed) {
      this.#context.alarms.after(WATCH_INTERVAL, () => this.#readAgain());
    }
    if (this.#context.link.isUp) {
      [...this.#all].filter(watch => watch.polled && watch.told !== null).forEach(watch => this.#start(watch));
    }
  }

  async #start(watch) {
    try {
      const { watching, state } = await this.#context.link.call('watch.start', { topics: watch.topics });
      const before = watch.told;
      watch.told = new WatchedState(state);
      if (watch.everyRead || !watch.told.equals(before)) {
        this.#tell(watch, 'watching', { watching, state });
      }
    } catch (failure) {
      if (isPassing(failure) && watch.told !== null) {
        return; // The next read follows soon.
      }
      if (isPassing(failure) && !this.#context.closed) {
        this.#context.alarms.after(1_000, () => this.#all.has(watch) && watch.told === null && this.#start(watch));
      } else if (this.#all.delete(watch)) {
        tell(watch.listener, 'ended', { error: failure });
      }
    }
  }

  #tell(watch, event, data) {
    if (this.#all.has(watch)) {
      tell(watch.listener, event, data);
    }
  }

  #stop(watch) {
    this.#all.delete(watch);
    const others = new Set([...this.#all].flatMap(other => other.topics));
    const unused = watch.topics.filter(topic => !others.has(topic));
    if (unused.length > 0 && this.#context.link.isUp) {
      this.#context.link.call('watch.stop', { topics: unused }).catch(() => {}); // Its events are ignored.
    }
  }

  heard(event, data) {
    for (const watch of [...this.#all]) {
      if (watch.topics.some(topic => covers(topic, event, data))) {
        watch.told?.apply(event, data);
        this.#tell(watch, event, data);
      }
    }
  }
}

function covers(topic, event, data) {
  if (event === 'lock.changed') {
    return topic === `lock:${data.lock}` || (topic.startsWith('locks:') && data.lock.startsWith(topic.slice(6)));
  }
  return event === `${topic}.changed`;
}
