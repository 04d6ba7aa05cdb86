/** One participant in a group of partitions. It follows the section "Partitions" on the page "WebSocket". */

import { Backoff, badRequest, CarabinerError, DISPOSE, tell, unavailable, wrongType } from './base.js';
import { HandlerCalls } from './handlers.js';
import { isPassing } from './ending.js';
import { releaseBriefly } from './lease.js';
import { Probation } from './probation.js';
import { PartitionRun } from './run.js';
import { Share, SMALL_GROUP, YIELD_DELAY } from './share.js';
import { TroubleLog } from './trouble.js';
import { VACANCY_LIMIT, VacancyAlarm } from './vacancy.js';

/** @typedef {import('./lease.js').Lease & import('./client.js').Lease} OwnLease */
/** @typedef {import('./client.js').Participant} Participant */
/**
 * @typedef {object} PartitionContext what the parts of a client share
 * @property {import('./base.js').Clock} clock
 * @property {import('./base.js').Alarms} alarms
 * @property {{call(op: string, args: object): Promise<any>}} link
 * @property {import('./watch.js').Watches} watches
 * @property {Map<OwnLease, Promise<void>>} works
 * @property {Set<Partitions>} groups
 * @property {boolean} hasAbandonedWork
 * @property {boolean} closing
 * @property {boolean} closed
 * @property {import('./handlers.js').HandlerCall} [handlerCall]
 */

const PARTITION_LIMIT = 4_096;
const GROUP_NAME_LIMIT = 450;
/** The limit of the group's semaphore is this plus the count. */
const LIMIT_BASE = 10_000;
/** How often a participant that has its share looks for partitions that run nowhere. */
const ROUND_INTERVAL = 5_000;
/** How long a lost event may hide a change of the group. */
const GROUP_INTERVAL = 2_000;
const STRETCH_LIMIT = 5;
/** What a large group adds to this by stretching it is the time for which it collects events before one read. */
const EVENT_DELAY = 500;

/**
 * @param {string} name
 * @param {number} count
 * @param {import('./client.js').PartitionHandler} handler
 */
function checkPartitions(name, count, handler) {
  if (typeof name !== 'string') {
    throw wrongType('name', name, 'a string');
  }
  if (new TextEncoder().encode(name).length > GROUP_NAME_LIMIT || /^$|^entities\/|[\p{Cc}\p{Cs}]/u.test(name)) {
    const expected = `1 to ${GROUP_NAME_LIMIT} bytes of UTF-8 without control characters, not beginning with entities/`;
    throw badRequest(`name: ${JSON.stringify(name.slice(0, 60))} (expected: ${expected})`);
  }
  if (!Number.isInteger(count) || count < 1 || count > PARTITION_LIMIT) {
    throw badRequest(`count: ${count} (expected: an integer, 1 to ${PARTITION_LIMIT})`);
  }
  if (typeof handler?.start !== 'function' || typeof handler.stop !== 'function') {
    throw wrongType('handler', handler, 'an object with the functions start and stop');
  }
}

export class Partitions {
  #context;
  #acquire;
  #name;
  #count;
  #prefix;
  #handler;
  #share;
  #probation;
  #log;
  #calls;
  #alarm;
  #backoff = new Backoff(50, 1_000);
  /** @type {Map<number, {run: PartitionRun, ended: Promise<void>}>} oldest first */
  #runs = new Map();
  /** @type {Participant[]} */
  #participants = [];
  /** The tokens of those that count for the quota. */
  #counted = '';
  /** @type {Set<(participants: Participant[]) => void>} */
  #listeners = new Set();
  /** @type {OwnLease | null} */
  #place = null;
  /** @type {OwnLease | null} The last place after whose grant no partition of another count was held. */
  #admitted = null;
  /** @type {Promise<unknown> | null} */
  #placeReleased = null;
  /** @type {Error | null} */
  #end = null;
  #isRefused = false;
  #isWakeDue = false;
  #nextListAt = 0;
  /** @type {(value?: unknown) => void} Ends the pause after the present round. */
  #wake = () => {};
  /** @type {(outcome?: Promise<void>) => void} */
  #settleReady = () => {};
  /** @type {Promise<void>} */
  #ready = new Promise(resolve => (this.#settleReady = resolve));
  #closed;

