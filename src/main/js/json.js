/** JSON that keeps large integers. Older browsers have neither `JSON.rawJSON` nor the source text in a reviver. */

import { warnOnce } from './trouble.js';

/** Begins a string that stands for a number. It never leaves the process, so no message can contain it. */
const NUMBER_MARK = `number${Math.random().toString(36).slice(2)}:`;
const MARKED_NUMBER = new RegExp(`"${NUMBER_MARK}([-.\\d]+)"`, 'g');
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[-+.\deE]*/g;

/**
 * A replacer for the values of a message that `JSON.stringify` would refuse or change. Pass its text to `unmarkNumbers`.
 *
 * @this {Record<string, unknown>} has the value from before its `toJSON`, which a `Buffer` of Node has
 * @param {string} key
 * @param {unknown} value
 * @returns {unknown}
 */
export function exactly(key, value) {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    warnOnce(`${key}: ${value} (expected: a finite number); it is sent as null`);
  }
  if (typeof value === 'bigint') {
    return NUMBER_MARK + value;
  }
  if (Object.is(value, -0)) {
    return `${NUMBER_MARK}-0.0`;
  }
  const original = this[key];
  if (original instanceof Uint8Array || original instanceof ArrayBuffer) {
    return btoa(Array.from(new Uint8Array(original), byte => String.fromCharCode(byte)).join(''));
  }
  if (value instanceof Map) {
    return Object.fromEntries(value);
  }
  return value instanceof Set ? [...value] : value;
}

/** @param {string} text */
export function unmarkNumbers(text) {
  return text.replace(MARKED_NUMBER, '$1');
}

/**
 * @param {string} text
 * @returns {any} its value, with a BigInt for each integer that is not safe; undefined if it has none
 */
export function parseWithBigInts(text) {
  if (!/\d{16}/.test(text)) {
    return undefined;
  }
  const marked = text.replace(STRING_OR_NUMBER, token =>
    (/^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${NUMBER_MARK}${token}"` : token));
  return marked === text ? undefined : JSON.parse(marked, (_, value) =>
    (typeof value === 'string' && value.startsWith(NUMBER_MARK) ? BigInt(value.slice(NUMBER_MARK.length)) : value));
}
