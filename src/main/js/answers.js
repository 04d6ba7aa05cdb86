/** What the error in a member's answer means. */

import { CarabinerError } from './base.js';

/** @typedef {{code: string, message?: string, details?: Record<string, any>}} AnswerError */
/** @typedef {{id: number, ok: boolean, result?: any, error?: AnswerError}} Answer */

/**
 * @param {AnswerError | undefined} error
 * @param {boolean} [repeated] whether the request was sent more than once
 */
export function failureOf(error, repeated) {
  const { code = 'internal', message = 'no reason given', details } = error ?? {};
  return new CarabinerError(code, message, { ...details, ...(repeated && { repeated }) });
}

/**
 * @param {{code: string, details: Record<string, any>}} failure
 * @param {string | undefined} op
 * @returns {boolean} whether another member might have served the request
 */
export function blamesMember({ code, details }, op) {
  const concernsEntities = 'delivered' in details && !details.noQuorum;
  // A member that is cut off answers a change of a counter with `internal`, and must not seem healthy for it.
  const isRefusal = code === 'unavailable' || (code === 'internal' && op?.startsWith('counter.') === true);
  return isRefusal && !concernsEntities;
}
