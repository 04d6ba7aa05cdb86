// What has happened: members and ring on one side, locks on the other, so that the many never push out the few.

import { Items, at, make, mark, write } from './dom.js';
import { KeptLeases } from './kept.js';
import { clock, duration, fullTime, number, percent } from './words.js';

const KEPT = { cluster: 500, locks: 2_000 };
const SHOWN = 150;
/** Members can grant thousands of locks a second. Nobody reads faster than this. */
const REDRAW_INTERVAL = 500;
/** Between what happened to a lease and its holder. */
const LINKS = { granted: ' to', released: ' by', renewed: ' by' };

/** The events of one kind, newest first on the page. */
class Log {
  #all = [];
  #limit;
  #items;
  #fresh = 0;

  constructor(list, limit) {
    this.#limit = limit;
    this.#items = new Items(list, {
      key: event => event.id,
      create: event => ({
        element: make(
          'li',
          { 'data-level': event.level },
          make('time', { title: fullTime(event.time) }, clock(event.time)),
          make('b', {}, event.subject),
          ` ${event.text}`,
        ),
      }),
      update: () => {},
    });
  }

  add(event) {
    this.#all.push(event);
    this.#fresh++;
    if (this.#all.length > 1.2 * this.#limit) {
      this.#all.splice(0, this.#all.length - this.#limit); // Not at each event: this moves all others.
    }
  }

  /** How many have come since the last call of `show`. */
  get fresh() {
    return this.#fresh;
  }

  /** Shows the newest that match, or says in `none` why there are none. */
  show(matches, none) {
    this.#fresh = 0;
    const found = [];
    for (let index = this.#all.length - 1; index >= 0 && found.length < SHOWN; index--) {
      if (matches(this.#all[index])) {
        found.push(this.#all[index]);
      }
    }
    this.#items.show(found);
    none.hidden = found.length > 0;
    write(none, this.#all.length === 0 ? 'None since you opened this page.' : 'The filter hides all events.');
  }
}

export class Events {
  #logs = { cluster: new Log(at('cluster-events'), KEPT.cluster), locks: new Log(at('lock-events'), KEPT.locks) };
  #keptLeases = new KeptLeases();
  #nextId = 1;
  #paused = false;
  #changed = true;

  constructor() {
    at('pause').addEventListener('click', () => this.#pause(!this.#paused));
    ['event-text', 'members-events', 'ring-events', 'renewals'].forEach(id =>
      at(id).addEventListener('input', () => this.#show()),
    );
    setInterval(() => this.#redraw(), REDRAW_INTERVAL);
  }

  /** Notes something that the page has seen itself, such as an interruption. */
  note(subject, text, level = 'past') {
    this.#add('cluster', { kind: 'page', subject, text, level });
  }

  heard(name, data) {
    if (name === 'lock.changed') {
      this.#lockChanged(data);
    } else if (name === 'ring.changed') {
      this.#add('cluster', {
        kind: 'ring',
        subject: 'ring',
        text: `version ${data.version}, ${percent(data.moved ?? 0)} moved`,
        level: 'past',
      });
    } else if (name === 'members.changed') {
      this.#membersChanged(data);
    }
  }

  /** @param {Record<string, any>} data */
  #lockChanged(data) {
    const lease = `${data.holder || 'no name'}, token ${data.token}`;
    const keptMillis = this.#keptLeases.heard(data);
    let kind = data.cause;
    let text = `${data.cause}${LINKS[data.cause] ?? ', held by'} ${lease}`;
    // The first two come as renewals, but the filter for those must not hide them.
    if (data.kept) {
      [kind, text] = ['kept', `released but kept by ${lease}`];
    } else if (data.cause === 'renewed' && data.mode === 'shared') {
      [kind, text] = ['downgraded', `downgraded to shared by ${lease}`];
    } else if (keptMillis !== null && data.cause === 'released') {
      text = `no longer kept by ${lease}, after about ${duration(keptMillis)}`;
    }
    const level = { broken: 'bad', expired: 'warn' }[data.cause] ?? 'past';
    this.#add('locks', { kind, subject: data.lock, text, level });
  }

  #membersChanged(data) {
    const words = { joined: ['joined', 'good'], left: ['left', 'bad'], changed: ['changed', 'warn'] };
    for (const [kind, [text, level]] of Object.entries(words)) {
      for (const one of data[kind] ?? []) {
        const name = one.name ?? one;
        const listed = data.members?.find(member => member.name === name);
        const now = listed?.reachable === false ? 'unreachable' : listed?.state;
        this.#add('cluster', {
          kind: 'members',
          subject: name,
          text: kind === 'changed' && now ? `is now ${now}` : text,
          level,
        });
      }
    }
  }

  #add(log, event) {
    this.#logs[log].add({ ...event, id: this.#nextId++, time: Date.now() });
    this.#changed = true;
  }

  #pause(paused) {
    this.#paused = paused;
    mark(at('pause'), 'aria-pressed', paused);
    this.#show();
  }

  #redraw() {
    if (this.#changed && !document.hidden) {
      this.#changed = false;
      if (this.#paused) {
        const fresh = this.#logs.cluster.fresh + this.#logs.locks.fresh;
        write(at('pause'), `Resume, ${number(fresh)} new`);
      } else {
        this.#show();
      }
    }
  }

  /** Also while paused, if the reader has changed the filter. */
  #show() {
    const text = at('event-text').value.trim().toLowerCase();
    const has = event => text === '' || `${event.subject} ${event.text}`.toLowerCase().includes(text);
    const kinds = {
      members: at('members-events').checked,
      ring: at('ring-events').checked,
      renewed: at('renewals').checked,
    };
    const matches = event => (kinds[event.kind] ?? true) && has(event);
    write(at('pause'), this.#paused ? 'Resume' : 'Pause');
    this.#logs.cluster.show(matches, at('no-cluster-events'));
    this.#logs.locks.show(matches, at('no-lock-events'));
  }
}
