/** The answers about a first view, with the totals and the definition that follow from them. An open answer is undefined, and "none" is null. */

import {integer, minus, plus, times} from '../../../formula/exact.js';
import {plain, sum} from '../../../statement/decimal.js';
import {count} from '../../../text.js';
import {draftOf, jsonOf, nameFor, newJson, newValue} from '../draft.js';
import {rounded} from '../figures.js';
import {allOf, literal} from '../formulas.js';
import {FILLED, mostly, ranked} from './columns.js';
import {durationText} from './durations.js';

/** @import {Draft} from '../draft.js' */
/** @import {Amount, Column, Sheet, Source} from './columns.js' */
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
 * @property {'all' | 'ticked' | 'others'} [rows] with 'others', a value that is new counts too
 * @property {Map<Column, string[]>} unticked
 */

/** A view has 16 computed values, and three may be needed for other things. */
const MAX_CURRENCIES = 13;
const MAX_FIELDS = 12;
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

/** @type {(how: Combination, one: Amount, other: Amount) => Amount} */
function combined({operator, apply}, one, other) {
  // A bank fills either the credit or the debit.
  const absent = operator === '*' ? null : integer(0);
  const numbers = one.numbers.map((first, row) => {
    const [left, right] = [first, other.numbers[row]].map(number => (number === null ? absent : number));
    return left && right && apply(left, right);
  });
  return {name: 'amount', term: [one, other].map(({term}) => (absent ? `coalesce(${term}, 0)` : term)).join(` ${operator} `), numbers};
}

/** @type {(answers: Answers) => Amount | null | undefined} */
export function amountOf({amount, operands: [one, other], inCents}) {
  const whole = amount && 'operator' in amount ? one && other && combined(amount, one, other) : amount;
  return whole && inCents ? {name: whole.name, term: `(${whole.term}) * 0.01`, numbers: whole.numbers.map(number => number && {...number, scale: number.scale + 2})} : whole;
}

/** @type {(sheet: Sheet, answers: Answers, ignored?: Column) => number[]} */
export const tickedRows = ({keys}, {unticked}, ignored) =>
  [...unticked].reduce((rows, [column, values]) => (column === ignored ? rows : rows.filter(row => !values.includes(column.texts[row]))), [...keys.texts.keys()]);

/** @param {Answers} answers a day is empty if the row's time is unreadable */
export const daysOf = ({time, isUtc, zone}) => (isUtc ? time?.utcDays(zone) : time?.localDays(zone));

/** @type {(currency: Column, amount: Amount, rows: number[]) => string[]} free items often lack a currency, and need no total */
const codesOf = ({values, texts}, {numbers}, rows) => values.filter(code => rows.some(row => texts[row] === code && (code === 'NONE' ? numbers[row]?.units : numbers[row] !== null))).slice(0, MAX_CURRENCIES);

/** @param {string} code */
const currencyName = code => (code === 'NONE' ? 'without currency' : code);

/**
 * Adds up rows as the view would. It names no currency until the user has chosen one, because a column may be about another amount.
 * @type {(sheet: Sheet, answers: Answers) => (rows: number[]) => {total: string, rejected: number, empty: number, mayMix: boolean}}
 */
