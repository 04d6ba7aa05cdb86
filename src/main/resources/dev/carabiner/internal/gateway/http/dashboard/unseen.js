// Shows what a browser would hide in a name: spaces that it would drop, and characters that have no ink.

/** These characters are invisible, look like a space, or reverse the text behind them. */
export const INKLESS = /(?![ \n])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** Where such characters belong to the spelling, or to the page's own text. */
const USUAL = [
  /(?<=[^\p{ASCII}\p{Script=Latin}])[\u{e0020}-\u{e007f}]/u, // The tags of a flag.
  /(?<=[^\p{ASCII}\p{Script=Latin}])(?:\p{Join_Control}|\p{Variation_Selector})/u, // Emoji, Persian, Hindi, Han.
  /\p{Variation_Selector}\p{Enclosing_Mark}/u, // A keycap.
  /(?<=\P{ASCII})\u3000\P{ASCII}/u, // The space of Chinese and Japanese.
  /\u00a0%/u,
].map(({ source }) => source);

const MARKED = `(?!${USUAL.join('|')})${INKLESS.source}`;
const IN_A_SENTENCE = new RegExp(`( {2,}| (?=,)|${MARKED})`, 'u');
const IN_A_WHOLE = new RegExp(`( {2,}| (?=,)|^ | $|${MARKED})`, 'u');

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
