// One lock: who holds it, who waits for it, and a way to break its leases.

import { Items, at, make, mark, onSubmit, openDialog, prepareDialog, write } from './dom.js';
import { History } from './history.js';
import { keptFor } from './kept.js';
import { Source, momentOf, showStanding } from './source.js';
import { clock, count, duration, explain, number } from './words.js';

const INTERVAL = 1_000;
/** A member takes no more tokens in one request. */
const BROKEN_AT_ONCE = 1_000;

export class Lock {
  #page;
  /** The lock that is open, or an empty text. */
  #name = '';
  #source = null;
  #history;
  /** The leases that the question about breaking names. Later holders are not meant. */
  #meant = [];
  #holders = new Items(at('lock-holders'), {
    // All that `createHolder` writes. A token alone would not do: those of different locks are often equal.
    key: ({ token, holder, acquired, permits, metadata }) =>
      JSON.stringify([token, holder, acquired, permits, metadata], withBigInts),
    create: holder => createHolder(holder),
    update: (made, holder) => this.#updateHolder(made, holder),
  });
  #queue = new Items(at('lock-queue'), {
    key: waiter => waiter.leaseId ?? `${waiter.position}`,
    create: () => {
      const made = { name: make('b'), since: make('span', { class: 'faint' }) };
      return { ...made, element: make('li', {}, made.name, ' ', made.since) };
    },
    update: (made, waiter) => {
      write(made.name, waiter.holder || 'no name');
      const mode = waiter.mode === 'exclusive' ? '' : `, ${waiter.mode}`;
      write(made.since, `has waited ${duration(waiter.waited + this.#elapsed())}${mode}`);
    },
  });

  constructor(page) {
    this.#page = page;
    this.#history = new History(page.session);
    prepareDialog(at('lock'));
    at('lock').addEventListener('close', () => {
      if (this.#name !== '' && !at('lock').open) {
        page.address.go({ lock: '' });
      }
    });
    at('break').addEventListener('click', () => this.#ask());
    at('break-cancel').addEventListener('click', () => this.#closeQuestion());
    onSubmit(at('break-form'), () => this.#break());
  }

  /** Opens the lock that the address names. The dialog would cover the form for the token, so it waits for that. */
  #follow() {
    const { address, session } = this.#page;
    const mayOpen = session.isConnected || session.isCut || (this.#name !== '' && !session.wantsToken);
    const name = mayOpen ? address.place.lock : '';
    if (name !== this.#name) {
      this.#source?.stop();
      this.#name = name;
      this.#history.follow(name);
      if (name === '') {
        at('lock').close();
      } else {
        this.#open(name);
      }
    }
  }

  /** @param {string} name */
  #open(name) {
    this.#source = new Source(() => this.#page.session.call('lock.get', { lock: name }), INTERVAL).onChange(() =>
      this.show(),
    );
    write(at('lock-title'), name);
    write(at('break-result'), '');
    this.#closeQuestion();
    openDialog(at('lock'));
  }

  #elapsed() {
    return momentOf(this.#source, this.#page.session) - this.#source.heardAt;
  }

  show() {
    this.#follow();
    if (!at('lock').open) {
      return;
    }
    const isFresh = showStanding(at('lock'), this.#source, this.#page.session) === 'fresh';
    const lock = this.#source.value;
    at('lock-body').hidden = lock === null;
    if (lock === null) {
      return;
    }
    const mode = { shared: 'Held (shared)', permit: `Held (permits, ${lock.limit} in total)` }[lock.mode] ?? 'Held';
    const kept = keptFor(lock);
    const taken = kept === null ? mode : `Kept for ${duration(kept - this.#elapsed())} more`;
    write(at('lock-state'), `${isFresh ? '' : 'Last known: '}${lock.state === 'free' ? 'Free' : taken}`);
    mark(at('lock-state'), 'data-level', lock.state === 'free' || kept !== null ? 'past' : 'good');
    write(at('lock-facts'), `Served by ${lock.owner ?? 'an unknown member'}. Newest token ${lock.newestToken}.`);
    this.#holders.show(lock.holders);
    this.#queue.show(lock.waiters);
    this.#history.show();
    write(
      at('lock-waiting'),
      lock.waiting === 0
        ? 'Nobody is waiting.'
        : lock.waiting > lock.waiters.length
          ? `${number(lock.waiting)} are waiting. These are the first ${lock.waiters.length}:`
          : `${count(lock.waiting, 'request is waiting', 'requests are waiting')}, in queue order:`,
    );
    at('break').hidden = lock.holders.length === 0 || !at('break-form').hidden || !this.#page.session.isAdmin;
  }

  #updateHolder(made, holder) {
    const left = Math.max(0, holder.remaining - this.#elapsed());
    mark(made.element, 'data-kept', holder.kept === true);
    write(made.left, holder.kept ? `kept, ${duration(left)} left` : `${duration(left)} of ${duration(holder.ttl)} left`);
    made.fill.style.width = `${Math.min(100, (100 * left) / holder.ttl)}%`;
    write(made.renewals, number(holder.renewals));
  }

  #ask() {
    this.#meant = this.#source.value.holders
      .slice(0, BROKEN_AT_ONCE)
      .map(({ token, holder }) => ({ token, holder: holder || 'no name' }));
    at('break-tokens').replaceChildren(
      ...this.#meant.map(({ token, holder }) => make('li', {}, make('b', {}, holder), ` token ${token}`)),
    );
    write(at('break-go'), `Break ${count(this.#meant.length, 'lease')}`);
    write(at('break-result'), '');
    at('break-form').hidden = false;
    at('break').hidden = true;
    at('reason').focus();
  }

  #closeQuestion() {
    at('break-form').hidden = true;
    at('break').hidden = (this.#source?.value?.holders ?? []).length === 0;
    at('reason').value = '';
  }

  async #break() {
    const name = this.#name;
    const args = { lock: name, tokens: this.#meant.map(({ token }) => token), reason: at('reason').value.trim() };
    at('break-go').disabled = true;
    let result;
    try {
      const { broken } = await this.#page.session.call('lock.break', args);
      result =
        broken.length === 0
          ? 'None of these leases was still held. Nothing was broken.'
          : `Broken: ${broken.map(({ holder, token }) => `${holder || 'no name'}, token ${token}`).join('; ')}.`;
    } catch (failure) {
      result = explain(failure);
    }
    at('break-go').disabled = false;
    this.#page.refresh();
    if (name === this.#name) {
      this.#closeQuestion();
      write(at('break-result'), result);
      this.#source.refresh();
      this.#history.refresh();
    }
  }
}

