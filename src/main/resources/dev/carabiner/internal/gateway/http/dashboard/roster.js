// The members that the page has seen, also those that are gone: what happened to them is what people look for.

import { make } from './dom.js';
import { numbersOf } from './numbers.js';

const COLOURS = 8;
/** How long a member that has left stays in the list. */
const REMEMBERED = 15 * 60_000;
const ABSENCES = { silent: ['no response', 'bad'], left: ['left', 'past'], unknown: ['unknown', 'unknown'] };

export class Roster {
  #numbers = new Map();
  #seen = new Map();

  /** Takes a new list of members from a member. */
  learn(members) {
    const now = Date.now();
    this.#numbers = numbersOf(members.map(member => member.name));
    members.forEach(member => this.#seen.set(member.name, { ...member, goneSince: null }));
    const present = new Set(members.map(member => member.name));
    for (const [name, member] of this.#seen) {
      if (!present.has(name)) {
        member.goneSince ??= now;
      }
    }
  }

  /** The number by which the page shows a member everywhere. One that is not in the list has a dash, and is grey. */
  number(name) {
    return this.#numbers.get(name) ?? '–';
  }

  colour(name) {
    return this.#numbers.has(name) ? `m${(this.#numbers.get(name) + COLOURS - 1) % COLOURS}` : 'unlisted';
  }

  /** Orders names by their numbers. */
  compare(one, other) {
    const place = name => this.#numbers.get(name) ?? Number.MAX_SAFE_INTEGER;
    return place(one) - place(other) || (one < other ? -1 : 1);
  }

  /**
   * All members with what the voters say about them: `standing` is a word for people, `level` how bad it is, and
   * `isUp` whether the member is known to run.
   *
   * @param raft the part `raft` of `cluster.get`, or null if unknown
   * @param {(name: string) => 'up' | 'silent' | 'left' | 'unknown'} presenceOf what the page knows of a listed member
   */
  all(raft, presenceOf) {
    const now = Date.now();
    const missing = raft?.missing ?? [];
    const seen = [...this.#seen.values()].filter(
      member => member.goneSince === null || now - member.goneSince < REMEMBERED,
    );
    // Voters that had left the list before the page was opened. Only an address or a name is known.
    const strangers = missing
      .filter(address => seen.length > 0 && !seen.some(member => isAmong(member, [address])))
      .map(address => ({ name: address, id: '', address, state: 'gone', weight: 1, joined: null, goneSince: now }));
    return [...seen, ...strangers]
      .map(member => {
        const gone = member.goneSince !== null;
        const durable = raft?.durable.includes(member.name) ?? false;
        const presence = presenceOf(member.name);
        // A member votes before it joins the ring, and until after it has left it.
        const isSeated = (raft?.voters.includes(member.name) ?? false) && !isAmong(member, missing);
        const [standing, level] = isAmong(member, missing)
          ? [durable ? 'no response' : gone ? 'gone' : raft.survivor ? 'state lost' : 'no response', 'bad']
          : gone
            ? (isSeated ? ['not in ring', 'warn'] : ABSENCES.left)
            : (ABSENCES[presence] ?? [member.state, member.state === 'active' ? 'good' : 'warn']);
        const isUp = presence === 'up' && !gone && !isAmong(member, missing);
        return { ...member, gone, isUp, isSeated, durable, vote: voteOf(member, raft, missing), standing, level };
      })
      .sort((one, other) => this.compare(one.name, other.name));
  }

  /** The pages of other members, as `{name, http}`. */
  otherPages({ member: here, otherPages }) {
    const seen = [...this.#seen.values()].filter(
      member => member.name !== here && member.goneSince === null && isWebAddress(member.http),
    );
    // A token may not allow to see the members. Their addresses are known all the same.
    return seen.length > 0 ? seen : otherPages.filter(isWebAddress).map(http => ({ name: http, http }));
  }

  /** A member's number in its colour. */
  badge(name) {
    return make('span', { class: `badge ${this.colour(name)}`, 'aria-hidden': 'true' }, String(this.number(name)));
  }

  /** The number and the name, which stay on one line. */
  named(name) {
    return make('span', { class: 'named' }, this.badge(name), name);
  }
}

/**
 * `raft.missing` has the name of a voter with a data directory, and the address of any other.
 *
 * @param {{name: string, address: string}} member
 * @param {string[]} missing
 */
const isAmong = ({ name, address }, missing) => missing.includes(address) || missing.includes(name);

function voteOf(member, raft, missing) {
  if (raft === null) {
    return '–';
  }
  if (isAmong(member, missing)) {
    return 'missing';
  }
  return raft.leader === member.name ? 'leads' : raft.voters.includes(member.name) ? 'votes' : 'no vote';
}

/** Whether it is safe to make a link of what a member says about another one. */
export function isWebAddress(url) {
  return /^https?:\/\//.test(url ?? '');
}
