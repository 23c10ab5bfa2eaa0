/** Loads and polls the results of a query of a view, and collects the node's remarks on what they lack. */

import {Refusal} from '../../client.js';
import {el} from '../../dom.js';
import {List} from '../../list.js';
import {empty, keyed, notice} from '../../ui.js';
import {isInvalid, messageOf} from '../../view.js';
import {gapsOf, omissionsNote} from './account.js';
import {reworded} from './advice.js';
import {partialMark} from './figures.js';
import {marked} from './formulas.js';
import {addressOf, isBilling, parametersOf, routeOf, timeProblem} from './query.js';
import {isBehind, read, readSoFar} from './requests.js';

/** @import {View} from '../../view.js' */
/** @import {Remarks} from './requests.js' */

/** After a read, the next waits this many times as long as it took, so that an open tab does not keep a node busy. */
const REST = 10;

/**
 * One page of the totals, the entries or the periods that a query asks for.
 * @template T
 */
export class Results {
  #list;
  #draw;
  #isReady;
  #isBilling;
  #query;
  #signal;
  #alongside;
  #isLoaded = false;
  #due = 0;
  #awaitsReady = false;

  /** @type {Map<'beside' | 'page', Remarks>} */
  #remarks = new Map();

  /** @type {string | undefined} why the query is invalid */
  #problem;

  /** @type {string | undefined} why the node does not give the results for now */
  #obstacle;

  /** @type {string | undefined} an earlier end for the query's range, which keeps new entries out */
  until;

  /**
   * @param {View} tab
   * @param {URLSearchParams} query
   * @param {{pageSize: number, isReady: () => boolean, draw: () => void, alongside?: () => Promise<unknown>}} options `alongside` loads what is shown with the page
   */
  constructor(tab, query, {pageSize, isReady, draw, alongside}) {
    this.#draw = draw;
    this.#query = query;
    this.#signal = tab.signal;
    this.#alongside = alongside;
    this.#isReady = isReady;
    this.#isBilling = isBilling(query);
    this.#problem = timeProblem(query);
    /** @type {List<T>} */
    const list = new List(tab, routeOf(query), draw, {
      pageSize,
      parameters: parametersOf(query),
      read: where => this.#read(where),
      gap: 'The search found nothing in this part of the view.',
    });
    this.#list = list;
  }

  get items() {
    return this.#problem ? [] : this.#list.items;
  }

  get isRefused() {
    return this.#problem !== undefined;
  }

  get isLoading() {
    return !this.#isLoaded && !this.#problem && !this.#obstacle;
  }

  /** Whether any of the figures was read before the view reached the end of the log. */
  get isPartial() {
    return [...this.#remarks.values()].some(one => one.isEarly);
  }

  /** Whether any of the figures leaves something out, for now or for good. */
  get hasGaps() {
    return this.isPartial || [...this.#remarks.values()].some(one => gapsOf(one).length > 0);
  }

  /**
   * Reads figures that are shown beside the page, so that the notes cover them too.
   * @param {string} where
   */
  async readBeside(where) {
    const {page, remarks} = await readSoFar(where, this.#isReady(), this.#signal);
    this.#remarks.set('beside', remarks);
    return page;
  }

  /** @param {string} where */
  async #read(where) {
    const [route, parameters] = where.split('?');
    const query = new URLSearchParams(parameters);
    if (this.until) {
      query.set('to', this.until);
    }
    try {
      const address = `${route}?${query}`;
      const {page, remarks} = await (this.#isBilling ? read(address, route.endsWith('/unbilled'), this.#signal) : readSoFar(address, this.#isReady(), this.#signal));
      this.#remarks.set('page', remarks);
      this.#obstacle = undefined;
      return page;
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
   * Whether the node refuses periods or statements because the view is behind the log, or the user may not read all its streams.
   * The panel explains such a refusal, and no outage banner appears.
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
    // Figures from the time of filling are replaced without a rest once the view is ready.
    if (this.#problem || (started < this.#due && !(this.#awaitsReady && this.#isReady()))) {
      return;
    }
    const wasReady = this.#isReady();
    this.#awaitsReady = false;
    this.#due = Infinity;
    try {
      await Promise.all([this.#list.load(), this.#alongside?.()]);
      this.#isLoaded = true;
      this.#awaitsReady = !wasReady;
      this.#draw();
      this.#due = performance.now() + REST * (performance.now() - started);
    } catch (failure) {
      this.#due = 0;
      if (!isInvalid(failure) && !this.#isObstacle(failure)) {
        throw failure;
      }
    }
  }

  /** Marks a page that leaves something out. */
  mark() {
    return this.hasGaps && keyed('/partial', partialMark());
  }

  /** What the reader has to know before relying on the results. */
  notes() {
    const all = this.#problem ? [] : [...this.#remarks.values()];
    const omissions = omissionsNote(all, addressOf({view: this.#query.get('view') ?? '', show: 'rejected'}));
    const warnings = [...new Set(all.flatMap(one => one.warnings ?? []))];
    return [
      warnings.length > 0 && keyed('/warnings', notice('warning', warnings.map(text => el('p', {}, reworded(text))))),
      omissions && keyed('/omitted', omissions),
    ];
  }

  /** @type {(table: HTMLElement, title: string, advice: string) => unknown} the table with its pager, or what stands in for it */
  content(table, title, advice) {
    if (this.#problem) {
      const formula = new URLSearchParams(parametersOf(this.#query)).get('filter');
      const where = formula && this.#problem.startsWith('filter') && marked(formula, this.#problem);
      return el('div', {class: 'form', 'data-key': '/problem'}, notice('bad', el('strong', {}, 'Invalid search'), el('p', {}, this.#problem), where));
    }
    if (this.#obstacle) {
      return empty('Not available', this.#obstacle);
    }
    return this.#list.content(table, this.isPartial ? empty('Nothing so far', 'The view has not read the whole log yet.') : empty(title, advice));
  }
}
