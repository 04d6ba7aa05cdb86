// Who runs which partitions, and which run nowhere. All of it can be read from the locks.

import { Items, at, make, write } from './dom.js';
import { Hosts } from './hosts.js';
import { ageOf, showStanding } from './source.js';
import { count, number } from './words.js';

/** @typedef {{lock: string, limit?: number, holders: {holder: string}[]}} Listed */
/** @typedef {{name: string, title: string, count: number, byHolder: Map<string, number[]>}} Group */
/** @typedef {{key: string, kind: string, name: string, text: string}} Line */

const PREFIX = 'carabiner.partitions/';
const ENTITIES = 'entities/';
const NAME = /^carabiner\.partitions\/(.+)\/(?:group|(\d+)-of-(\d+))$/s;
/** The limit of a group's semaphore is this plus the count. */
const LIMIT_BASE = 10_000;
const COUNT_LIMIT = 4_096;

/**
 * @param {Listed[]} locks
 * @returns {Group[]}
 */
function groupsIn(locks) {
  /** @type {Map<string, Group>} */
  const groups = new Map();
  for (const { lock, limit = 0, holders } of locks) {
    const [, name, partition, of] = NAME.exec(lock) ?? [];
    const all = of ? Number(of) : limit - LIMIT_BASE;
    if (name && all >= 1 && all <= COUNT_LIMIT) {
      const title = `${name}: ${count(all, 'partition')}`;
      const group = groups.get(title) ?? { name, title, count: all, byHolder: new Map() };
      groups.set(title, group);
      for (const { holder } of holders) {
        const running = group.byHolder.get(holder) ?? [];
        running.push(...(of ? [Number(partition)] : []));
        group.byHolder.set(holder, running);
      }
    }
  }
  return [...groups.values()];
}

/**
 * Leaves out the locks of partitions whose group is listed, and tells each group how many it stands for.
 *
 * @template {{lock: string}} T
 * @param {T[]} locks
 * @returns {(T & {folded?: {prefix: string, count: number}})[]}
 */
export function foldPartitions(locks) {
  const named = locks.map(item => ({ item, parts: NAME.exec(item.lock) ?? [] }));
  const groups = new Map(named
    .filter(({ parts: [, name, partition] }) => name && !partition)
    .map(({ parts: [, name] }) => [name, { prefix: `${PREFIX}${name}/`, count: 0 }]));
  return named.flatMap(({ item, parts: [, name, partition] }) => {
    const folded = groups.get(name);
    if (folded && partition) {
      folded.count++;
      return [];
    }
    return [folded ? { ...item, folded } : item];
  });
}

/**
 * @param {number[]} partitions
 * @returns {string} such as `4 (0–2, 7)`
 */
function ranges(partitions) {
  const sorted = partitions.toSorted((one, other) => one - other);
  const lasts = sorted.filter((partition, index) => sorted[index + 1] !== partition + 1);
  const parts = sorted
    .filter((partition, index) => sorted[index - 1] !== partition - 1)
    .map((first, index) => (first === lasts[index] ? first : `${first}–${lasts[index]}`));
  return parts.length === 0 ? 'none' : `${number(sorted.length)} (${parts.join(', ')})`;
}

/**
 * @param {Group} group
 * @param {boolean} isWhole whether all of its locks are listed
 * @param {Hosts} hosts
 * @returns {Line[]}
 */
function linesOf({ name: group, title, count: all, byHolder }, isWhole, hosts) {
  const held = new Set([...byHolder.values()].flat());
  const free = [...Array(all).keys()].filter(partition => !held.has(partition));
  return [
    ['title', title, ''],
    ...(free.length > 0 ? [['free', isWhole ? 'Running nowhere' : 'Not listed', ranges(free)]] : []),
    ...[...byHolder].sort().map(([holder, running]) => ['runs', holder || 'no name', ranges(running)]),
    ...(group.startsWith(ENTITIES) ? hosts.of(group.slice(ENTITIES.length)) : []).map(line => ['host', ...line]),
  ].map(([kind, name, text]) => ({ key: `${title}\n${kind}\n${name}`, kind, name, text }));
}

export class Partitions {
  #page;
  #panel = /** @type {HTMLElement} */ (document.getElementById('partitions-panel'));
  /** @type {unknown} */
  #shown = null;
  #hosts;
  /** @type {unknown} */
  #hostsShown = null;
  #lines = new Items(this.#panel.querySelector('.body'), {
    key: (/** @type {Line} */ line) => line.key,
    create: (/** @type {Line} */ { kind, name }) => ({
      element: make('li', { 'data-kind': kind }, make(kind === 'title' ? 'h3' : 'span', {}, name), make('span')),
    }),
    update: (/** @type {{element: HTMLElement}} */ made, /** @type {Line} */ line) =>
      write(made.element.lastChild, line.text),
  });

  /** @param {{locks: import('./source.js').Source, session: import('./session.js').Session}} page */
  constructor(page) {
    this.#page = page;
    this.#hosts = new Hosts(page.session);
  }

  show() {
    const listing = /** @type {{locks: Listed[], more: boolean} | null} */ (this.#page.locks.value);
    if (listing !== this.#shown || this.#hosts.version !== this.#hostsShown) {
      this.#shown = listing;
      this.#hostsShown = this.#hosts.version;
      const last = listing?.locks.at(-1)?.lock ?? '';
      const isWhole = !listing?.more || !last.startsWith(PREFIX);
      const groups = groupsIn(listing?.locks ?? []);
      this.#hosts.follow(groups.flatMap(({ name }) => (name.startsWith(ENTITIES) ? [name.slice(ENTITIES.length)] : [])));
      const lines = groups.flatMap(group => linesOf(group, isWhole, this.#hosts));
      this.#lines.show(lines);
      this.#panel.hidden = lines.length === 0;
    }
    const isFresh = showStanding(this.#panel, this.#page.locks, this.#page.session) === 'fresh';
    write(at('partitions-age'), isFresh ? ageOf(this.#page.locks) : '');
  }
}
