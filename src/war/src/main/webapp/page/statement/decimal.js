/** Exact numbers that keep their decimal places, as in the server's Decimals. */

import {Mismatch} from '../proof.js';
import {CanonicalNumeral, shown, stripped} from './json.js';

/** @typedef {{units: bigint, scale: number}} Decimal `scale` counts the decimal places */

export const DIGITS = 38;
const FORM = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,3}))?$/;
const WANT = `a number with at most ${DIGITS} digits before the decimal point, and after it`;

/** @type {(value: unknown) => Decimal | undefined} undefined unless it is a number within the limits */
export function asDecimal(value) {
  const text = stripped(value);
  const parts = text.length <= 3 * DIGITS && FORM.exec(text);
  if (parts) {
    const [, sign, whole, fraction = '', exponent = '0'] = parts;
    const magnitude = BigInt(whole + fraction);
    const scale = fraction.length - Number(exponent);
    if (scale <= DIGITS && String(magnitude).length - scale <= DIGITS) {
      const places = Math.max(0, scale);
      return {units: unitsAt({units: sign === '-' ? -magnitude : magnitude, scale}, places), scale: places};
    }
  }
  return undefined;
}

/** @param {string} number 1.50 and 1.5 are one number */
export const withoutZeros = number => (number.includes('.') ? number.replace(/\.?0*$/, '') : number);

/** @param {string} text a number beyond the limits stays as it is */
export function canonicalNumeral(text) {
  const number = asDecimal(text);
  return new CanonicalNumeral(text, number ? withoutZeros(plain(number)) : text);
}

/** @type {(what: string, value: unknown) => Decimal} */
export function parseDecimal(what, value) {
  const number = asDecimal(value);
  if (!number) {
    throw new Mismatch(what, shown(value), WANT);
  }
  return number;
}

/** @type {(what: string, number: Decimal) => Decimal} */
export const withinLimits = (what, number) => parseDecimal(what, plain(number));

/** @type {(number: Decimal, places: number) => bigint} drops any further places */
export const unitsAt = ({units, scale}, places) => (places >= scale ? units * 10n ** BigInt(places - scale) : units / 10n ** BigInt(scale - places));

/** @type {(one: Decimal, other: Decimal) => Decimal} */
export function sum(one, other) {
  const scale = Math.max(one.scale, other.scale);
  return {units: unitsAt(one, scale) + unitsAt(other, scale), scale};
}

/**
 * Of equal numbers, such as 1.0 and 1.00, the one with fewer places is the lesser.
 * @type {(one: Decimal, other: Decimal) => boolean}
 */
export function isLess(one, other) {
  const {units} = sum(one, {...other, units: -other.units});
  return units === 0n ? one.scale < other.scale : units < 0n;
}

/** @param {Decimal} number */
export function plain({units, scale}) {
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, '0');
  const point = digits.length - scale;
  return `${units < 0n ? '-' : ''}${digits.slice(0, point)}${scale > 0 ? '.' : ''}${digits.slice(point)}`;
}
