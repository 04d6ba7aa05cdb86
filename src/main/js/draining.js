/** The messages to entities whose replies still come over the socket of a member that leaves. */

/** @typedef {{op: string, args: {entity?: string, key?: string}}} EntityCall */

/** @param {EntityCall} call */
const entityKeyOf = ({ op, args }) => (op === 'entity.request' ? `${args.entity}/${args.key}` : '');

/** Later messages to their keys wait here, or they could overtake them. */
export class DrainingCalls {
  /** @type {Map<string, {begun: Set<number>, waiting: Set<number>}>} */
  #keys = new Map();

  /**
   * @param {number} id
   * @param {EntityCall} call
   */
  add(id, call) {
    const key = this.#keys.get(entityKeyOf(call)) ?? { begun: new Set(), waiting: new Set() };
    key.begun.add(id);
    this.#keys.set(entityKeyOf(call), key);
  }

  /**
   * @param {number} id
   * @param {EntityCall} call
   * @returns {boolean} whether the call must not go over the present socket. It is then kept
   */
  holdsBack(id, call) {
    return this.#keys.get(entityKeyOf(call))?.waiting.add(id) !== undefined;
  }

  /**
   * @param {number} id of a call that has ended
   * @param {EntityCall} call
   * @returns {number[]} those that have waited for it, in order
   */
  remove(id, call) {
    const key = this.#keys.get(entityKeyOf(call));
    key?.waiting.delete(id);
    key?.begun.delete(id);
    if (!key || key.begun.size > 0) {
      return [];
    }
    this.#keys.delete(entityKeyOf(call));
    return [...key.waiting].sort((one, other) => one - other);
  }
}
