/** Counts who has signed the billed or the credited entries of a line, as the command's SignerCounts does. */

import {count} from '../text.js';
import {checkOriginal} from './original.js';

/** @import {Policy} from '../tlog/policy.js' */
/** @import {ProvedEntry} from '../tlog/receipt.js' */

/** Verifies the sites' signatures on one list of a file's entries, and counts the entries by signer. */
export class SignerCounts {
  /** @type {Map<string, number>} by site */
  #signed = new Map();
  /** @type {Map<string, number>} by the name of a site that the policy lacks */
  #keyless = new Map();
  /** @type {Set<string>} */
  #originals = new Set();
  #own = 0;
  #absent;
  #policy;
  #nouns;

  /**
   * @param {Policy} policy
   * @param {number} all how many billed, or credited, entries the line has
   * @param {[one: string, many: string]} nouns
   */
  constructor(policy, all, nouns) {
    this.#policy = policy;
    this.#absent = all;
    this.#nouns = nouns;
  }

  /** @param {ProvedEntry} entry fails if it is a copy that its site's keys do not prove */
  async add(entry) {
    const {from} = entry;
    this.#absent--;
    if (!from) {
      this.#own++;
      return;
    }
    const keys = this.#policy.sites.get(from.site);
    if (keys) {
      // A shop that was renamed has its key under two names, which give its copies different ids.
      const original = await checkOriginal(entry, from, keys);
      if (this.#originals.has(original)) {
        throw new Error('it has the same original as another entry');
      }
      this.#originals.add(original);
    }
    const counts = keys ? this.#signed : this.#keyless;
    counts.set(from.site, (counts.get(from.site) ?? 0) + 1);
  }

  get lacksKeys() {
    return this.#keyless.size > 0;
  }

  /** Whether an entry was written at headquarters. That proves that no site signed it, whereas an absent entry or key leaves it open. */
  get hasOwn() {
    return this.#own > 0;
  }

  /** A phrase for each site that has signed entries, with their number. */
  signed() {
    return [...this.#signed].sort().map(([site, some]) => `${count(some, ...this.#nouns)} signed by site ${site}`);
  }

  /** Phrases for the entries without a verified signature of a site. */
  unsigned() {
    /** @type {(some: number, text: string) => string[]} */
    const phrase = (some, text) => (some > 0 ? [`${count(some, ...this.#nouns)} ${text}`] : []);
    return [
      ...phrase(this.#own, 'signed only by headquarters'),
      ...[...this.#keyless].sort().flatMap(([site, some]) => phrase(some, `not checked, because the policy has no key of site ${site}`)),
      ...phrase(this.#absent, 'absent, and so not checked'),
    ];
  }
}
