/**
 * The user's answers on the screen "Propose a view", and the totals that a view with these answers would give. An answer that is
 * still open is undefined, and the answer "none" is null.
 */

import {integer, minus, plus, times} from '../../../formula/exact.js';
import {plain, sum} from '../../../statement/decimal.js';
import {count} from '../../../text.js';
import {rounded} from '../figures.js';
import {literal} from '../formulas.js';
import {FILLED, memoized, total} from './columns.js';
import {durationText} from './durations.js';
import {decimalsOf} from './meanings.js';

/** @import {Amount, Column, Sheet} from './columns.js' */
/** @import {Time} from './times.js' */
/** @typedef {(typeof COMBINATIONS)[0]} Combination */

/**
 * @typedef {object} Answers
 * @property {Amount | Combination | null} [amount]
 * @property {(Amount | undefined)[]} operands of a combination
 * @property {boolean} [inCents]
 * @property {Column | null} [currency]
 * @property {string} unit of an amount without a currency column
 * @property {Time | null} [time]
 * @property {boolean} [isUtc] of a time without an offset
 * @property {string} zone
 * @property {Column | null} [customer]
 * @property {'all' | 'listed' | 'ticked' | 'others'} [rows] a row with a new value is rejected with 'listed', left out with 'ticked', and otherwise counts
 * @property {Map<Column, string[]>} unticked
 * @property {Map<Amount, boolean>} extras the other totals that the user has ticked or unticked
 * @property {boolean} countsOrders if several rows are lines of one order
 * @property {Map<Amount, string>} units that the user has typed for them
 */

/** Each currency needs one of a view's 16 computed values. Three are kept for the time, the currency's code and unlisted currencies. */
const MAX_CURRENCIES = 13;
const [MINUS, PLUS] = [-1, 1].map(integer);

export const COMBINATIONS = [
  {name: 'Quantity × price', labels: ['Quantity', 'Price'], operator: '*', apply: times},
  {name: 'Credit − debit', labels: ['Credit', 'Debit'], operator: '-', apply: minus},
  {name: 'The sum of two columns', labels: ['First column', 'Second column'], operator: '+', apply: plus},
  {name: 'An amount whose sign is in another column', labels: ['Unsigned amount', 'Negative if'], operator: '*', apply: times, takesSign: true},
];

/** @type {(column: Column) => Amount[]} for each value, a factor that is -1 in its rows */
export const signsOf = ({name, term, texts, values}) =>
  values.filter(value => value && value !== FILLED).map(value => ({name: `${name} is ${value}`, term: `case when ${term} = ${literal(value)} then -1 else 1 end`, numbers: texts.map(text => (text === value ? MINUS : PLUS))}));

/** @type {(how: Combination, one?: Amount, other?: Amount) => boolean} two arrays can be multiplied only line by line, so they must be members of the same array of lines */
export const canCombine = ({operator}, one, other) => operator !== '*' || !one?.array || !other?.array || (one.array.term === other.array.term && Boolean(one.array.member && other.array.member));

/** @type {(how: Combination, one: Amount, other: Amount) => Amount} */
function combined({operator, apply}, one, other) {
  if (operator === '*' && one.array && other.array) {
    const factors = other.array.numbers;
    const products = one.array.numbers.map((lines, row) => lines.map((first, line) => [factors[row][line]].map(second => (first === undefined || second === undefined ? undefined : first && second && times(first, second)))[0]));
    return {name: 'amount', term: `sum(${one.array.term}, ${one.array.member} * ${other.array.member})`, numbers: products.map(total)};
  }
  // A bank fills either the credit or the debit.
  const absent = operator === '*' ? null : integer(0);
  const numbers = one.numbers.map((first, row) => {
    const [left, right] = [first, other.numbers[row]].map(number => (number === null ? absent : number));
    return left && right && apply(left, right);
  });
  return {name: 'amount', term: [one, other].map(({term}) => (absent ? `coalesce(${term}, 0)` : term)).join(` ${operator} `), numbers};
}

