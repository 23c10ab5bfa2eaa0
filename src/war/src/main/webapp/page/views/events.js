/** The Events tab, with what a node has noticed about its cluster, and the Admin actions tab, with its audit log. */

import {el} from '../dom.js';
import {List} from '../list.js';
import {table} from '../table.js';
import {capitalised, number, sentence} from '../text.js';
import {badge, empty, heading, panel, timestamp} from '../ui.js';

/** @import {View} from '../view.js' */
/** @typedef {{time: string, severity: 'info' | 'warning' | 'error', text: string}} ClusterEvent */
/** @typedef {{time: string, caller?: string, from: string, method: string, path: string, status: number, times: number}} Audited */

/** @param {ClusterEvent[]} items */
export const eventTable = items =>
  table(items, {
    label: 'Events',
    columns: [
      ['Time', one => timestamp(one.time)],
      ['Level', one => badge(one.severity === 'error' ? 'bad' : one.severity, capitalised(one.severity))],
      ['Message', one => sentence(one.text), 'fill'],
    ],
  });

/** @param {Audited} one */
const caller = one => one.caller?.replace(/^\?(.*)/, '$1 (unauthenticated)') ?? 'Unauthenticated client';

/** @param {Audited} one */
const request = one => `${one.method} ${one.path.replace(/^.*?\/api\/v1\/?/, '/')}`;

/** @param {View} view */
export function events(view) {
  /** @type {List<ClusterEvent>} */
  const list = new List(view, 'events', draw);

  function draw() {
    const none = empty('No events yet', 'An event appears when a node starts, joins, leaves or becomes unreachable.');
    view.show(
      heading('Events', 'Changes in membership, readiness and clocks'),
      panel({title: `Recorded by ${view.user.node}`}, list.content(eventTable(list.items), none)),
    );
  }

  draw();
  view.every(2000, () => list.load());
}

/** @param {View} view */
export function adminActions(view) {
  /** @type {List<Audited>} */
  const list = new List(view, 'audit', draw);

  function draw() {
    const rows = table(list.items, {
      label: 'Admin actions',
      stacked: true,
      columns: [
        ['Time', one => timestamp(one.time)],
        ['User', caller],
        ['Address', one => one.from],
        ['Request', one => el('code', {}, request(one)), 'fill'],
        ['Status', one => badge(one.status >= 400 ? 'bad' : 'good', String(one.status))],
        ['Count', one => number(one.times), 'number optional'],
      ],
    });
    const none = empty('No admin actions yet', 'Changes to users and settings appear here, and so do failed logins.');
    view.show(
      heading('Admin actions', 'Administrative changes and rejected requests. Your own entries are under Streams.'),
      panel({title: `Recorded by ${view.user.node}`}, list.content(rows, none)),
    );
  }

  draw();
  view.every(2000, () => list.load());
}