export function adder(sheet, answers) {
  const [amount, days] = [amountOf(answers), daysOf(answers)];
  const {currency, unit} = answers;
  const codes = amount && currency && codesOf(currency, amount, tickedRows(sheet, answers));
  return rows => {
    const sums = new Map();
    let [rejected, empty] = [0, 0];
    for (const row of rows) {
      const number = amount ? amount.numbers[row] : null;
      const code = currency?.texts[row] ?? unit.trim();
      const isListed = !codes || codes.includes(code);
      if (number === undefined || days?.[row] === '' || (number?.units && !isListed)) {
        rejected++;
      } else if (number && isListed) {
        sums.set(code, sums.has(code) ? sum(sums.get(code), number) : number);
      } else if (amount && !number) {
        empty++;
      }
    }
    const totals = [...sums].sort().map(([code, total]) => (amount?.isDuration ? durationText(total) : `${rounded(plain(total), {})} ${currencyName(code)}`.trim()));
    return {total: amount ? totals.join(' · ') || '0' : count(rows.length - rejected, 'row'), rejected, empty, mayMix: Boolean(amount) && currency === undefined};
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

/** @type {(column: Column, unticked: string[], countsOthers: boolean) => string} */
function conditionOf({term, values}, unticked, countsOthers) {
  const isOpen = values.includes(FILLED) ? !unticked.includes(FILLED) : countsOthers;
  const listed = values.filter(value => value && value !== FILLED && unticked.includes(value) === isOpen);
  const test = listed.length > 0 ? `${term} ${isOpen ? 'not in' : 'in'} (${listed.map(literal).join(', ')})` : String(isOpen);
  const countsEmpty = values.includes('') ? !unticked.includes('') : countsOthers;
  return (countsEmpty ? `${term} is null or ${test}` : `${term} is not null and ${test}`).replace(/ (or false|and true)$/, '');
}

/** @type {(stream: string, sheet: Sheet, answers: Answers) => string} */
export function definitionOf(stream, sheet, answers) {
  const {currency, time, isUtc, zone, customer, rows, unticked} = answers;
  const filter = allOf([...unticked].map(([column, values]) => conditionOf(column, values, rows === 'others')));
  const draft = {.../** @type {Draft} */ (draftOf(newJson())), streams: stream, period: 'month', zone, key: customer?.path ?? '', filter};

  /** @type {(name: string, formula: string) => string} a computed value would hide a member of its name from the other formulas */
  function compute(name, formula) {
    if (sheet.members.includes(name) || draft.computed.some(one => one.name === name)) {
      return compute(`${name}_`, formula);
    }
    draft.computed.push({name, formula});
    return name;
  }

  /** @type {(source: Source, optional: boolean, unit?: string) => void} the first value is charted, so the count stays last */
  function addSum({name, path, term}, optional, unit = '') {
    const valid = nameFor(draft, `amount/${name.replaceAll('/', ' ')}`);
    draft.values.splice(-1, 0, {...newValue(valid, 'sum', path ?? compute(valid, term)), optional, unit});
  }

  draft.time = time ? (isUtc ? compute('event_time', `trim(${time.term}) || 'Z'`) : (time.path ?? compute('event_time', time.term))) : '';
  const amount = amountOf(answers);
  if (amount && currency) {
    // Each currency is a value of its own, so that no chart, statement or threshold can mix them.
    const found = codesOf(currency, amount, tickedRows(sheet, answers));
    const codes = found.length > 0 ? found : currency.values.slice(0, 1);
    const actual = compute('currency_code', `upper(coalesce(nullif(trim(${currency.term}), ''), 'NONE'))`);
    // A text in place of a number rejects the row and says why. Otherwise a new currency would be missing unnoticed.
    const unlisted = compute('unlisted', `case when (${amount.term}) <> 0 and ${actual} not in (${codes.map(literal).join(', ')}) then 'the unlisted currency ' || ${actual} end`);
    for (const code of codes) {
      addSum({name: codes.length > 1 ? `${amount.name} ${currencyName(code)}` : amount.name, term: `case ${actual} when ${literal(code)} then ${amount.term} else ${unlisted} end`}, true, code === 'NONE' ? '' : code.slice(0, 16));
    }
  } else if (amount) {
    addSum(amount, sheet.isSample || amount.numbers.includes(null), amount.isDuration ? 'seconds' : answers.unit.trim());
  }
  // A column whose values never repeat gives a group for each row.
  const labels = ranked(sheet.columns.filter(one => !mostly(one, text => /^[-+\d.,:/ TZ]+$/.test(text))), ({values, texts}) => values.length > 1 && 2 * values.length <= texts.filter(Boolean).length);
  const paths = new Set([...unticked.keys(), ...sheet.currencies, ...sheet.states.filter(one => !one.values.includes(FILLED)).slice(0, 2), ...labels].map(one => one.path ?? ''));
  // A customer's page opens with the first field, where another amount's currency would mislead.
  ranked([...paths], path => !sheet.currencies.some(one => one !== currency && one.path === path)).filter(path => path !== draft.key && path !== amount?.path).slice(0, MAX_FIELDS).forEach(path => draft.fields.push({name: nameFor(draft, path), path}));
  return jsonOf(draft);
}
