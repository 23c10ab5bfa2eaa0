/** The screen of one consumer group: its members, partitions and parked entries, and the actions on it. */

import {Refusal, call, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {download} from '../payload.js';
import {table} from '../table.js';
import {count, number, seconds, size, span} from '../text.js';
import {button, empty, facts, field, heading, hint, input, keyed, loading, notice, panel, stat, timestamp} from '../ui.js';
import {parkedPanel} from './parked.js';
import {lagStat, movePanel, partitionPanel} from './partitions.js';
import {sinkLink, sinksOf} from './sinks/links.js';
import {startFields, startOf} from './start.js';

/** @import {View} from '../view.js' */
/** @import {Parked} from './parked.js' */
/** @import {Assignment, Lag, Move} from './partitions.js' */
/** @typedef {{members: number, moves: number, checkpoints: number, meanCheckpointMillis: number, stateBytes: number, parked: number, waiting: number}} Statistics */
/** @typedef {{streams: string[], partitions: number, start: string, lease: string, maxTries: number, keep: number}} Settings */
/** @typedef {Settings & {name: string, lag: Lag, statistics: Statistics, overrun?: boolean}} Summary */
/** @typedef {{name: string, node: string, expires: string, partitions: number[]}} Member */
/** @typedef {Summary & {members: Member[], assignments: Assignment[]}} Group */

/**
 * The API below one group.
 * @typedef {object} GroupApi
 * @property {(where: string) => Promise<any>} read
 * @property {(method: string, where: string, body?: object) => Promise<any>} change also reloads the view
 */

/** Few enough to keep the partitions in sight. */
const PARKED_PAGE_SIZE = 10;

const UPLOAD_TIMEOUT = 3_600_000;

/**
 * One consumer group.
 * @param {View} view
 * @param {string} name
 */
export function group(view, name) {
  const base = path('groups', name);
  /** @type {GroupApi} */
  const api = {
    read: where => get(base + where, {signal: view.signal}),
    change: (method, where, body) => send(method, base + where, body).finally(() => void poll()),
  };
  /** @type {List<Parked>} */
  const parked = new List(view, `${base}/parked`, draw, {pageSize: PARKED_PAGE_SIZE});
  const renderParked = parkedPanel(view, api, parked, draw);
  /** @type {Group | undefined} */
  let now;
  /** @type {Move[]} */
  let moves = [];
  /** @type {string | undefined} */
  let refusal;
  /** @type {Map<string, string>} */
  let sinks = new Map();

  function draw() {
    const sink = sinks.get(name);
    const head = heading(name, `Consumer group, as seen from ${view.user.node}`, el('a', {href: '#groups'}, 'All groups'), now && !sink && tools(view, api, now));
    if (!now) {
      view.show(head, refusal ? notice('bad', refusal) : loading());
      return;
    }
    view.show(
      head,
      sink && keyed('/sink', notice('info', 'This group has the cursor of the sink ', sinkLink(sink), '. Pause, rewind or delete it there.')),
      now.overrun && notice('warning', 'Entries have expired before this group processed them. Its members stop, unless they skip expired entries.'),
      now.statistics.waiting > 0 && notice('warning', `A partition waits at an entry that fails. The command “parley groups show ${name}” shows the error.`),
      stats(now),
      el('div', {class: 'columns', 'data-key': '/members'}, memberPanel(now.members), settingsPanel(now)),
      renderParked(now.statistics.parked),
      partitionPanel(view, api, now),
      movePanel(moves),
    );
  }

  draw();
  const poll = view.every(2000, async () => {
    try {
      [now, {items: moves}, sinks] = await Promise.all([api.read(''), api.read('/moves'), sinksOf(view, [name]), parked.load()]);
    } catch (failure) {
      // A deleted or forbidden group is no outage, so it gets no banner.
      if (!(failure instanceof Refusal && [400, 403, 404].includes(failure.status))) {
        throw failure;
      }
      now = undefined;
      refusal = failure.message;
    }
    draw();
  });
}

/** @param {Group} group */
function stats({lag, partitions, statistics}) {
  const {members, moves, checkpoints, meanCheckpointMillis, stateBytes, parked} = statistics;
  return el(
    'div',
    {class: 'stats', 'data-key': '/stats'},
    lagStat(lag),
    stat('Live members', number(members), '', hint(count(moves, 'partition move'))),
    stat('Checkpoints', number(checkpoints), '', hint(checkpoints > 0 ? `${number(Math.round(meanCheckpointMillis))} ms on average` : 'None yet')),
    stat('State', size(stateBytes), '', hint(`In ${count(partitions, 'partition')}`)),
    stat('Parked', number(parked), '', hint('Entries that kept failing')),
  );
}

/** @param {Member[]} members */
function memberPanel(members) {
  const rows = table(members, {
    label: 'Members',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => el('strong', {}, one.name)],
      ['Node', one => one.node],
      ['Partitions', one => one.partitions.join(', ') || 'None', 'fill'],
      ['Lease expires', one => timestamp(one.expires), 'number'],
    ],
  });
  return panel({title: 'Members'}, members.length > 0 ? rows : empty('No live members', 'Entries wait until a consumer joins.'));
}

