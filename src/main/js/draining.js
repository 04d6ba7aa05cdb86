/** The messages to entities, and changes of counters, whose replies still come over an earlier socket. */

/** @typedef {{op: string, args: {entity?: string, key?: string}}} TargetedCall */

/** The operations whose repeat would have its effect twice. */
export const AT_MOST_ONCE = new Set(['entity.request', 'counter.add', 'counter.compareAndSet']);

/**
 * Only messages to one key have an order. Any other call is a target of its own.
 *
 * @param {number} id
 * @param {TargetedCall} call
 */
const targetOf = (id, { op, args }) => (op === 'entity.request' ? `${args.entity}/${args.key}` : String(id));

/** Later messages to their keys wait here, or they could overtake them. */
export class DrainingCalls {
  /** @type {Map<string, {begun: Set<number>, waiting: Set<number>}>} */
  #keys = new Map();

  /**
   * @param {number} id
   * @param {TargetedCall} call
   */
  add(id, call) {
    const key = this.#keys.get(targetOf(id, call)) ?? { begun: new Set(), waiting: new Set() };
    key.begun.add(id);
    this.#keys.set(targetOf(id, call), key);
  }

  /**
   * @param {number} id
   * @param {TargetedCall} call
   * @returns {boolean} whether the call must not go over the present socket. It is then kept
   */
  holdsBack(id, call) {
    return this.#keys.get(targetOf(id, call))?.waiting.add(id) !== undefined;
  }

  /**
   * @param {number} id of a call that has ended
   * @param {TargetedCall} call
   * @returns {number[]} those that have waited for it, in order
   */
  remove(id, call) {
    const key = this.#keys.get(targetOf(id, call));
    key?.waiting.delete(id);
    key?.begun.delete(id);
    if (!key || key.begun.size > 0) {
      return [];
    }
    this.#keys.delete(targetOf(id, call));
    return [...key.waiting].sort((one, other) => one - other);
  }
}
