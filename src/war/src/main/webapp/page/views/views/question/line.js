/**
 * The row of controls above a view's results, in which the user builds the query (the "question"): its range, window, grouping,
 * filters and search words.
 */

import {el} from '../../../dom.js';
import {capitalised} from '../../../text.js';
import {button, checkbox, hint, input, submit} from '../../../ui.js';
import {labelOf} from '../labels.js';
import {ALL_TIME, changed, dimensionsOf, isSelection, listOf, resolved, sectionOf, windowOf} from '../query.js';
import {WINDOWS, addDays, isDate, rangeName, wallTime} from '../times.js';
import {calculateMenu} from './calculate.js';
import {filterMenus} from './filters.js';
import {Menus, option} from './menus.js';
import {RANGES} from './ranges.js';

/** @import {View} from '../../../view.js' */
/** @import {StoredFormula} from '../derived.js' */
/** @import {Definition} from '../draft.js' */
/** @typedef {{definition: Definition, query: URLSearchParams, ask: (query: URLSearchParams) => void}} Question */

/**
 * @param {View} tab
 * @param {() => void} draw
 * @returns {(question: Question, stored: StoredFormula[]) => HTMLElement} renders the line
 */
export function questionLine(tab, draw) {
  const menus = new Menus(draw, tab.signal);
  const filters = filterMenus(menus, draw, tab.signal);
  return (question, stored) => {
    const section = sectionOf(question.query);
    const selects = section !== 'rejected';
    return el(
      'div',
      {class: 'question', role: 'search', 'data-key': '/search'},
      selects && rangeMenu(menus, question),
      section === 'totals' && [windowMenu(menus, question), groupingMenu(menus, question), calculateMenu(tab, menus, question, stored)],
      filters(question),
      selects && [...question.query.keys()].some(isSelection) && clearButton(question),
      selects && (hasText(question.definition) || question.query.has('q')) && words(question),
    );
  };
}

/** @type {(menus: Menus, question: Question) => HTMLElement} */
function rangeMenu(menus, question) {
  const {definition, query, ask} = question;
  const asked = resolved(query, definition);
  const range = RANGES.get(query.get('range') ?? '');
  const bounds = rangeName(asked.get('from'), asked.get('to'), definition);

  /** @param {Record<string, string | undefined>} changes */
  function choose(changes) {
    menus.close();
    ask(changed(query, {range: undefined, from: undefined, to: undefined, ...changes}));
  }

  const label = range ? [range.title, el('span', {class: 'muted optional'}, ` ${bounds}`)] : bounds || 'All time';
  return menus.render({key: '/range', label, title: 'Range'}, () => [
    option('All time', () => choose({}), !bounds),
    el('div', {class: 'pairs'}, [...RANGES].map(([name, one]) => option(one.title, () => choose({range: name}), one === range))),
    customRange(asked, definition, choose),
  ]);
}

/** @type {(asked: URLSearchParams, definition: Definition, choose: (bounds: Record<string, string | undefined>) => void) => HTMLElement} */
function customRange(asked, {zone = 'UTC', periodStart}, choose) {
  /**
   * The API's `to` is exclusive, but people name the last day.
   * @param {string} name
   */
  function shown(name) {
    const bound = asked.get(name) ?? '';
    const [date, time = ''] = isDate(bound) ? [addDays(bound, name === 'to' ? -1 : 0)] : wallTime(bound, zone).split('T');
    return [date, time.slice(0, 5)];
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    /** @param {string} name */
    function bound(name) {
      const [date, time] = form.getAll(name).map(String);
      // The fields cannot hold seconds, or the offset that tells a repeated hour from its twin.
      if (String([date, time]) === String(shown(name))) {
        return asked.get(name) ?? undefined;
      }
      return date ? (time ? `${date}T${time}` : addDays(date, name === 'to' ? 1 : 0)) : undefined;
    }
    choose({from: bound('from'), to: bound('to')});
  }

  /** @type {(label: string, name: string) => HTMLElement[]} */
  const row = (label, name) => [
    el('span', {}, label),
    input(name, {type: 'date', required: false, max: '9998-12-31', value: shown(name)[0], 'aria-label': `${label} date`}),
    input(name, {type: 'time', required: false, value: shown(name)[1], 'aria-label': `${label} time`}),
  ];
  const days = periodStart?.time ? `, where a day begins at ${periodStart.time}` : '';
  return el(
    'form',
    {class: 'custom', onsubmit},
    el('div', {class: 'bounds'}, row('From', 'from'), row('To', 'to')),
    el('div', {class: 'apply'}, hint(`In ${zone}${days}. Without a time, the whole day counts.`), submit('Apply')),
  );
}

