/**
 * Evaluates the formulas of a statement's signed definition, so that the browser can add the entries up again. It shares no code
 * with the server's evaluator, so each checks the other.
 *
 * A formula with unknown syntax throws Unsupported, and a formula that fails on an entry throws an Error. The parameter `reading` is
 * the version of the rules by which the view reads entries, as the statement names it.
 */

import {DIGITS, asDecimal, plain, withinLimits} from '../statement/decimal.js';
import {decoded, follow, isBlank} from '../statement/path.js';
import {DATE_FIELDS, atZone, parseDate} from './dates.js';
import {alwaysDivides, integer, negated, plus, quotient, rounded, writtenOut} from './exact.js';
import {OPERATIONS} from './operations.js';
import {parse} from './parser.js';
import {unknownFormula} from './tokens.js';
import {applied, asBoolean, asNumber, asText, demand, fromJson} from './types.js';

/** @import {Decimal} from '../statement/decimal.js' */
/** @import {Node} from './parser.js' */
/** @import {Scope, Term, Type} from './types.js' */
/** @typedef {{names: string[], zone?: string, run: (scope: Scope) => unknown}} Formula `names` begin the paths that it asks its scope for */

/** @type {(text: string, reading: number, numbers?: (plain: string) => unknown) => Formula} it gives null, a boolean, a string or a number, or an array or object of the payload */
export function valueFormula(text, reading, numbers = String) {
  const tree = parse(text, reading);
  const term = termOf(tree);
  demand(term.type !== 'fraction');
  // From version 4 on, a formula that ends in round(x, places) keeps its trailing zeros.
  const spelled = reading >= 4 && endsInRound(tree) ? String : numbers;
  const {run} = term.type === 'number' ? applied('text', [term], number => spelled(plain(withinLimits('result', number)))) : term;
  return {names: namesIn(tree), zone: term.zone, run};
}

/** @type {(node: Node) => boolean} */
const endsInRound = ({op, args}) => (op === 'sign +' ? endsInRound(args[0]) : op === 'round()' && args.length === 2);

/** @type {(text: string, reading: number) => Formula} it gives null or a boolean */
export function filterFormula(text, reading) {
  const tree = parse(text, reading);
  return {names: namesIn(tree), run: asBoolean(termOf(tree)).run};
}

/** @type {(node: Node) => string[]} */
const namesIn = ({op, args, path}) => path?.slice(0, 1) ?? (op === 'sum()' ? args.slice(0, 1) : args).flatMap(namesIn);

/** @type {(type: Type, value: unknown) => Term} */
const constant = (type, value) => ({type, run: () => value});

/** @type {(node: Node) => Term} */
function termOf(node) {
  const {op, args, text = '', path = [], reading = 0} = node;
  switch (op) {
    case 'null':
      return constant('any', null);
    case 'true':
    case 'false':
      return constant('boolean', op === 'true');
    case 'number':
      return constant('number', known(numberLiteral(node)));
    case 'text':
      return {...constant('text', text), literal: text};
    case 'path':
      return {type: 'any', name: path[0], run: scope => fromJson(scope(path))};
    case '/':
      return division(args);
    case 'round()':
      return rounding(args);
    case 'sum()':
      return summation(args);
    case 'extract()': {
      const field = known(DATE_FIELDS.get(text));
      return applied('number', [asText(termOf(args[0]))], date => {
        const {wall, offset = 0, fraction} = parseDate(date, reading);
        const whole = integer(field(wall, offset));
        return node.fractions ? plus(whole, {units: BigInt(fraction), scale: fraction.length}) : whole;
      });
    }
    case 'at':
      return {...applied('text', [asText(termOf(args[0]))], atZone(text, reading)), zone: text};
    default:
      return known(OPERATIONS.get(op))(...args.map(termOf));
  }
}

/** @type {<T>(part: T | undefined) => T} */
function known(part) {
  if (part === undefined) {
    throw unknownFormula();
  }
  return part;
}

/** @type {(node: Node) => Decimal | undefined} it may have a sign */
function numberLiteral({op, args, text}) {
  const inner = op.startsWith('sign') ? numberLiteral(args[0]) : undefined;
  return op === 'number' ? asDecimal(text) : inner && (op === 'sign -' ? negated(inner) : inner);
}

/** @type {(args: Node[]) => Term} */
function division(args) {
  const operands = args.map(termOf).map(asNumber);
  const divisor = numberLiteral(args[1]);
  const fraction = applied('fraction', operands, quotient);
  return divisor && alwaysDivides(divisor) && operands[0].type === 'number' ? applied('number', [fraction], writtenOut) : fraction;
}

/** @type {(args: Node[]) => Term} */
function rounding([subject, digits, ...more]) {
  const {units, scale} = digits ? known(numberLiteral(digits)) : integer(0);
  const places = Number(units);
  demand(more.length === 0 && scale === 0 && Math.abs(places) <= DIGITS);
  return applied('number', [asNumber(termOf(subject))], number => rounded(number, places));
}

/** @type {(args: Node[]) => Term} */
function summation([array, summand = {op: 'path', args: [], path: []}, ...more]) {
  const path = known(array.path);
  const term = asNumber(termOf(summand));
  demand(more.length === 0 && term.type === 'number');
  return {
    type: 'number',
    run(scope) {
      const elements = [decoded(scope(path))].flat().filter(element => !isBlank(element));
      const zoneOf = scope.zoneOf && (() => String(scope.zoneOf?.()));
      const numbers = elements.map(element => term.run(Object.assign((/** @type {string[]} */ rest) => follow(element, rest), {zoneOf}))).filter(number => number !== null);
      return numbers.length === 0 ? null : numbers.reduce(plus);
    },
  };
}
