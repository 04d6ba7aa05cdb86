/** JSON in which no value changes. Older browsers have neither `JSON.rawJSON` nor the source text in a reviver. */

import { badRequest, CarabinerError, typeOf } from './base.js';

/** Begins a string that stands for a number. It never leaves the process, so no message can contain it. */
const NUMBER_MARK = `number${Math.random().toString(36).slice(2)}:`;
const MARKED_NUMBER = new RegExp(`"${NUMBER_MARK}([-+.\\de]+)"`, 'g');
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[-+.\deE]*/g;
/** Finds each integer beyond 2^53, but hardly a token. */
const LONG_DIGITS = /\d{17}|9\d{15}/;
/** How deeply the message for an entity may be nested. */
const MESSAGE_DEPTH_LIMIT = 64;

/**
 * Copies the arguments of a request, because its repeats must be the same. Throws if a value would not arrive as it is.
 *
 * @param {string} op
 * @param {object} args
 * @returns {Record<string, any>} for `stringifyExactly`
 */
export function copyArguments(op, args) {
  const isMessage = op === 'entity.request';
  const copy = JSON.parse(JSON.stringify(args, function (key, value) {
    // Elsewhere, a member expects integers, and would refuse a fraction.
    return isMessage && Object.is(value, -0) ? `${NUMBER_MARK}-0.0` : jsonValue(this, key, value);
  }));
  if (isMessage && isDeeperThan(MESSAGE_DEPTH_LIMIT, copy.message)) {
    // A member reads no id from a frame that is nested too deeply, so its refusal would reach no caller.
    throw badRequest(`message: nested too deeply (expected: at most ${MESSAGE_DEPTH_LIMIT} levels)`);
  }
  return copy;
}

/**
 * @param {Record<string, any>} parent has the value from before its `toJSON`, which a `Buffer` of Node has
 * @param {string} key
 * @param {any} value
 * @returns {unknown} what to write in its place
 */
function jsonValue(parent, key, value) {
  const original = parent[key];
  const field = Array.isArray(parent) ? `element ${key}` : key;
  if (['Uint8Array', 'ArrayBuffer'].includes(typeOf(original))) {
    return btoa(Array.from(new Uint8Array(original), byte => String.fromCharCode(byte)).join(''));
  }
  if (typeOf(original) === 'Date' && value === null) {
    throw badRequest(`${field}: ${original} (expected: a valid date)`);
  }
  const type = typeOf(value);
  if (type === 'Undefined' && !Array.isArray(parent)) {
    return undefined; // A property without a value is one that is not given.
  }
  switch (type) {
    case 'Null': case 'Boolean': case 'String': case 'Array': case 'Object': return value;
    case 'Number': return exactNumber(field, Number(value));
    case 'BigInt': return NUMBER_MARK + value;
    case 'Set': return [...value];
    case 'Map': return objectOfMap(field, value);
    default: throw badRequest(`${field}: ${type} (expected: a value of JSON, a BigInt, a Date, a Map, a Set or bytes)`);
  }
}

/**
 * @param {string} field
 * @param {number} value
 */
function exactNumber(field, value) {
  if (!Number.isFinite(value)) {
    throw badRequest(`${field}: ${value} (expected: a finite number)`);
  }
  // Such a number may have been rounded. With an exponent, a member takes it for a double, and refuses it for an integer.
  return Math.abs(value) > Number.MAX_SAFE_INTEGER ? NUMBER_MARK + value.toExponential() : value;
}

/**
 * @param {string} field
 * @param {Map<any, unknown>} map
 */
function objectOfMap(field, map) {
  const object = Object.fromEntries(map);
  const hasPlainKeys = [...map.keys()].every(key => ['string', 'number', 'bigint', 'boolean'].includes(typeof key));
  if (!hasPlainKeys || Object.keys(object).length < map.size) {
    throw badRequest(`${field}: a Map with other keys (expected: strings, numbers or booleans that differ as text)`);
  }
  return object;
}

/**
 * @param {number} levels
 * @param {unknown} json
 * @returns {boolean}
 */
function isDeeperThan(levels, json) {
  return typeof json === 'object' && json !== null
    && (levels === 0 || Object.values(json).some(part => isDeeperThan(levels - 1, part)));
}

/** @param {object} request with the result of `copyArguments` in it */
export function stringifyExactly(request) {
  return JSON.stringify(request).replace(MARKED_NUMBER, '$1');
}

/**
 * @param {string} text
 * @returns {any} its value, with a BigInt for each integer that a number would round
 */
export function parseExactly(text) {
  const marked = !LONG_DIGITS.test(text) ? text : text.replace(STRING_OR_NUMBER, token =>
    (/^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${NUMBER_MARK}${token}"` : token));
  return marked === text ? JSON.parse(text) : JSON.parse(marked, (_, value) =>
    (typeof value === 'string' && value.startsWith(NUMBER_MARK) ? BigInt(value.slice(NUMBER_MARK.length)) : value));
}

/**
 * Fails a call whose caller expects only numbers, if its result has a BigInt. The code is `internal`, because the call
 * has had its effect, and must not be repeated.
 *
 * @param {string} op
 * @param {unknown} result
 * @param {string} [field]
 */
export function refuseBigInts(op, result, field = 'result') {
  if (typeof result === 'bigint') {
    throw new CarabinerError('internal', `${op} was carried out, but no number holds its ${field}: ${result}`
      + ' (expected: the option bigint of call or request)');
  }
  if (typeof result === 'object' && result !== null) {
    Object.entries(result).forEach(([key, part]) => refuseBigInts(op, part, Array.isArray(result) ? field : key));
  }
}
