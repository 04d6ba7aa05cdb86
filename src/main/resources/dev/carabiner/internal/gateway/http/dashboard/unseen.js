// Shows what a browser would hide in a name: spaces that it would drop, and characters that have no ink.

/** These characters are invisible, look like a space, or reverse the text behind them. */
export const INKLESS = /(?![ \n])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** The page itself writes a no-break space before a percent sign. */
const IN_A_SENTENCE = new RegExp(`( {2,}|(?!\u00a0%)${INKLESS.source})`, 'u');
const IN_A_WHOLE = new RegExp(`( {2,}|^ | $|(?!\u00a0%)${INKLESS.source})`, 'u');

/**
 * Returns the text with a mark on each such place. The marks are only styles, so a copy is the text as it was.
 *
 * @param {string} text
 * @param {boolean} isWhole whether nothing stands beside it, so that a space at its ends is no gap between words
 * @returns {string | HTMLElement}
 */
export function revealed(text, isWhole) {
  const parts = text.split(isWhole ? IN_A_WHOLE : IN_A_SENTENCE);
  if (parts.length === 1) {
    return text;
  }
  const all = document.createElement('span');
  all.append(...parts.map((part, index) => (index % 2 === 0 ? part : marked(part))));
  return all;
}

/** @param {string} part spaces, or one other character */
function marked(part) {
  const mark = document.createElement('span');
  mark.textContent = part;
  if (part.startsWith(' ')) {
    mark.className = 'spaces';
  } else {
    mark.className = 'inkless';
    mark.dataset.code = `U+${part.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
  }
  return mark;
}
