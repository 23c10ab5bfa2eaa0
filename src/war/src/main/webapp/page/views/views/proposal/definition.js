/**
 * Builds a view's definition from the answers on the screen "Propose a view". The main amount comes first, and other totals are
 * added while the limits of a view allow.
 */

import {draftOf, jsonOf, nameFor, newJson, newValue} from '../draft.js';
import {allOf, literal, quoted} from '../formulas.js';
import {amountOf, codesOf, currencyName, tickedRows} from './answers.js';
import {FILLED} from './columns.js';
import {fieldsOf, timeFieldsOf} from './fields.js';
import {decimalsOf} from './meanings.js';

/** @import {Draft} from '../draft.js' */
/** @import {Answers} from './answers.js' */
/** @import {Amount, Column, Sheet} from './columns.js' */
/** @import {Extra} from './extras.js' */
/** @import {Orders} from './lines.js' */

/** A view has at most this many values, and as many computed values. */
const LIMIT = 16;

/** @type {(column: Column, unticked: string[], countsOthers: boolean) => string} the formula that keeps a column's ticked values; `countsOthers` keeps unseen values too */
function conditionOf({term, values}, unticked, countsOthers) {
  const isOpen = values.includes(FILLED) ? !unticked.includes(FILLED) : countsOthers;
  const listed = values.filter(value => value && value !== FILLED && unticked.includes(value) === isOpen);
  const test = listed.length > 0 ? `${term} ${isOpen ? 'not in' : 'in'} (${listed.map(literal).join(', ')})` : String(isOpen);
  const countsEmpty = values.includes('') ? !unticked.includes('') : countsOthers;
  return (countsEmpty ? `${term} is null or ${test}` : `${term} is not null and ${test}`).replace(/ (or false|and true)$/, '');
}

/** @type {(column: Column, unticked: string[]) => string} the formula that fails for any value but the ticked ones. A text in place of a number rejects the row and says why */
const guardOf = (column, unticked) => `${conditionOf(column, unticked, false)} or abs('the unlisted value ' || coalesce(${column.term}, '(empty)')) > 0`;

/** @type {(answers: Answers) => string} */
function filterOf({rows, unticked}) {
  const conditions = [...unticked].map(([column, values]) => conditionOf(column, values, rows !== 'ticked'));
  // The guards come last, so that a row which any column leaves out is not rejected. A column that is only filled or empty has no new values.
  const guarded = rows === 'listed' ? [...unticked].filter(([column]) => !column.values.includes(FILLED)) : [];
  return allOf([...conditions, ...guarded.map(([column, values]) => guardOf(column, values))]);
}

/** @type {(stream: string, sheet: Sheet, answers: Answers, extras: Extra[], orders: Orders) => {json: string, leftOut: Extra[]}} */
export function definitionOf(stream, sheet, answers, extras, orders) {
  const {currency, time, isUtc, zone, customer} = answers;
  const draft = {.../** @type {Draft} */ (draftOf(newJson())), streams: stream, period: 'month', zone, key: customer?.path ?? '', filter: filterOf(answers)};
  const ticked = tickedRows(sheet, answers);
  /** @type {Map<Column, string>} */
  const codeNames = new Map();
  const orderId = answers.countsOrders ? orders.id?.path : undefined;
  const fits = (/** @type {number} */ values, /** @type {number} */ computed) => draft.values.length + values + (orderId ? 1 : 0) <= LIMIT && draft.computed.length + computed <= LIMIT;

  /** @type {(name: string, formula: string) => string} a computed value would hide a member of its name from the other formulas */
  function compute(name, formula) {
    if (sheet.members.includes(name) || draft.computed.some(one => one.name === name)) {
      return compute(`${name}_`, formula);
    }
    draft.computed.push({name, formula});
    return name;
  }

  /** @param {Column} column */
  function codeIn(column) {
    const name = codeNames.get(column) ?? compute('currency_code', `upper(coalesce(nullif(trim(${column.term}), ''), 'NONE'))`);
    codeNames.set(column, name);
    return name;
  }

  /** @type {(amount: Amount, optional: boolean, unit: string, column?: Column) => void} the first value is charted, so the count stays last */
  function addSum(amount, optional, unit, column) {
    const valid = nameFor(draft, `amount/${amount.name.replaceAll('/', ' ')}`);
    draft.values.splice(-1, 0, {...newValue(valid, 'sum', amount.path ?? compute(valid, amount.term)), optional, unit, decimals: String(decimalsOf(amount, unit, column) ?? '')});
  }

  /** @type {(amount: Amount, column: Column, codes: string[], otherwise?: string) => void} each currency is a value of its own, so that no chart, statement or threshold can mix them */
  function addSums(amount, column, codes, otherwise = '') {
    for (const code of codes) {
      const term = `case ${codeIn(column)} when ${literal(code)} then ${amount.term} ${otherwise}end`;
      addSum({...amount, name: codes.length > 1 ? `${amount.name} ${currencyName(code)}` : amount.name, path: undefined, term}, true, code === 'NONE' ? '' : code.slice(0, 16), column);
    }
  }

  /** @type {(column: Column, amount: Amount) => string[]} */
  const codesFor = (column, amount) => [codesOf(column, amount, ticked), column.values.slice(0, 1)].find(codes => codes.length > 0) ?? [];

  /** @param {Extra} extra */
  function addIfRoom({amount, currency: column, unit}) {
    const codes = column ? codesFor(column, amount) : [unit];
    const hasRoom = fits(codes.length, codes.length + Number(Boolean(column && !codeNames.has(column))));
    if (hasRoom && column) {
      addSums(amount, column, codes);
    } else if (hasRoom) {
      addSum(amount, true, unit.trim());
    }
    return hasRoom;
  }

  draft.time = time ? (isUtc ? compute('event_time', `trim(${time.term}) || 'Z'`) : (time.path ?? compute('event_time', time.term))) : '';
  const amount = amountOf(answers);
  if (amount && currency) {
    const [codes, actual] = [codesFor(currency, amount), codeIn(currency)];
    // A text in place of a number rejects the row and says why. Otherwise a new currency would be missing unnoticed.
    const unlisted = compute('unlisted', `case when (${amount.term}) <> 0 and ${actual} not in (${codes.map(literal).join(', ')}) then 'the unlisted currency ' || ${actual} end`);
    addSums(amount, currency, codes, `else ${unlisted} `);
  } else if (amount) {
    addSum(amount, sheet.isSample || amount.numbers.includes(null), amount.isDuration ? 'seconds' : answers.unit.trim());
  }
  fieldsOf(sheet, answers, orders).forEach(path => draft.fields.push({name: nameFor(draft, path), path}));
  for (const {name, formula} of timeFieldsOf(answers, time && draft.time === time.path ? time.term : quoted(draft.time))) {
    if (fits(0, 1)) {
      const valid = nameFor(draft, name);
      draft.fields.push({name: valid, path: compute(valid, formula)});
    }
  }
  const leftOut = extras.filter(extra => !addIfRoom(extra));
  if (orderId) {
    draft.values.splice(-1, 0, {...newValue(nameFor(draft, 'orders'), 'unique', orderId), optional: true});
  }
  // Without an amount, the count is the main value.
  draft.values.unshift(...(amount ? [] : draft.values.splice(-1)));
  return {json: jsonOf(draft), leftOut};
}
