/**
 * Recognises a file of orders with several lines each, so that a proposed view does not count an order's amount once per line. A row
 * either has its lines in an array, or is one line and repeats the members of its order.
 */

import {mostly} from './columns.js';
import {anyWord, isId, isQuantity, wordsOf} from './meanings.js';

/** @import {Answers} from './answers.js' */
/** @import {Amount, Column, Sheet} from './columns.js' */
/** @import {Time} from './times.js' */

/**
 * @typedef {object} Orders
 * @property {Column} [id] only if several rows are lines of one order
 * @property {Amount[]} repeated amounts of the whole order that each of its lines has
 * @property {Amount[]} once amounts of the whole order that only its first line has
 * @property {Column[]} ofLines the columns in which the lines of an order differ
 */

const ORDER = anyWord('order|orderid|invoice|receipt|transaction|ticket|check|sale|pedido|venda|commande|bestell*|rechnung*|beleg*|заказ*|чек*');
const ITEMS = anyWord('lines?|items?|products?|articles?|positions?');

/** An order has arrays of these too, and they name no product. */
const NO_ITEMS = anyWord('tax|taxes|shipping|fees?|discounts?|coupons?|refunds?|payments?|tenders?|modifiers?|meta|metadata');

/** @type {(id: Column) => number[][]} pairs of row numbers: each later line of an order, with that order's first line */
function laterLines({texts}) {
  const first = new Map(texts.map((text, row) => /** @type {const} */ ([text, row])).reverse());
  return texts.flatMap((text, row) => (text && first.get(text) !== row ? [[row, first.get(text) ?? row]] : []));
}

/** @param {Column} column */
function isOrderId(column) {
  const words = wordsOf(column);
  return /^(id|uuid|number|no|ref|reference)$/.test(words) || mostly(column, text => /^#\d+$/.test(text)) || (ORDER.test(words) && (isId(column) || !words.includes(' ')));
}

/** @type {(sheet: Sheet, times: Time[]) => Orders} */
export function ordersOf({columns, amounts}, times) {
  for (const id of columns.filter(one => !one.isElement && isOrderId(one))) {
    const pairs = laterLines(id);
    const isGiven = (/** @type {Column} */ {texts}) => pairs.some(([, first]) => texts[first] && Number(texts[first]) !== 0);
    const isShared = (/** @type {Column} */ one) => isGiven(one) && pairs.every(([row, first]) => one.texts[row] === one.texts[first]);
    // The rows of one order have one time, unlike those of a customer or a product.
    if (pairs.length > 0 && (times.length === 0 || times.some(isShared))) {
      // The lines of an order often have the same quantity by chance.
      const repeated = amounts.filter(one => one.path !== id.path && isShared(one) && (!isQuantity(one) || /total/i.test(one.name)));
      // A journal has its debit on one line, and its credit on the next.
      const once = amounts.filter(one => isGiven(one) && pairs.every(([row]) => !one.texts[row]) && !/^(debit|credit)/i.test(one.name));
      return {id, repeated, once, ofLines: columns.filter(({texts}) => pairs.some(([row, first]) => texts[row] && texts[row] !== texts[first]))};
    }
  }
  return {repeated: [], once: [], ofLines: []};
}

/** @type {(amounts: Amount[], answers: Answers) => boolean} whether the main amount is one of these, or adds some of them up */
export const usesAny = (amounts, {amount, operands}) => amounts.some(one => one === amount || (amount && 'operator' in amount && (amount.operator !== '*' || amount.takesSign) && operands.includes(one)));

/** @type {(sheet: Sheet) => string | undefined} the array of the products, which has both amounts and texts. A load cannot split an array within an array. */
export function linesOf({amounts, arraysWithTexts}) {
  const members = amounts.filter(({array}) => array && arraysWithTexts.includes(array.term) && !array.name.includes('*') && !NO_ITEMS.test(wordsOf(array)));
  return (members.find(({array}) => array && isQuantity({name: array.member})) ?? members.find(({array}) => array && ITEMS.test(wordsOf(array))))?.array?.name;
}
