// The list of locks: all of them, searched, sorted, and refreshed as often as is cheap.

import { at, cell, make, mark, onSubmit, write } from './dom.js';
import { keptFor } from './kept.js';
import { Rows } from './rows.js';
import { Source, showStanding } from './source.js';
import { age, count, duration, number } from './words.js';

const PAGE_SIZE = 500;
/** More would fill the memory of a phone. */
const LOCKS_LIMIT = 50_000;
/** The members shall not spend more than a twentieth of their time on an open page. */
const COST = 20;

const sinceOf = ({ holders }) => (holders.length > 0 ? Date.parse(holders[0].acquired) : Infinity);

/** Reads all locks whose names begin with the prefix, page by page. */
export function lockSource(session, prefix) {
  const ask = async () => {
    const locks = [];
    let after;
    do {
      const page = await session.call('lock.list', {
        count: PAGE_SIZE,
        ...(prefix === '' ? {} : { prefix }),
        ...(after === undefined ? {} : { after }),
      });
      // Kept with the lock, because sorting asks for it often.
      page.locks.forEach(lock => locks.push({ ...lock, since: sinceOf(lock) }));
      after = page.next;
    } while (after !== undefined && locks.length < LOCKS_LIMIT);
    return { locks, more: after !== undefined };
  };
  return new Source(ask, took => Math.min(Math.max(1_000, COST * took), 30_000));
}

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
  #order = 'waiting';
  #typing = null;
  #found = {};
  #rows = new Rows(at('locks-view'), at('locks'), {
    key: ({ item }) => item.lock,
    create: ({ item }) => this.#create(item),
    update: (row, { item, index }) => this.#update(row, item, index),
  });

  constructor(page) {
    this.#page = page;
    this.#source = page.locks;
    onSubmit(at('filter'), () => this.#search());
    at('prefix').addEventListener('input', () => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.#search(), 250);
    });
    at('holder').addEventListener('input', () => this.show());
    at('locks-head')
      .querySelectorAll('button')
      .forEach(button => button.addEventListener('click', () => this.#sort(button.dataset.order)));
  }

  /** The source of all locks was replaced. */
  restart() {
    if (at('prefix').value === '') {
      this.#source = this.#page.locks;
    }
  }

  #search() {
    clearTimeout(this.#typing);
    if (this.#source !== this.#page.locks) {
      this.#source.stop();
    }
    const prefix = at('prefix').value;
    this.#source =
      prefix === '' ? this.#page.locks : lockSource(this.#page.session, prefix).onChange(() => this.show());
    at('locks-view').scrollTop = 0;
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
    showStanding(at('locks-panel'), this.#source, this.#page.session);
    if (value === null) {
      write(at('locks-count'), '');
      write(at('locks-none'), '');
      this.#rows.show([]);
      return;
    }
    const holder = at('holder').value.trim().toLowerCase();
    const found = this.#find(value, holder);
    const all = value.more ? `the first ${number(value.locks.length)} locks` : count(value.locks.length, 'lock');
    // A token may see only some names.
    const where = this.#page.root !== '' && at('prefix').value === '' ? ` in ${this.#page.root}` : '';
    write(at('locks-count'), holder === '' ? `${all}${where}` : `${number(found.length)} of ${all}`);
    const searched = holder !== '' || at('prefix').value !== '' || this.#page.root !== '';
    write(
      at('locks-none'),
      found.length > 0 ? '' : searched ? 'No lock matches the search.' : 'No lock is held or waited for.',
    );
    mark(at('locks-table'), 'aria-rowcount', found.length + 1);
    this.#rows.show(found);
  }

  /** The locks to show, in their order. Found anew only if something has changed: the page shows times each second. */
  #find(value, holder) {
    const { value: before, holder: holderBefore, order } = this.#found;
    if (before !== value || holderBefore !== holder || order !== this.#order) {
      const locks = value.locks.filter(
        lock =>
          holder === '' || lock.holders.some(one => has(one, holder)) || lock.waiters.some(one => has(one, holder)),
      );
      this.#found = { value, holder, order: this.#order, locks: locks.sort(ORDERS[this.#order]) };
    }
    return this.#found.locks;
  }

  #create({ lock }) {
    const row = {
      holder: make('span'),
      age: cell('age'),
      fill: make('span', { class: 'fill' }),
      left: make('span'),
      waiting: make('span', { class: 'waiting' }),
      owner: cell('owner'),
      ownerName: null,
    };
    const open = make(
      'button',
      { type: 'button', class: 'plain', title: lock, onclick: () => this.#page.openLock(lock) },
      lock,
    );
    const kept = make('span', { class: 'tag', title: 'Released, but taken until its minimum hold is over' }, 'kept');
    row.element = make(
      'div',
      { role: 'row', class: 'lock' },
      cell('name', open),
      cell('holder', kept, row.holder),
      row.age,
      cell('left', row.left, make('span', { class: 'bar', 'aria-hidden': 'true' }, row.fill)),
      cell('queue', row.waiting),
      row.owner,
    );
    return row;
  }

  #update(row, lock, index) {
    const first = shownHolder(lock);
    const kept = keptFor(lock);
    mark(row.element, 'data-kept', kept !== null);
    mark(row.element, 'aria-rowindex', index + 2);
    write(row.holder, described(lock));
    write(row.age, first ? age(Date.now() - lock.since) : '–');
    const left = first ? Math.max(0, (kept ?? first.remaining) - (Date.now() - this.#source.heardAt)) : 0;
    write(row.left, duration(left));
    row.fill.style.width = first ? `${Math.min(100, (100 * left) / first.ttl)}%` : '0';
    write(row.waiting, lock.waiting === 0 ? 'none' : number(lock.waiting));
    mark(row.waiting, 'data-some', lock.waiting > 0);
    if (row.ownerName !== lock.owner) {
      row.ownerName = lock.owner;
      row.owner.replaceChildren(lock.owner ? this.#page.roster.named(lock.owner) : 'unknown');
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
