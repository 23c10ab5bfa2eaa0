/**
 * The static types of formulas, and the conversions between them. A formula is compiled into terms, each of which has a type and a
 * function that evaluates it for one entry.
 */

import {Mismatch} from '../proof.js';
import {asDecimal, parseDecimal, plain} from '../statement/decimal.js';
import {CanonicalNumeral, Numeral, isScalar, shown} from '../statement/json.js';
import {isBlank} from '../statement/path.js';
import {unknownFormula} from './tokens.js';

/** @import {Exact} from './exact.js' */
/** @typedef {'number' | 'fraction' | 'text' | 'boolean' | 'any'} Type a fraction is a quotient that may have no finite decimal form */

/**
 * Gives the JSON at a path of one entry. From version 4 of the rules on, it also has `zoneOf`, which gives the time zone in which to
 * read a time without an offset. Its argument is the name of the member or computed value that holds the time.
 * @typedef {((path: string[]) => unknown) & {zoneOf?: (name?: string) => string}} Scope
 */

/**
 * A part of a formula. It gives null, or else an Exact, a string or a boolean as its type says. One of type `any` gives JSON.
 * @typedef {object} Term
 * @property {Type} type
 * @property {(scope: Scope) => any} run
 * @property {string} [literal] the text of a text literal
 * @property {string} [name] the first step of a path
 * @property {string} [zone] of an `at time zone`
 */

/** The largest position or count that a function on texts accepts. */
const MAX_WHOLE = 1_000_000_000n;

/** @type {(accepted: unknown) => void} */
export function demand(accepted) {
  if (!accepted) {
    throw unknownFormula();
  }
}

/** @type {(json: unknown) => unknown} */
const element = json => (isBlank(json) ? null : json instanceof Numeral && !(json instanceof CanonicalNumeral) ? json.text : json);

/** @type {(json: unknown) => unknown} a value of the payload as a formula sees it, with null for what is absent */
export const fromJson = json => (Array.isArray(json) ? json.map(element) : element(json));

/** @param {Term} term */
export const isNumeric = ({type}) => type === 'number' || type === 'fraction';

/** @type {(terms: Term[]) => Type} the type of a number that is computed from these */
export const numberType = terms => (terms.some(({type}) => type === 'fraction') ? 'fraction' : 'number');

/** @type {(terms: Term[]) => Type} the type to which all are converted */
export function commonType(terms) {
  if (terms.some(isNumeric)) {
    return numberType(terms);
  }
  return /** @type {const} */ (['boolean', 'text']).find(type => terms.some(term => term.type === type)) ?? 'any';
}

/** @type {(type: Type, operands: Term[], compute: (...values: any[]) => unknown) => Term} evaluates all operands, and gives null if one does */
export const applied = (type, operands, compute) => ({
  type,
  run(scope) {
    const values = operands.map(operand => operand.run(scope));
    return values.includes(null) ? null : compute(...values);
  },
});

/** @type {(value: unknown) => string} */
export function textOf(value) {
  if (!isScalar(value)) {
    throw new Mismatch('operand', shown(value), 'a text');
  }
  return String(value);
}

/** @type {(value: unknown) => boolean} */
export function booleanOf(value) {
  const text = textOf(value);
  if (!/^(true|false)$/i.test(text)) {
    throw new Mismatch('operand', shown(value), 'true or false');
  }
  return text.toLowerCase() === 'true';
}

/** @param {Term} term */
export const mayBeNumber = ({type, literal}) => type !== 'boolean' && (literal === undefined || asDecimal(literal) !== undefined);

/** @type {(term: Term) => Term} keeps a fraction */
export function asNumber(term) {
  demand(mayBeNumber(term));
  return isNumeric(term) ? term : applied('number', [term], value => parseDecimal('operand', value));
}

/** @type {(term: Term) => Term} */
export function asText(term) {
  demand(term.type !== 'fraction');
  return applied('text', [term], term.type === 'number' ? plain : textOf);
}

/** @type {(term: Term) => Term} */
export function asBoolean(term) {
  demand(term.type === 'boolean' || term.type === 'any');
  return applied('boolean', [term], booleanOf);
}

/** @type {(term: Term) => Term} gives a JavaScript number, for positions and counts */
export function asWhole(term) {
  demand(term.type !== 'fraction');
  return applied('number', [asNumber(term)], (/** @type {Exact} */ number) => {
    const unit = 10n ** BigInt(number.scale);
    const whole = number.units / unit;
    if (number.units % unit !== 0n || whole > MAX_WHOLE || whole < -MAX_WHOLE) {
      throw new Mismatch('operand', plain(number), `a whole number within ±${MAX_WHOLE}`);
    }
    return Number(whole);
  });
}

/** @type {(type: Type, term: Term) => Term} */
export const converted = (type, term) => (type === 'any' ? term : {number: asNumber, fraction: asNumber, text: asText, boolean: asBoolean}[type](term));
