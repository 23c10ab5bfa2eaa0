import {Chart} from '../chart.js';
import {get} from '../client.js';
import {el, own} from '../dom.js';
import {count, number, origin, seconds, sentence, since, span, time} from '../text.js';
import {eventList} from './events.js';

/** Shorter than this a node that lacks something is only waiting for the next message. */
const CATCHING_UP = 5;

const FORK =
  'A fork mostly means that a node was started with an old copy of its database while it reached no peer. It does not heal by itself: ' +
  'keep the databases of both sides, and see Backup in operating.md.';

const KEPT = 720;

/** Short enough for an axis: "2.5", "25". */
const short = value => (value >= 10 || Number.isInteger(value) ? number(Math.round(value)) : value.toFixed(1));
const scaled = (value, small, great) => (value >= 1000 ? `${short(value / 1000)} ${great}` : `${short(value)} ${small}`);
const millis = value => scaled(value, 'ms', 's');
const rate = value => scaled(value, '/s', 'k/s');

/** How all nodes are, and how this one was in the last hour. */
export function cluster(view) {
  const charts = [
    new Chart('Writes at this node', [{label: 'written', key: 'writes'}], rate, view.signal),
    new Chart(
      'How long a write takes, and a commit in it',
      [
        {label: 'answer, median', key: 'answerMedian'},
        {label: '99 %', key: 'answerP99', colour: 0, dashed: true},
        {label: 'commit, median', key: 'commitMedian', colour: 1},
        {label: '99 %', key: 'commitP99', colour: 1, dashed: true},
      ],
      millis,
      view.signal,
    ),
    new Chart(
      'How old others’ entries are when they arrive',
      [
        {label: 'median', key: 'convergenceMedian'},
        {label: '99 %', key: 'convergenceP99', colour: 0, dashed: true},
      ],
      millis,
      view.signal,
    ),
    new Chart(
      'Bytes between the nodes',
      [
        {label: 'sent', key: 'sentBytes'},
        {label: 'received', key: 'receivedBytes'},
      ],
      value => scaled(value / 1000, 'kB/s', 'MB/s'),
      view.signal,
    ),
    new Chart(
      'Messages between the nodes',
      [
        {label: 'sent', key: 'sent'},
        {label: 'received', key: 'received'},
      ],
      rate,
      view.signal,
    ),
    new Chart('Refused messages, by reason', reasons, rate, view.signal),
  ];
  const hour = el(
    'section',
    {class: 'charts', 'aria-label': 'The last hour of this node', 'data-key': 'charts', 'data-own': true},
    charts.map(chart => chart.element),
  );
  let now;
  let happened = [];
  let history;

  const draw = () =>
    view.show(
      now && summary(now),
      now && el('section', {class: 'tiles', 'aria-label': 'Nodes'}, now.nodes.map(tile)),
      now && now.origins.length > 0 && matrix(now),
      own(hour),
      el('h2', {}, 'What happened'),
      happened.length > 0 ? eventList(happened) : el('p', {class: 'hint'}, 'Nothing yet.'),
    );

  draw();
  view.every(500, async () => {
    now = await get('cluster', {signal: view.signal, patience: 3000});
    draw();
  });
  view.every(5000, async () => {
    const {items} = await get('events?limit=8', {signal: view.signal});
    happened = items;
  });
  view.every(5000, async () => {
    history = joined(history, await get(`history?after=${history?.next ?? 0}`, {signal: view.signal}));
    charts.forEach(chart => chart.draw(history));
  });
}

/** The lines of all refusals, and of their three most frequent reasons. */
function reasons({refusedByReason: steps}) {
  const sums = new Map();
  steps.flatMap(Object.entries).forEach(([reason, value]) => sums.set(reason, (sums.get(reason) ?? 0) + value));
  const frequent = [...sums.keys()].sort((one, other) => sums.get(other) - sums.get(one)).slice(0, 3).sort();
  return [
    {label: 'all', key: 'refused', dashed: true},
    ...frequent.map(reason => ({label: reason.replaceAll('_', ' '), values: steps.map(step => step[reason] ?? 0)})),
  ];
}

/** A history with what came since, no longer than the node's own. */
function joined(before, latest) {
  if (!before || latest.next === undefined) {
    return before ?? latest;
  }
  const all = {next: latest.next};
  for (const [key, values] of Object.entries(latest)) {
    if (Array.isArray(values)) {
      all[key] = [...before[key], ...values].slice(-KEPT);
    }
  }
  return all;
}

