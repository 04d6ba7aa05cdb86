// Two clients that want the same lock, to try out what holders and waiters see.

import { connect } from './client.js';
import { at, make, mark, onSubmit, write } from './dom.js';
import { clock, duration, explain } from './words.js';

/** Short, so that one can wait for the end of a lease that is not renewed. */
const TTL = 10_000;
const LOGGED = 50;

/** A kind of socket that shows what goes over it, except credentials. */
function recording(show) {
  return class extends WebSocket {
    constructor(...given) {
      super(...given);
      this.addEventListener('message', ({ data }) => show('received', data));
    }

    send(text) {
      if (!text.includes('"op":"auth"')) {
        show('sent', text);
      }
      super.send(text);
    }
  };
}

/** One of the two clients. It connects when it is used first. */
class Pane {
  #page;
  #name;
  #client = null;
  #lease = null;
  #wait = null;
  #waitsSince = 0;
  #state = make('p', { class: 'standing', 'data-level': 'past' }, 'Holds nothing');
  #token = make('p', { class: 'code' });
  #fill = make('span', { class: 'fill' });
  #acquire = make('button', { type: 'button', class: 'main', onclick: () => this.#ask() }, 'Acquire');
  #release = make('button', { type: 'button', disabled: true, onclick: () => this.#end() }, 'Release');
  #renew = make('input', { type: 'checkbox', checked: true });
  #log = make('ol', { class: 'log', tabindex: 0 });
  #messages = make('ol', { class: 'log code', tabindex: 0 });

  constructor(page, name) {
    this.#page = page;
    this.#name = name;
    this.#log.setAttribute('aria-label', `What ${name} saw`);
    this.element = make(
      'div',
      { class: 'pane', role: 'group', 'aria-label': name },
      make('h3', {}, name),
      this.#state,
      this.#token,
      make('span', { class: 'bar', 'aria-hidden': 'true' }, this.#fill),
      make('div', { class: 'buttons' }, this.#acquire, this.#release, make('label', {}, this.#renew, ' renew')),
      this.#log,
      make('details', {}, make('summary', {}, 'Messages on the socket'), this.#messages),
    );
  }

  async #ask() {
    const lock = at('try-lock').value || at('try-lock').defaultValue;
    at('try-lock').value = lock;
    this.#client ??= connect(undefined, {
      discover: false,
      holder: `${this.#name} of a dashboard`,
      credential: () => this.#page.session.token,
      WebSocket: recording((way, text) => this.#add(this.#messages, `${way} ${text}`)),
    });
    this.#wait = new AbortController();
    this.#waitsSince = Date.now();
    this.#note(`asks for ${lock}`);
    this.show();
    try {
      const lease = await this.#client.locks.acquire(lock, {
        ttl: TTL,
        renew: this.#renew.checked,
        signal: this.#wait.signal,
      });
      this.#lease = lease;
      this.#note(`got the lock after ${duration(Date.now() - this.#waitsSince)}, token ${lease.token}`, 'good');
      lease.signal.addEventListener('abort', () => this.#lost(lease));
    } catch (failure) {
      this.#note(
        failure.name === 'AbortError' ? 'gave up the wait' : explain(failure),
        failure.name === 'AbortError' ? 'past' : 'bad',
      );
      if (this.#client.state === 'closed') {
        this.#client = null; // The next try begins anew, perhaps with another token.
      }
    }
    this.#wait = null;
    this.show();
  }

  #lost(lease) {
    if (this.#lease === lease) {
      this.#lease = null;
      this.#note(`lost the lock: ${lease.signal.reason.details.reason}`, 'bad');
      this.show();
    }
  }

  async #end() {
    const lease = this.#lease;
    if (lease === null) {
      this.#wait?.abort();
      return;
    }
    this.#lease = null;
    this.show();
    try {
      await lease.release();
      this.#note('released the lock');
    } catch (failure) {
      this.#note(explain(failure), 'bad');
    }
  }

  show() {
    const waits = this.#wait !== null;
    const left = this.#lease?.remaining() ?? 0;
    const [text, level] =
      this.#lease !== null
        ? [`Holds the lock for ${duration(left)} more`, 'good']
        : waits
          ? [`Has waited ${duration(Date.now() - this.#waitsSince)}`, 'warn']
          : ['Holds nothing', 'past'];
    write(this.#state, text);
    mark(this.#state, 'data-level', level);
    write(this.#token, this.#lease === null ? 'no token' : `token ${this.#lease.token}`);
    this.#fill.style.width = `${(100 * left) / TTL}%`;
    write(this.#release, waits ? 'Give up' : 'Release');
    this.#acquire.disabled = waits || this.#lease !== null;
    this.#release.disabled = !waits && this.#lease === null;
    this.#renew.disabled = this.#acquire.disabled;
    return waits || this.#lease !== null;
  }

  #note(text, level = 'past') {
    this.#add(this.#log, text, level);
    this.#page.refresh(); // Each step that is worth a note changes the lock.
  }

  #add(list, text, level = 'past') {
    list.prepend(make('li', { 'data-level': level }, make('time', {}, clock(Date.now())), text));
    while (list.childElementCount > LOGGED) {
      list.lastChild.remove();
    }
  }
}

export function prepareTry(page) {
  const panes = ['Client A', 'Client B'].map(name => new Pane(page, name));
  at('panes').append(...panes.map(pane => pane.element));
  onSubmit(at('try-lock').form, () => {}); // Enter must not reload the page.
  setInterval(() => {
    const busy = panes.map(pane => pane.show()).includes(true);
    at('try-lock').disabled = busy; // Otherwise the two could hold different locks under one name.
  }, 100);
}
