// What the page knows, from when, and why it does not know it better.

import { write } from './dom.js';
import { age, clock, explain } from './words.js';

/** Between two questions about the same thing, however many events there are. */
const REST = 300;
const RETRY = 1_500;
const LONGEST_RETRY = 15_000;
/** Up to this age, an answer passes for the present. */
const RECENT = 3_000;

/**
 * Asks a member the same question again and again. Keeps the last answer with its time, and the failure if the
 * last question failed. It never gives up, so whatever shows it heals by itself.
 */
export class Source {
  /** The last answer, or null if there was none. */
  value = null;
  /** When it came, by the clock of this machine. */
  heardAt = null;
  /** Why the last question failed, or null. */
  failure = null;
  #ask;
  #every;
  #listeners = [];
  #timer = null;
  #asking = false;
  #wanted = false;
  #stopped = false;
  #pause = REST;

  /**
   * @param ask returns a promise of the answer
   * @param every the pause after an answer in milliseconds, or a function that makes it from the time that the
   *     answer took
   */
  constructor(ask, every) {
    this.#ask = ask;
    this.#every = typeof every === 'function' ? every : () => every;
    document.addEventListener('visibilitychange', this.#seen);
    this.refresh();
  }

  /** Calls the listener after each answer and each failure. */
  onChange(listener) {
    this.#listeners.push(listener);
    return this;
  }

  /** Asks soon. Calls in between are one. */
  refresh() {
    if (this.#asking) {
      this.#wanted = true;
    } else {
      this.#schedule(Math.min(this.#pause, REST));
    }
  }

  stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    document.removeEventListener('visibilitychange', this.#seen);
  }

  get isStopped() {
    return this.#stopped;
  }

  /** How old the answer is, if that matters: the last question failed, or is not answered in time. */
  get isOld() {
    return this.heardAt !== null && (this.failure !== null || Date.now() - this.heardAt > 2 * this.#pause + 3_000);
  }

  #seen = () => !document.hidden && this.refresh();

  #schedule(delay) {
    clearTimeout(this.#timer);
    if (!this.#stopped) {
      this.#timer = setTimeout(() => this.#run(), delay);
    }
  }

  async #run() {
    if (document.hidden && this.value !== null) {
      return; // Nobody looks. #seen goes on.
    }
    this.#asking = true;
    this.#wanted = false;
    const begun = performance.now();
    try {
      const value = await this.#ask();
      this.value = value;
      this.heardAt = Date.now();
      this.failure = null;
      this.#pause = this.#every(performance.now() - begun);
    } catch (failure) {
      // A scope does not come by itself, but a member may read its tokens anew.
      this.#pause = failure.code === 'forbidden' ? LONGEST_RETRY : RETRY;
      this.failure = failure;
    }
    this.#asking = false;
    if (!this.#stopped) {
      this.#schedule(this.#wanted && this.failure === null ? Math.max(REST, this.#pause / 4) : this.#pause);
      this.#listeners.forEach(listener => listener(this));
    }
  }
}

/**
 * How well the page knows something: `fresh`, `old`, `asking`, `unknown` or `forbidden`, with a sentence that says
 * so.
 */
export function standing(source, session) {
  const { failure, heardAt } = source;
  if (failure?.code === 'forbidden') {
    return { state: 'forbidden', text: explain(failure) };
  }
  const cut = session.isCut || session.wantsToken;
  if (heardAt === null) {
    return failure === null && !cut
      ? { state: 'asking', text: 'Contacting the member …' }
      : { state: 'unknown', text: `Unknown. ${cut ? session.trouble : `Reason: ${failure.message}.`}` };
  }
  if (!cut && !source.isOld) {
    return { state: 'fresh', text: '' };
  }
  const why = cut ? session.trouble : failure ? `Reason: ${failure.message}.` : 'The member has not responded since.';
  return { state: 'old', text: `${age(Date.now() - heardAt)} old, from ${clock(heardAt)}. ${why}` };
}

/**
 * Such as `12 s old`, or an empty text if the answer is recent. A long list is read seldom, even while all is well.
 *
 * @param {Source} source
 */
export const ageOf = ({ heardAt }) => (Date.now() - heardAt < RECENT ? '' : `${age(Date.now() - heardAt)} old`);

/**
 * The moment for which to show the times in an answer. They run on only while it is fresh: in an outage, the page does
 * not know whether a lease has ended or a member still runs.
 *
 * @param {Source} source
 * @param {import('./session.js').Session} session
 */
export const momentOf = (source, session) =>
  standing(source, session).state === 'fresh' ? Date.now() : source.heardAt;

/**
 * Shows in a panel how well the page knows what is in it: in the element of class `note`, and by dimming the rest.
 *
 * @param {string} doubt why even a fresh answer may be out of date, or an empty text
 */
export function showStanding(panel, source, session, doubt = '') {
  const known = standing(source, session);
  const { state, text } = known.state === 'fresh' && doubt !== '' ? { state: 'old', text: doubt } : known;
  if (panel.dataset.state !== state) {
    panel.dataset.state = state;
  }
  write(panel.querySelector('.note'), text);
  panel.querySelector('.body').hidden = source.heardAt === null; // Empty, it would look as if there was nothing.
  return state;
}
