/** The dialogs that create a sink and change a webhook. */

import {get, path, send} from '../../client.js';
import {confirming} from '../../confirming.js';
import {el} from '../../dom.js';
import {withEdits} from '../../edits.js';
import {checkbox, field, hint, input, select} from '../../ui.js';
import {startFields, startOf} from '../start.js';
import {sinkAddress} from './links.js';
import {FORMATS} from './status.js';

/** @import {View} from '../../view.js' */
/** @import {GroupApi} from '../group.js' */
/** @import {Definition, Sink, Sql, Webhook} from './status.js' */

const KINDS = {webhook: 'Entries to a webhook', table: 'Entries to a SQL table', view: 'A view’s rows to a SQL table'};

const CORRECTIONS = Object.entries({wait: 'Wait at the first one', true: 'Send them too', false: 'Leave them out'});

/** @type {Webhook} */
const NEW_WEBHOOK = {url: '', format: 'json', batch: 1, timeout: '15s'};

const VERBATIM = {autocapitalize: 'off', spellcheck: 'false'};

/** @type {(name: string, attributes?: object) => HTMLElement} */
const text = (name, attributes) => input(name, {...VERBATIM, ...attributes});

/** @type {(form: FormData, name: string) => string} */
const textOf = (form, name) => String(form.get(name) ?? '').trim();

/** @param {unknown[]} fields */
const row = (...fields) => el('div', {class: 'fields'}, fields);

/** @param {View} view */
export function create(view) {
  // Made once, so that what was typed survives a change of kind.
  const streams = field('Streams', text('streams', {placeholder: 'orders.* payments'}), 'Names or patterns, separated by spaces');
  const sql = sqlFields();
  /** @type {Record<string, HTMLElement[]>} */
  const fields = {
    webhook: [streams, ...webhookFields(NEW_WEBHOOK)],
    table: [streams, ...sql],
    view: [field('View', text('view'), 'Its fields and values become typed columns'), ...sql],
  };
  const chosen = el('div', {class: 'stack sink'}, fields.webhook);
  const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => chosen.replaceChildren(...fields[event.target.value]);
  const content = [
    row(field('Name', text('name')), field('Kind', select(Object.entries(KINDS), 'webhook', {name: 'kind', onchange}))),
    chosen,
    row(startFields()),
    checkbox('Park entries that the target refuses, instead of waiting', {name: 'park'}),
    checkbox('Create it paused, to test it first', {name: 'paused'}),
  ];
  view.dialog({title: 'New sink', verb: 'Create', content}, async form => {
    const name = textOf(form, 'name');
    const request = {...definitionOf(form), start: startOf(form), park: form.has('park'), paused: form.has('paused')};
    /** @type {{items: Sink[]}} */
    const {items} = await get('sinks');
    // The same request would redirect an existing webhook.
    if (items.some(one => one.name === name)) {
      throw new Error(`A sink named ${name} exists already. Choose another name.`);
    }
    await confirming(view, 'Create anyway', path('sinks', name), to => send('PUT', to, request));
    location.hash = sinkAddress(name);
  });
}

/** @type {(view: View, api: GroupApi, sink: {name: string, streams?: string[], webhook: Webhook}) => void} */
export function edit(view, api, {name, streams, webhook}) {
  const content = [hint('The sink continues where it is. Its streams cannot change.'), el('div', {class: 'stack sink'}, webhookFields(webhook))];
  view.dialog({title: `Edit ${name}`, verb: 'Save', content}, async (form, initial) => {
    const edited = webhookOf(form);
    // Fails if the sink was deleted meanwhile. Saving would create it again, and deliver the whole log.
    const {definition} = await api.read('');
    await api.change('PUT', '', {streams, park: definition.park, webhook: withEdits(webhookOf(initial), edited, definition.webhook)});
    return `Saved ${name}.`;
  });
}

/** @param {Webhook} webhook */
function webhookFields({url, secret, format, batch, timeout, corrections, headers = {}}) {
  const lines = Object.entries(headers).map(([header, file]) => `${header}: ${file}`);
  return [
    field('URL', text('url', {type: 'url', value: url}), 'It must begin with a prefix in the setting parley.sinks.urls'),
    field('Secret file', text('secret', {value: secret ?? '', required: false}), 'The name of a file in the folder parley.sinks.secrets, with a line whsec_… that signs the requests. Splunk and Elasticsearch need none'),
    row(
      field('Format', select(Object.entries(FORMATS), format, {name: 'format'})),
      field('Batch size', input('batch', {type: 'number', min: 1, value: batch}), 'Above 1, JSON and CloudEvents are arrays'),
      field('Timeout', text('timeout', {value: timeout})),
    ),
    field(
      'Headers',
      el('textarea', {name: 'headers', rows: 2, placeholder: 'Authorization: siem-token', ...VERBATIM}, lines.join('\n')),
      'Optional, one on each line: a header’s name, a colon, and the name of the secret file that has its value',
    ),
    field('Corrections', select(CORRECTIONS, String(corrections ?? 'wait'), {name: 'corrections'})),
  ];
}

const sqlFields = () => [
  field('Data source', text('dataSource', {placeholder: 'jdbc/dwh'}), 'One of those in the setting parley.sinks.data-sources'),
  row(field('Schema', text('schema', {required: false}), 'If empty, the connection’s'), field('Table', text('table'), 'It is created if it is missing')),
];

/** @type {(form: FormData) => Definition} */
const definitionOf = form => ({
  ...(form.has('view') ? {view: textOf(form, 'view')} : {streams: textOf(form, 'streams').split(/\s+/)}),
  ...(form.has('url') ? {webhook: webhookOf(form)} : {sql: sqlOf(form)}),
});

/** @type {(form: FormData) => Sql} */
const sqlOf = form => ({dataSource: textOf(form, 'dataSource'), schema: textOf(form, 'schema') || undefined, table: textOf(form, 'table')});

/** @type {(form: FormData) => Webhook} */
const webhookOf = form => ({
  url: textOf(form, 'url'),
  secret: textOf(form, 'secret') || undefined,
  format: textOf(form, 'format'),
  batch: Number(form.get('batch')),
  timeout: textOf(form, 'timeout'),
  headers: headersOf(textOf(form, 'headers')),
  corrections: form.get('corrections') === 'wait' ? undefined : form.get('corrections') === 'true',
});

/**
 * No error quotes a line, which may hold the secret itself.
 * @param {string} lines
 */
function headersOf(lines) {
  /** @type {Map<string, string>} */
  const headers = new Map();
  for (const [i, line] of lines.split('\n').entries()) {
    if (!line.trim()) {
      continue;
    }
    const [, header, file] = /^\s*([^\s:]+)\s*:\s*(\S+)\s*$/.exec(line) ?? [];
    if (!header) {
      throw new Error(`Headers, line ${i + 1}: write a header’s name, a colon and the name of a secret file, such as “Authorization: siem-token”.`);
    }
    if (headers.has(header)) {
      throw new Error(`Headers, line ${i + 1}: an earlier line has the same header. Remove one of the two.`);
    }
    headers.set(header, file);
  }
  return Object.fromEntries(headers);
}
