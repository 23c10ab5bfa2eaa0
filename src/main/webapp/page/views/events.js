import {get} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {table} from '../table.js';
import {capitalised, number, sentence} from '../text.js';
import {badge, empty, heading, panel, timestamp} from '../ui.js';

/** @import {View} from '../view.js' */
/** @typedef {{time: string, severity: 'info' | 'warning' | 'error', text: string}} ClusterEvent */
/** @typedef {{time: string, caller?: string, from: string, method: string, path: string, status: number, times: number}} Audited */

/** So few that failed logins cannot bury the other events. */
const AUDITED = 20;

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

/** @type {(one: Audited) => ClusterEvent} */
function asEvent(one) {
  const outcome = one.status >= 400 ? ` was rejected (${one.status})` : '';
  const repeats = one.times > 1 ? `, and ${number(one.times - 1)} similar` : '';
  return {time: one.time, severity: outcome ? 'warning' : 'info', text: `${request(one)} by ${caller(one)} from ${one.from}${outcome}${repeats}`};
}

/**
 * Cluster events. Administrators also see the latest audited requests among them.
 * @param {View} view
 */
export function events(view) {
  /** @type {List<ClusterEvent>} */
  const list = new List(view, 'events', draw);
  /** @type {ClusterEvent[]} */
  let audited = [];

  function draw() {
    const all = [...list.items, ...(list.isFirstPage ? audited : [])].sort((one, other) => other.time.localeCompare(one.time));
    view.show(
      heading('Events', 'Changes in membership, readiness and clocks'),
      panel({title: `Recorded by ${view.user.node}`}, list.content(eventTable(all), empty('No events yet'))),
    );
  }

  draw();
  view.every(2000, async () => {
    if (view.user.may('parley-admin')) {
      audited = (await get(`audit?limit=${AUDITED}`, {signal: view.signal})).items.map(asEvent);
    }
    await list.load();
  });
}

/** @param {View} view */
export function audit(view) {
  /** @type {List<Audited>} */
  const list = new List(view, 'audit', draw);

  function draw() {
    const rows = table(list.items, {
      label: 'Audit log',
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
    view.show(
      heading('Audit log', 'Administrative changes and rejected requests'),
      panel({title: `Recorded by ${view.user.node}`}, list.content(rows, empty('No audited requests yet'))),
    );
  }

  draw();
  view.every(2000, () => list.load());
}
