/** The messages to entities, and changes of counters, whose replies still come over the socket of a member that leaves. */

/** @typedef {{op: string, args: {entity?: string, key?: string, counter?: string}}} TargetedCall */

/** The operations whose repeat would have its effect twice. */
export const AT_MOST_ONCE = new Set(['entity.request', 'counter.add', 'counter.compareAndSet']);

/** @param {TargetedCall} call */
const targetOf = ({ op, args }) => (AT_MOST_ONCE.has(op) ? `${args.entity ?? ''}/${args.key ?? args.counter}` : '');

/** Later messages to their keys wait here, or they could overtake them. */
export class DrainingCalls {
  /** @type {Map<string, {begun: Set<number>, waiting: Set<number>}>} */
  #keys = new Map();

  /**
   * @param {number} id
   * @param {TargetedCall} call
   */
  add(id, call) {
    const key = this.#keys.get(targetOf(call)) ?? { begun: new Set(), waiting: new Set() };
    key.begun.add(id);
    this.#keys.set(targetOf(call), key);
  }

  /**
   * @param {number} id
   * @param {TargetedCall} call
   * @returns {boolean} whether the call must not go over the present socket. It is then kept
   */
  holdsBack(id, call) {
    return this.#keys.get(targetOf(call))?.waiting.add(id) !== undefined;
  }

  /**
   * @param {number} id of a call that has ended
   * @param {TargetedCall} call
   * @returns {number[]} those that have waited for it, in order
   */
  remove(id, call) {
    const key = this.#keys.get(targetOf(call));
    key?.waiting.delete(id);
    key?.begun.delete(id);
    if (!key || key.begun.size > 0) {
      return [];
    }
    this.#keys.delete(targetOf(call));
    return [...key.waiting].sort((one, other) => one - other);
  }
}
