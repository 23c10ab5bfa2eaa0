/**
 * Computes the counts and sums of a statement's line that has credits. Each is a difference: what the line bills, minus what it
 * credits.
 */

import {plain, sum} from './decimal.js';

/** @import {Decimal} from './decimal.js' */
/** @import {Line} from './file.js' */
/** @typedef {[billed: string | null, credited: string | null]} Parts null if no such entry has the value */

/** @param {string} kind of a value; kinds other than count and sum ignore the credited entries */
export const isDifference = kind => kind === 'count' || kind === 'sum';

/** @type {(parts: Parts) => string | null} */
export function difference([billed, credited]) {
  if (credited === null) {
    return billed;
  }
  const {units, scale} = exact(credited);
  return plain(sum(exact(billed ?? '0'), {units: -units, scale}));
}

/** @type {(line: Line, name: string, kind: string) => Parts | undefined} as the line's groups have them; undefined without credits or groups */
export function signedParts({credited, detail, groups, credits = []}, name, kind) {
  if (!credited || detail === 'none' || !isDifference(kind)) {
    return undefined;
  }
  return [groupTotal(groups, name, kind), groupTotal(credits, name, kind)];
}

/** @type {(groups: Line['groups'], name: string, kind: string) => string | null} of a count or a sum */
export function groupTotal(groups, name, kind) {
  const figures = [...(kind === 'count' ? ['0'] : []), ...groups.flatMap(({values}) => values[name] ?? [])];
  return figures.length === 0 ? null : plain(figures.map(exact).reduce(sum));
}

/** @type {(figure: string) => Decimal} a total may have more digits than an entry's number */
function exact(figure) {
  const [whole, fraction = ''] = figure.split('.');
  return {units: BigInt(whole + fraction), scale: fraction.length};
}
