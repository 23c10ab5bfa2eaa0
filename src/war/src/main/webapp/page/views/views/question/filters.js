/** Shows the filters of a view's query as chips, with the panels that add and change them. */

import {get, path} from '../../../client.js';
import {el} from '../../../dom.js';
import {button, hint, input, notice, select, submit} from '../../../ui.js';
import {isInvalid, messageOf} from '../../../view.js';
import {figure, numericValues} from '../figures.js';
import {COMPARISONS, hasValue, marked} from '../formulas.js';
import {inFormulas, labelOf, labelled} from '../labels.js';
import {changed, dimensionsOf, groupValue, listOf, parameterOf, resolved, sectionOf, totalsAddress} from '../query.js';
import {option} from './menus.js';

/** @import {Total} from '../query.js' */
/** @import {Question} from './line.js' */
/** @import {Menus} from './menus.js' */
/** @typedef {[parameter: string, value: string]} Filter */

/**
 * What an open panel holds.
 * @typedef {object} Edit
 * @property {Filter} [replaced]
 * @property {string} [name] what is compared, or FORMULA; undefined until the user has chosen
 * @property {keyof typeof COMPARISONS} comparison
 * @property {string} typed
 * @property {{value: string, figure: unknown}[]} [suggestions]
 * @property {string} [problem]
 */

const FORMULA = '/formula';
const SUGGESTIONS = 8;
const TYPING_MILLIS = 200;

/** The values of an array that do not match come back too, so more are read than are shown. */
const CANDIDATES = 50;

/** @type {(query: URLSearchParams) => Filter[]} */
function filtersOf(query) {
  const all = [...query].filter(([name, value]) => value && (['stream', 'key', 'site', 'filter'].includes(name) || name.startsWith('field.')));
  const missing = listOf(query, 'missing').map(name => /** @type {Filter} */ (['missing', name]));
  return sectionOf(query) === 'rejected' ? all.filter(([name]) => name === 'stream') : [...all, ...missing];
}

/** @param {Filter} filter */
const nameOf = ([parameter, value]) => (parameter === 'filter' ? FORMULA : parameter === 'missing' ? value : parameter.replace(/^field\./, ''));

/** @type {(query: URLSearchParams, filter?: Filter) => URLSearchParams} */
function without(query, [parameter, value] = ['', '']) {
  const rest = changed(query, {[parameter]: undefined});
  (parameter === 'missing' ? listOf(query, parameter) : query.getAll(parameter)).filter(one => one !== value).forEach(one => rest.append(parameter, one));
  return rest;
}

/**
 * A field has one value or none, so a new choice for it replaces the one before. Streams and formulas add up.
 * @type {(query: URLSearchParams, filter: Filter) => URLSearchParams}
 */
function including(query, filter) {
  const name = nameOf(filter);
  const rest = name === FORMULA || name === 'stream' ? without(query, filter) : unfiltered(query, name);
  rest.append(...filter);
  return rest;
}

/** @type {(query: URLSearchParams, name: string) => URLSearchParams} */
const unfiltered = (query, name) => without(changed(query, {[parameterOf(name)]: undefined}), ['missing', name]);

/**
 * @param {Menus} menus
 * @param {() => void} draw
 * @param {AbortSignal} signal
 * @returns {(question: Question) => HTMLElement[]} renders the chips, and the button that adds one
 */
