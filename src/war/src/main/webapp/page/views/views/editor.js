/** The editor of a view's definition. A form and a JSON text show the same definition, and a dry run tries it on the latest entries. */

import {Refusal, call, exact, get, path} from '../../client.js';
import {confirming} from '../../confirming.js';
import {el} from '../../dom.js';
import {isSame, withEdits} from '../../edits.js';
import {button, empty, field, footer, heading, hint, loading, notice, panel} from '../../ui.js';
import {messageOf} from '../../view.js';
import {rethrowReworded} from './advice.js';
import {draftOf, jsonOf, newJson, patternsOf, repeatedName} from './draft.js';
import {DryRun} from './dry-run.js';
import {bound, partsForm} from './parts.js';
import {addressOf} from './query.js';
import {samplePanel} from './sample.js';
import {rulesNote} from './status.js';
import {earlierNote, fromField} from './versions.js';

/** @import {View} from '../../view.js' */
/** @import {Draft} from './draft.js' */
/** @import {Status} from './status.js' */
/** @typedef {{name: string, json: string | null}} Proposal */

/**
 * Defines a new view, or changes one.
 * @param {View} tab
 * @param {string | null} name null for a new view
 * @param {Proposal} proposal what the form of a new view begins with
 */
export async function editor(tab, name, proposal) {
  const head = () =>
    heading(name ? `Edit ${name}` : 'Define view', 'Every node fills the view from its log and the archive', el('a', {href: name ? addressOf({view: name}) : '#views'}, 'Cancel'));
  tab.show(head(), loading());
  try {
    const [present, streams] = await Promise.all([name ? get(path('views', name), {signal: tab.signal}) : undefined, get('streams?limit=1000', {signal: tab.signal})]);
    edit(tab, head, present, streams.items.map((/** @type {{name: string}} */ stream) => stream.name), proposal);
  } catch (failure) {
    tab.show(head(), notice('bad', messageOf(failure)));
  }
}

/** @type {(tab: View, head: () => HTMLElement, present: Status | undefined, streams: string[], proposal: Proposal) => void} */
function edit(tab, head, present, streams, proposal) {
  const target = {name: present?.name ?? proposal.name, from: ''};
  const proposed = present ? undefined : draftOf(proposal.json ?? '');

  /** This is what gets saved. The form and the text area both change it. */
  let json = present ? JSON.stringify(present.definition, null, 2) : proposed ? jsonOf(proposed) : newJson();

  /** @type {Draft | undefined} undefined while the form cannot hold the JSON */
  let draft = draftOf(json);

  // A dry run stores nothing, so any name will do.
  const dryRun = new DryRun(tab, present?.name ?? 'draft', draw);
  const sample = samplePanel(tab, draw);

  function formChanged() {
    json = draft ? jsonOf(draft) : json;
    draw();
  }

  /** @param {{target: HTMLTextAreaElement}} event */
  function jsonChanged(event) {
    json = event.target.value;
    draft = draftOf(json);
    draw();
  }

  function draw() {
    if (draft) {
      sample.follow(patternsOf(draft));
    }
    const repeated = draft && repeatedName(draft);
    const lacksStreams = draft?.streams.trim() === '';
    dryRun.follow(lacksStreams ? undefined : json, repeated === undefined ? undefined : `The name “${repeated}” is used twice. Give each formula, field and value its own.`);
    const area = el('textarea', {name: 'json', rows: 16, spellcheck: 'false', 'aria-label': 'Definition as JSON', oninput: jsonChanged}, json);
    const parts = draft ? partsForm(draft, dryRun, formChanged) : empty('The form cannot show this JSON', 'Keep editing the JSON. If it has an error, the dry run shows it.');
    tab.show(
      head(),
      rulesNote(present),
      present && earlierNote(tab, present),
      source(),
      sample.render(draft, formChanged),
      el('div', {class: 'editor halves', 'data-key': '/definition'}, panel({title: 'Definition'}, parts), panel({title: 'JSON'}, el('div', {class: 'form'}, area))),
      dryRunPanel(lacksStreams),
      el('div', {class: 'panel saving', 'data-key': '/saving'}, dryRun.verdict(), button('Save view', tab.action(save), {class: 'primary', disabled: !dryRun.isValid})),
    );
    if (!tab.signal.aborted) {
      showValues();
    }
  }

  function source() {
    const shown = draft ?? {streams: '', zone: ''};
    return el(
      'div',
      {class: 'panel form editor', 'data-key': '/source'},
      el(
        'div',
        {class: 'fields'},
        field('Name', bound(target, 'name', draw, {disabled: Boolean(present)}), 'Such as usage'),
        field('Streams', bound(shown, 'streams', formChanged, {list: 'stream-names', disabled: !draft}), 'Names or patterns, such as usage.*'),
        field('Time zone', bound(shown, 'zone', formChanged, {list: 'zones', disabled: !draft}), 'Days and months begin in this zone'),
        present?.definition.period && fromField(present, target, draw),
      ),
      suggestions('stream-names', streams),
      suggestions('zones', Intl.supportedValuesOf('timeZone')),
      suggestions('paths', [...(draft?.computed.map(one => one.name) ?? []), ...sample.paths()]),
    );
  }

  async function save() {
    const name = target.name.trim();
    await saveView(tab, name, json, present, target.from.trim()).catch(rethrowReworded);
    location.hash = addressOf({view: name});
  }

  /** @param {boolean} lacksStreams */
  function dryRunPanel(lacksStreams) {
    const again = button('Run again', tab.action(() => dryRun.run()), {disabled: lacksStreams});
    const none = empty('Nothing to show', 'A dry run needs a valid definition whose streams have entries.');
    return panel({title: 'Dry run', description: 'What this definition makes of the latest entries', tools: again}, dryRun.outcomes() ?? none, present && footer(hint(changeHint(present))));
  }

  draw();
}

