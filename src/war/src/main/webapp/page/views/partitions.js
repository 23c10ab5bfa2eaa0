/** A group's partitions and their moves. */

import {el, show} from '../dom.js';
import {table} from '../table.js';
import {count, number, size, span} from '../text.js';
import {badge, button, empty, field, hint, notice, panel, stat, timestamp, toolbar} from '../ui.js';
import {messageOf} from '../view.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {Group, GroupApi} from './group.js' */
/** @typedef {{entries: number, seconds: number, exact: boolean}} Lag */
/** @typedef {{number: number, time: string, member: string, bytes: number, states: {name: string, size: number}[]}} Checkpoint */
/** @typedef {{partition: number, owner?: string, target?: string, assigned?: string, lag: Lag, parked: number, checkpoint?: Checkpoint}} Assignment */
/** @typedef {{partition: number, from?: string, to: string, bytes: number, reason: string, time?: string}} Move */

/** @type {Record<string, string>} */
const REASONS = {
  unowned: 'Had no owner',
  joined: 'Member joined',
  left: 'Member left',
  expired: 'Lease expired',
  assigned: 'Assigned manually',
  balance: 'Rebalanced',
};

/** @type {Column<Move>[]} */
const MOVE_COLUMNS = [
  ['Partition', move => partitionName(move.partition)],
  ['From', move => move.from ?? '–'],
  ['To', move => move.to],
  ['State', move => size(move.bytes), 'number'],
  ['Reason', move => REASONS[move.reason] ?? move.reason],
];

/** @param {number} partition */
const partitionName = partition => el('strong', {class: 'partition'}, partition);

/** @param {Lag} lag */
const lagEntries = ({entries, exact}) => `${number(entries)}${exact ? '' : '+'}`;

/** @param {Lag} lag */
export function lagText(lag) {
  if (lag.entries === 0) {
    return lag.exact ? 'Up to date' : 'Counting…';
  }
  return `${lagEntries(lag)} ${lag.entries === 1 ? 'entry' : 'entries'}, ${span(lag.seconds)}`;
}

/** @param {Lag} lag */
export const lagStat = lag =>
  stat('Lag', lagEntries(lag), lag.entries === 1 ? 'entry' : 'entries', hint(lag.entries > 0 ? `${span(lag.seconds)} behind` : lagText(lag)));

/** @param {number} parked */
export const parkedCount = parked => (parked > 0 ? badge('bad', number(parked)) : '0');

/** @param {Assignment} assignment */
const ownerOf = ({owner, target, assigned}) => [
  owner ?? badge('warning', 'No owner'),
  assigned && el('span', {class: 'tag'}, assigned === target ? 'manual' : `manual: ${assigned}`),
  target && target !== owner && [' ', badge('info', `Moving to ${target}`)],
];

/** @param {Checkpoint} checkpoint */
const stateOf = ({bytes, states}) => el('span', {title: states.map(one => `${one.name}: ${size(one.size)}`).join('\n')}, size(bytes));

/** @type {(view: View, api: GroupApi, group: Group) => HTMLElement} */
export function partitionPanel(view, api, {assignments, members}) {
  const names = members.map(one => one.name);

  /** @param {Assignment} one */
  function actions(one) {
    const unassign = view.action(async () => {
      await api.change('DELETE', `/partitions/${one.partition}/owner`);
      return `Partition ${one.partition} is assigned automatically again.`;
    });
    return toolbar(
      one.assigned && button('Unassign', unassign, {'aria-label': `Unassign partition ${one.partition}`, 'data-key': '/unassign'}),
      button('Assign', () => assign(view, api, one, names), {'aria-label': `Assign partition ${one.partition}`, disabled: names.length === 0}),
    );
  }

  /** @type {Column<Assignment>[]} */
  const columns = [
    ['Partition', one => partitionName(one.partition)],
    ['Owner', ownerOf, 'owner'],
    ['Lag', one => lagText(one.lag)],
    ['Last checkpoint', ({checkpoint}) => (checkpoint ? [`#${checkpoint.number} `, timestamp(checkpoint.time)] : 'None')],
    ['State', ({checkpoint}) => (checkpoint?.states.length ? stateOf(checkpoint) : '–'), 'number'],
    ['Parked', one => parkedCount(one.parked), 'number'],
  ];
  if (view.user.may('parley-admin')) {
    columns.push(['Actions', actions, 'actions unbroken']);
  }
  return panel(
    {title: 'Partitions', description: 'Lag counts from the last checkpoint or acknowledgement'},
    table(assignments, {label: 'Partitions', key: one => String(one.partition), stacked: true, columns}),
  );
}

/** @type {(view: View, api: GroupApi, assignment: Assignment, members: string[]) => void} */
function assign(view, api, {partition, owner}, members) {
  const suggested = members.find(name => name !== owner);
  const select = el('select', {name: 'member', onchange: load}, members.map(value => el('option', {value, selected: value === suggested}, value)));
  const preview = el('div', {class: 'stack preview', 'aria-live': 'polite'});

  async function load() {
    const member = select.value;
    show(preview, hint('Loading the preview…'));
    const content = await api
      .read(`/rebalance?${new URLSearchParams({assign: `${partition}:${member}`})}`)
      .then(previewOf, failure => notice('bad', messageOf(failure)));
    if (member === select.value) {
      show(preview, content);
    }
  }

  const content = [field('Member', select, 'It keeps the partition while it is live, until you unassign it.'), preview];
  view.dialog({title: `Assign partition ${partition}`, verb: 'Assign', content}, async form => {
    const member = form.get('member');
    await api.change('PUT', `/partitions/${partition}/owner`, {member});
    return `Assigned partition ${partition} to ${member}.`;
  });
  load();
}

/** @param {{moves: Move[], bytes: number}} preview */
function previewOf({moves, bytes}) {
  if (moves.length === 0) {
    return el('p', {}, 'No partition will move.');
  }
  return [
    el('p', {}, `${count(moves.length, 'partition')} will move, with ${size(bytes)} of state.`),
    table(moves, {label: 'Preview', stacked: true, columns: MOVE_COLUMNS}),
  ];
}

/** @param {Move[]} moves */
export function movePanel(moves) {
  const rows = table(moves, {label: 'Moves', stacked: true, columns: [...MOVE_COLUMNS, ['Time', move => move.time && timestamp(move.time), 'number']]});
  rows.classList.add('history');
  return panel({title: 'Moves', description: 'Recent changes of owner, newest first'}, moves.length > 0 ? rows : empty('No moves yet'));
}
