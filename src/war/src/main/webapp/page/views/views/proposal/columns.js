/**
 * Reads a stream's latest entries into a "sheet" of columns for the screen "Propose a view". By their values, it finds the columns
 * that could be an amount, a currency or a state (such as paid or refunded), and ranks the likeliest first.
 */

import {call, exact} from '../../../client.js';
import {asDecimal, plain, sum, withoutZeros} from '../../../statement/decimal.js';
import {isBlank} from '../../../statement/path.js';
import {scalarText} from '../draft.js';
import {quoted} from '../formulas.js';
import {decoded, jsonIn, leavesOf} from '../sample.js';
import {DURATION, FORMS, durationOf} from './durations.js';

/** @import {Decimal} from '../../../statement/decimal.js' */
/** @typedef {{name: string, term: string, path?: string, isElement?: boolean}} Source `term` is its formula, only a plain column has a path, and an element is at one position of an array */
/** @typedef {Source & {texts: string[], values: string[]}} Column a text for each row, empty if absent, and the distinct ones, most frequent first */
/** @typedef {(Decimal | null | undefined)[]} Numbers null is absent, and undefined is unreadable */
/** @typedef {{name: string, term: string, member: string, numbers: Numbers[]}} Lines an array, the formula of a member within its elements, and that member's numbers in each row */
/** @typedef {{fits: string, digits: string, seconds: string, isAmbiguous: boolean}} Duration the parts of its formula */
/** @typedef {Source & {numbers: Numbers, values?: string[], array?: Lines, isDuration?: boolean, duration?: Duration}} Amount */
/** @typedef {Awaited<ReturnType<typeof readColumns>>} Sheet */

/** Only this much of a stream is read, because each answer adds up all columns again while the user waits. */
const MAX_CELLS = 1_000_000;
const MAX_ROWS = 50_000;
const MAX_COLUMNS = 300;
const MAX_STATES = 30;

/** This stands for every value of a column that has too many to list, such as the date of a cancellation. */
export const FILLED = '(any value)';

const CURRENCIES = new Set(Intl.supportedValuesOf('currency').flatMap(code => (code === 'ALL' ? [] : [code, code.toLowerCase()])));

/** Columns with such values or names are listed first. That decides nothing. */
const DOUBTFUL = /void|cancel|fail|refund|pending|declin|denied|revers|revert|payout|storn|annul|status/i;

/** @type {<T>(items: T[], rank: (item: T) => number | boolean) => T[]} the highest first, and otherwise in their order */
export const ranked = (items, rank) => items.map(item => ({item, at: Number(rank(item))})).sort((one, other) => other.at - one.at).map(one => one.item);

/** @type {<K, V>(compute: (key: K) => V) => (key: K) => V} */
export function memoized(compute) {
  const known = new Map();
  return key => (known.has(key) ? known : known.set(key, compute(key))).get(key);
}

/** @type {(column: Column, test: (text: string) => unknown) => boolean} whether at least half of its 100 most frequent values pass the test */
export const mostly = ({values}, test) => 2 * values.slice(0, 100).filter(test).length >= Math.min(100, values.length || 1);

/** @type {(source: Source, texts: string[]) => Column} */
export function columnOf(source, texts) {
  const counts = new Map();
  texts.forEach(text => text && counts.set(text, (counts.get(text) ?? 0) + 1));
  return {...source, texts, values: ranked([...counts.keys()], text => counts.get(text))};
}

/**
 * The events that count now, oldest first: a correction comes after its event, and takes its place.
 * @type {(stream: string, signal: AbortSignal, progress: (rows: number) => void) => Promise<{rows: {key?: string, json: unknown, leaves: ReturnType<typeof leavesOf>}[], isSample: boolean}>}
 */