function createHolder(holder) {
  const made = { left: make('span'), fill: make('span', { class: 'fill' }), renewals: make('dd', { class: 'renewals' }) };
  const facts = [
    ['Token', make('dd', { class: 'code' }, String(holder.token))],
    ['Since', make('dd', {}, clock(Date.parse(holder.acquired)))],
    ['Renewals', made.renewals],
    ...(holder.permits > 1 ? [['Permits', make('dd', {}, number(holder.permits))]] : []),
    ...Object.entries(holder.metadata).map(([name, value]) => [
      name,
      make('dd', { class: 'code' }, typeof value === 'string' ? value : JSON.stringify(value, withBigInts)),
    ]),
  ];
  made.element = make(
    'li',
    {},
    make('p', { class: 'who' }, make('b', {}, holder.holder || 'no name'), made.left),
    make('span', { class: 'bar', 'aria-hidden': 'true' }, made.fill),
    make('p', { class: 'why faint' }, 'Released. The lease only keeps the lock taken until its minimum hold is over.'),
    make('dl', { class: 'facts' }, ...facts.map(([name, value]) => make('div', {}, make('dt', {}, name), value))),
  );
  return made;
}

/** Lets `JSON.stringify` write an integer beyond 2^53. Older browsers show it in quotes. */
function withBigInts(_, value) {
  return typeof value === 'bigint' ? JSON.rawJSON?.(String(value)) ?? String(value) : value;
}
