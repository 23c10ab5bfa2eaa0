/** The form of a definition's time, key, period, filters, fields and values. */

import {el} from '../../dom.js';
import {button, checkbox, field, hint, input, select} from '../../ui.js';
import {KINDS, PERIODS, nameFor} from './draft.js';

/** @import {Draft} from './draft.js' */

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

/** @type {(draft: Draft, onChanged: () => void) => HTMLElement} */
export function partsForm(draft, onChanged) {
  /** @type {<K extends string>(holder: Record<K, string>, property: K, label: string, attributes?: object) => HTMLElement} */
  const text = (holder, property, label, attributes) => bound(holder, property, onChanged, {'aria-label': label, placeholder: label, ...attributes});

  /** @type {<T>(what: string, help: string, list: T[], blank: () => T, controls: (item: T) => unknown[]) => HTMLElement} */
  function group(what, help, list, blank, controls) {
    /** @type {(change: () => unknown, focused: string) => (event: Event) => void} */
    const changing = (change, focused) => event => {
      const all = /** @type {HTMLElement} */ (event.target).closest('.parts');
      change();
      onChanged();
      /** @type {HTMLElement | null | undefined} */ (all?.querySelector(focused))?.focus();
    };
    const row = (/** @type {typeof list[0]} */ item, /** @type {number} */ i) =>
      el('div', {class: 'part', role: 'group', 'aria-label': `${what} ${i + 1}`}, controls(item), button('Remove', changing(() => list.splice(i, 1), '.add')));
    const add = button(`Add ${what.toLowerCase()}`, changing(() => list.push(blank()), '.part:last-child input'), {class: 'add'});
    return el(
      'div',
      {class: 'parts', role: 'group', 'aria-label': `${what}s`},
      el('div', {class: 'section-head'}, el('div', {}, el('h3', {}, `${what}s`), hint(help)), add),
      list.map(row),
    );
  }

  /** @param {Draft['values'][0]} value */
  function valueControls(value) {
    /** @type {(change: (control: HTMLInputElement) => unknown) => (event: {target: HTMLInputElement}) => void} */
    const on = change => event => {
      change(event.target);
      onChanged();
    };
    const disabled = value.kind === 'count';
    return [
      text(value, 'name', 'Name'),
      select(Object.entries(KINDS), value.kind, {'aria-label': 'Kind', onchange: on(control => (value.kind = control.value))}),
      text(value, 'path', 'Path', {disabled}),
      checkbox('Optional', {checked: value.optional, disabled, onchange: on(control => (value.optional = control.checked))}),
    ];
  }

  /** @param {{target: HTMLSelectElement}} event */
  function periodChanged(event) {
    draft.period = event.target.value;
    onChanged();
  }

  const named = () => ({name: nameFor(draft, ''), path: ''});
  return el(
    'div',
    {class: 'form', 'data-key': '/parts'},
    el(
      'div',
      {class: 'fields'},
      field('Time', bound(draft, 'time', onChanged), 'A path. If empty, the time of the append counts.'),
      field('Key', bound(draft, 'key', onChanged), 'A path. If empty, the entry’s own key counts.'),
    ),
    el(
      'div',
      {class: 'fields'},
      field('Period', select(Object.entries(PERIODS), draft.period, {name: 'period', onchange: periodChanged}), 'Each one is closed into a statement.'),
      field('Grace', bound(draft, 'grace', onChanged, {disabled: !draft.period}), 'How long after its end a period closes, such as P3D. If empty, only on request.'),
    ),
    group('Field', 'Totals can be grouped by them, and entries found by them', draft.fields, named, one => [text(one, 'name', 'Name'), text(one, 'path', 'Path')]),
    group('Value', 'An entry that lacks one is rejected, unless it is optional', draft.values, () => ({...named(), kind: 'sum', optional: false}), valueControls),
    group('Filter', 'An entry counts only if each path has one of its texts', draft.where, () => ({path: '', value: ''}), one => [text(one, 'path', 'Path'), text(one, 'value', 'Text')]),
  );
}
