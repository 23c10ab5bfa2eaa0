import {Refusal, call, exact, path} from '../../client.js';
import {el} from '../../dom.js';
import {isInvalid} from '../../entries.js';
import {List} from '../../list.js';
import {badge, empty, keyed, notice} from '../../ui.js';
import {messageOf} from '../../view.js';
import {parametersOf, sectionOf, timeProblem} from './query.js';

/** @import {View} from '../../view.js' */

/** After a read, the page rests this many times as long, so that an open tab does not keep a node busy. */
const REST = 10;

/**
 * One page of the totals, the entries or the rejected entries that a query asks for.
 * @template T
 */
export class Results {
  #list;
  #draw;
  #isReady;
  #partial = false;
  #due = 0;

  /** @type {string | undefined} why the query is invalid */
  #problem;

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
    this.#problem = timeProblem(query);
    /** @type {List<T>} */
    const list = new List(tab, path('views', query.get('view'), sectionOf(query)), draw, {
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
    const read = async partial => exact(await (await call('GET', `${route}?${query}${partial ? '&partial=true' : ''}`, {signal})).text());
    try {
      const page = await read(!this.#isReady()).catch(failure => (isBehind(failure) ? read(true) : Promise.reject(failure)));
      this.#partial = page.partial === true;
      return page;
    } catch (failure) {
      if (isInvalid(failure)) {
        this.#problem = messageOf(failure);
        this.#draw();
      }
      throw failure;
    }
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
      if (!isInvalid(failure)) {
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
    return this.#list.content(table, this.#partial ? empty('Nothing so far', 'The view has not read the whole log yet.') : empty(title, advice));
  }
}

/** @param {unknown} failure */
const isBehind = failure => failure instanceof Refusal && failure.problem.type === 'urn:parley:problem:behind';
