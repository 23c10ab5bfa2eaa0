/** The form of a definition's formulas, time, key, fields, values, texts, filter and periods. */

import {el} from '../../dom.js';
import {capitalised} from '../../text.js';
import {button, checkbox, field, hint, input, select} from '../../ui.js';
import {DAYS_OF_MONTH, KINDS, PERIODS, nameFor, newValue} from './draft.js';
import {WEEKDAYS, dateOf, windowName} from './times.js';

/** @import {Draft} from './draft.js' */
/** @import {DryRun} from './dry-run.js' */

/** The editor lists the sample's paths and the names of the formulas under this id. */
const PATH = {list: 'paths'};

/**
 * A text field that changes a property as the user types.
 * @template {string} K
 * @param {Record<K, string>} holder
 * @param {K} property
 * @param {() => void} onChanged
 * @param {object} [attributes]
 */
export function bound(holder, property, onChanged, attributes) {
  /** @param {{target: HTMLInputElement}} event */
  function oninput(event) {
    holder[property] = event.target.value;
    onChanged();
  }
  return input(property, {value: holder[property], required: false, autocapitalize: 'off', spellcheck: 'false', oninput, ...attributes});
}

/** @type {(draft: Draft, dryRun: DryRun, onChanged: () => void) => HTMLElement} */
export function partsForm(draft, dryRun, onChanged) {
  /** @type {<K extends string>(holder: Record<K, string>, property: K, label: string, attributes?: object) => HTMLElement} */
  const text = (holder, property, label, attributes) => bound(holder, property, onChanged, {'aria-label': label, placeholder: label, ...attributes});

  /** @type {(change: (control: HTMLInputElement) => unknown) => (event: {target: HTMLInputElement}) => void} */
  const on = change => event => {
    change(event.target);
    onChanged();
  };

  /** @type {<K extends string>(holder: Record<K, string>, property: K, label: string, placeholder: string) => HTMLElement} */
  const formula = (holder, property, label, placeholder) =>
    el('textarea', {name: property, rows: 1, 'aria-label': label, placeholder, autocapitalize: 'off', spellcheck: 'false', oninput: on(control => (holder[property] = control.value))}, holder[property]);

  /** @type {(written: string, name?: string) => HTMLElement} */
  const preview = (written, name) => el('div', {class: 'result', role: 'status'}, written.trim() && dryRun.preview(name));

  /** @type {<T>(what: string, help: string, list: T[], blank: () => T, controls: (item: T) => unknown[], below?: (item: T) => unknown) => HTMLElement} */
  function group(what, help, list, blank, controls, below) {
    /** @type {(change: () => unknown, focused: string) => (event: Event) => void} */
    const changing = (change, focused) => event => {
      const all = /** @type {HTMLElement} */ (event.target).closest('.parts');
      change();
      onChanged();
      const control = /** @type {HTMLElement | null | undefined} */ (all?.querySelector(focused));
      control?.focus();
      // Typing replaces the proposed name.
      if (control instanceof HTMLInputElement) {
        control.select();
      }
    };
    const row = (/** @type {typeof list[0]} */ item, /** @type {number} */ i) =>
      el('div', {class: 'part', role: 'group', 'aria-label': `${what} ${i + 1}`}, controls(item), button('Remove', changing(() => list.splice(i, 1), '.add')), below?.(item));
    const add = button(`Add ${what.toLowerCase()}`, changing(() => list.push(blank()), '.part:last-child input'), {class: 'add'});
    return part(`${what}s`, help, add, list.map(row));
  }

  /** @param {Draft['values'][0]} value */
  function valueControls(value) {
    const disabled = value.kind === 'count';
    return [
      text(value, 'name', 'Name'),
      select(Object.entries(KINDS), value.kind, {'aria-label': 'Kind', onchange: on(control => (value.kind = control.value))}),
      text(value, 'path', 'Path or formula', {...PATH, disabled}),
      text(value, 'unit', 'Unit'),
      text(value, 'decimals', 'Decimals', {inputmode: 'numeric'}),
      checkbox('Optional', {checked: value.optional, disabled, onchange: on(control => (value.optional = control.checked))}),
    ];
  }

  /** @param {string} period */
  function setPeriod(period) {
    draft.period = period;
    // The node would take a day of the month for a weekday.
    if (period === 'week' && !WEEKDAYS.includes(draft.startDay)) {
      draft.startDay = '';
    }
  }

  function periods() {
    const {period, startDay} = draft;
    const ofMonth = DAYS_OF_MONTH.filter(day => period !== 'week' || day === startDay).map(day => [day, `Day ${day} of the month`]);
    const days = [['', 'Monday, and the 1st'], ...WEEKDAYS.map(day => [day, capitalised(day)]), ...ofMonth];
    const example = windowName(period || 'month', dateOf(Date.now()));
    return el(
      'div',
      {class: 'fields calendar'},
      field('Period', select(Object.entries(PERIODS), period, {name: 'period', onchange: on(control => setPeriod(control.value))}), 'Each is closed into a statement.'),
      field('First period', bound(draft, 'since', onChanged, {disabled: !period}), `Such as ${example}. Earlier events are in no statement.`),
      field('Grace', bound(draft, 'grace', onChanged, {disabled: !period}), 'How long after its end a period closes, such as P3D. If empty, only on request.'),
      field('First day', select(days, startDay, {name: 'startDay', onchange: on(control => (draft.startDay = control.value))}), 'Of weeks, or of months and longer windows.'),
      field('Start of the day', bound(draft, 'startTime', onChanged, {type: 'time'}), 'Such as 04:00 for a bar. If empty, midnight.'),
    );
  }

  const time = field('Time', bound(draft, 'time', onChanged, PATH), 'If empty, the time of the append counts.');
  const key = field('Key', bound(draft, 'key', onChanged, PATH), 'If empty, the entry’s own key counts.');
  const name = () => nameFor(draft, '');
  /** @param {{path: string}} holder */
  const path = holder => text(holder, 'path', 'Path or formula', PATH);
  return el(
    'div',
    {class: 'form', 'data-key': '/parts'},
    group(
      'Formula',
      'Written as in SQL, over the members of the payload. Use its name below in place of a path.',
      draft.computed,
      () => ({name: name(), formula: ''}),
      one => [text(one, 'name', 'Name'), formula(one, 'formula', 'Formula', 'Quantity * "Unit Price"')],
      one => preview(one.formula, one.name),
    ),
    part('Time and key', 'Each is a path, or the name of a formula', undefined, el('div', {class: 'fields'}, time, key)),
    group('Field', 'Totals can be grouped by them, and entries found by them', draft.fields, () => ({name: name(), path: ''}), one => [text(one, 'name', 'Name'), path(one)]),
    group('Value', 'An entry that lacks one is rejected, unless it is optional. Unit and decimals are only for display.', draft.values, () => newValue(name(), 'sum', ''), valueControls),
    group('Text', 'Entries can be found by the words in them. An empty path is the whole payload.', draft.text, () => ({path: ''}), one => [path(one)]),
    group('Condition', 'An entry counts only if each path has one of its texts', draft.where, () => ({path: '', value: ''}), one => [path(one), text(one, 'value', 'Text')]),
    part('Filter', 'An entry counts only if this formula is true', undefined, el('div', {class: 'part'}, formula(draft, 'filter', 'Filter', "Status <> 'test'"), preview(draft.filter))),
    part('Periods', 'The first day and the start of the day also apply to totals', undefined, periods()),
  );
}

/** @type {(title: string, help: string, tool: HTMLElement | undefined, content: unknown) => HTMLElement} */
const part = (title, help, tool, content) =>
  el('div', {class: 'parts', role: 'group', 'aria-label': title}, el('div', {class: 'section-head'}, el('div', {}, el('h3', {}, title), hint(help)), tool), content);