/** @type {(menus: Menus, question: Question) => HTMLElement} */
function windowMenu(menus, {query, ask}) {
  const current = windowOf(query);
  const label = (/** @type {string} */ window) => (window === ALL_TIME ? 'In total' : `Per ${window}`);
  /** @param {string} window */
  function choose(window) {
    menus.close();
    ask(regrouped(query, {window}));
  }
  return menus.render({key: '/window', label: label(current), title: 'Window'}, () =>
    [ALL_TIME, ...WINDOWS].map(window => option(window === ALL_TIME ? label(window) : capitalised(window), () => choose(window), window === current)),
  );
}

/** @type {(menus: Menus, question: Question) => HTMLElement} */
function groupingMenu(menus, {definition, query, ask}) {
  const by = listOf(query, 'by');
  /** @param {string} name */
  function toggle(name) {
    const names = by.includes(name) ? by.filter(one => one !== name) : [...by, name];
    // Unless the user has chosen a window, groups are ranked over the whole range, and totals without groups are shown over time.
    const chosen = query.get('window') ?? undefined;
    const window = names.length === 0 && chosen === ALL_TIME ? undefined : (chosen ?? (by.length === 0 ? ALL_TIME : undefined));
    ask(regrouped(query, {by: names.join(',') || undefined, window}));
  }
  return menus.render({key: '/by', label: by.length > 0 ? `By ${by.map(name => labelOf(definition, name)).join(', ')}` : 'Group by', title: 'Group by'}, () =>
    [...new Set([...dimensionsOf(definition), ...by])].map(name => checkbox(labelOf(definition, name), {name: 'by', value: name, checked: by.includes(name), onchange: () => toggle(name)})),
  );
}

/**
 * Changes the table's columns, and drops the order by one that goes.
 * @type {(query: URLSearchParams, changes: Record<string, string | undefined>) => URLSearchParams}
 */
function regrouped(query, changes) {
  const next = changed(query, changes);
  const columns = (/** @type {URLSearchParams} */ one) => [...listOf(one, 'by'), ...(windowOf(one) === ALL_TIME ? [] : ['start'])];
  const gone = columns(query).filter(name => !columns(next).includes(name));
  return changed(next, {sort: listOf(query, 'sort').filter(one => !gone.includes(one.replace(/^-/, ''))).join(',') || undefined});
}

/** @param {Question} question */
function clearButton({query, ask}) {
  /** @param {Event} event */
  function clear(event) {
    const line = /** @type {HTMLElement} */ (event.target).closest('.question');
    ask(new URLSearchParams([...query].filter(([name]) => !isSelection(name))));
    line?.querySelector('form')?.reset();
    line?.querySelector('button')?.focus();
  }
  return button('Clear', clear, {class: 'quiet', 'data-key': '/clear'});
}

/**
 * A view that reads no path searches entries that are plain text.
 * @param {Definition} definition
 */
function hasText({text = [], time, key, filter, where = {}, computed = {}, fields = {}, values = {}}) {
  const readsPaths = time || key || filter || Object.keys({...where, ...computed, ...fields}).length > 0 || Object.values(values).some(how => !how.count);
  return text.length > 0 || !readsPaths;
}

/** @param {Question} question */
function words({query, ask}) {
  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    ask(changed(query, {q: String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('q')).trim() || undefined}));
  }
  // The field's own button empties it without submitting.
  const oninput = (/** @type {{target: HTMLInputElement}} */ {target}) => target.value === '' && query.has('q') && target.form?.requestSubmit();
  const title = 'All words must occur. Write "a phrase" in quotes, and a prefix* with a star.';
  return el(
    'form',
    {class: 'words', 'data-key': '/words', onsubmit},
    input('q', {type: 'search', required: false, value: query.get('q'), placeholder: 'Search words', 'aria-label': 'Search words', title, autocapitalize: 'off', oninput}),
  );
}
