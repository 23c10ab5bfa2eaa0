/**
 * The totals that a view gets beside its main amount. A cell without digits, such as n/a, adds nothing, and its row counts.
 * An unreadable number, such as 1,5, rejects its row, unless the user has seen such cells and ticked the column anyway.
 */

import {plain, sum} from '../../../statement/decimal.js';
import {count} from '../../../text.js';
import {rounded} from '../figures.js';
import {amountOf, codesOf, currencyName, inUnits, tickedRows} from './answers.js';
import {ranked} from './columns.js';
import {DURATION, durationText} from './durations.js';
import {usesAny} from './lines.js';
import {currencyIn, decimalsOf, floatsOf, hasFractions, isMoney, isQuantity, likeness, unitIn, whyNoSum} from './meanings.js';

/** @import {Answers} from './answers.js' */
/** @import {Amount, Column, Sheet} from './columns.js' */
/** @import {Orders} from './lines.js' */

/**
 * @typedef {object} Extra
 * @property {Amount} column
 * @property {Amount} amount its term gives null for a cell that adds nothing
 * @property {string} [doubt] why it is left out unless the user ticks it
 * @property {Column} [currency] each of its codes gets a value
 * @property {string} unit without a currency column
 */

const CONVERTED = /convert|settle|payout|home|base|local|original|presentment/i;

/** @param {string} term */
const withZeros = term => [...'123456789'].reduce((text, digit) => `replace(${text}, '${digit}', '0')`, term);

/**
 * Formulas have no test for a number. But once all digits are zeros, a number equals 0, and any other text does not.
 * @param {string} term
 */
const isNumber = term => `${withZeros(term)} = 0`;

/** @param {string} term */
const hasDigit = term => `${withZeros(term)} like '%0%'`;

/** @param {Column & Amount} column */
const unreadableIn = ({texts, numbers}) => texts.find((text, row) => numbers[row] === undefined && /\d/.test(text));

/** @type {(column: Column & Amount) => string | undefined} undefined for an array of plain values, whose elements have no name to test */
function lenientTerm(column) {
  const {term, array, duration} = column;
  const skipsUnreadable = unreadableIn(column) !== undefined;
  if (duration) {
    return skipsUnreadable ? `case when ${duration.fits} and ${isNumber(duration.digits)} then ${duration.seconds} end` : `case when ${hasDigit(duration.digits)} then ${term} end`;
  }
  const guarded = (/** @type {string} */ cell) => `case when ${(skipsUnreadable ? isNumber : hasDigit)(cell)} then ${cell} end`;
  return array ? (array.member ? `sum(${array.term}, ${guarded(array.member)})` : undefined) : guarded(term);
}

/** @type {(sheet: Sheet, column: Amount) => Column | undefined} undefined if the names do not tell, as for the fee of a converted payment */
function currencyOf({currencies, amounts}, column) {
  const fit = (/** @type {Column} */ one) => likeness(one.name.replace(/currency|code/gi, ''), column.name);
  const [best] = ranked(currencies, fit);
  const isOnly = currencies.every(one => one.texts.every((code, row) => code === 'NONE' || code === best.texts[row]));
  return best && (fit(best) > 0 || (isOnly && (best.values.length === 1 || !amounts.some(one => CONVERTED.test(one.name))))) ? best : undefined;
}

/** @type {(column: Amount, sign: Amount) => boolean} whether the rows that the main amount subtracts, such as refunds, look like the others in this column */
function lacksSign(column, sign) {
  const [cells, factors] = [column, sign].map(floatsOf);
  return [1, -1].some(own => [1, -1].every(factor => cells.some((cell, row) => Math.sign(cell) === own && factors[row] === factor)));
}

