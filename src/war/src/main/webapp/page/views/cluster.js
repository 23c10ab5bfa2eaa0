/** The Overview tab: alerts, the state of each node, and how far the writes have replicated. */

import {get} from '../client.js';
import {el, own} from '../dom.js';
import {table} from '../table.js';
import {count, number, since, size} from '../text.js';
import {badge, button, empty, footer, heading, hint, keyed, loading, notice, originName, panel, stat} from '../ui.js';
import {eventTable} from './events.js';
import {firstSteps} from './first-steps.js';
import {advice, alerts, isLagging, isReporting, isUnreachable, lag, status} from './health.js';
import {metrics} from './metrics.js';
import {linkPanel, readLink} from './sites/link.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {ClusterEvent} from './events.js' */
/** @import {Member} from './health.js' */
/** @import {Link} from './sites/link.js' */

/**
 * @typedef {object} Cluster
 * @property {string} node
 * @property {Member[]} nodes
 * @property {string[]} warnings
 * @property {string[]} [warningCodes]
 * @property {{origin: string, version: number}[]} origins
 * @property {number} otherOrigins
 * @property {{entries: number, storedBytes: number, maxStoredBytes: number, heapBytes: number, maxHeapBytes: number}} usage
 */

/** The browser remembers this choice, because the log of a cluster that has only counters or sets stays empty. */
const SKIPPED = 'parley.first-steps-skipped';

/**
 * The health of all nodes, and the metrics of this one. While the log is empty, first steps take the place of the metrics.
 * @param {View} view
 */
export function cluster(view) {
  /** @type {HTMLElement | undefined} It is made when it is first shown, because a chart draws only while it is in the page. */
  let charts;
  /** @type {Cluster | undefined} */
  let now;
  /** @type {ClusterEvent[] | undefined} */
  let events;
  /** @type {Link | undefined} */
  let link;

  const steps = firstSteps(view, draw);

  const isEmpty = () => now?.usage.entries === 0;
  const isBeginning = () => isEmpty() && !localStorage.getItem(SKIPPED);

  function toggleSteps() {
    localStorage.setItem(SKIPPED, isBeginning() ? 'true' : '');
    draw();
  }

  function draw() {
    const title = (/** @type {unknown[]} */ ...tools) => heading('Overview', `The cluster as seen from ${view.user.node}`, tools);
    if (!now) {
      view.show(title(), loading());
      return;
    }
    const problems = alerts(now);
    const precautions = advice(now);
    view.show(
      title(health(now, problems), isEmpty() && button(isBeginning() ? 'Show metrics' : 'Show first steps', toggleSteps)),
      problems.length > 0 && notice('bad', el('strong', {}, 'Alerts'), el('ul', {}, problems.map(text => el('li', {}, text)))),
      isBeginning() && steps.render(now.nodes),
      precautions.length > 0 && keyed('/advice', notice('info', el('strong', {}, 'Advice'), precautions.map(({text}) => el('p', {}, text)))),
      !isBeginning() && stats(now),
      link && linkPanel(link),
      panel({title: 'Nodes'}, nodeTable(now.nodes)),
      !isBeginning() && [
        own((charts ??= metrics(view))),
        el(
          'div',
          {class: 'columns', 'data-key': 'more'},
          panel({title: 'Replication', description: 'Writes that each node has confirmed, by origin'}, matrix(now)),
          panel({title: 'Recent events', description: `Recorded by ${view.user.node}`, tools: el('a', {href: '#events'}, 'View all')}, events ? eventTable(events) : loading()),
        ),
      ],
    );
  }

  draw();
  view.every(500, async () => {
    now = await get('cluster', {signal: view.signal, timeout: 3000});
    draw();
  });
  view.every(500, async () => isBeginning() && steps.poll());
  view.every(2000, async () => {
    // The link needs the database. If that is down, the alerts say so and must not be greyed out.
    link = await readLink(view).catch(() => undefined);
  });
  view.every(5000, async () => {
    events = (await get('events?limit=5', {signal: view.signal})).items;
  });
}

