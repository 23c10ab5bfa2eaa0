import {Refusal, call, exact, get, path} from '../../client.js';
import {el} from '../../dom.js';
import {rowOf} from '../../entry.js';
import {table} from '../../table.js';
import {count, number} from '../../text.js';
import {button, empty, field, footer, heading, hint, loading, notice, panel, toolbar} from '../../ui.js';
import {messageOf} from '../../view.js';
import {draftOf, jsonOf, newDraft, patternsOf, repeatedName} from './draft.js';
import {bound, partsForm} from './parts.js';
import {addressOf} from './query.js';
import {OUTCOME, PAYLOAD, REASON, readingColumns} from './rows.js';
import {samplePanel} from './sample.js';

/** @import {View} from '../../view.js' */
/** @import {Draft} from './draft.js' */
/** @import {ViewRow} from './rows.js' */
/** @import {Status} from './status.js' */
/** @typedef {{json: string, rows?: ViewRow[], problem?: string}} DryRun */

const JSON_TYPE = {'Content-Type': 'application/json'};

/**
 * Defines a new view, or changes one.
 * @param {View} tab
 * @param {string | null} name null for a new view
 */
export async function editor(tab, name) {
  const head = () =>
    heading(name ? `Edit ${name}` : 'Define view', 'Every node fills the view from its log and the archive', el('a', {href: name ? addressOf({view: name}) : '#views'}, 'Cancel'));
  tab.show(head(), loading());
  try {
    const [present, streams] = await Promise.all([name ? get(path('views', name), {signal: tab.signal}) : undefined, get('streams?limit=1000', {signal: tab.signal})]);
    edit(tab, head, present, streams.items.map((/** @type {{name: string}} */ stream) => stream.name));
  } catch (failure) {
    tab.show(head(), notice('bad', messageOf(failure)));
  }
}

/** @type {(tab: View, head: () => HTMLElement, present: Status | undefined, streams: string[]) => void} */
function edit(tab, head, present, streams) {
  const target = {name: present?.name ?? ''};

  /** This is what gets saved. The form and the text area both change it. */
  let json = present ? JSON.stringify(present.definition, null, 2) : jsonOf(newDraft());

  /** @type {Draft | undefined} undefined while the form cannot hold the JSON */
  let draft = draftOf(json);

  /** @type {DryRun | undefined} */
  let dryRun;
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
    const area = el('textarea', {name: 'json', rows: 16, spellcheck: 'false', 'aria-label': 'Definition as JSON', oninput: jsonChanged}, json);
    const parts = draft ? partsForm(draft, formChanged) : empty('The form cannot show this JSON', 'Go on in the JSON. A dry run says what is wrong with it.');
    tab.show(
      head(),
      source(),
      sample.render(draft, formChanged),
      el('div', {class: 'columns editor', 'data-key': '/definition'}, panel({title: 'Definition'}, parts), panel({title: 'JSON'}, el('div', {class: 'form'}, area))),
      dryRunPanel(),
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
      ),
      suggestions('stream-names', streams),
      suggestions('zones', Intl.supportedValuesOf('timeZone')),
    );
  }

  function requireDistinctNames() {
    const repeated = draft && repeatedName(draft);
    if (repeated !== undefined) {
      throw new Error(`The name “${repeated}” is used twice. Give each field and value its own.`);
    }
  }

  async function tryOut() {
    const body = json;
    try {
      requireDistinctNames();
      // A dry run stores nothing, so any name will do.
      const response = await call('PUT', `${path('views', present?.name ?? 'draft')}?dryRun=true`, {body, headers: JSON_TYPE, signal: tab.signal});
      dryRun = {json: body, rows: exact(await response.text()).items.map(rowOf)};
    } catch (failure) {
      dryRun = {json: body, problem: messageOf(failure)};
    }
    draw();
  }

  async function save() {
    const name = target.name.trim();
    const body = json;
    requireDistinctNames();
    // Checked here, because a name such as ".." would change the request's path.
    if (!/[^.]/.test(name)) {
      /** @type {HTMLElement | null} */ (document.querySelector('.editor [name=name]'))?.focus();
      throw new Error('Give the view a name, such as usage.');
    }
    /** @type {Status | undefined} */
    const stored = await get(path('views', name)).catch(failure => (failure instanceof Refusal && failure.status === 404 ? undefined : Promise.reject(failure)));
    if (stored && stored.defined !== present?.defined) {
      const conflict = present ? `Somebody has changed ${name} since you began to edit it.` : `A view named ${name} exists already.`;
      await tab.confirm('Replace view', el('p', {}, `${conflict} Your definition would take its place.`));
    }
    await call('PUT', path('views', name), {body, headers: JSON_TYPE});
    location.hash = addressOf({view: name});
  }

  function dryRunPanel() {
    const {rows, problem} = dryRun?.json === json ? dryRun : {rows: undefined, problem: undefined};
    const untried = empty('Not tried yet', 'A dry run shows what this definition makes of the latest entries. You can save after it.');
    return panel(
      {title: 'Dry run', tools: button('Dry run', tab.action(tryOut), {class: !rows && 'primary'})},
      el('div', {class: 'form verdict', role: 'status', 'data-key': '/verdict'}, problem ? el('p', {class: 'notice bad'}, problem) : rows && verdict(rows)),
      rows ? rows.length > 0 && outcomes(rows, json) : !problem && untried,
      footer(hint(present ? changeHint(present) : ''), toolbar(button('Save view', tab.action(save), {class: 'primary', disabled: !rows}))),
    );
  }

  draw();
}

/** @param {Status} status */
const changeHint = ({definition}) =>
  definition.period ? 'Once the view has a statement, only its grace can change.' : 'A changed view is filled again from the start.';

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

/** @param {ViewRow[]} rows */
function verdict(rows) {
  const [counted, rejected, skipped] = ['counted', 'rejected', 'skipped'].map(outcome => rows.filter(row => row.outcome === outcome).length);
  const text =
    rows.length === 0
      ? 'The definition is valid, but its streams have no entries to try it on.'
      : `Of the latest ${count(rows.length, 'entry', 'entries')}: ${number(counted)} counted, ${number(rejected)} rejected, ${number(skipped)} skipped.`;
  return el('p', {class: `notice ${counted > 0 && rejected === 0 ? 'good' : 'warning'}`}, text);
}

/** @type {(rows: ViewRow[], json: string) => HTMLElement} */
function outcomes(rows, json) {
  const reason = rows.some(row => row.reason) ? [REASON] : [];
  return table(rows, {label: 'Outcomes', key: row => row.path, columns: [OUTCOME, ...reason, ...readingColumns(JSON.parse(json)), PAYLOAD]});
}