/** @type {(tab: View, name: string, body: string, present?: Status, from?: string) => Promise<void>} it asks before it replaces what someone else has defined */
export async function saveView(tab, name, body, present, from = '') {
  // Checked here, because a name such as ".." would change the request's path.
  if (!/[^.]/.test(name)) {
    /** @type {HTMLElement | null} */ (document.querySelector('.editor [name=name]'))?.focus();
    throw new Error('Give the view a name, such as usage.');
  }
  /** @type {Status | undefined} */
  const stored = await get(path('views', name)).catch(failure => (failure instanceof Refusal && failure.status === 404 ? undefined : Promise.reject(failure)));
  let definition = body;
  if (stored && stored.defined !== present?.defined) {
    const merged = present && withEdits(present.definition, exact(body), stored.definition);
    // The order of two changes matters only if they are of the same field.
    if (present && isSame(merged, withEdits(present.definition, stored.definition, exact(body)))) {
      definition = JSON.stringify(merged);
    } else {
      const conflict = present ? `Somebody has changed ${name} since you began to edit it.` : `A view named ${name} exists already.`;
      await tab.confirm('Replace view', el('p', {}, `${conflict} Your definition would take its place.`));
    }
  }
  const request = {body: definition, headers: {'Content-Type': 'application/json'}};
  await confirming(tab, 'Save anyway', `${path('views', name)}${from && `?${new URLSearchParams({from})}`}`, where => call('PUT', where, request));
}

/** @param {Status} status */
const changeHint = ({definition}) =>
  definition.period ? 'Once the view has a statement, only its grace can change for all periods. For any other change, fill in From period.' : 'A changed view is filled again from the start.';

/** @type {(id: string, values: string[]) => HTMLElement} */
const suggestions = (id, values) => el('datalist', {id}, values.map(value => el('option', {value})));

/** A control that the user has touched no longer follows its attributes, but the sample's buttons and the JSON change it too. */
function showValues() {
  for (const control of document.querySelectorAll('.editor :is(input, textarea, select option)')) {
    if (control instanceof HTMLOptionElement) {
      control.selected = control.defaultSelected;
    } else if (control instanceof HTMLInputElement && control.type === 'checkbox') {
      control.checked = control.defaultChecked;
    } else if ((control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement) && control.value !== control.defaultValue) {
      control.value = control.defaultValue;
    }
  }
}
