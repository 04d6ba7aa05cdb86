// The list of locks: all of them, searched, sorted, and refreshed as often as is cheap.

import { at, cell, make, mark, onSubmit, write } from './dom.js';
import { keptFor } from './kept.js';
import { lockSource, rereadSource } from './listing.js';
import { foldPartitions } from './partitions.js';
import { Rows } from './rows.js';
import { ageOf, momentOf, showStanding } from './source.js';
import { age, count, duration, number } from './words.js';

/** How long a search waits for the next letter. */
const TYPING_DELAY = 250;

const byName = (one, other) => (one.lock < other.lock ? -1 : one.lock > other.lock ? 1 : 0);
const ORDERS = {
  name: byName,
  age: (one, other) => (one.since === other.since ? byName(one, other) : one.since - other.since),
  waiting: (one, other) => other.waiting - one.waiting || byName(one, other),
};

const has = (who, text) => who.holder.toLowerCase().includes(text);

export class Locks {
  #page;
  #source;
  #isFresh = false;
  #reread;
  /** The part of a name that is searched for, and the source that does so. */
  #part = '';
  #search = null;
  #order = 'waiting';
  #typing = null;
  #found = {};
  /** Whether the page was opened with a search, whose result is still to come. */
  #isLinked;
  #rows = new Rows(at('locks-view'), at('locks'), {
    key: ({ item }) => item.lock,
    create: ({ item }) => this.#create(item),
    update: (row, { item, index }) => this.#update(row, this.#newest(item), index),
  });

  constructor(page) {
    this.#page = page;
    this.#source = page.locks;
    this.#reread = rereadSource(page.session, () => (this.#isFresh ? this.#rows.inSight : []));
    this.#reread.onChange(() => this.show());
    this.#isLinked = page.address.linkTo({ lock: '' }) !== '';
    const typed = () => ({ name: at('name').value, holder: at('holder').value });
    onSubmit(at('filter'), () => {});
    for (const field of [at('name'), at('holder')]) {
      field.addEventListener('input', () => {
        clearTimeout(this.#typing);
        this.#typing = setTimeout(() => page.address.type(typed()), TYPING_DELAY);
      });
      // Enter, or leaving the field.
      field.addEventListener('change', () => page.address.go(typed()));
    }
    page.address.onChange(() => this.#follow());
    this.#follow();
    at('locks-head')
      .querySelectorAll('button')
      .forEach(button => button.addEventListener('click', () => this.#sort(button.dataset.order)));
  }

  /** Reads anew, because the search or the source of all locks was replaced. */
  restart() {
    const { session, roots, locks } = this.#page;
    this.#search?.stop();
    this.#search = this.#part === '' ? null : lockSource(session, roots, this.#part).onChange(() => this.show());
    this.#source = this.#search ?? locks;
    at('locks-view').scrollTop = 0;
  }

  /** Asks soon for what the list shows. */
  refresh() {
    this.#source.refresh();
    this.#reread.refresh();
  }

  /** Searches for what the address says. */
  #follow() {
    const { place } = this.#page.address;
    clearTimeout(this.#typing);
    for (const id of ['name', 'holder'].filter(one => at(one).value !== place[one])) {
      at(id).value = place[id]; // Not while the reader types: that would end the composition of a letter.
    }
    if (this.#part !== place.name.trim()) {
      this.#part = place.name.trim();
      this.restart();
    }
    this.show();
  }

  #sort(order) {
    this.#order = order;
    at('locks-head')
      .querySelectorAll('button')
      .forEach(button => {
        const chosen = button.dataset.order === order;
        mark(button.parentElement, 'aria-sort', chosen ? (order === 'waiting' ? 'descending' : 'ascending') : null);
      });
    at('locks-view').scrollTop = 0;
    this.show();
  }

  show() {
    const { value } = this.#source;
    this.#isFresh = showStanding(at('locks-panel'), this.#source, this.#page.session) === 'fresh';
    if (value === null) {
      write(at('locks-count'), '');
      write(at('locks-none'), '');
      this.#rows.show([]);
      return;
    }
    const holder = this.#page.address.place.holder.trim().toLowerCase();
    const found = this.#find(value, holder);
    const all = value.more ? `the first ${number(value.locks.length)} locks` : count(value.locks.length, 'lock');
    const where = this.#page.where();
    const counted = `${holder === '' ? '' : `${number(found.length)} of `}${all} ${where}`.trim();
    const unsearched = holder === '' ? 0 : value.locks.reduce((sum, lock) => sum + lock.waiting - lock.waiters.length, 0);
    const told = unsearched > 0 ? `${counted}, ${count(unsearched, 'waiter')} not searched` : counted;
    const old = ageOf(this.#source);
    write(at('locks-count'), this.#isFresh ? told + (old && `, ${old}`) : `last known: ${told}`);
    const searched = holder !== '' || this.#part !== '' || where !== '';
    const none =
      unsearched > 0
        ? 'No match among the holders and the first 100 waiters of each lock. Members do not name later waiters.'
        : searched
          ? 'No lock matches the search.'
          : 'No lock is held or waited for.';
    write(at('locks-none'), found.length > 0 || !this.#isFresh ? '' : none);
    mark(at('locks-table'), 'aria-rowcount', found.length + 1);
    this.#rows.show(found);
    if (this.#isLinked && scrollY === 0 && at('locks').getBoundingClientRect().top > 0.8 * innerHeight) {
      at('locks-panel').scrollIntoView();
    }
    this.#isLinked = false;
  }

  /** The locks to show, in their order. Found anew only if something has changed: the page shows times each second. */
  #find(value, holder) {
    const { value: before, holder: holderBefore, order } = this.#found;
    if (before !== value || holderBefore !== holder || order !== this.#order) {
      const locks = value.locks.filter(
        lock =>
          holder === '' || lock.holders.some(one => has(one, holder)) || lock.waiters.some(one => has(one, holder)),
      );
      const shown = this.#part === '' && holder === '' ? foldPartitions(locks) : locks;
      this.#found = { value, holder, order: this.#order, locks: shown.sort(ORDERS[this.#order]) };
    }
    return this.#found.locks;
  }

  /** @param {{lock: string, readAt: number}} listed */
  #newest(listed) {
    const reread = this.#reread.value?.get(listed.lock);
    return this.#isFresh && reread?.readAt > listed.readAt ? { ...listed, ...reread } : listed;
  }

  #create({ lock }) {
    const row = {
      holder: make('span'),
      age: cell('age'),
      fill: make('span', { class: 'fill' }),
      left: make('span'),
      waiting: make('span', { class: 'waiting' }),
      owner: cell('owner'),
      ownerShown: null,
      link: make('a', { title: lock }, lock),
      folded: make('a', { class: 'folded', title: 'List the locks of its partitions' }),
    };
    const kept = make('span', { class: 'tag', title: 'Released, but taken until its minimum hold is over' }, 'kept');
    row.element = make(
      'div',
      { role: 'row', class: 'lock' },
      cell('name', row.link, row.folded),
      cell('holder', kept, row.holder),
      row.age,
      cell('left', row.left, make('span', { class: 'bar', 'aria-hidden': 'true' }, row.fill)),
      cell('queue', row.waiting),
      row.owner,
    );
    return row;
  }

  #update(row, lock, index) {
    const { address, roster, session } = this.#page;
    const now = momentOf(this.#source, session);
    const first = shownHolder(lock);
    const kept = keptFor(lock);
    mark(row.element, 'data-kept', kept !== null);
    mark(row.element, 'aria-rowindex', index + 2);
    mark(row.link, 'href', address.linkTo({ lock: lock.lock }));
    write(row.folded, lock.folded?.count ? `+ ${number(lock.folded.count)}` : '');
    mark(row.folded, 'href', lock.folded?.count ? address.linkTo({ name: lock.folded.prefix }) : null);
    write(row.holder, described(lock));
    mark(row.holder, 'title', described(lock)); // The cell may cut it off.
    write(row.age, first ? age(now - lock.since) : '–');
    const left = first ? Math.max(0, (kept ?? first.remaining) - (this.#isFresh ? now - lock.readAt : 0)) : 0;
    write(row.left, !first ? '–' : left > 0 ? duration(left) : 'unknown'); // It has ended, or was renewed.
    row.fill.style.width = first ? `${Math.min(100, (100 * left) / first.ttl)}%` : '0';
    write(row.waiting, lock.waiting === 0 ? 'none' : number(lock.waiting));
    mark(row.waiting, 'data-some', lock.waiting > 0);
    const owner = `${roster.number(lock.owner)} ${lock.owner}`;
    if (row.ownerShown !== owner) {
      row.ownerShown = owner;
      row.owner.replaceChildren(lock.owner ? roster.named(lock.owner) : 'unknown');
    }
  }
}

/**
 * @param {{holders: Record<string, any>[]}} lock
 * @returns {Record<string, any> | undefined} the lease that the row shows: if possible, one that is not released
 */
const shownHolder = ({ holders }) => holders.find(({ kept }) => !kept) ?? holders[0];

/** Who holds a lock, in a few words. */
function described({ holders, mode, limit }) {
  if (holders.length === 0) {
    return 'nobody';
  }
  const name = shownHolder({ holders }).holder || 'no name';
  const others = holders.length > 1 ? ` and ${count(holders.length - 1, 'other')}` : '';
  const used = holders.reduce((sum, holder) => sum + holder.permits, 0);
  return `${name}${others}${mode === 'permit' ? ` (${used} of ${limit})` : mode === 'shared' ? ' (shared)' : ''}`;
}
