/** The fields that `extract` takes from a date as it is written, and the conversion between zones. */

import {Mismatch, Unsupported} from '../proof.js';
import {shown, stripped} from '../statement/json.js';
import {wallTime, zoneOf} from '../statement/time.js';

const DAY = 86_400_000;
const MAX_OFFSET_MINUTES = 18 * 60;
const FORM = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[T ](\d\d?):(\d\d)(?::(\d\d)(?:\.(\d+))?)?(?: ?(Z|UTC|([+-])(\d\d)(?::?([0-5]\d))?))?)?$/;

/** @type {Map<string | undefined, (wall: Date, offsetSeconds: number) => number>} */
export const DATE_FIELDS = new Map([
  ['year', wall => wall.getUTCFullYear()],
  ['month', wall => wall.getUTCMonth() + 1],
  ['day', wall => wall.getUTCDate()],
  ['hour', wall => wall.getUTCHours()],
  ['minute', wall => wall.getUTCMinutes()],
  ['second', wall => wall.getUTCSeconds()],
  ['dow', wall => wall.getUTCDay()],
  ['isodow', wall => wall.getUTCDay() || 7],
  ['epoch', (wall, offsetSeconds) => wall.getTime() / 1000 - offsetSeconds],
]);

/** @type {(text: string) => {wall: Date, offset?: number, fraction: string}} the offset is in seconds */
export function parseDate(text) {
  const [, year = '0000', month = '', day = '', hour = '0', minute = '0', second = '0', digits = '', zone, sign, hours = 0, minutes = 0] = FORM.exec(stripped(text)) ?? [];
  const wall = year === '0000' ? undefined : wallTime(year, month, day, hour, minute, second);
  const offset = 60 * Number(hours) + Number(minutes);
  if (wall === undefined || offset > MAX_OFFSET_MINUTES) {
    throw new Mismatch('extract', shown(text), 'a date such as 2027-01-31 09:30');
  }
  return {wall: new Date(wall), offset: zone ? (sign === '-' ? -60 : 60) * offset : undefined, fraction: digits.slice(0, 9).replace(/0+$/, '')};
}

/** @type {(name: string) => (text: string) => string} gives the zone's local time for a time with an offset, and the time in UTC for a local one */
export function atZone(name) {
  const zone = /^(UTC|GMT|.+\/.+)$/i.test(name) && zoneOf(name);
  if (!zone) {
    throw new Unsupported(`This browser does not know the time zone ${shown(name)}, which a formula of the statement names.`);
  }
  return text => {
    const {wall, offset, fraction} = parseDate(text);
    const time = wall.getTime() - 1000 * (offset ?? 0);
    // A repeated local time has the offset from after the change, and a skipped one that from before it.
    const later = zone(time + DAY);
    const shift = offset === undefined ? -(zone(time - later) === later ? later : zone(time - DAY)) : zone(time);
    const result = new Date(time + shift).toISOString();
    if (!/^(?!0000)\d/.test(result)) {
      throw new Mismatch('at time zone', shown(text), 'a year from 1 to 9999');
    }
    return `${result.slice(0, 19).replace('T', ' ')}${fraction && `.${fraction}`}${offset === undefined ? '+00' : ''}`;
  };
}
