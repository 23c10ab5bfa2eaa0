/** What each operator and function of a formula does with its operands. */

import {anyElement, comparer, decided, isNull, orderOf, requireOneArray} from './comparison.js';
import {timeOrder} from './dates.js';
import {absolute, integer, minus, negated, plus, remainder, rounded, times} from './exact.js';
import {joined, left, likeMatcher, lower, replace, right, splitPart, substring, trim, upper} from './texts.js';
import {applied, asBoolean, asNumber, asText, asWhole, commonType, converted, demand, numberType, textOf} from './types.js';

/** @import {Operator} from './comparison.js' */
/** @import {Exact} from './exact.js' */
/** @import {Scope, Term, Type} from './types.js' */
/** @typedef {(...operands: Term[]) => Term} Operation */

/** @type {(type: Type, parameters: ((term: Term) => Term)[], compute: (...values: any[]) => unknown, required?: number) => Operation} */
const typed =
  (type, parameters, compute, required = parameters.length) =>
  (...operands) => {
    demand(operands.length >= required && operands.length <= parameters.length);
    const values = operands.map((operand, i) => parameters[i](operand));
    return applied(type, values, compute);
  };

/** @type {(count: number, compute: (...numbers: Exact[]) => Exact) => Operation} */
const arithmetic =
  (count, compute) =>
  (...operands) =>
    typed(numberType(operands), Array(count).fill(asNumber), compute)(...operands);

/** @type {(run: Term['run']) => Term} */
const test = run => ({type: 'boolean', run});

/** @type {(decisive: boolean) => Operation} */
const logical =
  decisive =>
  (...operands) => {
    const conditions = operands.map(asBoolean);
    return test(scope => decided(decisive, conditions, condition => condition.run(scope)));
  };

/** @type {(operator: Operator) => Operation} */
const comparison = operator => (one, other) => {
  const compare = comparer(operator, one, other);
  return test(scope => compare(one.run(scope), other.run(scope), scope));
};

/** @type {Operation} */
function between(subject, low, high) {
  const [above, below] = [comparer('>=', subject, low), comparer('<=', subject, high)];
  return test(scope => {
    const [value, from, to] = [subject, low, high].map(term => term.run(scope));
    [from, to].forEach(bound => requireOneArray(value, bound));
    return anyElement(value, element => decided(false, [above(element, from, scope), below(element, to, scope)], truth => truth));
  });
}

/** @type {(subject: Term, item: Term) => (value: unknown, scope: Scope) => boolean | null} whether a value of the subject equals the item */
function equalTo(subject, item) {
  const equal = comparer('=', subject, item);
  return (value, scope) => equal(value, item.run(scope), scope);
}

/** @type {Operation} */
function among(subject, ...items) {
  const tests = items.map(item => equalTo(subject, item));
  return test(scope => {
    const value = subject.run(scope);
    return decided(true, tests, equal => equal(value, scope));
  });
}

/** @type {(fold: (text: string) => string) => Operation} */
const like = fold => (subject, pattern) => {
  demand(pattern.literal !== undefined);
  const matches = likeMatcher(fold(pattern.literal ?? ''));
  const texts = subject.type === 'any' ? subject : asText(subject);
  return test(scope => anyElement(texts.run(scope), element => (element === null ? null : matches(fold(textOf(element))))));
};

/** @type {Operation} */
function distinct(one, other) {
  const equal = comparer('=', one, other);
  return test(scope => {
    const [first, second] = [one.run(scope), other.run(scope)];
    return isNull(first) || isNull(second) ? isNull(first) !== isNull(second) : equal(first, second, scope) !== true;
  });
}

