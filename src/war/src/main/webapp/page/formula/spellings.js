/** The spellings of a time that formulas read, as in the server's WrittenTime. */

import {asDecimal, unitsAt} from '../statement/decimal.js';
import {stripped} from '../statement/json.js';
import {MAX_CHARS, UNIX, YEAR_FIRST, wallTime} from '../statement/time.js';

/** @typedef {{wall: Date, offset?: number, fraction: string, unix: boolean}} WrittenTime the offset is in seconds, and the fraction has the digits after the point */

const MAX_OFFSET_MINUTES = 18 * 60;
const BILLION = 1_000_000_000n;
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const WEEKDAYS = 'sun mon tue wed thu fri sat'.split(' ');
const CLOCK = String.raw`(?<hour>\d\d):(?<minute>\d\d):(?<second>[0-5]\d)`;

/** Mail and HTTP; web servers' access logs; Git. */
const WITH_NAMES = [
  /^(?:(?<weekday>[a-z]{3}), )?(?<day>\d\d?) (?<month>[a-z]{3}) (?<year>\d{4}) (?<hour>\d\d?):(?<minute>\d\d?)(?::(?<second>[0-5]?\d))? (?<zone>GMT|[+-]\d\d(?:\d\d)?)$/i,
  new RegExp(String.raw`^(?<day>\d\d)/(?<month>[A-Z][a-z]{2})/(?<year>\d{4}):${CLOCK} (?<zone>[+-]\d{4})$`),
  new RegExp(String.raw`^(?<weekday>[A-Z][a-z]{2}) (?<month>[A-Z][a-z]{2}) (?<day>\d\d?) ${CLOCK} (?<year>\d{4}) (?<zone>[+-]\d{4})$`),
];

/** @type {(written: string) => WrittenTime | undefined} undefined unless it is a time in the years 1 to 9999 */
export function writtenTime(written) {
  const text = stripped(written);
  const parts = YEAR_FIRST[0].exec(text) ?? YEAR_FIRST[1].exec(text);
  if (parts) {
    const [, year, month, day, hour, minute, second, digits, zone] = parts;
    // A leap second stays in its minute.
    return timeOf({year, month, day, hour, minute, second: second === '60' ? '59' : second, digits, zone});
  }
  if (UNIX.test(text)) {
    return text.length > MAX_CHARS ? undefined : unixTime(text);
  }
  const named = WITH_NAMES.map(form => form.exec(text)?.groups).find(Boolean);
  const time = named && timeOf({...named, month: String(MONTHS.indexOf(named.month.toLowerCase()) + 1)});
  return named?.weekday && WEEKDAYS.indexOf(named.weekday.toLowerCase()) !== time?.wall.getUTCDay() ? undefined : time;
}

/** @type {(parts: Record<string, string>) => WrittenTime | undefined} */
function timeOf({year, month, day, hour = '0', minute = '0', second = '0', digits = '', zone}) {
  const wall = year === '0000' ? undefined : wallTime(year, month, day, hour, minute, second);
  const [, sign, hours = 0, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone ?? '') ?? [];
  const offset = 60 * Number(hours) + Number(minutes);
  if (wall === undefined || Number(minutes) > 59 || offset > MAX_OFFSET_MINUTES) {
    return undefined;
  }
  return {wall: new Date(wall), offset: zone ? (sign === '-' ? -60 : 60) * offset : undefined, fraction: fractionOf(digits), unix: false};
}

/** @type {(text: string) => WrittenTime | undefined} */
function unixTime(text) {
  const number = asDecimal(text);
  // Try seconds, milliseconds, microseconds and nanoseconds. Only one of them gives a year from 1979 to 2286.
  const nanos = number && [0, 3, 6, 9].map(digits => unitsAt({units: number.units, scale: number.scale + digits}, 9)).find(one => one >= 3n * 10n ** 17n && one < 10n ** 19n);
  return nanos ? {wall: new Date(Number(nanos / BILLION) * 1000), offset: 0, fraction: fractionOf(String(nanos % BILLION).padStart(9, '0')), unix: true} : undefined;
}

/** @param {string} digits */
const fractionOf = digits => digits.slice(0, 9).replace(/0+$/, '');
