/** The functions of formulas on texts. They count code points. */

import {Mismatch} from '../proof.js';

const MAX_UNITS = 65_536;
const ANY_TEXT = Symbol('%');
const ANY_CHARACTER = Symbol('_');

/** @type {(one: string, other: string) => number} */
export function codePointOrder(one, other) {
  const [left, right] = [one, other].map(text => Array.from(text, character => character.codePointAt(0) ?? 0));
  const at = left.findIndex((point, i) => point !== right[i]);
  return at < 0 ? left.length - right.length : left[at] - (right[at] ?? -1);
}

/** The ranges with the cased letters of Unicode 13. Later versions add pairs, on which browsers and servers would disagree. */
const STABLE_CASE = /^[A-\u1c88\u1c90-\u2c2e\u2c30-\u2c5e\u2c60-\ua7bf\ua7c2-\ua7ca\ua7f5\ua7f6\uab53\uab70-\uabbf\uff21-\uff5a\u{10400}-\u{104fb}\u{10c80}-\u{10cf2}\u{118a0}-\u{118df}\u{16e40}-\u{16e7f}\u{1e900}-\u{1e943}]{2}$/u;

/** @type {(map: (character: string) => string) => (text: string) => string} keeps a character that would become several */
const eachCharacter = map => text => Array.from(text, character => (STABLE_CASE.test(character + map(character)) ? map(character) : character)).join('');

export const lower = eachCharacter(character => character.toLowerCase());
export const upper = eachCharacter(character => character.toUpperCase());

/** @type {(parts: string[], separator?: string) => string} */
export function joined(parts, separator = '') {
  const units = parts.reduce((all, part) => all + part.length, (parts.length - 1) * separator.length);
  if (units > MAX_UNITS) {
    throw new Mismatch('text', `${units} characters`, `at most ${MAX_UNITS}`);
  }
  return parts.join(separator);
}

/** @type {(text: string, separator: string) => string[]} */
const split = (text, separator) => (separator === '' ? [text] : text.split(separator));

/** @type {(text: string, from: string, to: string) => string} */
export const replace = (text, from, to) => joined(split(text, from), to);

/** @type {(text: string, separator: string, position: number) => string} */
export function splitPart(text, separator, position) {
  if (position === 0) {
    throw new Mismatch('split_part', 'the position 0', 'one from 1, or a negative one');
  }
  return split(text, separator).at(position > 0 ? position - 1 : position) ?? '';
}

/** @param {string} text */
export function trim(text) {
  let end = text.length;
  while (text[end - 1] === ' ') {
    end--;
  }
  return text.slice(0, end).replace(/^ +/, '');
}

/** @type {(text: string, from: number, to?: number) => string} */
const slice = (text, from, to) => [...text].slice(from, to).join('');

/** @type {(text: string, start: number, count?: number) => string} */
export function substring(text, start, count = Infinity) {
  if (count < 0) {
    throw new Mismatch('substr', `the count ${count}`, 'one that is not negative');
  }
  return slice(text, Math.max(0, start - 1), Math.max(0, start - 1 + count));
}

/** @type {(text: string, count: number) => string} */
export const left = (text, count) => slice(text, 0, count);

/** @type {(text: string, count: number) => string} */
export const right = (text, count) => (count === 0 ? '' : slice(text, -count));

/** @type {(pattern: string) => (text: string) => boolean} implements LIKE by hand, because a regular expression could take exponential time */
export function likeMatcher(pattern) {
  /** @type {(string | symbol)[]} */
  const parts = Array.from(pattern.matchAll(/\\(.)|./gsu), ([part, escaped]) => escaped ?? (part === '%' ? ANY_TEXT : part === '_' ? ANY_CHARACTER : part));
  return text => {
    const characters = [...text];
    let [at, part] = [0, 0];
    // After a mismatch, the last % takes one more character.
    let retry;
    while (at < characters.length) {
      if (parts[part] === ANY_TEXT) {
        retry = {at, part: ++part};
      } else if (parts[part] === ANY_CHARACTER || parts[part] === characters[at]) {
        [at, part] = [at + 1, part + 1];
      } else if (retry) {
        [at, part] = [++retry.at, retry.part];
      } else {
        return false;
      }
    }
    return parts.slice(part).every(rest => rest === ANY_TEXT);
  };
}
