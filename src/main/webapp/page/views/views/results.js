import {Refusal, call, exact} from '../../client.js';
import {el} from '../../dom.js';
import {isInvalid} from '../../entries.js';
import {List} from '../../list.js';
import {badge, empty, keyed, notice} from '../../ui.js';
import {messageOf} from '../../view.js';
import {omissionsNote} from './account.js';
import {isBilling, parametersOf, routeOf, timeProblem} from './query.js';

/** @import {View} from '../../view.js' */
/** @import {Omissions} from './account.js' */

/** After a read, the page rests this many times as long, so that an open tab does not keep a node busy. */
const REST = 10;

const EXPIRED =
  'These totals are partial. Statements stand in for expired entries only in whole periods, not for unique values, and not if the entries expired before the period was closed.';

/**
 * One page of the totals, the entries or the periods that a query asks for.
 * @template T
 */
export class Results {
  #list;
  #draw;
  #isReady;
  #isBilling;
  #partial = false;
  #expired = false;
  #due = 0;

  /** @type {Omissions} */
  #omissions = {};

  /** @type {string | undefined} why the query is invalid */
  #problem;

  /** @type {string | undefined} why the node does not give the results for now */
  #obstacle;

  /** @type {string | undefined} an earlier end for the query's range, which keeps new entries out */
  until;

  /**
   * @param {View} tab
   * @param {URLSearchParams} query
   * @param {{pageSize: number, isReady: () => boolean, draw: () => void}} options
   */
  constructor(tab, query, {pageSize, isReady, draw}) {
    this.#draw = draw;
    this.#isReady = isReady;
    this.#isBilling = isBilling(query);
    this.#problem = timeProblem(query);
    /** @type {List<T>} */
    const list = new List(tab, routeOf(query), draw, {
      pageSize,
      parameters: parametersOf(query),
      read: where => this.#read(where, tab.signal),
      gap: 'The search found nothing in this part of the view.',
    });
    this.#list = list;
  }

  get items() {
    return this.#problem ? [] : this.#list.items;
  }

  /** @type {(where: string, signal: AbortSignal) => Promise<unknown>} */
  async #read(where, signal) {
    const [route, parameters] = where.split('?');
    const query = new URLSearchParams(parameters);
    if (this.until) {
      query.set('to', this.until);
    }
    /** @param {boolean} partial */
    const read = async partial => {
      const page = exact(await (await call('GET', `${route}?${query}${partial ? '&partial=true' : ''}`, {signal})).text());
      // Without being asked for a part, the node gives one only if entries have expired.
      this.#partial = page.partial === true && partial;
      this.#expired = page.partial === true && !partial;
      this.#omissions = {omitted: page.omitted, includesErased: page.includesErased};
      this.#obstacle = undefined;
      return page;
    };
    try {
      return await (this.#isBilling ? read(false) : read(!this.#isReady()).catch(failure => (isBehind(failure) ? read(true) : Promise.reject(failure))));
    } catch (failure) {
      if (isInvalid(failure)) {
        this.#problem = messageOf(failure);
        this.#draw();
      } else if (this.#isObstacle(failure)) {
        this.#obstacle = messageOf(failure);
        this.#draw();
      }
      throw failure;
    }
  }

  /**
   * Statements need the whole view, and the right to read all its streams. Lacking either is no outage.
   * @param {unknown} failure
   */
  #isObstacle(failure) {
    return this.#isBilling && (isBehind(failure) || (failure instanceof Refusal && failure.status === 403));
  }

  /** Loads ahead of the next poll, which reports any failure. */
  refresh() {
    this.#list.refresh();
  }

  /** Reads the page again if that is due. */
  async poll() {
    const started = performance.now();
    if (this.#problem || started < this.#due) {
      return;
    }
    this.#due = Infinity;
    try {
      await this.#list.load();
      this.#due = performance.now() + REST * (performance.now() - started);
    } catch (failure) {
      this.#due = 0;
      if (!isInvalid(failure) && !this.#isObstacle(failure)) {
        throw failure;
      }
    }
  }

  /** Marks a page that was read before the view reached the end of the log. */
  mark() {
    return this.#partial && keyed('/partial', badge('warning', 'Partial', 'The view has not read the whole log yet'));
  }

  /** @type {(table: HTMLElement, title: string, advice: string) => unknown} the table with its pager, or what stands in for it */
  content(table, title, advice) {
    if (this.#problem) {
      return el('div', {class: 'form', 'data-key': '/problem'}, notice('bad', el('strong', {}, 'Invalid search'), el('p', {}, this.#problem)));
    }
    if (this.#obstacle) {
      return empty('Not available', this.#obstacle);
    }
    const omissions = omissionsNote(this.#omissions, this.#expired);
    return [
      omissions && el('div', {class: 'form', 'data-key': '/omitted'}, omissions),
      this.#expired && el('div', {class: 'form', 'data-key': '/expired'}, notice('warning', el('strong', {}, 'Expired entries are missing'), el('p', {}, EXPIRED))),
      this.#list.content(table, this.#partial ? empty('Nothing so far', 'The view has not read the whole log yet.') : empty(title, advice)),
    ];
  }
}

/** @param {unknown} failure */
const isBehind = failure => failure instanceof Refusal && failure.problem.type === 'urn:parley:problem:behind';
