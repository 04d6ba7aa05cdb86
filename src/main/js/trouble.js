/** Reports what goes wrong at one participant, without flooding the console. */

/** A call of a handler counts as hung after this time. */
export const HUNG_TIMEOUT = 30_000;
const SUMMARY_INTERVAL = 60_000;
/** Beyond so many kinds, all further failures of one text are one kind. */
const KIND_LIMIT = 16;
const EXAMPLE_LIMIT = 5;

/**
 * @param {unknown} failure
 * @returns {string} its name and place. The message may differ each time
 */
function originOf(failure) {
  if (!(failure instanceof Error)) {
    return '';
  }
  const frame = failure.stack?.split('\n').find(line => /:\d+:\d+\)?$/.test(line) && !line.includes('node:')) ?? '';
  return `${failure.name} ${frame.trim()}`;
}

/** The first warning of a kind is printed at once, with its stack. Those that follow make one line a minute. */
export class TroubleLog {
  #alarms;
  /** @type {Map<string, {count: number, examples: Set<string>}>} the kinds that have occurred in their last interval */
  #recent = new Map();

  /** @param {import('./base.js').Alarms} alarms */
  constructor(alarms) {
    this.#alarms = alarms;
  }

  /**
   * @param {string} text one of a fixed set of texts, with `%s` in place of the subject
   * @param {string} subject
   * @param {unknown[]} failure none or one
   */
  warn(text, subject, ...failure) {
    const own = originOf(failure[0]);
    const origin = this.#recent.size < KIND_LIMIT || this.#recent.has(text + own) ? own : '';
    const repeats = this.#recent.get(text + origin);
    if (!repeats) {
      console.warn(text, subject, ...failure);
      this.#countRepeats(text, origin);
      return;
    }
    repeats.count++;
    if (repeats.examples.size < EXAMPLE_LIMIT) {
      repeats.examples.add(subject);
    }
  }

  /**
   * @param {string} text
   * @param {string} origin
   */
  #countRepeats(text, origin) {
    const repeats = { count: 0, examples: new Set() };
    this.#recent.set(text + origin, repeats);
    this.#alarms.afterUnlessFinished(SUMMARY_INTERVAL, () => {
      this.#recent.delete(text + origin);
      if (repeats.count > 0) {
        const summary = `(${repeats.count} more of this kind in the last minute${origin && ': '}${origin})`;
        console.warn(text, [...repeats.examples].join('; '), summary);
        this.#countRepeats(text, origin);
      }
    });
  }
}

/** @type {Set<string>} */
const warned = new Set();
const WARNED_LIMIT = 100;

/** @param {string} warning */
export function warnOnce(warning) {
  if (!warned.has(warning) && warned.size < WARNED_LIMIT) {
    warned.add(warning);
    console.warn('%s', warning);
  }
}
