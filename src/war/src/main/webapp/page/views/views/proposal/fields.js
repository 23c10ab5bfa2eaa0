/** Chooses the fields of a proposed view, which are the columns that its totals can be grouped by. */

import {literal} from '../formulas.js';
import {WEEKDAYS} from '../times.js';
import {FILLED, mostly, ranked} from './columns.js';
import {usesAny} from './lines.js';
import {anyWord, isId, wordsOf} from './meanings.js';

/** @import {Answers} from './answers.js' */
/** @import {Column, Sheet} from './columns.js' */
/** @import {Orders} from './lines.js' */

const MAX_FIELDS = 14;

/** Columns with such names become fields even if a small file has each value only once, or only one value. */
const SUBJECT = anyWord(
  'sku|stock code|product|item|article|category|project|task|client|merchant|payee|vendor|supplier|counterparty|description|store|shop|country|model|service|channel|billable|' +
    'artikel|produkt|kategorie|projekt|empfänger|produit|catégorie|producto|produto|categoria|categoría|товар|категория|магазин|описание',
);

/** If the lines of an order differ in such a column, it names their product. */
const PRODUCT = anyWord('sku|product|item|article|name|title');
const PERSONAL = /(^| )((first|last|given|family) ?name|surname|e ?mail|\S*phone|address|street|post ?code|postal code|zip|user agent)( \d)?$/;
const NUMBER_OR_TIME = /^[-+\d.,:/ TZ]+$/;

/** Formulas know only the zones of places, and no offsets or abbreviations. */
const PLACE = /^(UTC|GMT|.+\/.+)$/i;

/** @param {Column} column */
const isPersonal = column => PERSONAL.test(wordsOf(column));

/**
 * Scores a column as a field, from 0 (useless, because it would give a group for each row) to 4.
 * @param {Column} column
 */
function usefulness(column) {
  const {values, texts} = column;
  const filled = texts.filter(Boolean).length;
  const isSubject = SUBJECT.test(wordsOf(column));
  const isNumber = mostly(column, text => NUMBER_OR_TIME.test(text));
  if (isNumber && !(mostly(column, text => /^\d+$/.test(text)) && (isId(column) || /^(store|shop|table|register|terminal)$/.test(wordsOf(column))))) {
    return 0;
  }
  const repeats = values.length > 1 && 2 * values.length <= filled;
  if (isPersonal(column)) {
    return repeats ? 0.5 : 0;
  }
  if (isSubject) {
    return values.length > 1 ? 4 : 1;
  }
  return repeats ? (isNumber ? 2 : 3) : Number(!isNumber && values.length > 1 && values.length < filled && values.length <= 30);
}

/** @type {(sheet: Sheet, answers: Answers, orders: Orders) => string[]} the paths of the columns, the most useful first */
export function fieldsOf({columns, currencies, states}, answers, orders) {
  const {unticked, currency, customer, amount} = answers;
  const labels = ranked(columns.filter(usefulness), usefulness);
  const products = orders.ofLines.filter(one => PRODUCT.test(wordsOf(one)) && !isPersonal(one) && (usefulness(one) > 0 || !mostly(one, text => NUMBER_OR_TIME.test(text))));
  const fewValues = states.filter(one => !one.values.includes(FILLED) && !isId(one) && !isPersonal(one) && !mostly(one, text => NUMBER_OR_TIME.test(text)));
  // The whole order would count for the product of one of its lines.
  const ofLines = usesAny([...orders.once, ...orders.repeated], answers) ? orders.ofLines : [];
  const unwanted = [customer, ...ofLines, ...(amount && 'path' in amount ? [amount] : [])].map(one => one?.path);
  const all = [...unticked.keys(), ...currencies, ...products, ...fewValues.slice(0, 2), ...labels].filter(one => !one.isElement && !unwanted.includes(one.path));
  const paths = [...new Set(all.map(one => one.path ?? ''))].slice(0, MAX_FIELDS);
  // A customer's page opens with the first field, where a single currency says nothing, and another amount's would mislead.
  return ranked(paths, path => !currencies.some(one => (one !== currency || one.values.length === 1) && one.path === path));
}

/** @type {(answers: Answers, term: string) => {name: string, formula: string}[]} the hour and the weekday in the view's zone, as texts that sort in their order */
export function timeFieldsOf({time, isUtc, zone}, term) {
  const isPlace = PLACE.test(zone);
  if (!time || time.isMonth || (!isPlace && (isUtc || time.hasOffset))) {
    return [];
  }
  // A later file may spell its times differently, and `at time zone` adds +00 only to a time that had no offset.
  const local = isPlace ? `case when (${term} at time zone 'UTC') like '%+00' then ${term} else ${term} at time zone ${literal(zone)} end` : term;
  const hour = `case when trim(${term}) not like '____-__-__' then right('0' || extract(hour from ${local}), 2) end`;
  const days = WEEKDAYS.map((day, i) => `when ${i + 1} then '${i + 1} ${day[0].toUpperCase()}${day.slice(1)}'`);
  return [...(time.hasClock ? [{name: 'hour', formula: hour}] : []), {name: 'weekday', formula: `case extract(isodow from ${local}) ${days.join(' ')} end`}];
}
