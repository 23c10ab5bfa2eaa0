/** Ranges such as last month, by the view's calendar. Their bounds are dates, which the node reads as the starts of the view's days. */

import {WEEKDAYS, addDays, dateOf, wallTime} from '../times.js';

/** @import {Definition} from '../draft.js' */
/** @typedef {(today: string, firstDay: number | string | undefined) => [from: string, to: string]} Bounds */

/** @type {(length: number, back: number) => Bounds} */
const days = (length, back) => today => [addDays(today, 1 - length - back), addDays(today, 1 - back)];

/** @type {(back: number) => Bounds} */
const week = back => (today, firstDay) => {
  const first = Math.max(0, WEEKDAYS.indexOf(String(firstDay)));
  const start = addDays(today, -((new Date(today).getUTCDay() + 13 - first) % 7) - 7 * back);
  return [start, addDays(start, 7)];
};

/** @type {(length: number, back: number) => Bounds} */
const months = (length, back) => (today, firstDay) => {
  const year = Number(today.slice(0, 4));
  const day = typeof firstDay === 'number' ? firstDay : 1;
  // A month that is too short for the day begins on its last day.
  const start = (/** @type {number} */ month) => dateOf(Math.min(Date.UTC(year, month, day), Date.UTC(year, month + 1, 0)));
  const calendar = length * Math.floor(new Date(today).getUTCMonth() / length);
  const month = calendar - length * (back + (today < start(calendar) ? 1 : 0));
  return [start(month), start(month + length)];
};

/** @type {Map<string, {title: string, window: string, bounds: Bounds}>} `window` applies unless the user has chosen one */
export const RANGES = new Map(
  Object.entries({
    today: {title: 'Today', window: 'hour', bounds: days(1, 0)},
    yesterday: {title: 'Yesterday', window: 'hour', bounds: days(1, 1)},
    'last-7-days': {title: 'Last 7 days', window: 'day', bounds: days(7, 0)},
    'last-30-days': {title: 'Last 30 days', window: 'day', bounds: days(30, 0)},
    'this-week': {title: 'This week', window: 'day', bounds: week(0)},
    'last-week': {title: 'Last week', window: 'day', bounds: week(1)},
    'this-month': {title: 'This month', window: 'day', bounds: months(1, 0)},
    'last-month': {title: 'Last month', window: 'day', bounds: months(1, 1)},
    'this-quarter': {title: 'This quarter', window: 'week', bounds: months(3, 0)},
    'last-quarter': {title: 'Last quarter', window: 'week', bounds: months(3, 1)},
    'this-year': {title: 'This year', window: 'month', bounds: months(12, 0)},
    'last-year': {title: 'Last year', window: 'month', bounds: months(12, 1)},
  }),
);

/**
 * @param {string} range
 * @param {Definition} definition
 * @returns {[from: string, to: string] | undefined} undefined for an unknown range
 */
export function boundsOf(range, {zone = 'UTC', periodStart}, now = new Date()) {
  const [date, time] = wallTime(now.toISOString(), zone).split('T');
  return RANGES.get(range)?.bounds(time < (periodStart?.time ?? '') ? addDays(date, -1) : date, periodStart?.day);
}
