/** The sums of a stream's columns before and after a load. */

import {el} from '../dom.js';
import {integer, quotient, rounded} from '../formula/exact.js';
import {asDecimal, plain} from '../statement/decimal.js';
import {count} from '../text.js';
import {rounded as grouped} from '../views/views/figures.js';

/** @import {Total} from './upload.js' */

const MAX_SHOWN = 4;

/** @type {(total: Total) => {before: string, after: string, unit: string}} Both figures get the same decimals. */
function figuresOf({before, after, unit}) {
  const isDuration = unit === 'seconds';
  const places = Math.max(...[before, after].map(exact => exact.split('.')[1]?.length ?? 0));
  // A workbook stores 33.60 as 33.6.
  const decimals = isDuration || places === 1 ? 2 : places;
  /** @param {string} exact */
  function figure(exact) {
    const seconds = isDuration && asDecimal(exact);
    return grouped(seconds ? plain(rounded(quotient(seconds, integer(3600)), 2)) : exact, {decimals});
  }
  return {before: figure(before), after: figure(after), unit: isDuration ? ' hours' : ''};
}

/** @param {Total} total */
const unreadIn = ({unread}) => (unread ? `, without ${count(unread, 'unreadable cell')}` : '');

/**
 * Such as "Duration: 8.25 hours afterwards".
 * @param {Total} total
 */
export function totalAfter(total) {
  const {after, unit} = figuresOf(total);
  return `${total.column}: ${after}${unit} afterwards${unreadIn(total)}`;
}

/** @type {(totals?: Total[], isDecided?: boolean) => HTMLElement | false} While a question is open, only the present totals are certain. */
export function totalsOf(totals = [], isDecided = true) {
  /** @param {Total} total */
  function item(total) {
    const {before, after, unit} = figuresOf(total);
    const figures = isDecided ? [`${before} before → `, el('strong', {}, after + unit), ` after${unreadIn(total)}`] : [el('strong', {}, before + unit), ' now'];
    return el('div', {}, el('dt', {}, `${total.column}, in the whole stream`), el('dd', {}, figures));
  }
  return totals.length > 0 && el('dl', {class: 'load-totals'}, totals.slice(0, MAX_SHOWN).map(item));
}
