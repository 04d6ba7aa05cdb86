// How many instances and waiting messages each host of entities has.

import { Source, standing } from './source.js';
import { count, number } from './words.js';

/** @typedef {{member: string, instances: number, waiting: number}} Host */

const INTERVAL = 2_000;
/** Each name costs a question to every member. */
const NAME_LIMIT = 20;

export class Hosts {
  #session;
  #source;
  /** @type {string[]} */
  #names = [];

  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.#session = session;
    // One name that fails must not hide the hosts of the others.
    const ask = (/** @type {string} */ entity) =>
      session.call('entity.hosts', { entity }).then(({ hosts }) => [entity, hosts], () => [entity, []]);
    this.#source = new Source(async () => Object.fromEntries(await Promise.all(this.#names.map(ask))), INTERVAL);
  }

  /** @returns {unknown} changes with each answer */
  get version() {
    return standing(this.#source, this.#session).state === 'fresh' ? this.#source.value : null;
  }

  /** @param {string[]} names of the entities to ask about */
  follow(names) {
    this.#names = names.slice(0, NAME_LIMIT);
  }

  /**
   * @param {string} entity
   * @returns {[string, string][]} each member, and what it has
   */
  of(entity) {
    const hosts = /** @type {Record<string, Host[]> | null} */ (this.version)?.[entity];
    return (Array.isArray(hosts) ? hosts : []).map(({ member, instances, waiting }) =>
      [`Host ${member}`, `${count(instances, 'instance')}, ${number(waiting)} waiting`]);
  }
}
