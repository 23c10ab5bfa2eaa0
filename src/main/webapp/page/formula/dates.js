/** The fields that `extract` takes from a date as it is written, without any conversion between zones. */

import {Mismatch} from '../proof.js';
import {shown, stripped} from '../statement/json.js';
import {wallTime} from '../statement/time.js';

const MAX_OFFSET_MINUTES = 18 * 60;
const FORM = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[T ](\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?(?: ?(?:Z|UTC|([+-])(\d\d)(?::?([0-5]\d))?))?)?$/;

/** @type {Map<string | undefined, (wall: Date, offsetSeconds: number) => number>} */
export const DATE_FIELDS = new Map([
  ['year', wall => wall.getUTCFullYear()],
  ['month', wall => wall.getUTCMonth() + 1],
  ['day', wall => wall.getUTCDate()],
  ['hour', wall => wall.getUTCHours()],
  ['minute', wall => wall.getUTCMinutes()],
  ['dow', wall => wall.getUTCDay()],
  ['isodow', wall => wall.getUTCDay() || 7],
  ['epoch', (wall, offsetSeconds) => wall.getTime() / 1000 - offsetSeconds],
]);

/** @type {(text: string) => [wall: Date, offsetSeconds: number]} */
export function parseDate(text) {
  const [, year = '0000', month = '', day = '', hour = '0', minute = '0', second = '0', sign, hours = 0, minutes = 0] = FORM.exec(stripped(text)) ?? [];
  const wall = year === '0000' ? undefined : wallTime(year, month, day, hour, minute, second);
  const offset = 60 * Number(hours) + Number(minutes);
  if (wall === undefined || offset > MAX_OFFSET_MINUTES) {
    throw new Mismatch('extract', shown(text), 'a date such as 2027-01-31 09:30');
  }
  return [new Date(wall), (sign === '-' ? -60 : 60) * offset];
}
