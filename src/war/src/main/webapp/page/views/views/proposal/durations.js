/** Durations such as 00:45:00 as amounts. A view adds up their seconds, because most durations are no finite decimal of hours. */

import {integer, quotient, rounded} from '../../../formula/exact.js';
import {asDecimal, plain, sum} from '../../../statement/decimal.js';
import {quoted} from '../formulas.js';

/** @import {Decimal} from '../../../statement/decimal.js' */
/** @import {Amount, Column} from './columns.js' */

/** Only the name tells a duration from a time of day. */
export const DURATION = /duration|dauer|durée|duraci|hours|elapsed|spent|length/i;

/** The user has to say what two parts mean. */
export const FORMS = [
  {suffix: '', pattern: /^\d+:\d\d:\d\d(\.\d+)?$/, like: '_%:__:__%', factors: [3600, 60, 1]},
  {suffix: ' (h:mm)', pattern: /^\d+:\d\d$/, like: '_%:__', factors: [3600, 60]},
  {suffix: ' (m:ss)', pattern: /^\d+:\d\d$/, like: '_%:__', factors: [60, 1]},
];

/** @type {(column: Column, form: (typeof FORMS)[0]) => Column & Amount} */
export function durationOf({name, term, texts, values}, {suffix, pattern, like, factors}) {
  const fits = [`trim(${term}) like '${like}'`, ...['%-%', '%.%:%', `${'%:'.repeat(factors.length)}%`].map(wrong => `${term} not like '${wrong}'`)].join(' and ');
  const [first, ...rest] = factors.map((_, i) => `split_part(${term}, ':', ${i + 1})`);
  // A text in place of a number rejects the row and says why.
  const parts = [`case when ${fits} then ${first} else 'the duration ' || ${term} end`, ...rest];
  const secondsOf = (/** @type {string} */ text) => text.split(':').map(part => asDecimal(part) ?? integer(0)).reduce((all, {units, scale}, i) => sum(all, {units: units * BigInt(factors[i]), scale}), integer(0));
  const numbers = texts.map(text => (pattern.test(text.trim()) ? secondsOf(text) : text ? undefined : null));
  const added = (/** @type {string[]} */ terms) => terms.map((part, i) => `${part} * ${factors[i]}`).join(' + ');
  const duration = {fits, digits: `replace(${term}, ':', '')`, seconds: added([first, ...rest]), isAmbiguous: suffix !== ''};
  return {name: name + suffix, term: added(parts), texts, values, numbers, isDuration: true, duration};
}

/** @param {string} value the name of a sum of seconds */
export const hoursFormula = value => `round(${quoted(value)} / 3600, 2)`;

/** @param {Decimal} seconds */
export function durationText(seconds) {
  const {units} = rounded(seconds, 0);
  const rest = [(units / 60n) % 60n, units % 60n].map(part => String(part).padStart(2, '0'));
  return `${units / 3600n}:${rest.join(':')} (${plain(rounded(quotient(seconds, integer(3600)), 2))} hours)`;
}
