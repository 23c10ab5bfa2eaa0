/** Numbers, times and sizes as people read them. */

const NUMBER = new Intl.NumberFormat('en');
const CLOCK = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});
const DAY = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeStyle: 'medium'});

export const number = value => NUMBER.format(value);

/** "1 version", "2 versions". */
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`;

/** The time, with the day if it is not today's. */
export function time(text) {
  const date = new Date(text);
  return (date.toDateString() === new Date().toDateString() ? CLOCK : DAY).format(date);
}

/** "5 s", "3 min", "2 h", "4 days". */
export function span(seconds) {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 120) {
    return `${whole} s`;
  }
  if (whole < 7200) {
    return `${Math.round(whole / 60)} min`;
  }
  return whole < 172_800 ? `${Math.round(whole / 3600)} h` : `${Math.round(whole / 86_400)} days`;
}

export const since = text => span((Date.now() - new Date(text)) / 1000);

/** The seconds of an ISO 8601 duration such as PT1H2M3.5S. */
export function seconds(duration) {
  const [, days, hours, minutes, rest] = /^P(?:(\d+)D)?T?(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(duration) ?? [];
  return Number(days ?? 0) * 86_400 + Number(hours ?? 0) * 3600 + Number(minutes ?? 0) * 60 + Number(rest ?? 0);
}

const SIZE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Rounds 1.15 up, as Java does. `toFixed` would round it down. */
const TENTHS = new Intl.NumberFormat('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

/**
 * In powers of 1,000, exactly as `Units.bytes` prints it for the command.
 * @param {number} bytes
 */
export function size(bytes) {
  let value = bytes;
  let unit = 0;
  for (; value >= 999.95; unit++) {
    value /= 1000;
  }
  return `${unit > 0 ? TENTHS.format(value) : value} ${SIZE_UNITS[unit]}`;
}

/**
 * A size for a form field. It is not rounded, so that saving the form keeps the number of bytes.
 * @param {number} bytes
 */
export function exactSize(bytes) {
  const [whole, ...fraction] = number(bytes).split(',');
  return `${`${whole}.${fraction.join('')}`.replace(/\.?0*$/, '')} ${SIZE_UNITS[fraction.length]}`;
}

/**
 * The bytes of a typed size. Like the command, it also accepts binary units.
 * @param {string} text
 */
export function parseSize(text) {
  const [, amount, prefix = '', binary] = /^(\d+(?:\.\d+)?)\s*(?:([KMGTP])(I)?)?B$/.exec(text.toUpperCase()) ?? [];
  const power = SIZE_UNITS.findIndex(unit => unit.toUpperCase() === `${prefix}B`);
  // Multiplying a decimal fraction could lose a byte.
  const bytes = Math.floor(binary ? Number(amount) * 1024 ** power : Number(`${amount}e${3 * power}`));
  if (!Number.isSafeInteger(bytes)) {
    throw new Error(`“${text}” is not a valid size. Use a number and a unit, such as 500 MB or 1.5 GB.`);
  }
  return bytes;
}

/** An integer of any size, which the API gives as a string. */
export const integer = text => NUMBER.format(BigInt(text));

/** The time with milliseconds, from RFC 3339. */
export const preciseTime = text => `${time(text)}.${String(new Date(text).getMilliseconds()).padStart(3, '0')}`;

export const capitalised = text => text.charAt(0).toUpperCase() + text.slice(1);

/** An origin in short: the node, and enough of the incarnation to tell it from another. */
export const origin = text => text.replace(/~(.{4}).*/, '~$1');

/** A sentence of a node, with its hashes cut to what people can compare. */
export const sentence = text => text.replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1…');