async function readRows(stream, signal, progress) {
  const rows = [];
  const seen = new Set();
  const query = new URLSearchParams({stream, limit: '1000', corrections: 'true'});
  for (let cells = 0; ; progress(rows.length)) {
    const {items, more, archived, before} = exact(await (await call('GET', `log/latest?${query}`, {signal})).text());
    for (const entry of items) {
      const {origin, sequence} = entry.correction?.corrects ?? entry;
      const json = jsonIn(entry.correction ? {text: entry.json?.text} : entry);
      const leaves = seen.has(`${origin}/${sequence}`) ? [] : leavesOf(json, '');
      seen.add(`${origin}/${sequence}`);
      cells += leaves.length;
      rows.push(...(leaves.length > 0 ? [{key: entry.key, json, leaves}] : []));
    }
    if (!more || cells >= MAX_CELLS || rows.length >= MAX_ROWS) {
      return {rows: rows.reverse(), isSample: Boolean(more || archived)};
    }
    query.set('before', before ?? `${items.at(-1).origin}/${items.at(-1).sequence}`);
  }
}

/** @type {(numbers: Numbers) => Numbers[0]} as `sum` in a formula */
export const total = numbers => numbers.reduce((all, one) => (all === null ? one : one === null ? all : all && one && sum(all, one)), null);

/** @type {(value: unknown) => Numbers[0]} an array gives its sum */
const numberOf = value => (Array.isArray(value) ? total(value.map(numberOf)) : isBlank(value) ? null : asDecimal(scalarText(value)));

/** @param {string[]} steps of a path */
const termOf = steps => steps.map((step, i) => (i === 0 ? quoted(step) : /^(\*|\d)$/.test(step) ? `[${step}]` : `.${quoted(step)}`)).join('');

/** @type {(json: unknown, steps: string[]) => unknown[]} unlike a leaf, it has null for an element that lacks the member, so that the members of one line stay together */
function cellsAt(json, [step, ...rest]) {
  if (step === undefined) {
    return [json ?? null];
  }
  const inner = /** @type {Record<string, unknown> | undefined} */ (decoded(json));
  if (step === '*') {
    return Array.isArray(inner) ? inner.flatMap(element => cellsAt(element, rest)) : [];
  }
  return cellsAt(inner?.[step], rest);
}

/** @type {(steps: string[], rows: {json: unknown}[], isNumeric: boolean) => Lines} */
function linesAt(steps, rows, isNumeric) {
  const star = steps.includes('*') ? steps.lastIndexOf('*') : steps.length;
  const numbers = isNumeric ? rows.map(({json}) => cellsAt(json, steps).map(numberOf)) : [];
  return {name: steps.slice(0, star).join('.'), term: termOf(steps.slice(0, star)), member: termOf(steps.slice(star + 1)), numbers};
}

/** @param {unknown} value a JSON number has one spelling, as in a view */
function textOf(value) {
  const number = typeof value !== 'string' && numberOf(value);
  return number ? withoutZeros(plain(number)) : isBlank(value) ? '' : (scalarText(value) ?? '');
}

/** @type {(amounts: Amount[]) => Amount[]} those that are the sum of the others, apart from the file's rounding */
function totalsAmong(amounts) {
  const sums = amounts.map(({numbers}) => numbers.reduce((all, one) => all + (one ? Number(one.units) / 10 ** one.scale : 0), 0));
  const half = sums.reduce((all, one) => all + one, 0) / 2;
  return amounts.filter((_, i) => Math.abs(sums[i] / half - 1) < 0.001);
}

/**
 * Reads the stream into a sheet. Each of its lists has the likeliest candidates first:
 * - `columns`: the columns of plain values;
 * - `amounts`: the numbers and durations;
 * - `currencies`: the columns of currency codes;
 * - `states`: the columns by whose values the user can leave rows out.
 *
 * `keys` is a column of the entries' own keys, and `isSample` says that older rows were not read.
 * @param {Parameters<typeof readRows>} request
 */
