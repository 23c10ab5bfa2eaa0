/** Times in a view's zone, which need not be the browser's. */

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

/**
 * What the zone's clocks show, as the value of a time field.
 * @type {(text: string, zone: string) => string}
 */
export function wallTime(text, zone) {
  const {local = '', instant} = parseTime(text) ?? {};
  try {
    // Swedish dates are written as in ISO 8601.
    return instant === undefined ? local.slice(0, 19) : new Date(instant).toLocaleString('sv-SE', {timeZone: zone}).replace(' ', 'T');
  } catch {
    // The browser does not know the zone. Times from the node are in it already.
    return local.slice(0, 19);
  }
}

/**
 * @param {string} bound as in a query, perhaps without an offset
 * @param {string} time with the offset of the view's zone
 */
export function isBefore(bound, time) {
  const {local = '', instant} = parseTime(bound) ?? {};
  return instant === undefined ? local < (parseTime(time)?.local ?? '') : instant < Date.parse(time);
}

/** @param {string} time from the node */
export const readable = time => time.slice(0, 19).replace('T', ' ');

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/**
 * Numbers the windows from the first one on, so that those without entries leave gaps in a chart.
 * @param {string} window
 * @param {string} first the start of a window
 * @param {string} zone
 * @returns {{position: (start: string) => number, label: (position: number) => string}}
 */
export function windowScale(window, first, zone) {
  if (window === 'hour') {
    return {
      position: start => (Date.parse(start) - Date.parse(first)) / HOUR,
      label: at => readable(wallTime(new Date(Date.parse(first) + at * HOUR).toISOString(), zone)).slice(0, 16),
    };
  }
  if (window === 'day') {
    return {position: start => Date.parse(start.slice(0, 10)) / DAY, label: at => new Date(at * DAY).toISOString().slice(0, 10)};
  }
  if (window === 'month') {
    return {
      position: start => 12 * Number(start.slice(0, 4)) + Number(start.slice(5, 7)) - 1,
      label: at => `${Math.floor(at / 12)}-${String((at % 12) + 1).padStart(2, '0')}`,
    };
  }
  return {position: start => Number(start.slice(0, 4)), label: String};
}
