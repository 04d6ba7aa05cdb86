// The past leases of the open lock, each as a bar on a common line of time.

import { Items, make, write } from './dom.js';
import { Source, showStanding } from './source.js';
import { clock, duration } from './words.js';

/** @typedef {{by: string, from: string, reason: string}} Note */
/** @typedef {{holder: string, token: number, mode: string, acquiredAt: string, endedAt: string, end: string, broken?: Note}} Past */
/** @typedef {{leases: Past[], incomplete: {message: string, until?: string}[]}} Answer */

const INTERVAL = 3_000;

/** @param {Note} note */
function whoBroke({ by, from, reason }) {
  return make('p', {}, `Broken${by && ` by ${by}`} from ${from}${reason && `: ${reason}`}`);
}

/**
 * @param {Past} lease
 * @returns {{element: HTMLElement, fill: HTMLElement}}
 */
function createRow({ holder, token, mode, acquiredAt, endedAt, end, broken }) {
  const [from, until] = [acquiredAt, endedAt].map(Date.parse);
  const fill = make('span', { class: 'fill' });
  const element = make(
    'li',
    { 'data-end': end },
    make('p', { class: 'who' }, make('b', {}, holder || 'no name'), make('span', {}, `${end} after ${duration(until - from)}`)),
    make('span', { class: 'bar', 'aria-hidden': 'true' }, fill),
    make('p', { class: 'faint' }, `${clock(from)} to ${clock(until)}, ${mode}, token ${token}`),
    ...(broken ? [whoBroke(broken)] : []),
  );
  return { element, fill };
}

export class History {
  #session;
  #panel = /** @type {HTMLElement} */ (document.getElementById('history'));
  /** @type {Source | null} */
  #source = null;
  #from = 0;
  #span = 1;
  #rows = new Items(this.#panel.querySelector('ol'), {
    // A note may arrive after its lease.
    key: (/** @type {Past} */ lease) => `${lease.token} ${lease.endedAt} ${'broken' in lease}`,
    create: createRow,
    update: (/** @type {{fill: HTMLElement}} */ { fill }, /** @type {Past} */ lease) => {
      const [left, right] = [lease.acquiredAt, lease.endedAt].map(time => (99 * (Date.parse(time) - this.#from)) / this.#span);
      fill.style.marginLeft = `${left}%`;
      fill.style.width = `${Math.max(1, right - left)}%`;
    },
  });

  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.#session = session;
  }

  /** @param {string} lock the name of the open lock, or an empty text */
  follow(lock) {
    this.#source?.stop();
    this.#rows.show([]);
    this.#source =
      lock === '' ? null : new Source(() => this.#session.call('lock.history', { lock }), INTERVAL).onChange(() => this.show());
  }

  refresh() {
    this.#source?.refresh();
  }

  show() {
    if (this.#source === null) {
      return;
    }
    showStanding(this.#panel, this.#source, this.#session);
    const { leases = [], incomplete = [] } = /** @type {Partial<Answer>} */ (this.#source.value ?? {});
    this.#from = Math.min(...leases.map(lease => Date.parse(lease.acquiredAt)));
    this.#span = Math.max(1, ...leases.map(lease => Date.parse(lease.endedAt) - this.#from));
    this.#rows.show(leases);
    const gaps = incomplete.map(
      ({ message, until }) => `May be incomplete${until ? ` until ${clock(Date.parse(until))}` : ''}: ${message}.`,
    );
    write(document.getElementById('history-gaps'), [...(leases.length > 0 ? [] : ['No past lease is known.']), ...gaps].join('\n'));
  }
}