export async function readColumns(...request) {
  const {rows, isSample} = await readRows(...request);
  /** @type {Map<string, unknown[]>} */
  const found = new Map();
  rows.forEach(({leaves}, row) => leaves.forEach(({path, value}) => path && ((found.get(path) ?? found.set(path, []).get(path) ?? [])[row] = value)));
  const all = ranked([...found], ([, cells]) => cells.filter(() => true).length).slice(0, MAX_COLUMNS).map(([path, sparse]) => {
    const cells = rows.map((_, row) => sparse[row] ?? null);
    const steps = path.split('/').slice(1).map(step => step.replaceAll('~1', '/').replaceAll('~0', '~'));
    const term = termOf(steps);
    const isList = cells.some(Array.isArray);
    const column = columnOf({name: steps.join('.'), path, term: isList ? `sum(${term})` : term}, cells.map(textOf));
    // A view rejects an entry that has an object in place of a text.
    const isScalar = !isList && ![...found.keys()].some(other => other.startsWith(`${path}/`));
    // Texts such as 1.234,50 or $5 count too, so that the column is offered and the user sees which rows a view would reject.
    const isNumeric = mostly(column, text => asDecimal(text) || /^[-(\p{Sc} ]*\d[\d.]*,[\d.,]+[-)\p{Sc} ]*$|^-?\p{Sc}-?\d/u.test(text));
    const array = isList ? linesAt(steps, rows, isNumeric) : undefined;
    const isElement = found.has(path.replace(/\/\d(?=\/)/g, '/*')) && /\/\d\//.test(path);
    // One of several lines says nothing about the whole row.
    const isOneOfSeveral = isElement && (/\/1\//.test(path) || found.has(path.replace('/0/', '/1/')));
    return {...column, isScalar, isElement, isOneOfSeveral, array, numbers: isNumeric ? (array?.numbers.map(total) ?? cells.map(numberOf)) : []};
  });
  const columns = ranked(all.filter(one => one.isScalar && !one.isOneOfSeveral && one.values.length > 0), one => 2 * Number(one.values.length > 1) + Number(one.numbers.length === 0));
  const hasFractions = (/** @type {Amount} */ one) => one.numbers.some(number => number?.scale && number.units);
  // A column with too many values to tick one by one, or with dates or long texts, is reduced to "filled" and "empty".
  const states = columns.map(one => (one.values.length > MAX_STATES || hasFractions(one) || one.values.some(text => /^\d{4}-\d\d|.{100}|[\r\n]/.test(text)) ? columnOf(one, one.texts.map(text => text && FILLED)) : one));
  /** @type {(Column & Amount)[]} */
  const numeric = all.filter(one => one.numbers.length > 0);
  const totals = [numeric, numeric.filter(hasFractions)].flatMap(some => totalsAmong(some.filter(one => !one.isElement)));
  const durations = columns.flatMap(one => FORMS.filter(form => mostly(one, text => form.pattern.test(text.trim()))).map(form => durationOf(one, form)));
  /**
   * A column that is the sum of the others ranks highest, and a single element of an array lowest.
   * @param {Column & Amount} one
   */
  const rankOf = one => (one.isElement ? -2 : one.isDuration ? (DURATION.test(one.name) ? 2 : -1) : 3 * Number(totals.includes(one)) + Number(hasFractions(one)) + Number(one.values.length > 1) + Number(/total/i.test(one.name)) / 2);
  return {
    isSample,
    columns,
    arraysWithTexts: all.flatMap(one => (one.array?.member && one.numbers.length === 0 ? [one.array.term] : [])),
    members: all.map(one => one.path?.split('/')[1]),
    keys: columnOf({name: 'The entry’s own key', term: ''}, rows.map(row => row.key ?? '')),
    amounts: ranked([...durations, ...numeric], rankOf),
    // Codes in lower case must fill the column, because bob is a name too.
    currencies: [...columns, ...all.filter(one => one.isScalar && one.isOneOfSeveral && one.path?.includes('/0/'))]
      .filter(one => mostly(one, text => (CURRENCIES.has(text.trim()) && (text === text.toUpperCase() || one.values.every(code => CURRENCIES.has(code.trim())))) || /^[A-Z]{0,2}\p{Sc}$/u.test(text) || (/currency|währung|devise|moneda/i.test(one.name) && /^(\p{L}[\p{L} ]*|\d{3})$/u.test(text))))
      .map(one => columnOf(one, one.texts.map(text => text.trim().toUpperCase() || 'NONE'))),
    states: ranked(
      states.map(one => ({...one, values: one.texts.includes('') ? [...one.values, ''] : one.values})).filter(one => one.values.length > 1),
      one => 4 * Number(one.values.some(text => DOUBTFUL.test(text))) + 2 * Number(DOUBTFUL.test(one.name)) + Number(!one.values.includes(FILLED)) + 1 / one.values.length,
    ),
  };
}