/** @type {Operation} */
function choice(...operands) {
  const subject = operands.length % 2 === 0 ? operands.shift() : undefined;
  const isResult = (/** @type {Term} */ _, /** @type {number} */ i) => i % 2 === 1 || i === operands.length - 1;
  const type = commonType(operands.filter(isResult));
  const results = operands.filter(isResult).map(result => converted(type, result));
  const conditions = operands.filter((operand, i) => !isResult(operand, i)).map(when => (subject ? equalTo(subject, when) : holds(asBoolean(when))));
  return {
    type,
    run(scope) {
      const value = subject?.run(scope);
      // Without a condition that is met, the index is -1, which is that of `else`.
      return results.at(conditions.findIndex(condition => condition(value, scope)))?.run(scope);
    },
  };
}

/** @type {(condition: Term) => (value: unknown, scope: Scope) => boolean | null} */
const holds = condition => (_, scope) => condition.run(scope);

/** @type {Operation} */
function coalesce(...operands) {
  const type = commonType(operands);
  const results = operands.map(operand => converted(type, operand));
  return {type, run: scope => results.reduce((found, result) => found ?? result.run(scope), null)};
}

/** @type {Operation} */
function nullIf(...operands) {
  demand(operands.length === 2);
  const [subject, other] = operands;
  const equal = equalTo(subject, other);
  return {
    type: subject.type,
    run(scope) {
      const value = subject.run(scope);
      return equal(value, scope) ? null : value;
    },
  };
}

/** @type {(sign: number) => Operation} */
const extreme =
  sign =>
  (...operands) => {
    const common = commonType(operands);
    const type = common === 'any' ? 'number' : common;
    const [terms, ordered] = [operands.map(operand => converted(type, operand)), orderOf(type)];
    return {
      type,
      run(scope) {
        let [best, chosen] = [null, 0];
        for (const [i, term] of terms.entries()) {
          const value = term.run(scope);
          const asTimes = type === 'text' && value !== null && best !== null ? timeOrder(scope, [operands[i], operands[chosen]], [value, best], true) : undefined;
          if (value !== null && (best === null || sign * (asTimes ?? ordered(value, best)) > 0)) {
            [best, chosen] = [value, i];
          }
        }
        return best;
      },
    };
  };

/** @type {(mode: 'ceil' | 'floor') => Operation} */
const toWhole = mode => typed('number', [asNumber], number => rounded(number, 0, mode));

const substr = typed('text', [asText, asWhole, asWhole], substring, 2);

/** @type {Map<string, Operation>} by a node's `op` */
export const OPERATIONS = new Map(
  Object.entries({
    or: logical(true),
    and: logical(false),
    not: typed('boolean', [asBoolean], truth => !truth),
    'is null': (/** @type {Term} */ subject) => test(scope => isNull(subject.run(scope))),
    'is distinct from': distinct,
    '=': comparison('='),
    '<': comparison('<'),
    '<=': comparison('<='),
    '>': comparison('>'),
    '>=': comparison('>='),
    between,
    in: among,
    like: like(text => text),
    ilike: like(lower),
    '||': typed('text', [asText, asText], (...parts) => joined(parts)),
    '+': arithmetic(2, plus),
    '-': arithmetic(2, minus),
    '*': arithmetic(2, times),
    '%': arithmetic(2, remainder),
    'sign -': arithmetic(1, negated),
    'sign +': arithmetic(1, number => number),
    case: choice,
    'coalesce()': coalesce,
    'nullif()': nullIf,
    'least()': extreme(-1),
    'greatest()': extreme(1),
    'abs()': arithmetic(1, absolute),
    'ceil()': toWhole('ceil'),
    'ceiling()': toWhole('ceil'),
    'floor()': toWhole('floor'),
    'lower()': typed('text', [asText], lower),
    'upper()': typed('text', [asText], upper),
    'trim()': typed('text', [asText], trim),
    'length()': typed('number', [asText], text => integer([...text].length)),
    'substr()': substr,
    'substring()': substr,
    'left()': typed('text', [asText, asWhole], left),
    'right()': typed('text', [asText, asWhole], right),
    'replace()': typed('text', [asText, asText, asText], replace),
    'split_part()': typed('text', [asText, asText, asWhole], splitPart),
  }),
);
