/** The form that selects a view's entries, and groups its totals. */

import {el} from '../../dom.js';
import {button, checkbox, field, input, select, submit, toolbar} from '../../ui.js';
import {ALL_TIME, isSelection, listOf, sectionOf, windowOf} from './query.js';
import {wallTime} from './times.js';

/** @import {Definition} from './draft.js' */

const WINDOWS = Object.entries({hour: 'Hour', day: 'Day', month: 'Month', year: 'Year', [ALL_TIME]: 'All time'});
const TEXT = {required: false, autocapitalize: 'off', spellcheck: 'false'};
const TIME = {required: false, type: 'datetime-local', step: 1, max: '9999-01-01T00:00'};

/** @type {(definition: Definition, query: URLSearchParams, search: (query: URLSearchParams) => void) => HTMLElement} */
export function searchForm({zone = 'UTC', fields = {}}, query, search) {
  const section = sectionOf(query);
  const names = Object.keys(fields);
  const shown = ['stream'];
  if (section !== 'rejected') {
    shown.push('key', 'site', 'from', 'to', 'missing', ...names.map(name => `field.${name}`));
  }
  if (section === 'totals') {
    shown.push('window', 'by');
  }

  /** @type {(name: string, typed: string) => string[]} */
  function valuesOf(name, typed) {
    if (name === 'stream') {
      return typed.split(/[\s,]+/);
    }
    // A field cannot hold the offset that tells a repeated hour from its twin, or a line break.
    const before = query.get(name) ?? '';
    const isTime = name === 'from' || name === 'to';
    const untouched = typed && (isTime ? wallTime(typed, zone) === wallTime(before, zone) : typed === before.replace(/[\r\n]/g, ''));
    return [untouched ? before : typed];
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const typed = shown.flatMap(name => form.getAll(name).flatMap(text => valuesOf(name, String(text)).map(value => [name, value])));
    search(new URLSearchParams([...[...query].filter(([name]) => !shown.includes(name)), ...typed.filter(([, value]) => value)]));
  }

  /** @param {Event} event */
  function clear(event) {
    search(new URLSearchParams([...query].filter(([name]) => !isSelection(name))));
    /** @type {HTMLButtonElement} */ (event.target).form?.reset();
  }

  const onchange = (/** @type {{target: HTMLInputElement}} */ event) => event.target.form?.requestSubmit();
  /** @type {(label: string, name: string, help: string) => HTMLElement} */
  const time = (label, name, help) => field(label, input(name, {...TIME, value: wallTime(query.get(name) ?? '', zone)}), `${zone}, ${help}`);
  /** @type {(label: string, name: string) => HTMLElement} */
  const exact = (label, name) => field(label, input(name, {...TEXT, value: query.get(name)}), 'Exact match');
  const missing = listOf(query, 'missing').map(name => checkbox(name, {name: 'missing', value: name, checked: true, 'data-key': name, onchange}));
  const by = listOf(query, 'by');
  const groups = [...new Set(['key', 'stream', 'site', ...names, ...by])].map(name => checkbox(name, {name: 'by', value: name, checked: by.includes(name), onchange}));
  return el(
    'form',
    {class: 'panel form selection', role: 'search', 'data-key': '/search', onsubmit},
    el(
      'div',
      {class: 'fields'},
      field('Streams', input('stream', {...TEXT, value: query.getAll('stream').join(' ')}), 'Names or patterns'),
      section !== 'rejected' && [exact('Key', 'key'), exact('Site', 'site'), time('From', 'from', 'inclusive'), time('To', 'to', 'exclusive'), names.map(name => exact(name, `field.${name}`))],
    ),
    el(
      'div',
      {class: 'choices'},
      section === 'totals' && [field('Window', select(WINDOWS, windowOf(query), {name: 'window', onchange})), choices('Group by', groups)],
      section !== 'rejected' && missing.length > 0 && choices('Only entries without', missing),
      el('div', {class: 'end', 'data-key': '/buttons'}, toolbar(submit('Search'), button('Clear', clear))),
    ),
  );
}

/** @type {(legend: string, boxes: HTMLElement[]) => HTMLElement} */
const choices = (legend, boxes) => el('fieldset', {'data-key': legend}, el('legend', {}, legend), el('div', {}, boxes));
