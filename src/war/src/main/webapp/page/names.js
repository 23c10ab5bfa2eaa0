/** Keeps names apart that differ only in characters which cannot be seen. */

/** Spaces at an end or in a row, and characters that look like a space or like nothing. */
const UNSEEN = /^\s+|\s+$|\s{2,}|[^\S \u3000]|[\u00ad\u200b\u200e\u200f\u2060]/gu;

/** @param {string} character */
const symbol = character => (character === ' ' ? '␣' : `<U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`);

/** @param {string} name */
export const visible = name => name.replace(UNSEEN, found => [...found].map(symbol).join(''));

/**
 * Refuses a typed name that would look like another one.
 * @param {unknown} typed
 * @param {(string | undefined)[]} [known] names that exist already, and are accepted as they are
 */
export function plainName(typed, known = []) {
  const name = String(typed);
  if (visible(name) !== name && !known.includes(name)) {
    throw new Error(`“${visible(name)}” has a space or a character that cannot be seen, so it would look like another name. Remove it.`);
  }
  return name;
}
