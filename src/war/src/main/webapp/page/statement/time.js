/** The time of an event in microseconds, as in the server's EventTime, but without the spellings that name their month. */

import {Mismatch} from '../proof.js';
import {parseDecimal, unitsAt} from './decimal.js';
import {shown, stripped} from './json.js';

export const MAX_CHARS = 80;
const DAY = 86_400_000;
const OFFSET = String.raw`(?: ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)(?: UTC|\[[\w/+-]+\])?)?`;
export const YEAR_FIRST = [
  String.raw`(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[T ](\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?${OFFSET})?`,
  String.raw`(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(?:(\d\d)(?:[.,](\d+))?)?${OFFSET}`,
].map(form => new RegExp(`^${form}$`, 'i'));
export const UNIX = /^\d+(?:\.\d+)?(?:[eE]\+?\d\d?)?$/;
const MONTH_NAME = /jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec/i;
const FIXED_ZONE = /^(?:Z|UTC?|GMT)?(?:([+-])(\d\d):?(\d\d)?:?(\d\d)?)?$/i;

/** @typedef {(instant: number) => number} Zone gives its offset at an instant, both in milliseconds */

/**
 * @param {string} name
 * @returns {Zone | undefined} undefined if the browser does not know it
 */
export function zoneOf(name) {
  if (FIXED_ZONE.test(name)) {
    return () => offsetOf(name);
  }
  try {
    const format = new Intl.DateTimeFormat('en', {timeZone: name, timeZoneName: 'longOffset'});
    return instant => offsetOf(format.formatToParts(instant).find(part => part.type === 'timeZoneName')?.value ?? '');
  } catch {
    return undefined;
  }
}

/** @param {string} text such as +01:00 or GMT-05:00 */
function offsetOf(text) {
  const [, sign, hours = 0, minutes = 0, seconds = 0] = FIXED_ZONE.exec(text) ?? [];
  return (sign === '-' ? -1000 : 1000) * (3600 * Number(hours) + 60 * Number(minutes) + Number(seconds));
}

/**
 * @param {string} what begins the error
 * @param {unknown} value
 * @param {Zone} [zone] of a time without an offset
 * @param {string} [dayStart] the time of a date that has none
 * @returns {bigint | undefined} undefined for a spelling or a zone that the page cannot read, although the server may
 */
export function parseEventTime(what, value, zone, dayStart = '00:00') {
  const text = String(value).length > MAX_CHARS ? '' : stripped(value);
  const wrong = (/** @type {string} */ want) => new Mismatch(what, shown(value), want);
  const parts = YEAR_FIRST[0].exec(text) ?? YEAR_FIRST[1].exec(text);
  if (parts) {
    return yearFirst(parts, zone, dayStart, wrong);
  }
  if (UNIX.test(text)) {
    const {units, scale} = parseDecimal(what, text);
    // Try seconds, milliseconds, microseconds and nanoseconds. Only one of them gives a year from 1979 to 2286.
    const micros = [0, 3, 6, 9].map(digits => unitsAt({units, scale: scale + digits}, 6)).find(one => one >= 3n * 10n ** 14n && one < 10n ** 16n);
    if (micros) {
      return micros;
    }
  }
  if (MONTH_NAME.test(text)) {
    return undefined;
  }
  throw wrong('a time such as 2027-01-31T09:30:00Z, or Unix time from 1980 on');
}

/** @type {(...fields: string[]) => number | undefined} the milliseconds of this time in UTC; undefined if it does not exist */
export function wallTime(year, ...others) {
  const [month, day, hour, minute, second] = others.map(digits => digits.padStart(2, '0'));
  const wall = `${year}-${month}-${day}T${hour}:${minute}:${second}.000Z`;
  const millis = Date.parse(wall);
  // Date.parse turns 30 February into a day of March.
  return new Date(millis).toJSON() === wall ? millis : undefined;
}

/** @type {(parts: string[], zone: Zone | undefined, dayStart: string, wrong: (want: string) => Error) => bigint | undefined} */
function yearFirst([, year, month, day, hour, minute, second = '0', fraction = '', offset], zone, dayStart, wrong) {
  const clock = hour === undefined ? dayStart.split(':') : [hour, minute];
  // A leap second stays in its minute.
  const local = wallTime(year, month, day, ...clock, second === '60' ? '59' : second);
  if (local === undefined) {
    throw wrong('a date and time that exist');
  }
  const micros = (/** @type {number} */ ahead) => BigInt(local - ahead) * 1000n + BigInt(fraction.padEnd(6, '0').slice(0, 6));
  if (offset) {
    return micros(offsetOf(offset));
  }
  if (!zone) {
    return undefined;
  }
  const near = [...new Set([zone(local - DAY), zone(local + DAY)])];
  const possible = near.filter(ahead => zone(local - ahead) === ahead);
  if (hour !== undefined && possible.length !== 1) {
    throw wrong('an offset, because the clocks skip or repeat this time');
  }
  // A day's start that the clocks repeat is the earlier one, and one that they skip is later by the length of the gap.
  return micros(possible[0] ?? near[0]);
}
