/** The charts of throughput, latency and traffic on the Overview tab. */

import {Chart} from '../chart.js';
import {get} from '../client.js';
import {el} from '../dom.js';
import {capitalised, number, size} from '../text.js';

/** @import {View} from '../view.js' */

/** As many samples as a node keeps. */
const KEPT = 720;

const RANGES = {5: 'Last 5 minutes', 15: 'Last 15 minutes', 60: 'Last hour'};

/** @param {number} value */
const rounded = value => (value >= 10 ? Math.round(value) : Number(value.toPrecision(2)));

/** @type {(...units: string[]) => (value: number) => string} each unit is 1,000 of the one before */
const scaled = (...units) => value => {
  const power = units.filter((unit, i) => i > 0 && value >= 1000 ** i).length;
  return number(rounded(value / 1000 ** power)) + units[power];
};
const millis = scaled(' ms', ' s');
const rate = scaled('/s', 'k/s');

/** @param {number} bytes */
const traffic = bytes => `${size(rounded(bytes))}/s`;

const CHARTS = [
  {title: 'Throughput', description: 'Writes accepted by this node', format: rate, series: {Writes: 'writes'}},
  {
    title: 'Write latency',
    description: 'Time to acknowledge a write, and to commit it',
    format: millis,
    series: {p50: 'answerMedian', p99: 'answerP99', 'Commit p50': 'commitMedian', 'Commit p99': 'commitP99'},
  },
  {
    title: 'Replication latency',
    description: 'From an append on a peer to its commit here',
    format: millis,
    series: {p50: 'convergenceMedian', p99: 'convergenceP99'},
  },
  {
    title: 'Network traffic',
    description: 'Bytes exchanged with peers',
    format: traffic,
    series: {Sent: 'sentBytes', Received: 'receivedBytes'},
  },
  {title: 'Messages', description: 'Messages exchanged with peers', format: rate, series: {Sent: 'sent', Received: 'received'}},
  {title: 'Rejected messages', description: 'With the most frequent reasons', format: rate, series: {Total: 'refused'}, withReasons: true},
];

/**
 * The charts of this node's last hour, in an element that updates itself.
 * @param {View} view
 */
export function metrics(view) {
  const charts = CHARTS.map(about => new Chart(about, view.signal));
  /** @type {Record<string, any[]>} */
  const history = {};
  let after = 0;
  const options = Object.entries(RANGES).map(([value, label]) => el('option', {value}, label));
  const range = el('select', {'aria-label': 'Time range', onchange: () => history.time && draw()}, options);

  view.every(5000, async () => {
    const latest = await get(`history?after=${after}`, {signal: view.signal});
    after = latest.next ?? after;
    for (const [key, values] of Object.entries(latest)) {
      if (Array.isArray(values)) {
        history[key] = [...(history[key] ?? []), ...values].slice(-KEPT);
      }
    }
    draw();
  });

  function draw() {
    const times = history.time.map(time => Date.parse(time) / 1000);
    const first = times.findIndex(time => time > times[times.length - 1] - 60 * Number(range.value));
    CHARTS.forEach(({series, withReasons}, i) => {
      const named = Object.entries(series).map(([label, key]) => ({label, values: history[key].slice(first)}));
      charts[i].draw(times.slice(first), withReasons ? [...named, ...reasons(history.refusedByReason.slice(first))] : named);
    });
  }

  return el(
    'section',
    {'data-key': 'metrics', 'data-own': true},
    el('div', {class: 'section-head'}, el('h2', {}, `Metrics for ${view.user.node}`), range),
    el('div', {class: 'charts'}, charts.map(chart => chart.element)),
  );
}

/** @param {Record<string, number>[]} samples */
function reasons(samples) {
  const sums = new Map();
  samples.flatMap(Object.entries).forEach(([reason, value]) => sums.set(reason, (sums.get(reason) ?? 0) + value));
  const frequent = [...sums.keys()].sort((one, other) => sums.get(other) - sums.get(one)).slice(0, 3).sort();
  return frequent.map(reason => ({label: capitalised(reason.replaceAll('_', ' ')), values: samples.map(sample => sample[reason] ?? 0)}));
}
