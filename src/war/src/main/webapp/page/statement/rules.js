/**
 * Turns the values of an entry into a view's keys, fields and numbers.
 *
 * How a view does that has changed between releases. A signed statement must give the same figures for ever, so it names the version
 * of these "rules of reading" that it was made with. Rules is version 1, and SecondRules serves all later versions.
 */

import {order} from '../formula/exact.js';
import {Mismatch} from '../proof.js';
import {asDecimal} from './decimal.js';
import {isScalar, shown, stripped} from './json.js';
import {isBlank} from './path.js';

/** As in the server's ViewLimits. */
const LIMITS = {textChars: 512, rowChars: 8192, elements: 256, combinations: 4096};
const HASH_DIGITS = 16;

/** Version 1 of the rules. A statement follows it unless its opening names a later version. */
export class Rules {
  /** @type {(value: unknown) => boolean} */
  isAbsent(value) {
    return value === null || value === '';
  }

  /** @type {(text: string, wanted: string) => boolean} for `where` */
  matches(text, wanted) {
    return text === wanted;
  }

  /** @type {(value: unknown) => unknown[]} the numbers that one entry adds to a sum, a minimum or a maximum */
  elements(value) {
    return [value];
  }

  /** @param {string} text */
  shortened(text) {
    return text;
  }

  /** @param {string[][]} lists of an entry's fields and values */
  characters(lists) {
    return lists.flat().join('').length;
  }

  /** @type {(what: string, value: unknown) => string[]} one text, or none */
  single(what, value) {
    if (this.isAbsent(value)) {
      return [];
    }
    const text = isScalar(value) ? this.shortened(String(value)) : undefined;
    if (text === undefined || [...text].length > LIMITS.textChars || /\p{Surrogate}/u.test(String(value))) {
      throw new Mismatch(what, shown(value), `a number, a boolean or well-formed text of at most ${LIMITS.textChars} characters`);
    }
    return [text];
  }

  /** @type {(what: string, value: unknown) => string[]} */
  texts(what, value) {
    const all = new Set([value].flat().flatMap(item => this.single(what, item)));
    if (all.size > LIMITS.elements) {
      throw new Mismatch(what, `${all.size} elements`, `at most ${LIMITS.elements}`);
    }
    return [...all];
  }

  /** @type {(fields: string[][], values: string[][]) => void} */
  requireSmall(fields, values) {
    if (fields.reduce((all, one) => all * Math.max(1, one.length), 1) > LIMITS.combinations || this.characters([...fields, ...values]) > LIMITS.rowChars) {
      throw new Error('its fields and values exceed the limits of a view');
    }
  }
}

/** The rules from version 2 on, which suit exported files: NULL is absent, numbers match by value, and long texts are shortened. */
export class SecondRules extends Rules {
  /** @param {unknown} value */
  isAbsent(value) {
    return isBlank(value);
  }

  /** @type {(text: string, wanted: string) => boolean} */
  matches(text, wanted) {
    // A leading zero marks a code, such as 007, which is not the number 7.
    const [one, other] = [text, wanted].map(written => (/^[+-]?0\d/.test(stripped(written)) ? undefined : asDecimal(written)));
    return one && other ? order(one, other) === 0 : text === wanted;
  }

  /** @param {unknown} value */
  elements(value) {
    return [value].flat().filter(element => !isBlank(element));
  }

  /** @param {string} text */
  shortened(text) {
    const characters = [...text];
    return characters.length <= LIMITS.textChars ? text : `${characters.slice(0, LIMITS.textChars - HASH_DIGITS - 1).join('')}…${fnv1a(text)}`;
  }

  /** @param {string[][]} lists */
  characters(lists) {
    return super.characters(lists.filter(list => list.length > 1));
  }
}

/**
 * The 64-bit FNV-1a hash of the UTF-16 code units.
 * @param {string} text
 */
function fnv1a(text) {
  let hash = 0xcbf29ce484222325n;
  for (let i = 0; i < text.length; i++) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(i))) * 0x100000001b3n);
  }
  return hash.toString(16).padStart(HASH_DIGITS, '0');
}
