/** The exact arithmetic of formulas. */

import {unitsAt} from '../statement/decimal.js';

/** @import {Decimal} from '../statement/decimal.js' */
/** @typedef {Decimal & {over?: bigint}} Exact a decimal, which in a fraction is divided by the positive `over` */

/** @type {(value: bigint) => bigint} */
const magnitude = value => (value < 0n ? -value : value);

/** @type {(value: number) => Decimal} */
export const integer = value => ({units: BigInt(value), scale: 0});

/** @type {(number: Exact) => Exact} */
export const negated = number => ({...number, units: -number.units});

/** @type {(number: Exact) => Exact} */
export const absolute = number => ({...number, units: magnitude(number.units)});

/** @type {(combine: (one: bigint, other: bigint) => bigint) => (one: Exact, other: Exact) => Exact} brings both to one denominator */
const aligned = combine => (one, other) => {
  const scale = Math.max(one.scale, other.scale);
  const [left, right] = [one.over ?? 1n, other.over ?? 1n];
  return {units: combine(unitsAt(one, scale) * right, unitsAt(other, scale) * left), scale, over: left * right};
};

/** @param {bigint} divisor */
function notZero(divisor) {
  if (divisor === 0n) {
    throw new Error('division by zero');
  }
  return divisor;
}

export const plus = aligned((one, other) => one + other);
export const minus = aligned((one, other) => one - other);
export const remainder = aligned((one, other) => one % notZero(other));

/** @type {(one: Exact, other: Exact) => number} -1, 0 or 1 */
export const order = (one, other) => Math.sign(Number(minus(one, other).units));

/** @type {(one: Exact, other: Exact) => Exact} */
export const times = (one, other) => ({units: one.units * other.units, scale: one.scale + other.scale, over: (one.over ?? 1n) * (other.over ?? 1n)});

/** @type {(dividend: Exact, divisor: Exact) => Exact} a fraction with the dividend's scale */
export function quotient(dividend, {units, scale, over = 1n}) {
  const inverse = over * 10n ** BigInt(scale);
  return times(dividend, {units: notZero(units) < 0n ? -inverse : inverse, scale: 0, over: magnitude(units)});
}

/**
 * Whether dividing by this number always gives a finite decimal.
 * @param {Decimal} divisor
 */
export const alwaysDivides = ({units}) => units !== 0n && 10n ** BigInt(units.toString(2).length) % units === 0n;

/** @type {(fraction: Exact) => Decimal} converts it to a decimal with as many places as it needs, so it must have a finite decimal form */
export function writtenOut({units, scale, over = 1n}) {
  return units % over === 0n ? {units: units / over, scale} : writtenOut({units: units * 10n, scale: scale + 1, over});
}

/**
 * @param {Exact} number
 * @param {number} places negative for tens, hundreds and so on
 * @param {'round' | 'ceil' | 'floor'} [mode] `round` takes a half away from zero
 * @returns {Decimal}
 */
export function rounded({units, scale, over = 1n}, places, mode = 'round') {
  const dividend = units * 10n ** BigInt(Math.max(0, places - scale));
  const divisor = over * 10n ** BigInt(Math.max(0, scale - places));
  const rest = dividend % divisor;
  const away = {round: 2n * magnitude(rest) >= divisor, ceil: rest > 0n, floor: rest < 0n}[mode];
  const whole = dividend / divisor + (away ? (rest < 0n ? -1n : 1n) : 0n);
  const kept = Math.max(0, places);
  return {units: unitsAt({units: whole, scale: places}, kept), scale: kept};
}
