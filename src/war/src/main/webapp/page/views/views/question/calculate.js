/** The menu that adds comparisons and formulas to a table of totals, and filters its rows. */

import {get, path, send} from '../../../client.js';
import {el} from '../../../dom.js';
import {withEdits} from '../../../edits.js';
import {button, checkbox, field, hint, input, submit} from '../../../ui.js';
import {comparisons, derivedName} from '../derived.js';
import {quoted} from '../formulas.js';
import {inFormulas} from '../labels.js';
import {changed, chartedValue, listOf, parametersOf, resolved, routeOf} from '../query.js';
import {option} from './menus.js';

/** @import {View} from '../../../view.js' */
/** @import {StoredFormula} from '../derived.js' */
/** @import {Question} from './line.js' */
/** @import {Menus} from './menus.js' */

/** @param {FormData} form */
const fieldsOf = form => ({formula: form.get('formula'), label: form.get('label') || undefined, unit: form.get('unit') || undefined});

/** @type {(tab: View, menus: Menus, question: Question, stored: StoredFormula[]) => HTMLElement} */
export function calculateMenu(tab, menus, {definition, query, ask}, stored) {
  const chosen = listOf(query, 'compare');
  const having = query.get('having');
  const mayStore = tab.user.may('parley-admin');
  const example = quoted(chartedValue(query, definition) ?? 'amount');
  const storedAt = (/** @type {string} */ name) => path('views', query.get('view'), 'formulas', name);

  /** @param {string} name */
  const toggle = name => ask(changed(query, {compare: (chosen.includes(name) ? chosen.filter(one => one !== name) : [...chosen, name]).join(',') || undefined}));

  /** @param {string} name of a formula */
  function without(name) {
    const rest = new URLSearchParams([...query].filter(([parameter, value]) => parameter !== 'derive' || derivedName(value) !== name));
    return changed(rest, {sort: listOf(query, 'sort').filter(one => one.replace(/^-/, '') !== name).join(',') || undefined});
  }

  /** @param {StoredFormula} [old] */
  function edit(old) {
    menus.close();
    const names = Object.keys(definition.values ?? {}).map(name => inFormulas(definition, name)).join(', ');
    const content = [
      field('Name', input('name', {value: old?.name, readonly: Boolean(old), autocapitalize: 'off'})),
      field(
        'Formula',
        input('formula', {value: old?.formula, autocapitalize: 'off', placeholder: `round(100 * ${example} / total(${example}), 1)`}),
        `It can read ${names}. total(x) is x for all groups, previous(x) is x in the window before, and running(x) is its sum so far.`,
      ),
      mayStore && [
        !old && checkbox('Store it in the view, for everyone', {name: 'store'}),
        field('Label, if stored', input('label', {value: old?.label, required: false})),
        field('Unit, if stored', input('unit', {value: old?.unit, required: false})),
      ],
    ];
    tab.dialog({title: 'Formula over totals', verb: old ? 'Save' : 'Add', content}, async (form, initial) => {
      const [name, formula] = [String(form.get('name')).trim(), form.get('formula')];
      const next = without(name);
      if (old) {
        /** @type {{formulas?: StoredFormula[]}} */
        const {formulas = []} = await get(path('views', query.get('view')));
        const now = formulas.find(one => one.name === name);
        if (!now) {
          throw new Error(`Someone has deleted ${name} since you began to edit.`);
        }
        await send('PUT', storedAt(name), withEdits(fieldsOf(initial), fieldsOf(form), {formula: now.formula, label: now.label, unit: now.unit}));
      } else if (form.has('store')) {
        await send('PUT', storedAt(name), fieldsOf(form));
      } else {
        next.append('derive', `${name}=${formula}`);
        // A mistake is shown while the formula can still be edited.
        await get(`${routeOf(next)}?${new URLSearchParams(parametersOf(changed(resolved(next, definition), {sort: undefined})))}&limit=1&partial=true`);
      }
      ask(next);
    });
  }

  /** @param {StoredFormula} one */
  function remove({name}) {
    menus.close();
    tab.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content: el('p', {}, 'Queries that name this formula will fail.')}, async () => {
      await send('DELETE', storedAt(name));
      ask(without(name));
    });
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    const condition = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('having')).trim();
    menus.close();
    ask(changed(query, {having: condition || undefined}));
  }

  /** @type {(text: string, ...tools: unknown[]) => HTMLElement} */
  const row = (text, ...tools) => el('div', {class: 'apply derived'}, el('code', {}, text), tools);

  return menus.render({key: '/calculate', label: having ? `Only rows with ${having}` : 'Calculate', title: 'Calculate'}, () => [
    comparisons(query, definition).map(({name, title, lacks}) =>
      checkbox(lacks ? `${title} (${lacks})` : title, {name: 'compare', value: name, disabled: Boolean(lacks), checked: !lacks && chosen.includes(name), onchange: () => toggle(name)}),
    ),
    // A stored formula may fail for one group, which must not keep anyone from the view's own values.
    stored.length > 0 && checkbox('Stored formulas', {checked: !query.has('plain'), onchange: () => ask(changed(query, {plain: query.has('plain') ? undefined : 'true', sort: undefined}))}),
    stored.map(one => [row(`${one.name}=${one.formula}`, mayStore && [button('Edit', () => edit(one)), button('Delete', () => remove(one))]), one.problem && hint(one.problem)]),
    query.getAll('derive').map(text => row(text, button('Remove', () => ask(without(derivedName(text)))))),
    option('Add a formula…', () => edit()),
    el('form', {class: 'custom', 'data-key': '/having', onsubmit}, field('Only rows with', input('having', {value: having, required: false, autocapitalize: 'off', placeholder: `${example} > 2000`})), submit('Apply')),
  ]);
}
