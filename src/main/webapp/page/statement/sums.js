/** Adds readings up, as the server's Sums and KeyTally do. */

import {isLess, parseDecimal, plain, sum} from './decimal.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Decimal} from './decimal.js' */
/** @import {Measure, Reading} from './reading.js' */
/** @typedef {{time: bigint, micros: bigint, origin: string}} Position */
/** @typedef {{number?: Decimal, latest?: Position & {text: string}, distinct: Set<string>}} Value */

/** A line with more has no count of them. */
const MAX_DISTINCT = 250_000;

export class Sums {
  #measures;
  #count = 0;

  /** @type {Value[]} */
  #values;

  /** @param {Measure[]} measures */
  constructor(measures) {
    this.#measures = measures;
    this.#values = measures.map(() => ({distinct: new Set()}));
  }

  /** @type {(entry: ProvedEntry, reading: Reading) => void} */
  add({micros, origin}, {time = 0n, values}) {
    this.#count++;
    // Origins sort by node first, also if one node's name begins with another's.
    const position = {time, micros, origin: origin.replace('~', '\0')};
    this.#measures.forEach(({name, kind}, i) => {
      const value = this.#values[i];
      for (const text of values[i]) {
        if (kind === 'unique') {
          value.distinct.add(text);
        } else if (kind !== 'latest') {
          value.number = combined(kind, value.number, parseDecimal(name, text));
        } else if (!value.latest || isLater(position, value.latest)) {
          value.latest = {...position, text};
        }
      }
    });
  }

  /**
   * @param {number} index of a measure
   * @returns {string | null} null if no entry has the value
   */
  text(index) {
    const {number, latest, distinct} = this.#values[index];
    const {kind} = this.#measures[index];
    if (kind === 'count') {
      return String(this.#count);
    }
    if (kind === 'unique') {
      return distinct.size > MAX_DISTINCT ? null : String(distinct.size);
    }
    return number ? plain(number) : (latest?.text ?? null);
  }
}

/** @type {(kind: string, present: Decimal | undefined, number: Decimal) => Decimal} */
function combined(kind, present, number) {
  if (present && kind === 'sum') {
    return sum(present, number);
  }
  return !present || isLess(number, present) === (kind === 'min') ? number : present;
}

/** @type {(one: Position, other: Position) => boolean} */
function isLater(one, other) {
  const differing = /** @type {const} */ (['time', 'micros', 'origin']).find(part => one[part] !== other[part]);
  return differing !== undefined && one[differing] > other[differing];
}
