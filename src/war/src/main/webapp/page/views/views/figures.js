/** How a view's values are shown. Figures stay texts, because a double would round them. */

import {el} from '../../dom.js';
import {badge} from '../../ui.js';

/** @import {Definition, Measure} from './draft.js' */

const DECIMAL = /^(-?)(\d+)(?:\.(\d+))?$/;
const CURRENCIES = new Set(Intl.supportedValuesOf('currency'));

/** A figure with more decimals, such as a quotient, says nothing about how the others are written. */
const MAX_SHARED_PLACES = 4;

/**
 * Whether a value is shown unformatted. A `latest` value without decimals may be a code that only looks like a number.
 * @param {Measure} how
 */
const isText = ({latest, decimals}) => latest !== undefined && decimals === undefined;

/** @param {Measure} how */
export const isDuration = how => how.unit?.toLowerCase() === 'seconds' && !isText(how);

/** @param {Measure} how */
const unitOf = how => (isDuration(how) ? 'h' : how.unit);

/** @param {Measure} how */
function placesOfMoney({unit = '', count, unique}) {
  if (count || unique !== undefined) {
    return 0;
  }
  if (CURRENCIES.has(unit)) {
    return new Intl.NumberFormat('en', {style: 'currency', currency: unit}).resolvedOptions().minimumFractionDigits ?? 0;
  }
  return /\p{Sc}/u.test(unit) && !/[¥₩₫¢]/.test(unit) ? 2 : 0;
}

/**
 * Copies the values' definitions, and sets `places` in each, so that all its figures in these rows are padded to the same decimals.
 * @type {(values: Record<string, Measure> | undefined, rows: {values?: Record<string, unknown>}[]) => Record<string, Measure>}
 */
export function aligned(values, rows) {
  /** @type {(name: string, how: Measure) => Measure} */
  function align(name, how) {
    const lengths = rows.map(row => DECIMAL.exec(String(row.values?.[name]))?.[3]?.length ?? 0).filter(length => length <= MAX_SHARED_PLACES);
    return Object.assign({}, how, {places: Math.max(how.places ?? 0, ...new Set(lengths))});
  }
  return Object.fromEntries(Object.entries(values ?? {}).map(([name, how]) => [name, align(name, how)]));
}

/** @param {bigint} whole */
const grouped = whole => String(whole).replace(/\B(?=(\d{3})+$)/g, ',');

/** @type {(seconds: bigint, fraction: string) => string} as h:mm, with the seconds if there are any */
function clock(seconds, fraction) {
  const [minutes, rest] = [(seconds / 60n) % 60n, seconds % 60n].map(part => String(part).padStart(2, '0'));
  const digits = fraction.replace(/0+$/, '');
  return `${grouped(seconds / 3600n)}:${minutes}${rest !== '00' || digits ? `:${rest}` : ''}${digits && `.${digits}`}`;
}

/**
 * With thousands separators, and seconds as hours. Only `decimals` rounds, and it does so half away from zero.
 * @type {(exact: string, how: Measure) => string}
 */
export function rounded(exact, how) {
  const [, sign, whole, fraction = ''] = DECIMAL.exec(exact) ?? [];
  if (!whole || isText(how)) {
    return exact;
  }
  const places = how.decimals ?? Math.max(fraction.length, how.places ?? 0, placesOfMoney(how));
  const units = (BigInt(whole + fraction.padEnd(places + 1, '0').slice(0, places + 1)) + 5n) / 10n;
  const digits = String(units).padStart(places + 1, '0');
  const [before, after] = [BigInt(digits.slice(0, digits.length - places)), digits.slice(digits.length - places)];
  return `${units > 0n ? sign : ''}${isDuration(how) ? clock(before, after) : `${grouped(before)}${after && `.${after}`}`}`;
}

/** @type {(text: string, how: Measure) => string} `text` is from `rounded` */
export const withUnit = (text, how) => (how.unit ? `${text} ${unitOf(how)}` : text);

/** @type {(exact: string, how: Measure) => string} as the node gives it */
export const exactly = (exact, {unit}) => (unit ? `${exact} ${unit}` : exact);

/**
 * The exact figure is in the title.
 * @type {(exact: string | null | undefined, how: Measure) => HTMLElement | string}
 */
export const figure = (exact, how) => (typeof exact === 'string' ? el('span', {title: exactly(exact, how)}, rounded(exact, how)) : '–');

export const partialMark = () => badge('warning', 'Partial', 'These figures may leave entries out');

/**
 * A large figure. It is a button if the chart can show its value.
 * @type {(label: string, exact: string | null | undefined, how: Measure, chart?: false | {isCharted: boolean, choose: () => void}, isPartial?: boolean) => HTMLElement}
 */
export function tile(label, exact, how, chart, isPartial = false) {
  const content = [el('span', {}, label), el('span', {}, el('strong', {}, figure(exact, how)), ' ', unitOf(how), isPartial && [' ', partialMark()])];
  const behaviour = chart && {type: 'button', 'aria-pressed': String(chart.isCharted), title: 'Show in the chart', onclick: chart.choose};
  return el(chart ? 'button' : 'div', {class: 'panel tile', 'data-key': label, ...behaviour}, content);
}

/**
 * A column's head: its label and its unit. A label such as "Duration (h)" has the unit already.
 * @type {(name: string, how: Measure) => string}
 */
export function headOf(name, how) {
  const unit = unitOf(how);
  return !unit || name.endsWith(`(${unit})`) || name.endsWith(`[${unit}]`) ? name : `${name} (${unit})`;
}

/** @param {Measure} how */
export const alignmentOf = how => (isText(how) ? 'text' : 'number');

/**
 * The values that a chart can show. A latest value may be any text.
 * @param {Definition} definition
 */
export const numericValues = ({values = {}}) => Object.keys(values).filter(name => values[name].latest === undefined);
