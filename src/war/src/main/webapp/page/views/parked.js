/**
 * The table of parked entries, which a consumer group or a sink has set aside after failures, with the buttons that replay or
 * discard them.
 */

import {path} from '../client.js';
import {el} from '../dom.js';
import {absenceOf} from '../entry.js';
import {download} from '../payload.js';
import {table} from '../table.js';
import {count, number} from '../text.js';
import {badge, button, empty, facts, panel, timestamp, toolbar} from '../ui.js';
import {verifyButton} from '../verify.js';

/** @import {Absences} from '../entry.js' */
/** @import {List} from '../list.js' */
/** @import {Column, Details} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {GroupApi} from './group.js' */
/** @typedef {{origin: string, sequence?: number, stream?: string, key?: string}} Source */
/** @typedef {Source & Absences & {ref: string, partition: number, tries: number, error: string, time: string, replay: boolean}} Parked */
/** @typedef {{refs: string[]} | {all: true}} Selection */

/** @param {{count: number}} response */
const affected = response => count(response.count, 'entry', 'entries');

const OWNERS = {
  group: {description: 'Set aside after repeated failures', verb: 'process'},
  sink: {description: 'Set aside because the target refused them', verb: 'deliver'},
};

/**
 * The parked entries of a group or a sink.
 * @param {View} view
 * @param {GroupApi} api
 * @param {List<Parked>} list
 * @param {() => void} draw
 * @param {keyof typeof OWNERS} [owner]
 * @returns {(total: number) => HTMLElement} renders the panel
 */
export function parkedPanel(view, api, list, draw, owner = 'group') {
  const {description, verb} = OWNERS[owner];
  const isAdmin = view.user.may('parley-admin');

  /** @param {Selection} selection */
  const replay = selection => view.action(async () => `Requested a replay of ${affected(await api.change('POST', '/parked/replay', selection))}.`);

  /** @type {(selection: Selection, title: string, what: string) => () => void} */
  const discard = (selection, title, what) => () => {
    const content = el('p', {}, `The ${owner} will not ${verb} ${what} unless you rewind it. Nothing is deleted from the log.`);
    const task = async () => `Discarded ${affected(await api.change('POST', '/parked/discard', selection))}.`;
    view.dialog({title, verb: 'Discard', danger: true, content}, task);
  };

  /** @param {Parked} one */
  function actions(one) {
    const selection = {refs: [one.ref]};
    const what = one.key ? `this entry with the key “${one.key}”` : 'this entry';
    const buttons = toolbar(button('Replay', replay(selection)), button('Discard', discard(selection, 'Discard parked entry', what), {class: 'danger'}));
    // The click would also expand the row.
    buttons.onclick = event => event.stopPropagation();
    return buttons;
  }

  /** @type {Column<Parked>[]} */
  const columns = [
    ['Time', one => timestamp(one.time)],
    ['Key', one => el('span', {class: 'abbreviated', title: one.key}, one.key ?? '–')],
    ['Tries', one => number(one.tries), 'number'],
    ['Error', one => el('span', {class: 'excerpt'}, one.replay && [badge('info', 'Replay pending'), ' '], one.error.split('\n')[0]), 'fill wide'],
  ];
  if (owner === 'group') {
    columns.splice(1, 0, ['Partition', one => number(one.partition), 'number']);
  }
  if (isAdmin) {
    columns.push(['Actions', actions, 'actions unbroken']);
  }

  const open = new Set();
  /** @type {Details<Parked>} */
  const details = {
    open,
    content: one => detailsOf(view, one),
    toggle({ref}) {
      if (!open.delete(ref)) {
        open.add(ref);
      }
      draw();
    },
  };

  return total => {
    const tools = isAdmin && total > 0 && [
      button('Replay all', replay({all: true})),
      button('Discard all', discard({all: true}, 'Discard all parked entries', `its parked entries (now ${number(total)})`), {class: 'danger'}),
    ];
    const rows = table(list.items, {label: 'Parked entries', key: one => one.ref, stacked: true, columns, details});
    return panel({title: 'Parked entries', description, tools}, list.content(rows, empty('No parked entries')));
  };
}

/** @type {(view: View, parked: Parked) => HTMLElement} */
const detailsOf = (view, {error, stream, key, origin, sequence, ...absences}) =>
  el(
    'div',
    {class: 'stack'},
    el('pre', {tabindex: 0}, error),
    absenceOf(absences),
    sequence !== undefined && [
      facts({Stream: stream, ...(key && {Key: key}), Origin: el('code', {}, origin), Sequence: number(sequence)}),
      toolbar(
        verifyButton(view, {origin, sequence, stream, key}),
        !absenceOf(absences) && download(view, 'Download entry', path('log', 'entries', origin, sequence), `${origin}-${sequence}`),
      ),
    ],
  );
