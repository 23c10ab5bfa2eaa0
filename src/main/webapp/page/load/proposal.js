/** A first definition of a view, guessed from the names and kinds of a file's columns. */

import {draftOf, jsonOf, nameFor, newJson, newValue} from '../views/views/draft.js';

/** @import {Draft} from '../views/views/draft.js' */
/** @import {ColumnKind} from './upload.js' */

const MAX_FIELDS = 6;
const MAX_SUMS = 6;

const QUANTITY = /\b(quantity|qty|units|menge|anzahl)\b/;
const PRICE = /price|preis|unit cost/;
const CUSTOMER = /\b(customer|client|account|tenant|user|kunde)\b/;

/** Adding up such a column means nothing, and grouping by it gives a group for each row. */
const IDENTIFIER = /\b(id|no|nr|number|uuid|ref|reference|code|sku|zip|phone|invoice|order|receipt)$/;
const CALENDAR = /\b(time|zone|year|month|day|hour)\b/;

/** @param {ColumnKind} column */
const wordsOf = ({name}) => name.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[_.-]+/g, ' ').toLowerCase().trim();

/** @param {ColumnKind} column */
const pathOf = ({name}) => `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`;

/** @param {ColumnKind} column */
const quoted = ({name}) => `"${name.replaceAll('"', '""')}"`;

/**
 * @param {string} stream
 * @param {ColumnKind[]} columns
 * @param {boolean} hasKeys whether the entries have keys of their own
 * @returns {string} the definition's JSON
 */
export function proposal(stream, columns, hasKeys) {
  const draft = /** @type {Draft} */ (draftOf(newJson()));
  const ofKind = (/** @type {string} */ kind) => columns.filter(column => column.kind === kind);
  // A column with gaps would have its rows rejected.
  const [time] = [...ofKind('time'), ...ofKind('date')].sort((one, other) => one.empty - other.empty);
  const key = hasKeys ? undefined : columns.find(column => CUSTOMER.test(wordsOf(column)) && column.empty === 0 && (column.kind === 'text' || IDENTIFIER.test(wordsOf(column))));
  const plain = (/** @type {ColumnKind} */ column) => column !== key && !IDENTIFIER.test(wordsOf(column)) && !CALENDAR.test(wordsOf(column));
  const numbers = ofKind('number').filter(plain);
  const [quantity, price] = [QUANTITY, PRICE].map(words => numbers.find(column => words.test(wordsOf(column)) && !/total|gesamt/.test(wordsOf(column))));

  Object.assign(draft, {streams: stream, period: 'month', time: time ? pathOf(time) : '', key: key ? pathOf(key) : ''});
  const count = draft.values.splice(0);
  if (quantity && price) {
    draft.computed.push({name: 'revenue', formula: `${quoted(quantity)} * ${quoted(price)}`});
    draft.values.push({...newValue('revenue', 'sum', 'revenue'), decimals: '2', optional: quantity.empty + price.empty > 0});
  }
  // The first value is charted, and money says more than a quantity.
  const sums = numbers.filter(column => column !== quantity && (column !== price || !quantity));
  draft.values.push(...count);
  for (const column of [...sums, ...(quantity ? [quantity] : [])].slice(0, MAX_SUMS)) {
    draft.values.splice(-1, 0, {...newValue(nameFor(draft, pathOf(column)), 'sum', pathOf(column)), optional: column.empty > 0});
  }
  for (const column of [...ofKind('text'), ...ofKind('boolean')].filter(plain).slice(0, MAX_FIELDS)) {
    draft.fields.push({name: nameFor(draft, pathOf(column)), path: pathOf(column)});
  }
  return jsonOf(draft);
}