const NO_LIMIT = 2 ** 31 - 1;

/** @param {Settings} settings */
function settingsPanel({streams, start, lease, maxTries, keep}) {
  const search = new URLSearchParams(streams.map(pattern => ['stream', pattern]));
  const values = {
    Streams: el('a', {href: `#streams?${search}`}, streams.join(' ')),
    Start: start === 'beginning' ? 'The beginning' : timestamp(start),
    Lease: span(seconds(lease)),
    'Tries before parking': maxTries === NO_LIMIT ? 'No limit' : number(maxTries),
    'Checkpoints kept': number(keep),
  };
  return panel({title: 'Settings'}, el('div', {class: 'form'}, facts(values)));
}

/** @type {(view: View, api: GroupApi, group: Group) => unknown[]} */
function tools(view, api, group) {
  const request = view.action(async () => {
    await api.change('POST', '/checkpoints');
    return 'Asked the members for a checkpoint.';
  });
  return [
    view.user.may('parley-writer') && button('Request checkpoint', request, {disabled: group.members.length === 0}),
    view.user.may('parley-writer') && download(view, 'Download savepoint', path('groups', group.name, 'savepoint'), `${group.name}.savepoint`),
    view.user.may('parley-admin') && button('Load savepoint', () => load(view, group), {class: 'danger'}),
    view.user.may('parley-admin') && button('Rewind', () => rewind(view, api, group), {class: 'danger'}),
    view.user.may('parley-writer') && button('Delete', () => remove(view, group), {class: 'danger'}),
  ];
}

/** @type {(view: View, group: Group) => void} */
function load(view, {name}) {
  const content = [
    el('p', {}, 'The file replaces the group’s cursors, states and parked entries, and the members handle all later entries again.'),
    field('Savepoint', input('file', {type: 'file'}), 'Its states may have data that was erased after it was saved.'),
    el('fieldset', {}, el('label', {}, input('discardExpired', {type: 'checkbox', required: false}), 'Give up parked entries that have expired, and entries that are lost')),
  ];
  view.dialog({title: `Load a savepoint into ${name}`, verb: 'Load', danger: true, content}, async form => {
    const where = `${path('groups', name, 'savepoint')}?discardExpired=${form.has('discardExpired')}`;
    const body = /** @type {File} */ (form.get('file'));
    const response = await call('POST', where, {body, headers: {'Content-Type': 'application/octet-stream'}, timeout: UPLOAD_TIMEOUT});
    /** @type {{warnings?: string[]}} */
    const {warnings = []} = await response.json();
    const done = `Loaded ${body.name} into ${name}.`;
    if (warnings.length === 0) {
      return done;
    }
    view.toast('warning', `${done} ${warnings.join('. ')}.`);
    return undefined;
  });
}

/** @type {(view: View, group: Group) => void} */
function remove(view, {name}) {
  const content = [
    el('p', {}, 'The group loses its cursors, states and parked entries. This cannot be undone.'),
    hint('Only an administrator, or the restricted user who created the group, may delete it.'),
  ];
  view.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content}, async () => {
    await send('DELETE', path('groups', name));
    location.hash = '#groups';
    return `Deleted ${name}.`;
  });
}

/** @type {(view: View, api: GroupApi, group: Group) => void} */
function rewind(view, api, {name, assignments, statistics}) {
  const consent = el('label', {}, input('discardState', {type: 'checkbox'}), `Discard the group’s state (${size(statistics.stateBytes)})`);
  const content = [
    el('p', {}, 'All partitions lose their cursors and checkpoints, and start again. Parked entries from before the new start stay parked. This cannot be undone.'),
    startFields(),
    assignments.some(one => one.checkpoint?.states.length) && el('fieldset', {}, consent),
  ];
  view.dialog({title: `Rewind ${name}`, verb: 'Rewind', danger: true, content}, async form => {
    const {skipped} = await api.change('POST', '/rewind', {start: startOf(form), discardState: form.has('discardState')});
    return `Rewound ${name}.${skipped ? ` It skips ${count(skipped.entries, 'entry', 'entries')} that it had not handled.` : ''}`;
  });
}
