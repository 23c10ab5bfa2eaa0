/** Rules that many sites share. */

import {get, path, send} from '../../client.js';
import {confirming} from '../../confirming.js';
import {el} from '../../dom.js';
import {withEdits} from '../../edits.js';
import {table} from '../../table.js';
import {count, number} from '../../text.js';
import {button, empty, notice, panel, toolbar} from '../../ui.js';
import {nameField, requireNew, ruleFields, rulesOf, textOf} from './rules.js';
import {ruleFacts} from './status.js';

/** @import {Column} from '../../table.js' */
/** @import {View} from '../../view.js' */
/** @import {Template} from './status.js' */

/** @type {(head: keyof ReturnType<typeof ruleFacts>, classes?: string) => Column<Template>} */
const ruleColumn = (head, classes = 'text') => [head, ({definition}) => (definition ? ruleFacts(definition)[head] : '–'), classes];

/** @type {(view: View, templates: Template[], onChanged: () => void) => HTMLElement} */
export function templatePanel(view, templates, onChanged) {
  const isAdmin = view.user.may('parley-admin');
  /** @type {Column<Template>[]} */
  const columns = [
    ['Name', one => one.name],
    ['Sites', one => number(one.sites), 'number'],
    ruleColumn('Streams up'),
    ruleColumn('Streams down'),
    ruleColumn('Registers down'),
    ruleColumn('Quota', 'number'),
  ];
  if (isAdmin) {
    /** @param {Template} one */
    const actions = one =>
      toolbar(
        button('Edit', () => edit(view, one, onChanged), {'aria-label': `Edit ${one.name}`}),
        one.sites === 0 && button('Delete', () => remove(view, one, onChanged), {class: 'danger', 'aria-label': `Delete ${one.name}`}),
      );
    columns.push(['Actions', actions, 'actions unbroken']);
  }
  return panel(
    {title: 'Templates', description: 'One set of rules for many sites', tools: isAdmin && button('New template', () => create(view, onChanged))},
    templates.length > 0 ? table(templates, {label: 'Templates', key: one => one.name, stacked: true, columns}) : empty('No templates', 'An administrator can create one for sites that share their rules.'),
  );
}

/** @type {(view: View, onChanged: () => void) => void} */
function create(view, onChanged) {
  view.dialog({title: 'New template', verb: 'Create', content: el('div', {class: 'stack site'}, nameField(), ruleFields())}, async form => {
    const name = textOf(form, 'name');
    const where = path('site-templates', name);
    await requireNew('template', name, where);
    await send('PUT', where, rulesOf(form)).finally(onChanged);
    return `Created the template ${name}.`;
  });
}

/** @type {(view: View, template: Template, onChanged: () => void) => void} */
function edit(view, {name, definition, sites}, onChanged) {
  const content = el('div', {class: 'stack site'}, sites > 0 && notice('info', `This changes the rules of ${count(sites, 'site')}.`), ruleFields(definition));
  view.dialog({title: `Edit ${name}`, verb: 'Save', content}, async (form, initial) => {
    const where = path('site-templates', name);
    const rules = rulesOf(form, definition);
    const edited = withEdits(rulesOf(initial, definition), rules, (await get(where)).definition) ?? rules;
    await confirming(view, 'Save anyway', where, to => send('PUT', to, edited)).finally(onChanged);
    return `Saved the template ${name}.`;
  });
}

/** @type {(view: View, template: Template, onChanged: () => void) => void} */
function remove(view, {name}, onChanged) {
  view.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content: el('p', {}, 'No site uses this template.')}, async () => {
    await send('DELETE', path('site-templates', name)).finally(onChanged);
    return `Deleted the template ${name}.`;
  });
}
