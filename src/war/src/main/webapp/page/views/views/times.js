/** Times in a view's zone, which need not be the browser's. */

/** @import {Definition} from './draft.js' */

export const WINDOWS = ['minute', 'hour', 'day', 'week', 'month', 'quarter', 'year'];
export const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const WEEK = 7 * DAY;

const DATES = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeZone: 'UTC'});
const ISO = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d)?(\.\d+)?(Z|[+-]\d\d:\d\d)?)?$/;

/**
 * A date or a time, with seconds.
 * @param {string} text
 * @returns {{local: string, instant?: number} | undefined} `instant` if the text has an offset
 */
export function parseTime(text) {
  const [, day, minute = '00:00', second = ':00', fraction = '', offset] = ISO.exec(text) ?? [];
  const local = `${day}T${minute}${second}${fraction}`;
  const instant = Date.parse(local + (offset ?? 'Z'));
  return day && !Number.isNaN(instant) ? {local, instant: offset ? instant : undefined} : undefined;
}

/** @type {Map<string, Intl.DateTimeFormat>} by zone, because a format is slow to make */
const clocks = new Map();

/** @param {string} zone */
function clockOf(zone) {
  // Swedish dates are written as in ISO 8601.
  const clock = clocks.get(zone) ?? new Intl.DateTimeFormat('sv-SE', {dateStyle: 'short', timeStyle: 'medium', timeZone: zone});
  clocks.set(zone, clock);
  return clock;
}

/**
 * What the zone's clocks show, as the value of a time field.
 * @type {(text: string, zone: string) => string}
 */
export function wallTime(text, zone) {
  const {local = '', instant} = parseTime(text) ?? {};
  try {
    return instant === undefined ? local.slice(0, 19) : clockOf(zone).format(instant).replace(' ', 'T');
  } catch {
    // The browser does not know the zone. Times from the node are in it already.
    return local.slice(0, 19);
  }
}

/**
 * Negative if the bound is before the time, and positive if it is after it.
 * @param {string} bound as in a query, perhaps without an offset
 * @param {string} time with the offset of the view's zone
 */
export function compared(bound, time) {
  const {local = '', instant} = parseTime(bound) ?? {};
  return instant === undefined ? Date.parse(`${local}Z`) - Date.parse(`${parseTime(time)?.local}Z`) : instant - Date.parse(time);
}

/** @param {string} time from the node */
export const readable = time => time.slice(0, 19).replace('T', ' ');

/** @param {string} text */
export const isDate = text => text.length === 10 && parseTime(text) !== undefined;

/** @param {number} millis */
export const dateOf = millis => new Date(millis).toISOString().slice(0, 10);

/** @type {(date: string, days: number) => string} */
export const addDays = (date, days) => dateOf(Date.parse(date) + days * DAY);

/**
 * A bound with its time of day. To the node, a date alone means the start of the view's day.
 * @type {(bound: string, definition: Definition) => string}
 */
export const timed = (bound, {periodStart}) => (isDate(bound) ? `${bound}T${periodStart?.time ?? '00:00'}` : bound);

/** @type {(first: string, end: string) => string} the end is exclusive */
const daysName = (first, end) => DATES.formatRange(Date.parse(first), Date.parse(end) - DAY);

/**
 * A range as people write it. It is empty if there are no bounds.
 * @type {(from: string | null, to: string | null, definition: Definition) => string}
 */
export function rangeName(from, to, {zone = 'UTC', periodStart}) {
  /** @param {string} bound */
  function partsOf(bound) {
    const [date, clock = ''] = wallTime(bound, zone).split('T');
    const time = clock.replace(/:00$/, '');
    const isDayStart = isDate(bound) || time === (periodStart?.time ?? '00:00');
    return {date, time, isDayStart, name: date ? `${DATES.format(Date.parse(date))}${isDayStart ? '' : `, ${time}`}` : bound};
  }
  const [first, end] = [partsOf(from ?? ''), partsOf(to ?? '')];
  if (!from || !to) {
    return from ? `From ${first.name}` : to ? `Before ${end.name}` : '';
  }
  if (first.isDayStart && end.isDayStart && first.date < end.date) {
    return daysName(first.date, end.date);
  }
  const last = end.isDayStart ? `${end.name}, ${periodStart?.time ?? '00:00'}` : end.name;
  return `${first.name} – ${end.date && first.date === end.date && !end.isDayStart ? end.time : last}`;
}

/**
 * A window is named as a period is, after the day, ISO week, month, quarter or year in which it begins.
 * @type {(window: string, start: string) => string}
 */
export function windowName(window, start) {
  const date = start.slice(0, 10);
  if (window === 'minute' || window === 'hour') {
    // The offset tells the two hours apart that a clock repeats.
    return `${readable(start).slice(0, 16)} ${start.slice(19).replace('Z', 'UTC')}`;
  }
  if (window === 'week') {
    // An ISO week belongs to the year of its Thursday.
    const thursday = addDays(date, 3 - ((new Date(date).getUTCDay() + 6) % 7));
    const year = thursday.slice(0, 4);
    return `${year}-W${String(1 + Math.floor((Date.parse(thursday) - Date.parse(`${year}-01-01`)) / WEEK)).padStart(2, '0')}`;
  }
  if (window === 'quarter') {
    return `${date.slice(0, 4)}-Q${Math.ceil(Number(date.slice(5, 7)) / 3)}`;
  }
  return date.slice(0, {year: 4, month: 7}[window]);
}

/**
 * The days of a window or period whose name does not tell them: a week, or one that begins in mid-month.
 * @type {(window: string, start: string, end: string) => string | false}
 */
export const unusualDays = (window, start, end) =>
  (window === 'week' || (['month', 'quarter', 'year'].includes(window) && start.slice(8, 10) !== '01')) && daysName(start.slice(0, 10), end.slice(0, 10));

/**
 * Numbers the windows from the first one on, so that those without entries leave gaps in a chart.
 * @param {string} window
 * @param {string} first the start of a window
 * @param {string} zone
 * @returns {{position: (start: string) => number, label: (position: number) => string}}
 */
export function windowScale(window, first, zone) {
  const millis = {minute: MINUTE, hour: HOUR}[window];
  if (millis) {
    return {
      position: start => (Date.parse(start) - Date.parse(first)) / millis,
      label: at => readable(wallTime(new Date(Date.parse(first) + at * millis).toISOString(), zone)).slice(0, 16),
    };
  }
  const date = first.slice(0, 10);
  const days = {day: 1, week: 7}[window];
  if (days) {
    return {position: start => (Date.parse(start.slice(0, 10)) - Date.parse(date)) / DAY / days, label: at => addDays(date, at * days)};
  }
  const months = {month: 1, quarter: 3}[window] ?? 12;
  const monthOf = (/** @type {string} */ start) => 12 * Number(start.slice(0, 4)) + Number(start.slice(5, 7)) - 1;
  return {
    position: start => (monthOf(start) - monthOf(first)) / months,
    label: at => windowName(window, dateOf(new Date(0).setUTCFullYear(0, monthOf(first) + at * months))),
  };
}
