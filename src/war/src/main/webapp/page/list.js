/** Pages through any list of the API that responds with `items` and a `next` cursor. */

import {get} from './client.js';
import {number} from './text.js';
import {button, empty, filter, footer, hint, loading, toolbar} from './ui.js';

/** @import {View} from './view.js' */

const PAGE_SIZE = 50;

/** The API's pages may be short, for example after many deletions. */
const MAX_REQUESTS = 6;

/**
 * One page of a list of the API.
 * @template T
 */
export class List {
  #view;
  #path;
  #draw;
  #pageSize;
  #parameters;
  #read;
  #gap;
  #refresh;
  #loaded = false;

  /** @type {{prefix: string, cursors: string[]}} with the cursors of the pages up to this one */
  #position = {prefix: '', cursors: []};

  /** @type {string | undefined} */
  #next;

  /** @type {T[]} */
  items = [];

  /**
   * @param {View} view
   * @param {string} path such as "counters"
   * @param {() => void} draw is called after each load
   * @param {{pageSize?: number, parameters?: string[][], read?: typeof get, refresh?: () => unknown, gap?: string}} [options]
   *     `parameters` go into each request's query, `read` makes the request, `refresh` loads another page if no poll follows soon, and `gap` explains an empty page
   */
  constructor(view, path, draw, {pageSize = PAGE_SIZE, parameters = [], read = get, refresh = () => this.refresh(), gap = 'The items in this range were deleted.'} = {}) {
    this.#view = view;
    this.#path = path;
    this.#draw = draw;
    this.#pageSize = pageSize;
    this.#parameters = parameters;
    this.#read = read;
    this.#gap = gap;
    this.#refresh = refresh;
  }

  get isFirstPage() {
    return this.#position.cursors.length === 0;
  }

  async load() {
    const position = this.#position;
    const {prefix, cursors} = position;
    const items = [];
    let after = cursors.at(-1);
    for (let i = 0; i < MAX_REQUESTS; i++) {
      const query = new URLSearchParams({limit: String(this.#pageSize - items.length), ...(prefix && {prefix}), ...(after && {after})});
      this.#parameters.forEach(([name, value]) => query.append(name, value));
      const page = await this.#read(`${this.#path}?${query}`, {signal: this.#view.signal});
      if (position !== this.#position) {
        return;
      }
      items.push(...page.items);
      after = page.next;
      if (after === undefined || items.length >= this.#pageSize) {
        break;
      }
    }
    this.items = items;
    this.#next = after;
    this.#loaded = true;
    this.#draw();
  }

  /** Loads ahead of the next poll, which reports any failure. */
  refresh() {
    this.load().catch(() => {});
  }

  /** @type {(prefix: string, cursors: string[]) => void} */
  #go = (prefix, cursors) => {
    this.#position = {prefix, cursors};
    this.#refresh();
  };

  /** Goes to the first page, for when the list's contents have changed. */
  restart() {
    this.#go(this.#position.prefix, []);
  }

  filter() {
    return filter('Name prefix', prefix => this.#go(prefix, []));
  }

  /**
   * The table and its pager, or what stands in for them.
   * @param {HTMLElement} table
   * @param {HTMLElement} none is shown if the whole list is empty
   */
  content(table, none) {
    if (!this.#loaded) {
      return loading();
    }
    const {prefix, cursors} = this.#position;
    const next = this.#next;
    if (this.isFirstPage && !next) {
      const nothing = prefix ? empty('No matches', `No name starts with “${prefix}”.`) : none;
      return this.items.length > 0 ? table : nothing;
    }
    return [
      this.items.length > 0 ? table : empty('Nothing on this page', this.#gap),
      footer(
        hint(`Page ${number(cursors.length + 1)}`),
        toolbar(
          button('Previous', () => this.#go(prefix, cursors.slice(0, -1)), {disabled: this.isFirstPage}),
          button('Next', () => next && this.#go(prefix, [...cursors, next]), {disabled: !next}),
        ),
      ),
    ];
  }
}
