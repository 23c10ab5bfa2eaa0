/** Comparisons and three-valued logic. An array meets a test if one of its elements does. */

import {asDecimal, parseDecimal} from '../statement/decimal.js';
import {timeOrder} from './dates.js';
import {order} from './exact.js';
import {codePointOrder} from './texts.js';
import {booleanOf, commonType, demand, isNumeric, mayBeNumber, textOf} from './types.js';

/** @import {Scope, Term, Type} from './types.js' */
/** @typedef {boolean | null} Truth */
/** @typedef {'=' | '<' | '<=' | '>' | '>='} Operator */

/** @type {Record<Operator, (order: number) => boolean>} */
const OPERATORS = {'=': by => by === 0, '<': by => by < 0, '<=': by => by <= 0, '>': by => by > 0, '>=': by => by >= 0};

/** @type {<T>(decisive: boolean, items: T[], test: (item: T) => Truth) => Truth} stops at the first decisive result, as `or` does at true and `and` at false */
export function decided(decisive, items, test) {
  /** @type {Truth} */
  let result = !decisive;
  for (const item of items) {
    const truth = test(item);
    if (truth === decisive) {
      return decisive;
    }
    result = truth === null ? null : result;
  }
  return result;
}

/** @type {(value: unknown, test: (element: unknown) => Truth) => Truth} */
export function anyElement(value, test) {
  if (!Array.isArray(value)) {
    return test(value);
  }
  return value.length === 0 ? null : decided(true, value, element => test(Array.isArray(element) ? textOf(element) : element));
}

/** @type {(one: unknown, other: unknown) => void} */
export function requireOneArray(one, other) {
  if (Array.isArray(one) && Array.isArray(other)) {
    throw new Error('two arrays cannot be compared');
  }
}

/** @param {unknown} value */
export const isNull = value => [value].flat().every(element => element === null);

/** @type {(type: Type) => (one: any, other: any) => number} for values of that type that are not null */
export function orderOf(type) {
  if (type === 'any') {
    return (one, other) => {
      const [left, right] = [one, other].map(asDecimal);
      return left && right ? order(left, right) : codePointOrder(one, other);
    };
  }
  return {number: order, fraction: order, text: codePointOrder, boolean: (/** @type {boolean} */ one, /** @type {boolean} */ other) => Number(one) - Number(other)}[type];
}

/** @type {(operator: Operator, left: Term, right: Term) => (one: unknown, other: unknown, scope: Scope) => Truth} compares what the two terms give */
export function comparer(operator, left, right) {
  const type = commonType([left, right]);
  const ordered = orderOf(type);

  /** @type {(term: Term) => (value: unknown) => unknown} converts an operand to the common type; it gives undefined for a text that is tested for equality with a number and is not one */
  function converter(term) {
    if (type === 'boolean') {
      demand(term.type !== 'text');
      return booleanOf;
    }
    if (type === 'text' || type === 'any') {
      return textOf;
    }
    demand(mayBeNumber(term));
    if (isNumeric(term)) {
      return value => value;
    }
    return value => (operator === '=' ? asDecimal(textOf(value)) : parseDecimal('operand', value));
  }

  const converters = [left, right].map(converter);

  /** @type {(scope: Scope, ...values: unknown[]) => Truth} */
  function compare(scope, ...values) {
    const [one, other] = values.map((value, i) => (value === null ? null : converters[i](value)));
    if (one === null || other === null) {
      return null;
    }
    const asTimes = typeof one === 'string' && typeof other === 'string' ? timeOrder(scope, [left, right], [one, other], operator !== '=') : undefined;
    return one !== undefined && other !== undefined && OPERATORS[operator](asTimes ?? ordered(one, other));
  }

  return (one, other, scope) => {
    requireOneArray(one, other);
    return anyElement(one, first => anyElement(other, second => compare(scope, first, second)));
  };
}
