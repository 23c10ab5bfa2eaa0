/** The fields that `extract` takes from a time as it is written, the conversion between zones, and the order of times. */

import {Mismatch, Unsupported} from '../proof.js';
import {shown, stripped} from '../statement/json.js';
import {zoneOf} from '../statement/time.js';
import {writtenTime} from './spellings.js';

/** @import {WrittenTime} from './spellings.js' */
/** @import {Scope, Term} from './types.js' */

const DAY = 86_400_000;

/** The only spellings that the rules before 4 read. */
const EARLIER_FORM = /^\d{4}[-/]\d\d?[-/]\d\d?(?:[T ]\d\d?:\d\d(?::[0-5]\d(?:\.\d+)?)?(?: ?(?:Z|UTC|[+-]\d\d(?::?\d\d)?))?)?$/;
const YEAR_OR_MONTH = /^\d{4}(-\d\d)?$/;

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

/** @type {(text: string, reading: number) => WrittenTime} */
export function parseDate(text, reading) {
  const time = writtenTime(text);
  if (!time || !(reading >= 4 || EARLIER_FORM.test(stripped(text)))) {
    throw new Mismatch('extract', shown(text), 'a date such as 2027-01-31 09:30');
  }
  return time;
}

/** @param {Term} term */
export function mayBeTime({type, literal}) {
  // A number in quotes is more likely an id.
  return literal === undefined ? type === 'text' || type === 'any' : writtenTime(literal)?.unix === false;
}

/** @type {(scope: Scope, terms: Term[], texts: string[], orders: boolean) => number | undefined} undefined unless both texts are compared as times */
export function timeOrder({zoneOf: zoneOfName}, terms, texts, orders) {
  if (!zoneOfName || texts[0] === texts[1] || !terms.every(mayBeTime)) {
    return undefined;
  }
  const times = texts.map(writtenTime);
  const [first, second] = times;
  if (times.every(time => !time || time.unix)) {
    return undefined;
  }
  if (!first || !second) {
    const other = texts[first ? 1 : 0];
    if (orders && !YEAR_OR_MONTH.test(other)) {
      throw new Mismatch('operand', shown(other), 'a time');
    }
    return undefined;
  }
  const local = terms[times.findIndex(time => time?.offset === undefined)];
  const zone = knownZone(local ? (local.zone ?? zoneOfName(local.name)) : 'UTC');
  const [one, other] = [first, second].map(({wall, offset, fraction}) => {
    const instant = wall.getTime() - 1000 * (offset ?? 0);
    return BigInt(offset === undefined ? instant : instant + zone(instant)) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
  });
  return Math.sign(Number(one - other));
}

/** @param {string} name */
function knownZone(name) {
  const zone = zoneOf(name);
  if (!zone) {
    throw unknownZone(name);
  }
  return zone;
}

/** @param {string} name */
const unknownZone = name => new Unsupported(`This browser does not know the time zone ${shown(name)}, which a formula of the statement needs. Use a newer browser, or parley verify.`);

/** @type {(name: string, reading: number) => (text: string) => string} gives the zone's local time for a time with an offset, and the time in UTC for a local one */
export function atZone(name, reading) {
  const zone = /^(UTC|GMT|.+\/.+)$/i.test(name) && zoneOf(name);
  if (!zone) {
    throw unknownZone(name);
  }
  return text => {
    const {wall, offset, fraction} = parseDate(text, reading);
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
