/** The dialogs that create a site and change its rules. */

import {get, path, send} from '../../client.js';
import {confirming} from '../../confirming.js';
import {el} from '../../dom.js';
import {isSame, withEdits} from '../../edits.js';
import {facts, field, select} from '../../ui.js';
import {nameField, requireNew, ruleFields, rulesOf, textOf} from './rules.js';
import {ruleFacts} from './status.js';
import {showToken} from './token.js';

/** @import {View} from '../../view.js' */
/** @import {Definition, Rules, Site, Template} from './status.js' */

/** @type {(view: View, templates: Template[], onChanged: () => void) => void} */
export function create(view, templates, onChanged) {
  const content = [nameField(), definitionFields(templates, '')];
  view.dialog({title: 'New site', verb: 'Create', content}, async form => {
    const name = textOf(form, 'name');
    const where = path('sites', name);
    await requireNew('site', name, where);
    showToken(view, await confirming(view, 'Create anyway', where, to => send('PUT', to, definitionOf(form))).finally(onChanged));
  });
}

/** @type {(view: View, site: Site, templates: Template[], onChanged: () => void) => void} */
export function edit(view, {name, definition, rules}, templates, onChanged) {
  const where = path('sites', name);
  const own = definition?.template ? rules : definition;
  view.dialog({title: `Rules of ${name}`, verb: 'Save', content: definitionFields(templates, definition?.template ?? '', own)}, async (form, initial) => {
    // Fails if the site was deleted meanwhile. Saving would create it again.
    const {definition: stored} = await get(where);
    const [before, after] = [definitionOf(initial, own), definitionOf(form, own)];
    if (stored?.template !== definition?.template && !isSame(before, after)) {
      throw new Error(`Someone has changed the template of ${name} since you began to edit. Cancel, and check its rules.`);
    }
    await confirming(view, 'Save anyway', where, to => send('PUT', to, withEdits(before, after, stored) ?? after)).finally(onChanged);
    return `Saved the rules of ${name}.`;
  });
}

/** @type {(templates: Template[], template: string, rules?: Rules) => unknown[]} */
function definitionFields(templates, template, rules) {
  // Made once, so that what was typed survives a look at a template.
  const own = ruleFields(rules);
  /** @param {string} name */
  function fieldsOf(name) {
    const chosen = templates.find(one => one.name === name);
    return chosen ? [facts(chosen.definition ? ruleFacts(chosen.definition) : {})] : own;
  }
  const fields = el('div', {class: 'stack site'}, fieldsOf(template));
  const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => fields.replaceChildren(...fieldsOf(event.target.value));
  const choices = [['', 'None: the site has its own rules'], ...templates.map(({name}) => [name, name])];
  return [templates.length > 0 && field('Template', select(choices, template, {name: 'template', onchange})), fields];
}

/** @type {(form: FormData, before?: Rules) => Definition} */
const definitionOf = (form, before) => (textOf(form, 'template') ? {template: textOf(form, 'template')} : rulesOf(form, before));
