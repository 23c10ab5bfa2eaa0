/** A paged table of the customer's page, which loads and refreshes independently of the other parts. */

import {List} from '../list.js';
import {changed, parametersOf, routeOf} from '../views/views/query.js';
import {read, readSoFar} from '../views/views/requests.js';
import {Part} from './part.js';

/** @import {View} from '../view.js' */

/**
 * A part that shows one page of a view's totals, entries or periods.
 * @template T
 */
export class Listing {
  #listOf;
  #list;
  #part;
  #isEarly = false;

  /** Whether the results lack entries, because the view is still filling or entries have expired. */
  isPartial = false;

  /**
   * @param {View} tab
   * @param {URLSearchParams} query as in the address of a view
   * @param {number} pageSize
   * @param {() => void} draw
   */
  constructor(tab, query, pageSize, draw) {
    /** @param {string} where */
    const readPage = async where => {
      const {page, remarks} = await (query.get('show') === 'periods' ? read(where, false, tab.signal) : readSoFar(where, true, tab.signal));
      this.#isEarly = remarks.isEarly;
      this.isPartial = remarks.isEarly || remarks.isExpired;
      return page;
    };
    const refresh = () => this.#part.reload();
    /** @type {(asked: URLSearchParams) => List<T>} */
    this.#listOf = asked => new List(tab, routeOf(asked), () => {}, {pageSize, parameters: parametersOf(asked), read: readPage, refresh, gap: 'Try another page.'});
    this.query = query;
    this.#list = this.#listOf(query);
    /** @type {Part} */
    const part = new Part(tab, () => this.#list.load().then(() => this.#isEarly), draw);
    this.#part = part;
  }

  get items() {
    return this.#list.items;
  }

  /** @param {Record<string, string | undefined>} changes of the query */
  ask(changes) {
    this.query = changed(this.query, changes);
    this.#list = this.#listOf(this.query);
    this.#part.reload();
  }

  /** @type {(subject: string, table: HTMLElement, none: HTMLElement) => unknown} the table with its pager, or what stands in for it */
  content(subject, table, none) {
    return this.#part.problem(subject) ?? this.#list.content(table, none);
  }
}
