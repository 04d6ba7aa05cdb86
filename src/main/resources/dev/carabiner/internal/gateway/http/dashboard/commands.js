// Commands that people copy from the page into a POSIX shell.

import { INKLESS } from './unseen.js';

/**
 * A word that a shell reads as exactly this text, as the member writes it.
 *
 * @param {string} text
 */
export const quote = text => (/^[\w.,:/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * Adds the URL of this page, which the member cannot know. Spells out the characters that have no ink, because
 * clipboards and terminals change or drop them.
 *
 * @param {string} command `carabiner`, a subcommand, and words that are quoted as above
 */
export function pastable(command) {
  const url = new URL('.', location.href).href.slice(0, -1);
  return command
    .replace(/^carabiner \S+/, start => `${start} --url ${quote(url)}`)
    .replace(INKLESS, character => `'"$(printf '${octal(character)}')"'`);
}

/** @param {string} text */
const octal = text => Array.from(new TextEncoder().encode(text), byte => `\\${byte.toString(8)}`).join('');
