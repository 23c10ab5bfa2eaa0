/** How a view's values are shown. Figures stay texts, because a double would round them. */

import {el} from '../../dom.js';

/** @import {Definition, Measure} from './draft.js' */

const DECIMAL = /^(-?)(\d+)(?:\.(\d+))?$/;

/**
 * With thousands separators, and rounded half away from zero if the value has `decimals`.
 * @type {(exact: string, how: Measure) => string}
 */
export function rounded(exact, {decimals, latest}) {
  const [, sign, whole, fraction = ''] = DECIMAL.exec(exact) ?? [];
  // A latest value may be a code that only looks like a number.
  if (!whole || (latest !== undefined && decimals === undefined)) {
    return exact;
  }
  const places = decimals ?? fraction.length;
  const units = (BigInt(whole + fraction.padEnd(places + 1, '0').slice(0, places + 1)) + 5n) / 10n;
  const digits = String(units).padStart(places + 1, '0');
  const point = digits.length - places;
  return `${units > 0n ? sign : ''}${digits.slice(0, point).replace(/\B(?=(\d{3})+$)/g, ',')}${places > 0 ? '.' : ''}${digits.slice(point)}`;
}

/** @type {(text: string, how: Measure) => string} */
export const withUnit = (text, {unit}) => (unit ? `${text} ${unit}` : text);

/**
 * The exact figure is in the title.
 * @type {(exact: string | null | undefined, how: Measure) => HTMLElement | string}
 */
export const figure = (exact, how) => (typeof exact === 'string' ? el('span', {title: withUnit(exact, how)}, rounded(exact, how)) : '–');

/**
 * A large figure. It is a button if the chart can show its value.
 * @type {(label: string, exact: string | null | undefined, how: Measure, chart?: false | {isCharted: boolean, choose: () => void}) => HTMLElement}
 */
export function tile(label, exact, how, chart) {
  const content = [el('span', {}, label), el('span', {}, el('strong', {}, figure(exact, how)), ' ', how.unit)];
  const behaviour = chart && {type: 'button', 'aria-pressed': String(chart.isCharted), title: 'Show in the chart', onclick: chart.choose};
  return el(chart ? 'button' : 'div', {class: 'panel tile', 'data-key': label, ...behaviour}, content);
}

/** @type {(name: string, how: Measure) => string} */
export const headOf = (name, {unit}) => (unit ? `${name} (${unit})` : name);

/** @param {Measure} how */
export const alignmentOf = how => (how.latest === undefined || how.decimals !== undefined ? 'number' : 'text');

/**
 * The values that a chart can show. A latest value may be any text.
 * @param {Definition} definition
 */
export const numericValues = ({values = {}}) => Object.keys(values).filter(name => values[name].latest === undefined);
