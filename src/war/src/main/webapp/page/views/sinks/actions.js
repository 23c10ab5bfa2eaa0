/** What an administrator can do with a sink. */

import {path, send} from '../../client.js';
import {confirming} from '../../confirming.js';
import {el} from '../../dom.js';
import {number} from '../../text.js';
import {button, checkbox, keyed} from '../../ui.js';
import {startFields, startOf} from '../start.js';
import {edit} from './form.js';

/** @import {View} from '../../view.js' */
/** @import {GroupApi} from '../group.js' */
/** @import {Sink} from './status.js' */

/** @type {(view: View, api: GroupApi, sink: Sink) => unknown[]} */
export function adminTools(view, api, sink) {
  const {name, state, error, stoppedAt, definition: {streams, webhook, sql, view: source} = {}} = sink;

  /** @type {(label: string, onclick: (event: Event) => unknown, attributes?: object) => HTMLElement} each button has a key, so that a redraw cannot turn the focused one into another */
  const tool = (label, onclick, attributes) => keyed(label, button(label, onclick, attributes));

  /** @type {(where: string, message: string) => (event: Event) => unknown} */
  const post = (where, message) => view.action(() => api.change('POST', where).then(() => message));

  const isPaused = state === 'paused';
  return [
    !isPaused && error?.current && tool('Retry now', post('/resume', `Asked ${name} to try again.`), {class: 'primary'}),
    stoppedAt && tool('Park entry', () => park(view, api, stoppedAt)),
    keyed('/pause', isPaused ? button('Resume', post('/resume', `Resumed ${name}.`), {class: 'primary'}) : button('Pause', post('/pause', `Paused ${name}.`))),
    tool('Test', view.action(() => test(api)), {title: 'Sends one made-up entry from this node. A table does not keep it.'}),
    source && tool('Check', view.action(() => check(api)), {title: 'Compares the table with its view, and changes nothing.'}),
    sql && tool('Repair', () => repair(view, api, name)),
    webhook && tool('Edit', () => edit(view, api, {name, streams, webhook})),
    tool('Rewind', () => rewind(view, api, sink), {class: 'danger'}),
    tool('Delete', () => remove(view, sink), {class: 'danger'}),
  ];
}

/** @param {GroupApi} api */
async function test(api) {
  const {ok, message, millis} = await api.change('POST', '/test');
  if (!ok) {
    throw new Error(`The test failed. ${message}`);
  }
  return `The test passed in ${number(millis)} ms. ${message}`;
}

/** @typedef {{stream: string, origin?: string, sequence?: number, row?: string, columns?: string[]}} Example */

/** @param {Example} example */
const exampleText = ({origin, sequence, row, columns}) => (origin ? `entry ${origin}/${sequence}` : `_id ${row}`) + (columns ? ` in ${columns.join(', ')}` : '');

/**
 * @param {GroupApi} api
 * @param {URLSearchParams} [repair] the options of a check that repairs the table
 */
async function check(api, repair) {
  const report = await api.change('POST', repair ? `/check?${repair}` : '/check');
  const {warnings = []} = report;
  const counts = Object.entries({matching: 'Matching rows', expired: 'Rows of expired entries', parked: 'Parked entries', pending: 'Still to be delivered or erased', beforeStart: 'Entries before the start'})
    .filter(([kind]) => kind === 'matching' || report[kind] > 0)
    .map(([kind, label]) => `${label}: ${number(report[kind])}.`);
  if (!report.ok) {
    const findings = Object.entries({missing: 'Missing', extra: 'Extra', different: 'Different'})
      .filter(([kind]) => report[kind].count > 0)
      .map(([kind, label]) => `${label} rows: ${number(report[kind].count)}, such as ${report[kind].examples.slice(0, 2).map(exampleText).join(' and ')}.`);
    throw new Error([repair ? 'The table still has wrong rows.' : 'The table differs from its view.', ...findings, ...counts, ...warnings].join(' '));
  }
  if (report.unverified) {
    throw new Error(['No difference was found, but the table could not be fully verified.', ...counts, ...warnings].join(' '));
  }
  return [repair ? 'The table is verified.' : 'The table agrees with its view.', ...counts].join(' ');
}

/** @type {(view: View, api: GroupApi, name: string) => void} */
function repair(view, api, name) {
  const content = [
    el('p', {}, 'The sink delivers all of its entries again, and the node then checks the table. That can take minutes.'),
    checkbox('Delete the rows whose entries the log has lost', {name: 'deleteLost'}),
    checkbox('Accept the rows of expired entries as they are', {name: 'acceptExpired'}),
  ];
  view.dialog({title: `Repair ${name}`, verb: 'Repair', content}, form =>
    check(api, new URLSearchParams({repair: 'true', deleteLost: String(form.has('deleteLost')), acceptExpired: String(form.has('acceptExpired'))})),
  );
}

/** @type {(view: View, api: GroupApi, entry: NonNullable<Sink['stoppedAt']>) => void} */
function park(view, api, {ref, origin, sequence, stream}) {
  const content = el('p', {}, `The sink sets aside entry ${origin}/${sequence} of ${stream}, and goes on with the next. You can replay it later.`);
  view.dialog({title: 'Park entry', verb: 'Park', content}, async () => {
    await api.change('POST', '/parked', {ref});
    return 'Asked the sink to park the entry.';
  });
}

/** @type {(view: View, api: GroupApi, sink: Sink) => void} */
function rewind(view, api, {name, definition}) {
  const effect = definition?.sql ? 'The table keeps its rows, and gets no entry twice.' : 'The receiver gets entries that it already has a second time.';
  const content = [
    el('p', {}, `The sink delivers everything from the new start again. ${effect}`),
    el('p', {}, 'It skips earlier entries that it has not delivered yet, and then shows their number.'),
    startFields(),
  ];
  view.dialog({title: `Rewind ${name}`, verb: 'Rewind', danger: true, content}, async form => {
    await api.change('POST', '/rewind', {start: startOf(form)});
    return `Rewound ${name}.`;
  });
}

/** @type {(view: View, sink: Sink) => void} */
function remove(view, {name}) {
  const where = path('sinks', name);
  const content = [
    el('p', {}, 'The sink stops, and loses its cursor and parked entries. This cannot be undone. The entries stay in their streams.'),
  ];
  view.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content}, async () => {
    await confirming(view, 'Delete anyway', where, to => send('DELETE', to));
    location.hash = '#sinks';
  });
}
