/** Checks how a line divides its counts and sums among streams and sites, as the command's Shares does. */

import {groupTotal} from './credits.js';

/** @import {Measure} from './definition.js' */
/** @import {Group} from './file.js' */

/** @type {(group: {stream: string, site?: string}) => string} */
const nameOf = ({stream, site}) => `stream ${stream} at ${site === undefined ? 'headquarters' : `site ${site}`}`;

/** Adds up a file's entries by stream and site, to compare them with the groups of the signed line. */
export class Shares {
  /** @type {Map<string, {entries: number, totals: InstanceType<Measure['aggregate']>[]}>} */
  #found = new Map();
  #measures;

  /** @param {Measure[]} measures */
  constructor(measures) {
    this.#measures = measures;
  }

  /**
   * Counts an entry, and returns the totals to add its values to.
   * @param {{stream: string, site?: string}} group
   */
  add(group) {
    const share = this.#found.get(nameOf(group)) ?? {entries: 0, totals: this.#measures.map(({aggregate}) => new aggregate())};
    this.#found.set(nameOf(group), share);
    share.entries++;
    return share.totals;
  }

  /** @param {Group[]} groups of the signed line */
  compare(groups) {
    const names = groups.map(nameOf);
    for (const share of new Set([...names, ...this.#found.keys()].sort())) {
      const signed = groups.filter((group, i) => names[i] === share);
      const found = this.#found.get(share);
      if (
        found?.entries !== signed.reduce((all, {entries}) => all + entries, 0) ||
        this.#measures.some(({name, kind}, i) => kind === 'sum' && groupTotal(signed, name, kind) !== found.totals[i].result())
      ) {
        throw new Error(`The signed line has other totals for ${share} than its entries give.`);
      }
    }
  }
}
