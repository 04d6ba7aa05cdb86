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
  return new CarabinerError(code, message, { ...detailsInMessage(code, message), ...details, ...(repeated && { repeated }) });
}

/**
 * @param {string} code
 * @param {string} message
 * @returns {object} the details that this client needs, and that members up to 0.2.0 state only in the message
 */
function detailsInMessage(code, message) {
  const unknown = code === 'bad_request' && /^(\w+): unknown field/.exec(message);
  const inUse = code === 'conflict' && /mode permit and limit (\d+)$/.exec(message);
  return { ...(unknown && { field: unknown[1], unknown: true }), ...(inUse && { limit: Number(inUse[1]) }) };
}

/**
 * @param {{details: Record<string, any>}} failure
 * @returns {boolean} whether the member, or another one of its cluster, is of a release without minimum holds
 */
export function isTooOld({ details }) {
  return details.format !== undefined || (details.field === 'after' && details.unknown === true);
}

/**
 * @param {{code: string, details: Record<string, any>}} failure
 * @param {string | undefined} op
 * @param {boolean} marksLostQuorum whether the member sets `details.noQuorum`
 * @returns {boolean} whether another member might have served the request
 */
export function blamesMember({ code, details }, op, marksLostQuorum) {
  const concernsEntities = marksLostQuorum ? 'delivered' in details && !details.noQuorum : details.loadFailed;
  // A member that is cut off answers a change of a counter with `internal`, and must not seem healthy for it.
  const isRefusal = code === 'unavailable' || (code === 'internal' && op?.startsWith('counter.') === true);
  return isRefusal && !isTooOld({ details }) && !concernsEntities;
}