/** All is well, or what is not, in sentences. */
function summary({node: here, nodes, warnings}) {
  const causes = [...nodes.flatMap(problem), ...warnings.map(text => `${here} says: ${text}`)];
  // After a fork every node lacks writes of the other side, and none is to blame for that.
  const wrong = [...causes, ...(causes.some(text => text.includes('fork: ')) ? [FORK] : nodes.flatMap(lagging))];
  const live = nodes.filter(node => node.state === 'live');
  const quiet = live.filter(node => node.ready === undefined).map(node => node.node);
  if (wrong.length > 0) {
    return el(
      'section',
      {class: 'summary bad', role: 'status'},
      el('h1', {}, 'Somebody needs to look'),
      wrong.map(text => el('p', {}, sentence(text))),
    );
  }
  const ready = live.length - quiet.length;
  const same = new Set(live.map(node => node.stateDigest)).size === 1;
  return el(
    'section',
    {class: `summary ${quiet.length > 0 ? 'waiting' : 'good'}`, role: 'status'},
    el(
      'h1',
      {},
      quiet.length > 0 ? '' : 'All is well: ',
      `${count(ready, 'node is', 'nodes are')} ready`,
      live.length === 1 ? ', alone.' : same ? ', and all have the same state.' : ', and they exchange what is new.',
    ),
    quiet.length > 0 && el('p', {}, `Nothing is known yet of ${quiet.join(', ')}: just started, or of an earlier release.`),
  );
}

function problem(node) {
  if (node.state === 'gone' || node.state === 'silent') {
    return [`${node.node} is ${node.state}${node.heard ? `, last heard of ${since(node.heard)} ago` : ''}.`];
  }
  return node.state === 'live' && node.ready === false ? [`${node.node} is not ready: ${node.problem}`] : [];
}

function lagging(node) {
  const lag = seconds(node.behind);
  return node.ready !== false && lag > CATCHING_UP ? [`${node.node} lacks ${count(node.lacks, 'write')}, the first of them for ${span(lag)}.`] : [];
}

const HOW = {
  removed: () => ['gone', 'removed by an administrator'],
  gone: node => ['gone', `gone${node.heard ? ` since ${time(node.heard)}` : ''}`],
  silent: node => ['gone', `silent${node.heard ? ` since ${time(node.heard)}` : ''}`],
  live: node =>
    node.ready === undefined ? ['waiting', 'has said nothing of itself yet'] : node.ready ? ['good', 'ready'] : ['bad', sentence(node.problem)],
};

function tile(node) {
  const damaged = node.state === 'live' && node.ready && node.damaged > 0;
  const [kind, status] = damaged ? ['bad', `ready, with ${count(node.damaged, 'damaged row')}`] : HOW[node.state](node);
  const live = node.state === 'live' && node.ready !== undefined;
  return el(
    'article',
    {class: `tile ${kind}`, 'data-key': node.node},
    el('h2', {}, node.node, node.self && el('small', {}, ' this node')),
    live && mark(node.stateDigest),
    el('p', {class: 'status'}, status),
    live &&
      el(
        'dl',
        {},
        pair('Writes', `${number(node.writes)}/s`),
        pair('Waiting', number(node.queued)),
        pair('Lacks', node.lacks === 0 ? 'nothing' : `${number(node.lacks)} for ${span(seconds(node.behind))}`),
        pair('Up for', since(node.started)),
        pair('Release', node.release),
      ),
  );
}

const pair = (name, value) => el('div', {}, el('dt', {}, name), el('dd', {}, value));

/** A sign for a state: nodes with the same one have the same state. Its shape says it without colours too. */
export function mark(digest) {
  const bytes = digest.match(/../g).map(hex => parseInt(hex, 16));
  const cells = [];
  for (let y = 0; y < 5; y++) {
    for (let x = 0; x < 3; x++) {
      if (bytes[y * 3 + x] % 2) {
        cells.push([x, y], [4 - x, y]);
      }
    }
  }
  return el(
    'svg',
    {class: 'mark', viewBox: '0 0 5 5', role: 'img', fill: `hsl(${Math.round((bytes[31] * 360) / 256)} 60% 45%)`},
    el('title', {}, `State ${digest.slice(0, 8)}`),
    cells.map(([x, y]) => el('rect', {x, y, width: 1.02, height: 1.02})),
  );
}

/** Who has how much of whose writes. */
function matrix({nodes, origins, otherOrigins}) {
  const shown = nodes.filter(node => node.state === 'live');
  return el(
    'details',
    {class: 'matrix'},
    el('summary', {}, 'Who has whose writes'),
    el(
      'div',
      {class: 'scroll', tabindex: 0},
      el(
        'table',
        {},
        el('thead', {}, el('tr', {}, el('th', {scope: 'col'}, 'Written by'), shown.map(node => el('th', {scope: 'col'}, node.node)))),
        el(
          'tbody',
          {},
          origins.map((one, row) => {
            const most = Math.max(one.version, ...shown.map(node => node.versions[row]));
            return el(
              'tr',
              {},
              el('th', {scope: 'row', title: one.origin}, origin(one.origin)),
              shown.map(node => {
                const lacks = most - node.versions[row];
                return el('td', {class: lacks > 0 ? 'bad' : 'good'}, lacks > 0 ? `−${number(lacks)}` : number(node.versions[row]));
              }),
            );
          }),
        ),
      ),
    ),
    otherOrigins > 0 && el('p', {class: 'hint'}, `And ${count(otherOrigins, 'older origin')}.`),
  );
}