/** @type {(cents: Amount) => Amount} */
export const inUnits = ({name, term, numbers}) => ({name, term: `(${term}) * 0.01`, numbers: numbers.map(number => number && {...number, scale: number.scale + 2})});

/** @type {(answers: Answers) => Amount | null | undefined} */
export function amountOf({amount, operands: [one, other], inCents}) {
  const whole = amount && 'operator' in amount ? one && other && combined(amount, one, other) : amount;
  return whole && inCents ? inUnits(whole) : whole;
}

/** @type {(sheet: Sheet, answers: Answers, ignored?: Column) => number[]} */
export const tickedRows = ({keys}, {unticked}, ignored) =>
  [...unticked].reduce((rows, [column, values]) => (column === ignored ? rows : rows.filter(row => !values.includes(column.texts[row]))), [...keys.texts.keys()]);

/** @param {Answers} answers a day is empty if the row's time is unreadable */
export const daysOf = ({time, isUtc, zone}) => (isUtc ? time?.utcDays(zone) : time?.localDays(zone));

/** @type {(currency: Column, amount: Amount, rows: number[]) => string[]} free items often lack a currency, and need no total */
export const codesOf = ({values, texts}, {numbers}, rows) => values.filter(code => rows.some(row => texts[row] === code && (code === 'NONE' ? numbers[row]?.units : numbers[row] !== null))).slice(0, MAX_CURRENCIES);

/** @param {string} code */
export const currencyName = code => (code === 'NONE' ? 'without currency' : code);

/**
 * Adds up rows as the view would. It names no currency until the user has chosen one, because a column may be about another amount.
 * @type {(sheet: Sheet, answers: Answers) => (rows: number[]) => {total: string, counted: number[], rejected: number, empty: number, mayMix: boolean}}
 */
export function adder(sheet, answers) {
  const [amount, days] = [amountOf(answers), daysOf(answers)];
  const {currency, unit} = answers;
  const codes = amount && currency && codesOf(currency, amount, tickedRows(sheet, answers));
  const places = memoized((/** @type {string} */ code) => (amount ? decimalsOf(amount, code, currency) : undefined));
  return rows => {
    const sums = new Map();
    const counted = [];
    let empty = 0;
    for (const row of rows) {
      const number = amount ? amount.numbers[row] : null;
      const code = currency?.texts[row] ?? unit.trim();
      const isListed = !codes || codes.includes(code);
      if (number === undefined || days?.[row] === '' || (number?.units && !isListed)) {
        continue;
      }
      counted.push(row);
      if (number && isListed) {
        sums.set(code, sums.has(code) ? sum(sums.get(code), number) : number);
      } else if (amount && !number) {
        empty++;
      }
    }
    const totals = [...sums].sort().map(([code, all]) => (amount?.isDuration ? durationText(all) : `${rounded(plain(all), {decimals: places(code)})} ${currencyName(code)}`.trim()));
    return {total: amount ? totals.join(' · ') || '0' : count(counted.length, 'row'), counted, rejected: rows.length - counted.length, empty, mayMix: Boolean(amount) && currency === undefined};
  };
}

/** @type {(sheet: Sheet, answers: Answers) => string} the window that spreads the rows over several bars */
export function windowFor(sheet, answers) {
  const days = daysOf(answers) ?? [];
  const rows = tickedRows(sheet, answers).filter(row => days[row]);
  const dates = rows.map(row => days[row]).sort();
  const span = (Date.parse(dates[dates.length - 1]) - Date.parse(dates[0])) / 86_400_000;
  if (span === 0) {
    return new Set(rows.map(row => answers.time?.texts[row])).size > 1 ? 'hour' : 'day';
  }
  return span < 31 && !dates.every(date => date.endsWith('-01')) ? 'day' : span > 5 * 365 ? 'year' : 'month';
}
