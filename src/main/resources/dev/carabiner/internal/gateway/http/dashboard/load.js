// How busy the member of this page is, from its metrics.

import { at } from './dom.js';
import { Tile } from './glance.js';
import { Source, standing } from './source.js';
import { duration, rate } from './words.js';

const INTERVAL = 5_000;
/** Answers that show trouble. Others, such as `held` and `timeout`, are ordinary. */
const FAILURES = /outcome="(unavailable|internal|too_many)"/;

/** The samples of one metric, as `[labels, value]`. */
function samples(text, name) {
  return text
    .split('\n')
    .filter(line => line.startsWith(`${name}{`) || line.startsWith(`${name} `))
    .map(line => [line.slice(name.length, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ')))]);
}

const sum = pairs => pairs.reduce((total, [, value]) => total + value, 0);

/** What the metrics have counted since the start of the member. */
export function counted(text) {
  const waits = new Map();
  for (const [labels, count] of samples(text, 'carabiner_wait_seconds_bucket')) {
    if (labels.includes('outcome="granted"')) {
      const limit = Number(labels.match(/le="([^"]+)"/)[1].replace('+Inf', 'Infinity'));
      waits.set(limit, (waits.get(limit) ?? 0) + count);
    }
  }
  return {
    failures: sum(samples(text, 'carabiner_requests_total').filter(([labels]) => FAILURES.test(labels))),
    commits: sum(samples(text, 'carabiner_shard_commit_seconds_count')),
    waits,
  };
}

/** The time in milliseconds within which 99 % of the waits between two counts were over, if there were any. */
export function slowest(before, after) {
  const since = [...after]
    .map(([limit, count]) => [limit, count - (before.get(limit) ?? 0)])
    .sort(([one], [other]) => one - other);
  const all = since.at(-1)?.[1] ?? 0;
  const last = since.find(([, count]) => count >= 0.99 * all);
  return all === 0 ? 'no grants' : last[0] === Infinity ? `> ${duration(1000 * since.at(-2)[0])}` : 1000 * last[0];
}

export class Load {
  #session;
  #source;
  #tiles = {
    waits: new Tile('Wait time, p99', millis => `≤ ${millis < 100 ? `${millis} ms` : duration(millis)}`),
    commits: new Tile('Commits/s', rate),
    failures: new Tile('Failures/s', rate),
  };
  #before = null;
  #now = null;

  constructor(session) {
    this.#session = session;
    at('glance').append(...Object.values(this.#tiles).map(tile => tile.element));
    this.#source = new Source(() => this.#ask(), INTERVAL).onChange(source => this.#heard(source));
  }

  async #ask() {
    const { token } = this.#session;
    const answer = await fetch('metrics', {
      headers: token ? { Authorization: `Bearer ${token}` } : {},
      signal: AbortSignal.timeout(INTERVAL),
    });
    if (!answer.ok) {
      throw new Error(`the member responded with ${answer.status}`);
    }
    return { at: Date.now(), ...counted(await answer.text()) };
  }

  #heard({ value, failure }) {
    const before = this.#before;
    this.#before = failure === null ? value : null;
    // A member that has started anew counts from 0.
    const comparable = failure === null && before !== null && value.commits >= before.commits;
    this.#now = comparable ? this.#between(before, value) : null;
    Object.entries(this.#tiles).forEach(([name, tile]) => tile.sample(this.#now?.[name] ?? null));
    this.show();
  }

  #between(before, after) {
    const seconds = (after.at - before.at) / 1000;
    return {
      waits: slowest(before.waits, after.waits),
      commits: (after.commits - before.commits) / seconds,
      failures: (after.failures - before.failures) / seconds,
    };
  }

  show() {
    const now = standing(this.#source, this.#session).state === 'fresh' ? this.#now : null;
    Object.entries(this.#tiles).forEach(([name, tile]) => tile.show(now?.[name] ?? null, 'at this member'));
  }
}
