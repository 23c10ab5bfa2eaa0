/**
 * One class for each kind of a view's values, such as sum or unique. Each reads its value from an entry, and adds up the entries of
 * a statement's line.
 */

import {integer, quotient, rounded} from '../formula/exact.js';
import {isLess, parseDecimal, plain, sum, withinLimits} from './decimal.js';
import {asWritten} from './json.js';

/** @import {Decimal} from './decimal.js' */
/** @import {Rules} from './rules.js' */
/** @typedef {{time: bigint, micros: bigint, origin: string}} Position orders the entries for `latest` */

/** A line with more distinct values than this has null for their count. */
const MAX_DISTINCT = 250_000;

/** An average has up to this many more decimal places than its sum. */
const AVERAGE_PLACES = 6;

/** The running total of one value. A subclass overrides `add` and `result`, and `read` unless its value is a single text. */
export class Aggregate {
  /** Whether an entry's value is a number, so that 1.50 and 1.5 describe one event. */
  static numeric = false;

  /** @type {(what: string, value: unknown, rules: Rules) => string[] | undefined} what an entry gives; undefined if that counts as absent */
  static read = (what, value, rules) => rules.single(what, asWritten(value));

  /** @type {(texts: string[], position: Position) => void} */
  add() {}

  /** @returns {string | null} null if no entry has the value */
  result() {
    return null;
  }
}

class Count extends Aggregate {
  #count = 0;

  add() {
    this.#count++;
  }

  result() {
    return String(this.#count);
  }
}

/** @type {(combine: (one: Decimal, other: Decimal) => Decimal) => typeof Aggregate} it combines the elements of an array as it does entries */
const combining = combine =>
  class extends Aggregate {
    static numeric = true;

    /** @type {typeof Aggregate.read} */
    static read = (what, value, rules) => {
      const numbers = rules.elements(value).map(element => parseDecimal(what, element));
      return numbers.length === 0 ? undefined : [plain(withinLimits(what, numbers.reduce(combine)))];
    };

    /** @type {Decimal | undefined} */
    #number;

    /** @param {string[]} texts */
    add(texts) {
      for (const number of texts.map(text => parseDecimal('value', text))) {
        this.#number = this.#number ? combine(this.#number, number) : number;
      }
    }

    result() {
      return this.#number ? plain(this.#number) : null;
    }
  };

class Average extends Aggregate {
  static numeric = true;

  /** @type {typeof Aggregate.read} */
  static read = (what, value) => [plain(parseDecimal(what, value))];

  #sum = integer(0);
  #count = 0;

  /** @param {string[]} texts */
  add(texts) {
    this.#sum = texts.map(text => parseDecimal('value', text)).reduce(sum, this.#sum);
    this.#count += texts.length;
  }

  result() {
    if (this.#count === 0) {
      return null;
    }
    let {units, scale} = rounded(quotient(this.#sum, integer(this.#count)), this.#sum.scale + AVERAGE_PLACES);
    while (scale > this.#sum.scale && units % 10n === 0n) {
      [units, scale] = [units / 10n, scale - 1];
    }
    return plain({units, scale});
  }
}

class Unique extends Aggregate {
  /** @type {typeof Aggregate.read} */
  static read = (what, value, rules) => rules.texts(what, value);

  #distinct = new Set();

  /** @param {string[]} texts */
  add(texts) {
    texts.forEach(text => this.#distinct.add(text));
  }

  result() {
    return this.#distinct.size > MAX_DISTINCT ? null : String(this.#distinct.size);
  }
}

class Latest extends Aggregate {
  /** @type {Position & {text: string} | undefined} */
  #latest;

  /** @type {(texts: string[], position: Position) => void} */
  add([text], {time, micros, origin}) {
    // Origins sort by node first, also if one node's name begins with another's.
    const position = {time, micros, origin: origin.replace('~', '\0')};
    if (text !== undefined && (!this.#latest || isLater(position, this.#latest))) {
      this.#latest = {...position, text};
    }
  }

  result() {
    return this.#latest?.text ?? null;
  }
}

/** @type {(one: Position, other: Position) => boolean} */
function isLater(one, other) {
  const differing = /** @type {const} */ (['time', 'micros', 'origin']).find(part => one[part] !== other[part]);
  return differing !== undefined && one[differing] > other[differing];
}

/** @type {Map<string, typeof Aggregate>} by their names in a definition */
export const AGGREGATES = new Map([
  ['count', Count],
  ['sum', combining(sum)],
  ['min', combining((one, other) => (isLess(one, other) ? one : other))],
  ['max', combining((one, other) => (isLess(one, other) ? other : one))],
  ['avg', Average],
  ['unique', Unique],
  ['latest', Latest],
]);
