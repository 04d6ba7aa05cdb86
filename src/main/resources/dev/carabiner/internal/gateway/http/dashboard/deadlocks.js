// Who waits for whom in a deadlock, and the command that ends it.

import { pastable } from './commands.js';
import { Items, at, make } from './dom.js';
import { Source, standing } from './source.js';

/** @typedef {{holder: string, lock: string, heldBy: {holder: string, token: number}[]}} Wait */
/** @typedef {{waits: Wait[], commands: string[]}} Deadlock */

const INTERVAL = 2_000;

export class Deadlocks {
  #page;
  #source;
  #panel = /** @type {HTMLElement} */ (document.getElementById('deadlocks-panel'));
  #items = new Items(this.#panel.querySelector('ul'), {
    key: (/** @type {Deadlock} */ deadlock) => JSON.stringify(deadlock, (name, value) => (name === 'waited' ? 0 : value)),
    create: (/** @type {Deadlock} */ { waits, commands }) => ({
      element: make(
        'li',
        {},
        ...waits.map(wait => this.#sentence(wait)),
        make('p', { class: 'faint' }, 'To end it:'),
        ...commands.map(command => make('code', { class: 'code' }, pastable(command))),
      ),
    }),
    update: () => {},
  });

  /** @param {{session: import('./session.js').Session, address: import('./address.js').Address}} page */
  constructor(page) {
    this.#page = page;
    this.#source = new Source(() => page.session.call('lock.deadlocks'), INTERVAL);
  }

  /** @returns {Deadlock[]} none unless the answer is fresh, for an old one may be a false alarm */
  get all() {
    const answer = /** @type {{deadlocks?: Deadlock[]} | null} */ (this.#source.value);
    return standing(this.#source, this.#page.session).state === 'fresh' ? (answer?.deadlocks ?? []) : [];
  }

  refresh() {
    this.#source.refresh();
  }

  show() {
    this.#panel.hidden = this.all.length === 0;
    at('deadlocks-token')?.toggleAttribute('hidden', this.#page.session.token === null);
    this.#items.show(this.all);
  }

  /**
   * @param {Wait} wait
   * @returns {HTMLElement}
   */
  #sentence({ holder, lock, heldBy }) {
    const holders = heldBy.map(lease => lease.holder || 'no name').join(', ');
    return make(
      'p',
      {},
      make('b', {}, holder || 'no name'),
      ' waits for ',
      make('a', { href: this.#page.address.linkTo({ lock }) }, lock),
      ...(holders ? [', held by ', make('b', {}, holders)] : [', behind another waiter']),
    );
  }
}