/** @type {(sheet: Sheet, orders: Orders) => (answers: Answers) => Extra[]} the most useful first */
export function extrasAmong(sheet, {repeated, once}) {
  const numeric = sheet.amounts.filter(one => !one.isDuration);
  const mayMix = new Set(sheet.currencies.flatMap(one => one.values).filter(code => code !== 'NONE')).size > 1;

  /** @param {Column & Amount} column */
  function doubtAbout(column) {
    if (column.isDuration) {
      return column.duration?.isAmbiguous ? 'May be hours or minutes' : undefined;
    }
    const unreadable = unreadableIn(column);
    return whyNoSum(column, numeric) ?? (repeated.includes(column) ? 'Repeats on each line of an order' : unreadable && `Has cells such as ${unreadable.slice(0, 20)}, which would add nothing`);
  }

  const candidates = ranked(sheet.amounts, one => -sheet.members.indexOf(one.path?.split('/')[1]))
    .filter(one => !one.isElement && (!one.isDuration || DURATION.test(one.name)))
    .map(column => ({column, term: lenientTerm(column), doubt: doubtAbout(column), hasFractions: hasFractions(column), currency: currencyOf(sheet, column), isZero: column.numbers.every(one => !one?.units)}));
  const ordered = ranked(candidates, ({column, doubt, isZero}) => (doubt ? -2 : isZero ? -1 : Number(isMoney(column) || isQuantity(column) || Boolean(column.isDuration))));

  return answers => {
    const main = amountOf(answers);
    const isMainMoney = Boolean(main && (answers.currency || isMoney(main)));
    const isByOrder = usesAny(once, answers);
    const [unsigned, sign] = answers.amount && 'takesSign' in answers.amount ? answers.operands : [];
    return ordered.flatMap(({column, term, doubt, hasFractions, currency}) => {
      if (!term || column === answers.amount || column === unsigned) {
        return [];
      }
      const isPart = isMainMoney && usesAny([column], answers);
      // Whole numbers may be cents. Only the answer about the main amount tells.
      const isPriced = (isPart || isMoney(column)) && (hasFractions || (isMainMoney && (answers.inCents || !/cents|micros/i.test(column.name))));
      const amount = {...column, path: undefined, term};
      const isOwn = isPriced && !currencyIn(column);
      const byCurrency = isOwn ? ((isPart && answers.currency) || currency) : undefined;
      const mixes = mayMix && !byCurrency && !currencyIn(column) && !column.isDuration && (isMoney(column) || (hasFractions && !isQuantity(column)));
      const typed = isOwn && sheet.currencies.length === 0 && /^(\p{Sc}|[A-Z]{3})$/u.test(answers.unit.trim()) && isMainMoney ? answers.unit.trim() : '';
      const unit = column.isDuration ? 'seconds' : (answers.units.get(column) ?? (unitIn(column) || typed));
      const ofOrder = once.includes(column) && !isByOrder ? 'Is for the whole order, and would count for the product of its first line' : undefined;
      // The sign of a refund holds for its tax, but not for its fee, and the names do not tell which is which.
      const noSign = sign && lacksSign(column, sign) ? `Has no sign, so rows where ${sign.name} would be added, not subtracted` : undefined;
      return [{column, amount: isPriced && answers.inCents && !hasFractions ? inUnits(amount) : amount, doubt: doubt || noSign || ofOrder || (mixes ? 'May mix currencies' : undefined), currency: byCurrency, unit}];
    });
  };
}

/** @type {(extras: Extra[]) => Extra[]} only the columns of money change places, because the sizes of other units cannot be compared */
export function largestFirst(extras) {
  const money = ranked(extras.filter(one => isMoney(one.column)), one => floatsOf(one.amount).reduce((all, cell) => all + Math.abs(cell || 0), 0));
  return extras.map(one => (isMoney(one.column) && money.shift()) || one);
}

/** @type {(extra: Extra, answers: Answers) => boolean} */
export const isTicked = ({column, doubt}, {extras}) => extras.get(column) ?? !doubt;

/** @type {(extra: Extra, sheet: Sheet, answers: Answers, rows: number[]) => string} its total in the given rows, which the view counts */
export function totalOf({amount, currency, unit}, sheet, answers, rows) {
  const totals = (currency ? codesOf(currency, amount, tickedRows(sheet, answers)).sort() : [unit]).map(code => {
    const total = rows.reduce((all, row) => (amount.numbers[row] && (!currency || currency.texts[row] === code) ? sum(all, amount.numbers[row]) : all), {units: 0n, scale: 0});
    return amount.isDuration ? durationText(total) : `${rounded(plain(total), {decimals: decimalsOf(amount, code, currency)})} ${currencyName(code)}`.trim();
  });
  const unreadable = rows.filter(row => amount.numbers[row] === undefined).length;
  return `${totals.join(' · ') || '0'}${unreadable > 0 ? `, without ${count(unreadable, 'unreadable cell')}` : ''}`;
}