/** @type {(cluster: Cluster, problems: string[]) => unknown} */
function health(cluster, problems) {
  if (problems.length > 0) {
    return badge('bad', 'Degraded');
  }
  const {nodes} = cluster;
  const waiting = nodes.length === 0 || nodes.some(node => node.state === 'live' && !isReporting(node));
  return [waiting ? badge('neutral', 'Waiting for status') : badge('good', 'Healthy'), advice(cluster).map(({label}) => badge('neutral', label))];
}

/** @type {(label: string, used: number, max: number) => HTMLElement} */
function gauge(label, used, max) {
  const bar = el('progress', {value: used, max, 'aria-label': label, class: used > 0.9 * max && 'warning'});
  return stat(label, size(used), `of ${size(max)}`, el('div', {class: 'gauge'}, bar, `${Math.floor((100 * used) / max) || '<1'}%`));
}

/** @param {Cluster} cluster */
function stats({node: here, nodes, usage}) {
  const reporting = nodes.filter(isReporting);
  const ready = reporting.filter(node => node.ready).length;
  const all = nodes.filter(node => node.state !== 'removed').length;
  const unreachable = nodes.filter(isUnreachable).length;
  const peers = unreachable > 0 ? `${unreachable} unreachable` : `${reporting.filter(isLagging).length || 'None'} lagging`;
  const writes = reporting.reduce((sum, node) => sum + (node.writes ?? 0), 0);
  return el(
    'div',
    {class: 'stats', 'data-key': 'stats'},
    stat('Nodes ready', number(ready), `of ${all}`, hint(all === 1 ? 'Single node' : peers)),
    stat('Throughput', number(writes), 'writes/s', hint('All reachable nodes')),
    stat('Log entries', number(usage.entries), '', hint(`Stored on ${here}`)),
    gauge(`Storage on ${here}`, usage.storedBytes, usage.maxStoredBytes),
    gauge(`Heap on ${here}`, usage.heapBytes, usage.maxHeapBytes),
  );
}

/** @param {Member[]} nodes */
function nodeTable(nodes) {
  /** @type {(cell: (node: Member) => unknown) => (node: Member) => unknown} */
  const reported = cell => node => (isReporting(node) ? cell(node) : '–');
  return table(nodes, {
    label: 'Nodes',
    key: node => node.node,
    stacked: true,
    columns: [
      ['Node', node => [el('strong', {}, node.node), node.self && el('span', {class: 'tag'}, 'this node')]],
      ['Status', status],
      ['Lag', reported(lag)],
      ['Throughput', reported(node => `${number(node.writes)}/s`), 'number'],
      ['Queued writes', reported(node => number(node.queued)), 'number'],
      ['Uptime', reported(node => since(node.started)), 'number'],
      ['Last seen', node => (node.self ? 'Now' : node.heard ? `${since(node.heard)} ago` : '–'), 'number'],
      ['Version', node => node.release ?? '–', 'number optional'],
    ],
  });
}

/** @param {Cluster} cluster */
function matrix({nodes, origins, otherOrigins}) {
  if (origins.length === 0) {
    return empty('No writes yet', 'After the first write, this shows which nodes have it.');
  }
  const live = nodes.filter(node => node.state === 'live');
  /** @type {(node: Member) => Column<number>} */
  const column = node => [
    node.node,
    row => {
      const behind = Math.max(...live.map(one => one.versions[row])) - node.versions[row];
      return [behind > 0 && isLagging(node) && badge('warning', `${number(behind)} behind`), ' ', number(node.versions[row])];
    },
    'number',
  ];
  return [
    table([...origins.keys()], {label: 'Replication', columns: [['Origin', row => originName(origins[row].origin)], ...live.map(column)]}),
    otherOrigins > 0 && footer(hint(`${count(otherOrigins, 'older origin')} not shown`)),
  ];
}
