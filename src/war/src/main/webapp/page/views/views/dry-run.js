/** Trying a definition on the latest entries while the user writes it. */

import {call, exact, path} from '../../client.js';
import {el} from '../../dom.js';
import {rowOf} from '../../entry.js';
import {table} from '../../table.js';
import {count, number} from '../../text.js';
import {hint} from '../../ui.js';
import {messageOf} from '../../view.js';
import {reworded} from './advice.js';
import {marked} from './formulas.js';
import {OUTCOME, PAYLOAD, REASON, readingColumns} from './rows.js';

/** @import {View} from '../../view.js' */
/** @import {ViewRow} from './rows.js' */

const TYPING_MILLIS = 400;
const EXAMPLES = 5;
const MAX_EXAMPLE = 40;

/** @param {number} entries */
const latest = entries => `the latest ${count(entries, 'entry', 'entries')}`;

/** @param {string[]} texts */
const warning = texts => texts.length > 0 && el('div', {class: 'notice warning'}, texts.map(text => el('p', {}, text)));

/** Sends the editor's definition to the node as a dry run, and renders the latest result. */
export class DryRun {
  #tab;
  #where;
  #draw;
  #typing = 0;

  /** @type {string | undefined} */
  #wanted;

  /** @type {{json?: string, rows?: ViewRow[], warnings?: string[], problem?: string}} The last result, which stays on the page until the next has come. */
  #last = {};

  /**
   * @param {View} tab
   * @param {string} name
   * @param {() => void} draw
   */
  constructor(tab, name, draw) {
    this.#tab = tab;
    this.#where = `${path('views', name)}?dryRun=true`;
    this.#draw = draw;
  }

  /** Whether the node accepts the present definition. */
  get isValid() {
    return this.#last.json === this.#wanted && this.#last.rows !== undefined;
  }

  /**
   * Tries a changed definition once the user pauses.
   * @param {string | undefined} json undefined if there is nothing to try yet
   * @param {string} [problem] what is known to be wrong with it without asking
   */
  follow(json, problem) {
    if (json === undefined || problem) {
      this.#wanted = undefined;
      this.#last = {problem};
    } else if (json !== this.#wanted) {
      this.#wanted = json;
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.run(), TYPING_MILLIS);
    }
  }

  async run() {
    const json = this.#wanted;
    if (json === undefined) {
      return;
    }
    let outcome;
    try {
      const response = await call('PUT', this.#where, {body: json, headers: {'Content-Type': 'application/json'}, signal: this.#tab.signal});
      const {items, warnings} = exact(await response.text());
      outcome = {rows: items.map(rowOf), warnings: warnings?.map(reworded)};
    } catch (failure) {
      outcome = {problem: reworded(messageOf(failure))};
    }
    if (json === this.#wanted) {
      this.#last = {json, ...outcome};
      this.#draw();
    }
  }

  /**
   * What a formula gives, or what is wrong with it.
   * @param {string} [name] of a computed value; none for the filter
   */
  preview(name) {
    const {json, rows = [], warnings = [], problem} = this.#last;
    const member = name === undefined ? 'filter' : `computed.${name}`;
    if (json && problem?.startsWith(`${member}:`)) {
      const {filter, computed} = JSON.parse(json);
      return el('div', {class: 'notice bad'}, el('p', {}, problem.slice(member.length + 2)), marked(String(name === undefined ? filter : computed[name]), problem));
    }
    if (problem) {
      return hint('There is no preview while another part of the definition is wrong.');
    }
    const own = warnings.filter(text => text.startsWith(member) && /[ :]/.test(text[member.length]));
    return [name === undefined ? selected(rows) : results(rows, name), warning(own)];
  }

  /** One sentence on the whole definition, and the node's warnings. */
  verdict() {
    const {rows, warnings = [], problem} = this.#last;
    const waiting = hint(this.#wanted ? 'Trying the definition…' : 'Enter a stream to begin.');
    const said = problem ? el('p', {class: 'notice bad'}, problem) : rows ? verdict(rows, warnings) : waiting;
    return el('div', {class: 'verdict', role: 'status', tabindex: warnings.length > 0 && 0, 'data-key': '/verdict'}, said);
  }

  /** What becomes of each entry, if that is known. */
  outcomes() {
    const {json, rows = []} = this.#last;
    return json && rows.length > 0 ? outcomes(rows, json) : undefined;
  }
}

/** @param {ViewRow[]} rows */
function selected(rows) {
  const failure = rows.find(row => row.reason?.startsWith('filter'));
  const skipped = rows.filter(row => row.outcome === 'skipped').length;
  return rows.length > 0 && [hint(`The view skips ${number(skipped)} of ${latest(rows.length)}.`), failure && el('p', {class: 'notice warning'}, failure.reason)];
}

/** @type {(rows: ViewRow[], name: string) => unknown} */
function results(rows, name) {
  const errors = rows.flatMap(({errors = {}}) => (Object.hasOwn(errors, name) ? [errors[name]] : []));
  const values = rows.flatMap(({computed = {}, errors = {}}) => (Object.hasOwn(computed, name) && !Object.hasOwn(errors, name) ? [computed[name]] : []));
  const texts = [...new Set(values.map(value => (typeof value === 'string' ? value || "''" : JSON.stringify(value))))];
  const example = (/** @type {string} */ text) => el('code', {}, text.length > MAX_EXAMPLE ? `${text.slice(0, MAX_EXAMPLE)}…` : text);
  return [
    texts.length > 0 && el('p', {class: 'examples'}, el('span', {class: 'hint'}, 'In the latest entries:'), texts.slice(0, EXAMPLES).map(example)),
    errors.length > 0 && el('p', {class: 'notice warning'}, `It fails for ${number(errors.length)} of ${latest(rows.length)}: ${errors[0]}`),
  ];
}

/** @type {(rows: ViewRow[], warnings: string[]) => HTMLElement | false} */
function verdict(rows, warnings) {
  const [counted, rejected, skipped] = ['counted', 'rejected', 'skipped'].map(outcome => rows.filter(row => row.outcome === outcome).length);
  const text =
    rows.length === 0
      ? 'The definition is valid, but its streams have no entries to try it on.'
      : `Of ${latest(rows.length)}: ${number(counted)} counted, ${number(rejected)} rejected, ${number(skipped)} skipped.`;
  return counted > 0 && rejected + warnings.length === 0 ? el('p', {class: 'notice good'}, text) : warning([text, ...warnings]);
}

/** @type {(rows: ViewRow[], json: string) => HTMLElement} */
function outcomes(rows, json) {
  const reason = rows.some(row => row.reason) ? [REASON] : [];
  const list = table(rows, {label: 'Outcomes', key: row => row.path, columns: [OUTCOME, ...reason, ...readingColumns(JSON.parse(json)), PAYLOAD]});
  list.classList.add('history');
  return list;
}