  /**
   * @param {PartitionContext} context
   * @param {(lock: string, options?: object) => Promise<OwnLease>} acquire does not wait
   * @param {{name: string, count: number, ttl: number, handler: import('./client.js').PartitionHandler}} work
   */
  constructor(context, acquire, { name, count, ttl, handler }) {
    checkPartitions(name, count, handler);
    this.#context = context;
    this.#acquire = acquire;
    this.#name = name;
    this.#count = count;
    this.#prefix = `carabiner.partitions/${name}/`;
    this.#handler = handler;
    this.#share = new Share(count);
    this.#probation = new Probation(ttl);
    this.#log = new TroubleLog(context.alarms);
    this.#calls = new HandlerCalls(context, this.#log);
    this.#alarm = new VacancyAlarm(context.clock, name, count);
    this.#ready.catch(() => {}); // A refusal is logged too.
    this.#closed = this.#takePart();
  }

  /** @returns {Promise<void>} */
  ready() {
    return this.#ready;
  }

  /** @returns {Set<number>} */
  running() {
    const running = [...this.#runs].filter(([, { run }]) => run.isRunning && run.lease.held());
    return new Set(running.map(([partition]) => partition).sort((one, other) => one - other));
  }

  /** @returns {Participant[]} */
  participants() {
    return this.#participants.map(participant => ({ ...participant }));
  }

  /**
   * @param {(participants: Participant[]) => void} listener
   * @returns {() => void}
   */
  onChange(listener) {
    this.#listeners.add(listener);
    if (this.#participants.length > 0) {
      tell(listener, this.participants());
    }
    return () => void this.#listeners.delete(listener);
  }

  /** @returns {Promise<void>} */
  close() {
    const closed = this.#calls.awaitFromCaller(this.#closed);
    this.#end ??= unavailable(`the partitions of ${this.#name} were closed`);
    this.#leave(); // The place goes first, so that the others take each partition as soon as it has stopped.
    this.#wake();
    return closed;
  }

  /** @returns {Promise<void>} */
  [DISPOSE]() {
    return this.close();
  }

  async #takePart() {
    const { alarms, groups, watches } = this.#context;
    groups.add(this);
    // A refused participant changes the group with each attempt, and must not wake itself.
    const unwatch = watches.add([`lock:${this.#prefix}group`],
      (/** @type {string} */ _, /** @type {{cause?: string}} */ { cause }) =>
        cause === 'renewed' || this.#isRefused || this.#wakeSoon(), { polled: false });
    while (!this.#end && !this.#context.closing && !this.#context.closed) {
      const woken = new Promise(resolve => (this.#wake = resolve));
      const pause = await this.#round().catch(failure => this.#failed(failure));
      if (!this.#end) {
        await alarms.limit(pause, woken);
      }
    }
    this.#leave();
    unwatch();
    await Promise.all([this.#placeReleased, ...[...this.#runs.values()].map(({ ended }) => ended)]);
    groups.delete(this);
    if (!this.#admitted) {
      this.#settleReady(Promise.reject(this.#end ?? unavailable('this client is closed')));
    }
  }

  /** @returns {Promise<number>} the pause before the next round */
  async #round() {
    const place = this.#place ?? await this.#join();
    await this.#readGroup(place);
    if (this.#admitted === place && this.#hasQuota() && this.#context.clock.now() < this.#nextListAt) {
      return Math.min(this.#stretched(this.#stretched(GROUP_INTERVAL)), this.#stretched(ROUND_INTERVAL));
    }
    const free = await this.#readFree(place);
    if (this.#place !== place || this.#end) {
      return this.#backoff.next();
    }
    const now = this.#context.clock.now();
    this.#admitted = place;
    this.#isRefused = false;
    this.#settleReady();
    this.#share.isNew = this.#probation.isNew(place.token, now);
    const chosen = this.#share.choose(free, this.#kept().length, this.#runsAny(), now);
    this.#keepAtMost(this.#share.limit);
    const refusal = chosen.length > 0 ? await this.#take(chosen, place) : undefined;
    const vacant = this.#share.freeFor(VACANCY_LIMIT, this.#context.clock.now()).filter(each => !this.#runs.has(each));
    this.#alarm.check(vacant.map(each => this.#lockOf(each)), refusal);
    this.#nextListAt = free.length === 0 ? this.#context.clock.now() + this.#stretched(ROUND_INTERVAL) : 0;
    if (this.#hasQuota()) {
      // In a large group, those that have their share leave the members' time to those that do not.
      return this.#stretched(this.#backoff.next() + EVENT_DELAY) - EVENT_DELAY;
    }
    return this.#share.yields(now) ? YIELD_DELAY : this.#backoff.next();
  }

  #wakeSoon() {
    const delay = this.#stretched(EVENT_DELAY) - EVENT_DELAY;
    if (delay === 0) {
      this.#wake();
    } else if (!this.#isWakeDue) {
      this.#isWakeDue = true;
      this.#context.alarms.after(delay, () => {
        this.#isWakeDue = false;
        this.#wake();
      });
    }
  }

  /**
   * @param {number} pause between two reads
   * @returns {number} that pause, longer in a large group, where the members' work would grow with the square of its size
   */
  #stretched(pause) {
    return pause * Math.max(1, Math.min(Math.floor(this.#participants.length / SMALL_GROUP), STRETCH_LIMIT));
  }

  /**
   * @param {number} partition
   * @returns {string}
   */
  #lockOf(partition) {
    return `${this.#prefix}${partition}-of-${this.#count}`;
  }

  /** @returns {boolean} */
  #runsAny() {
    return this.#kept().some(run => run.isRunning);
  }

  /** @returns {boolean} */
  #hasQuota() {
    return this.#kept().length >= this.#share.quota;
  }

  /** @returns {Promise<OwnLease>} */
  async #join() {
    const options = { mode: 'permit', limit: LIMIT_BASE + this.#count };
    const place = await this.#acquire(`${this.#prefix}group`, options).catch(failure => {
      const count = failure.code === 'conflict' ? failure.details.limit - LIMIT_BASE : 0;
      throw count > 0 ? this.#conflict(count) : failure;
    });
    this.#place = place;
    place.signal.addEventListener('abort', () => {
      this.#leave();
      this.#wake();
    });
    return place;
  }

  #leave() {
    const place = this.#place;
    this.#place = null;
    this.#keepAtMost(0);
    if (place) {
      this.#placeReleased = releaseBriefly(this.#context, place);
    }
  }

  /** @param {OwnLease} place */
  async #readGroup(place) {
    /** @type {{holders: Participant[]}} */
    const { holders } = await this.#context.link.call('lock.get', { lock: place.lock });
    const participants = holders.map(({ holder, token }) => ({ holder, token }));
    const rank = participants.findIndex(({ token }) => token === place.token);
    if (rank < 0) {
      place.lose('gone');
      return;
    }
    const counted = this.#probation.counted(holders.map(({ token }) => token), place.token, this.#context.clock.now());
    if (String(counted) !== this.#counted) {
      this.#counted = String(counted);
      this.#share.regrouped(rank, counted.length);
      this.#keepAtMost(this.#share.limit);
    }
    if (JSON.stringify(participants) !== JSON.stringify(this.#participants)) {
      this.#participants = participants;
      this.#backoff.reset();
      this.#listeners.forEach(listener => tell(listener, this.participants()));
    }
  }

  /**
   * @param {OwnLease} place
   * @returns {Promise<number[]>}
   */
  async #readFree(place) {
    const held = new Set(this.#runs.keys());
    /** @type {{names: string[], next?: string}} */
    let page = { names: [] };
    do {
      page = await this.#context.link.call('lock.names', { prefix: this.#prefix, after: page.next, count: 1_000 });
      for (const name of page.names) {
        const [, partition, count] = /^(\d+)-of-(\d+)$/.exec(name.slice(this.#prefix.length))?.map(Number) ?? [];
        if (count === this.#count) {
          held.add(partition);
        } else if (count && this.#admitted !== place) {
          throw this.#conflict(count);
        }
      }
    } while (page.next);
    return [...Array(this.#count).keys()].filter(partition => !held.has(partition));
  }

  /**
   * @param {number[]} chosen
   * @param {OwnLease} place
   * @returns {Promise<Error | undefined>} why a partition was refused, unless another participant was quicker
   */
  async #take(chosen, place) {
    /** @type {Error | undefined} */
    let refusal;
    const leases = await Promise.all(chosen.map(partition => this.#acquire(this.#lockOf(partition)).catch(failure => {
      refusal = failure.code === 'held' ? refusal : failure;
      return null;
    })));
    // If the place has ended, a participant with another count may have looked before these were granted.
    const confirmed = await place.renew().then(() => true, () => false);
    await Promise.all(leases.map((lease, index) => lease && (confirmed && this.#place === place
      ? this.#run(chosen[index], lease)
      : releaseBriefly(this.#context, lease))));
    return refusal;
  }

  /**
   * @param {number} partition
   * @param {OwnLease} lease
   */
  #run(partition, lease) {
    const { alarms, clock, works } = this.#context;
    const run = new PartitionRun({ alarms, clock, calls: this.#calls }, this.#handler, partition, lease);
    const ended = Promise.resolve().then(() => run.run()).then(async outcome => {
      run.giveUp();
      // Before the release, so that no round fills the room before the rest has begun.
      if (outcome !== 'stopped') {
        this.#share.failed(partition, clock.now());
      }
      if (outcome === 'not started' && !this.#runsAny()) {
        this.#share.rest(clock.now());
      }
      if (outcome === 'not stopped') {
        lease.lose('its work did not stop');
        this.#context.hasAbandonedWork = true;
      } else {
        await releaseBriefly(this.#context, lease);
      }
      works.delete(lease);
      this.#runs.delete(partition);
      if (this.#kept().length < this.#share.limit) {
        this.#wake();
      }
    });
    works.set(lease, ended);
    this.#runs.set(partition, { run, ended });
    this.#backoff.reset();
  }

  /** @returns {PartitionRun[]} */
  #kept() {
    return [...this.#runs.values()].map(({ run }) => run).filter(run => run.isKept);
  }

  /**
   * Gives up those whose lease a handler has released. Beyond the limit, gives up first those that do not run yet,
   * then the oldest.
   *
   * @param {number} limit
   */
  #keepAtMost(limit) {
    this.#kept().filter(run => !run.lease.held()).forEach(run => run.giveUp());
    const kept = this.#kept().sort((one, other) => Number(one.isRunning) - Number(other.isRunning));
    kept.slice(0, Math.max(0, kept.length - limit)).forEach(run => run.giveUp());
  }

  /**
   * @param {CarabinerError} failure
   * @returns {number} the pause before the next round
   */
  #failed(failure) {
    if (failure.code === 'too_many' && !this.#place) {
      this.#alarm.placeRefused(failure);
    }
    if (isPassing(failure) || failure.code === 'held') {
      return this.#backoff.next();
    }
    if (!this.#isRefused) {
      console.warn('cannot take part in the partitions of %s: %s', this.#name, failure.message);
    }
    this.#isRefused = true;
    if (!this.#admitted) {
      this.#end ??= failure;
    } else if (this.#admitted !== this.#place) {
      this.#leave();
    }
    return ROUND_INTERVAL;
  }

  /**
   * @param {number} other
   * @returns {CarabinerError}
   */
  #conflict(other) {
    return new CarabinerError('conflict', `count: ${this.#count} (expected: ${other}, with which ${this.#name} runs now)`);
  }
}
