// The members: how each is, whether it votes, how much of the ring it serves. An operator can drain one.

import { Items, at, cell, make, mark, onSubmit, openDialog, prepareDialog, write } from './dom.js';
import { effectOfDrain } from './draining.js';
import { isWebAddress } from './roster.js';
import { showStanding, standing } from './source.js';
import { age, clock, explain, fullTime, percent } from './words.js';

export class Members {
  #page;
  #draining = null;
  #items = new Items(at('members'), {
    key: member => `${this.#page.roster.number(member.name)} ${member.name} ${member.id}`,
    create: member => this.#create(member),
    update: (row, member) => this.#update(row, member),
  });

  constructor(page) {
    this.#page = page;
    prepareDialog(at('drain'));
    onSubmit(at('drain-form'), () => this.#drain());
  }

  show() {
    const { members, cluster, session, roster } = this.#page;
    const isFresh = showStanding(at('members-panel'), members, session) === 'fresh';
    const { state } = standing(cluster, session);
    const raft = state === 'fresh' ? cluster.value.raft : null;
    const presenceOf = name => {
      if (!isFresh || state === 'old') {
        const isAway = name === session.member && session.isCut && session.reasons === null;
        return isAway ? (session.hasLeft ? 'left' : 'silent') : 'unknown';
      }
      // Without a quorum, a member that dies stays in the list. Only of voters does the cluster say more.
      const isWatched = !this.#page.isOutage() || name === session.member || raft?.voters.includes(name);
      return isWatched ? 'up' : 'unknown';
    };
    const all = roster.all(raft, presenceOf);
    this.#items.show(all);
    if (at('drain').open && !at('drain-go').disabled) {
      // The voters may change while the question is open.
      const spares = all.filter(one => one.isUp && one.state === 'active' && one.votes && !raft?.voters.includes(one.name));
      const member = all.find(one => one.name === this.#draining) ?? { name: this.#draining, isUp: false };
      const { warning, text, isRefused = false } = effectOfDrain(member, raft, spares.map(one => one.name));
      at('drain-go').hidden = isRefused;
      write(at('drain-warning'), warning);
      write(at('drain-text'), text);
    }
  }

  #create({ name }) {
    const row = {
      standing: make('span', { class: 'standing' }),
      votes: cell('votes'),
      age: cell('age'),
      bar: make('span', { class: 'fill' }),
      share: make('span'),
      change: make('span', { class: 'change' }),
      detail: make('small'),
      name: make('span'),
      here: make('span', { class: 'tag', hidden: true }, 'this page'),
      url: null,
    };
    row.bar.classList.add(this.#page.roster.colour(name));
    row.drain = make(
      'button',
      { type: 'button', class: 'quiet', 'aria-label': `Drain ${name}`, onclick: () => this.#ask(name) },
      'Drain',
    );
    row.element = make(
      'div',
      { role: 'row', class: 'member' },
      cell('name', this.#page.roster.badge(name), make('span', {}, row.name, ' ', row.here, row.detail)),
      cell('state', row.standing),
      row.votes,
      row.age,
      cell('share', make('span', { class: 'bar', 'aria-hidden': 'true' }, row.bar), row.share, row.change),
      cell('actions', row.drain),
    );
    return row;
  }

  #update(row, member) {
    const { ring, session } = this.#page;
    const share = member.gone ? undefined : ring.value?.balance.members[member.name];
    write(row.standing, member.standing);
    mark(row.standing, 'data-level', member.level);
    mark(row.element, 'data-level', member.level);
    write(row.votes, member.vote);
    const joined = Date.parse(member.joined);
    const left = member.gone && member.joined !== null && !member.isSeated ? `left ${clock(member.goneSince)}` : '–';
    write(row.age, member.isUp ? age(Date.now() - joined) : left);
    mark(row.element, 'data-up', member.isUp);
    [row.votes, row.age].forEach(one => mark(one, 'data-blank', one.textContent === '–'));
    mark(row.age, 'title', member.gone ? null : `joined ${fullTime(joined)}`);
    write(row.share, share === undefined ? '–' : percent(share));
    row.bar.style.width = `${100 * (share ?? 0)}%`;
    const change = this.#page.changeOfShare(member.name);
    write(row.change, change === null ? '' : `${change > 0 ? '▲' : '▼'} ${(100 * Math.abs(change)).toFixed(1)}`);
    row.element.classList.toggle('flash', change !== null);
    row.here.hidden = member.name !== session.member;
    write(
      row.detail,
      [
        member.durable ? 'data directory' : '',
        member.keys === false ? 'takes no keys' : '',
      member.weight === 1 ? '' : `weight ${member.weight}`,
        member.zone ? `zone ${member.zone}` : '',
      ]
        .filter(Boolean)
        .join(', '),
    );
    row.drain.hidden = !member.isUp || this.#page.isOutage() || member.state !== 'active' || !session.isAdmin;
    const url = isWebAddress(member.http) && row.here.hidden ? member.http : '';
    if (row.url !== url) {
      row.url = url;
      row.name.replaceChildren(
        url ? make('a', { href: url, title: 'Open the page of this member' }, member.name) : make('b', {}, member.name),
      );
    }
  }

  #ask(name) {
    this.#draining = name;
    write(at('drain-title'), `Drain ${name}?`);
    write(at('drain-result'), '');
    at('drain-go').disabled = false;
    openDialog(at('drain'));
    this.show();
  }

  async #drain() {
    const name = this.#draining;
    at('drain-go').disabled = true;
    write(at('drain-result'), `${name} is handing over its locks …`);
    let result;
    try {
      await this.#page.session.call('members.drain', { name });
      result = `${name} has left.`;
    } catch (failure) {
      result =
        failure.code === 'unavailable'
          ? `${name} may or may not be leaving. Check the list of members.`
          : explain(failure);
    }
    if (this.#draining === name) {
      write(at('drain-result'), result);
    }
    this.#page.refresh();
  }
}