export function filterMenus(menus, draw, signal) {
  /** @type {Edit} */
  let edit = {comparison: 'is', typed: ''};
  let typing = 0;

  /** @type {(question: Question, name?: string, replaced?: Filter) => void} */
  function begin(question, name, replaced) {
    edit = {name, replaced, comparison: 'is', typed: name === FORMULA ? (replaced?.[1] ?? '') : ''};
    if (name && name !== FORMULA) {
      suggest(question);
    }
  }

  /** @param {Question} question */
  async function suggest(question) {
    const current = edit;
    const {name = '', typed} = current;
    const outcome = await suggestionsFor(question, name, typed, signal).then(
      suggestions => ({suggestions, problem: undefined}),
      failure => ({suggestions: [], problem: messageOf(failure)}),
    );
    if (current.typed === typed) {
      Object.assign(current, outcome);
      draw();
    }
  }

  /** @type {(question: Question, filter?: Filter) => void} */
  function apply({query, ask}, filter) {
    const rest = without(query, edit.replaced);
    menus.close();
    ask(filter ? including(rest, filter) : rest);
    // The chip that had the focus may be gone.
    /** @type {HTMLElement | null} */ (document.querySelector('.question .add .opener'))?.focus();
  }

  /** @param {Question} question */
  function namesPanel(question) {
    /** @param {string} name */
    const choose = name => () => {
      begin(question, name);
      menus.enter();
    };
    return [dimensionsOf(question.definition).map(name => option(labelOf(question.definition, name), choose(name))), el('hr'), option('Formula…', choose(FORMULA))];
  }

  /** @type {(question: Question, name: string) => HTMLElement} */
  function valuesPanel(question, name) {
    const {comparison, typed, suggestions, problem} = edit;
    const isExactOnly = sectionOf(question.query) === 'rejected';
    /** @param {string} text */
    const choose = text => apply(question, edit.comparison === 'is' ? [parameterOf(name), text] : ['filter', COMPARISONS[edit.comparison](name, text)]);
    /** @param {Event} event */
    function onsubmit(event) {
      event.preventDefault();
      if (edit.typed) {
        choose(edit.typed);
      }
    }
    /** @param {{target: HTMLInputElement}} event */
    function oninput(event) {
      edit.typed = event.target.value;
      clearTimeout(typing);
      typing = setTimeout(() => suggest(question), TYPING_MILLIS);
    }
    /** @param {{target: HTMLSelectElement}} event */
    function onchange(event) {
      edit.comparison = /** @type {Edit['comparison']} */ (event.target.value);
      draw();
    }
    const comparisons = (isExactOnly ? ['is'] : Object.keys(COMPARISONS)).map(one => [one, one]);
    const placeholder = name === 'stream' ? 'Name or pattern' : 'Value';
    return el(
      'form',
      {class: 'values', 'data-key': '/values', onsubmit},
      el('div', {class: 'apply'}, el('strong', {}, labelOf(question.definition, name)), select(comparisons, comparison, {'aria-label': 'Comparison', onchange})),
      el('div', {class: 'apply'}, input('value', {type: 'search', placeholder, 'aria-label': placeholder, autocapitalize: 'off', spellcheck: 'false', oninput}), submit('Apply')),
      el(
        'div',
        {role: 'group', 'aria-label': 'Suggestions'},
        suggestions?.map(one => option([el('span', {}, one.value), el('small', {}, one.figure)], () => choose(one.value))),
        !suggestions?.length && hint(problem ?? (suggestions ? `No value ${typed ? 'matches' : 'occurs'} in the chosen entries.` : 'Loading…')),
      ),
      name !== 'stream' && [
        el('hr'),
        el('div', {class: 'pairs'}, option('Has a value', () => apply(question, ['filter', hasValue(name)])), option('Has no value', () => apply(question, ['missing', name]))),
      ],
    );
  }

  /** @param {Question} question */
  function formulaPanel(question) {
    const {definition, query} = question;
    /** @param {Event} event */
    async function onsubmit(event) {
      event.preventDefault();
      const current = edit;
      const formula = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('filter')).trim();
      const problem = formula ? await problemOf(query, formula, signal) : undefined;
      if (current === edit) {
        Object.assign(edit, {typed: formula, problem});
        if (problem) {
          draw();
        } else {
          apply(question, formula ? ['filter', formula] : undefined);
        }
      }
    }
    /** @param {KeyboardEvent} event */
    function onkeydown(event) {
      if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
        event.preventDefault();
        /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
      }
    }
    const amounts = Object.entries(definition.values ?? {}).filter(([, how]) => !how.count).map(([name]) => name);
    const placeholder = "key like 'A%' or stream in ('eu', 'us')";
    return el(
      'form',
      {class: 'formula', 'data-key': FORMULA, onsubmit},
      el('textarea', {name: 'filter', rows: 3, 'aria-label': 'Formula', placeholder, autocapitalize: 'off', spellcheck: 'false', onkeydown}, edit.typed),
      edit.problem && notice('bad', el('p', {}, edit.problem), marked(edit.typed, edit.problem)),
      el('div', {class: 'apply', 'data-key': '/apply'}, hint(`Write it as in SQL, with ${[...amounts, ...dimensionsOf(definition)].map(name => inFormulas(definition, name)).join(', ')}.`), submit('Apply')),
    );
  }

  return question => {
    const {definition, query} = question;
    const panel = () => (edit.name === FORMULA ? formulaPanel(question) : edit.name ? valuesPanel(question, edit.name) : namesPanel(question));

    /** @param {Filter} filter */
    function chip(filter) {
      const [parameter, value] = filter;
      const name = nameOf(filter);
      const [subject, object] = parameter === 'missing' ? [labelOf(definition, name), 'has no value'] : [`${labelOf(definition, name)} is`, value];
      const label = name === FORMULA ? el('code', {title: value}, labelled(definition, value)) : [subject, ' ', el('strong', {title: object}, object)];
      const remove = () => {
        begin(question, undefined, filter);
        apply(question);
      };
      const beside = button('×', remove, {class: 'remove', 'data-key': '/remove', 'aria-label': `Remove the filter ${name === FORMULA ? value : `${subject} ${object}`}`});
      return menus.render({key: `${parameter}=${value}`, label, title: 'Change the filter', classes: 'chip', onopen: () => begin(question, name, filter), beside}, panel);
    }

    const onopen = () => begin(question, sectionOf(query) === 'rejected' ? 'stream' : undefined);
    const distinct = new Map(filtersOf(query).map(filter => [String(filter), filter]));
    return [...[...distinct.values()].map(chip), menus.render({key: '/add', label: 'Add filter', title: 'Add a filter', classes: 'add', onopen}, panel)];
  };
}

