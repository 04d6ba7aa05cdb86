// The four numbers about locks, with their plots.

import { at, make, mark, write } from './dom.js';
import { Sparkline } from './sparkline.js';
import { ageOf, standing } from './source.js';
import { duration, number, rate } from './words.js';

const SAMPLE_INTERVAL = 2_000;
/** Grants are counted over so many samples, so that the number does not jump. */
const SAMPLES_AVERAGED = 3;
/** Standbys wait for these locks by design. */
const STANDBY = /^(election|carabiner\.(partitions|shards))\//;

/** What the documents of locks say together. */
export function sumUp(locks, heardAt) {
  const sum = { held: 0, waiting: 0, longest: 0, longestLock: null };
  const since = ageOf({ heardAt }) === '' ? Date.now() - heardAt : 0; // In an older list, the wait may be over.
  for (const lock of locks) {
    sum.held += lock.state === 'held' ? 1 : 0;
    sum.waiting += lock.waiting;
    const waited = lock.waiters.length > 0 ? lock.waiters[0].waited + since : 0;
    if (waited > sum.longest && !STANDBY.test(lock.lock)) {
      sum.longest = waited;
      sum.longestLock = lock.lock;
    }
  }
  return sum;
}

/** A number with its plot. */
export class Tile {
  #value = make('strong');
  #detail = make('span', { class: 'detail' });
  #plot = new Sparkline();
  #write;

  constructor(label, write_) {
    this.#write = write_;
    this.element = make(
      'div',
      { class: 'tile' },
      make('h3', {}, label),
      make('p', {}, this.#value, this.#detail),
      this.#plot.element,
    );
  }

  /** @param value a number, words instead of one, or null if it is unknown */
  show(value, detail = '') {
    const isNumber = typeof value === 'number';
    write(this.#value, isNumber ? this.#write(value) : (value ?? 'unknown'));
    mark(this.#value, 'class', isNumber ? false : 'words');
    if (typeof detail === 'string') {
      write(this.#detail, detail);
    } else if (this.#detail.firstChild !== detail) {
      this.#detail.replaceChildren(detail);
    }
  }

  sample(value) {
    this.#plot.add(typeof value === 'number' ? value : null, this.#write);
  }
}

export class Glance {
  #page;
  #held = new Tile('Locks held', number);
  #waiting = new Tile('Requests waiting', number);
  #longest = new Tile('Longest wait', millis => (millis === 0 ? 'none' : duration(millis)));
  #grants = new Tile('Grants/s', rate);
  #longestAge = make('span');
  #longestLock = make('a');
  #longestDetail = make('span', {}, this.#longestAge, ' ', this.#longestLock);
  #granted = 0;
  #countedAt = Date.now();
  #rates = [];

  constructor(page) {
    this.#page = page;
    at('glance').append(this.#held.element, this.#waiting.element, this.#longest.element, this.#grants.element);
    setInterval(() => this.#sample(), SAMPLE_INTERVAL);
  }

  /** Counts a grant. */
  heardGrant() {
    this.#granted++;
  }

  /** The sums, or null if they are not known at the moment. */
  #sums() {
    const { locks, session } = this.#page;
    return standing(locks, session).state === 'fresh' ? sumUp(locks.value.locks, locks.heardAt) : null;
  }

  show() {
    const sums = this.#sums();
    const { address, locks } = this.#page;
    const where = sums === null ? '' : locks.value.more ? 'or more' : this.#page.where();
    const old = sums === null ? '' : ageOf(locks);
    const detail = (locks.value?.more ? [where, old] : [old, where]).filter(Boolean).join(', ');
    this.#held.show(sums?.held ?? null, detail);
    this.#waiting.show(sums?.waiting ?? null, detail);
    write(this.#longestAge, old && `${old},`);
    write(this.#longestLock, sums?.longestLock ?? '');
    mark(this.#longestLock, 'href', address.linkTo({ lock: sums?.longestLock ?? '' }));
    this.#longest.show(sums?.longest ?? null, sums?.longestLock ? this.#longestDetail : old);
    this.#grants.show(this.#rate());
  }

  #rate() {
    const known = this.#rates.filter(rate => rate !== null);
    return this.#page.hearsGrants() && known.length > 0
      ? known.reduce((sum, rate) => sum + rate, 0) / known.length
      : null;
  }

  #sample() {
    const now = Date.now();
    this.#rates.push(this.#page.hearsGrants() ? (1000 * this.#granted) / (now - this.#countedAt) : null);
    this.#rates.splice(0, this.#rates.length - SAMPLES_AVERAGED);
    this.#granted = 0;
    this.#countedAt = now;
    const sums = this.#sums();
    this.#held.sample(sums?.held ?? null);
    this.#waiting.sample(sums?.waiting ?? null);
    this.#longest.sample(sums?.longest ?? null);
    this.#grants.sample(this.#rate());
  }
}
