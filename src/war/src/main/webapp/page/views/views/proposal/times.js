/** The columns that can be a row's time, and the days on which a view would count the rows. */

import {parseEventTime, zoneOf} from '../../../statement/time.js';
import {dateOf} from '../times.js';
import {columnOf, memoized, mostly, ranked} from './columns.js';
import {DURATION} from './durations.js';

/** @import {Zone} from '../../../statement/time.js' */
/** @import {Column} from './columns.js' */
/** @typedef {ReturnType<typeof timeOf>} Time */

const DAY = 86_400_000;

/** A long number is offered as a Unix time only if it is near the present, and its column has no such name. */
const IDENTIFIER = /phone|telefon|fax|number|identifier|(\b|_)(id|tel|mobile)$/i;
const isNear = (/** @type {number} */ millis) => millis > Date.UTC(1990) && millis < Date.now() + 5 * 365 * DAY;

/** @type {(text: string, zone: Zone) => number} NaN if a view rejects it */
function instantOf(text, zone) {
  try {
    const micros = parseEventTime('time', text, zone);
    // The times of mail, Git and access logs name their month.
    return micros === undefined ? (/\d (GMT|[+-]\d{4})$/.test(text) ? Date.parse(text.replace(/(\d{4}):/, '$1 ')) : NaN) : Number(micros / 1000n);
  } catch {
    return NaN;
  }
}

/**
 * Describes how a column writes its times. `localDays` and `utcDays` give each row's date in a zone: the first reads a time without an
 * offset as local, and the second as UTC.
 * @param {Column} column
 */
function timeOf(column) {
  const daysWith = (/** @type {string} */ suffix) =>
    memoized((/** @type {string} */ name) => {
      // Looking up an offset is slow, so it is done once for each day on which the offset does not change.
      const slow = zoneOf(name) ?? (() => 0);
      const steady = memoized((/** @type {number} */ day) => (slow(day * DAY) === slow((day + 1) * DAY) ? slow(day * DAY) : undefined));
      const zone = (/** @type {number} */ at) => steady(Math.floor(at / DAY)) ?? slow(at);
      return column.texts.map(memoized(text => [instantOf(text.trim() + suffix, zone)].map(at => (Number.isNaN(at) ? '' : dateOf(at + zone(at))))[0]));
    });
  const lacksOffset = mostly(column, text => instantOf(`${text.trim()}Z`, () => 0));
  const saysUtc = lacksOffset && /(UTC|Utc|GMT|(?<![a-z])(utc|gmt))(?![a-z]| ?[+-]\d)/.test(column.name);
  const hasOffset = !lacksOffset && !mostly(column, text => /^[\d/-]{8,10}$/.test(text) && !Number(text));
  // Workbooks and daily reports write a date as its midnight.
  const hasClock = column.values.some(text => (Number(text) ? instantOf(text, () => 0) % DAY !== 0 : /[T :]\d/.test(text) && !/[T ]0?0:?00(:?00([.,]0+)?)? ?([A-Z+-].*)?$/.test(text)));
  const isMonth = column.values.every(text => /^\d{4}-\d\d-01/.test(text)) && !hasClock && (column.values.length > 1 || !column.path);
  return {...column, lacksOffset, hasOffset, hasClock, isMonth, saysUtc, localDays: daysWith(''), utcDays: daysWith('Z')};
}

/**
 * The candidates for a row's time: columns of times, pairs of a date and a time of day, and columns of months.
 * @param {Column[]} columns
 */
export function timesAmong(columns) {
  const like = (/** @type {RegExp} */ form) => columns.filter(one => mostly(one, text => form.test(text)));
  const clocks = like(/^\d\d?:\d\d(:[\d.]+)? ?(Z|UTC|[+-][\d:]+)?$/).filter(one => !DURATION.test(one.name));
  const pairs = like(/^\d{4}[-/]\d\d?[-/]\d\d?$/).flatMap(date =>
    clocks.map(clock => columnOf({name: `${date.name} and ${clock.name}`, term: `${date.term} || ' ' || ${clock.term}`}, date.texts.map((day, row) => day && clock.texts[row] && `${day} ${clock.texts[row]}`))),
  );
  const months = like(/^\d{4}-(0\d|1[0-2])$/).map(({name, term, texts}) => columnOf({name, term: `${term} || '-01'`}, texts.map(text => text && `${text}-01`)));
  const whole = columns.filter(one => mostly(one, text => (Number(text) ? !IDENTIFIER.test(one.name) && isNear(instantOf(text, () => 0)) : instantOf(text, () => 0))));
  // A long number may be a Unix time, but is more often an id.
  return ranked([...whole, ...pairs, ...months], one => !mostly(one, Number)).map(timeOf);
}