/**
 * The largest groups that contain the typed text, among the entries that the rest of the question selects.
 * @type {(question: Question, name: string, typed: string, signal: AbortSignal) => Promise<NonNullable<Edit['suggestions']>>}
 */
async function suggestionsFor({definition, query}, name, typed, signal) {
  const {values = {}} = definition;
  const numeric = numericValues(definition);
  const measure = numeric.find(one => values[one].count) ?? numeric[0];
  const rest = unfiltered(resolved(query, definition), name);
  if (typed) {
    rest.append('filter', COMPARISONS.contains(name, typed));
  }
  const order = measure ? {sort: `-${measure}`, values: measure} : {sort: name};
  /** @type {{items: Total[]}} */
  const {items} = await get(totalsAddress(rest, {by: name, ...order, limit: String(CANDIDATES), partial: 'true'}), {signal});
  return items
    .map(total => ({value: groupValue(total, name) ?? '', figure: measure && figure(total.values[measure], values[measure])}))
    .filter(({value}) => value && value.toLowerCase().includes(typed.toLowerCase()))
    .slice(0, SUGGESTIONS);
}

/**
 * Why the node refuses a formula. With an empty range, it reads no entry.
 * @type {(query: URLSearchParams, filter: string, signal: AbortSignal) => Promise<string | undefined>}
 */
const problemOf = (query, filter, signal) =>
  get(`${path('views', query.get('view'), 'entries')}?${new URLSearchParams({filter, from: '2000-01-01', to: '2000-01-01', partial: 'true'})}`, {signal}).then(
    () => undefined,
    failure => (isInvalid(failure) ? messageOf(failure) : undefined),
  );
