/** The Checkpoints tab, which lists checkpoints, and verifies and downloads the states in them. */

import {Refusal, call, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {download} from '../payload.js';
import {CHUNK, bounds, verify} from '../proof.js';
import {table} from '../table.js';
import {capitalised, number, seconds, size, span} from '../text.js';
import {badge, button, empty, facts, heading, notice, panel, timestamp, toolbar} from '../ui.js';
import {openValues} from './checkpoint-values.js';

/** @import {View} from '../view.js' */

/**
 * @typedef {{id: string, series?: string, automatic: boolean, status: string, opened: string, completed?: string, expectedNodes: string[], missingNodes: string[],
 *     nodes: Record<string, {size: number, logicalTime: string}>, combinedRoot?: string, conflicts?: string[]}} Checkpoint
 */

/**
 * Checkpoints, their states and their proofs.
 * @param {View} view
 */
export function checkpoints(view) {
  /** @type {List<Checkpoint>} */
  const list = new List(view, 'checkpoints', draw, {parameters: [['series', '*']]});
  let schedule = '';

  /** @type {Set<string | undefined>} the series whose states the user may not read. Each further request would go into the audit log */
  const forbidden = new Set();

  /** @type {Map<string, Map<string, number>>} for each expanded checkpoint, the new bytes by node */
  const open = new Map();

  async function loadIncrements() {
    for (const one of list.items.filter(({id, status}) => open.has(id) && status === 'complete')) {
      const known = open.get(one.id) ?? new Map();
      for (const node of Object.keys(one.nodes).filter(name => !forbidden.has(one.series) && !known.has(name))) {
        // The next poll asks again for a state that has not arrived yet.
        const where = path('checkpoints', one.id, 'nodes', node, 'increment');
        await get(where, {signal: view.signal}).then(found => known.set(node, found.newBytes), failure => onFailure(one, failure));
        draw();
      }
    }
  }

  /** @type {(checkpoint: Checkpoint, failure: unknown) => void} */
  function onFailure({series}, failure) {
    if (failure instanceof Refusal && failure.status === 403) {
      forbidden.add(series);
    }
  }

  /** @param {Checkpoint} checkpoint */
  function toggle({id}) {
    if (!open.delete(id)) {
      open.set(id, new Map());
    }
    draw();
  }

  const trigger = view.action(async () => `Checkpoint ${(await send('POST', 'checkpoints', {})).id} triggered.`);

  function draw() {
    const rows = table(list.items, {
      label: 'Checkpoints',
      key: one => one.id,
      details: {open, toggle, content: one => details(view, one, list.items, open.get(one.id))},
      columns: [
        ['ID', one => one.id, 'fill'],
        ['Series', one => one.series ?? '–', 'optional'],
        ['Status', ({status}) => badge(status === 'complete' ? 'good' : status === 'collecting' ? 'info' : 'bad', capitalised(status))],
        ['Acknowledged', progress, 'optional'],
        ['Triggered', one => timestamp(one.opened), 'optional'],
        ['Duration', duration, 'number optional'],
        ['Size', one => size(Object.values(one.nodes).reduce((sum, node) => sum + node.size, 0)), 'number'],
      ],
    });
    view.show(
      heading(
        'Checkpoints',
        'Snapshots of each node’s state under one verifiable root',
        view.user.may('parley-admin') && button('Trigger checkpoint', trigger, {class: 'primary'}),
      ),
      panel(
        {title: 'History', description: schedule},
        list.content(rows, empty('No checkpoints yet', 'An administrator can trigger one, or set an interval under Settings.')),
      ),
    );
  }

  draw();
  view.every(1000, () => list.load());
  view.every(500, loadIncrements);
  view.every(10_000, async () => {
    const {interval, retain} = await get('checkpoints/policy', {signal: view.signal});
    schedule = `Triggered ${interval ? `every ${span(seconds(interval))}` : 'on request'} · Retains the latest ${number(retain)}, unless a series has its own policy`;
  });
}

/** @param {Checkpoint} checkpoint */
function progress({nodes, expectedNodes}) {
  const [value, max] = [Object.keys(nodes).length, expectedNodes.length];
  return el('div', {class: 'gauge'}, el('progress', {value, max, 'aria-label': 'Nodes acknowledged'}), `${value} of ${max}`);
}

/** @param {Checkpoint} checkpoint */
function duration({opened, completed}) {
  if (!completed) {
    return '–';
  }
  const took = (Date.parse(completed) - Date.parse(opened)) / 1000;
  return took < 10 ? `${took.toFixed(1)} s` : span(took);
}

/** @param {Checkpoint} checkpoint */
const hasValues = ({automatic, nodes}) => automatic && Object.keys(nodes).length > 0;

/** @type {(view: View, one: Checkpoint, all: Checkpoint[], newBytes?: Map<string, number>) => HTMLElement} */
function details(view, one, all, newBytes) {
  /** @param {string} node */
  function actions(node) {
    const where = path('checkpoints', one.id, 'nodes', node);
    return toolbar(
      one.combinedRoot && button('Verify', view.action(() => verifyRandomChunk(one, node))),
      download(view, 'Download state', `${where}/state`, `${one.id}-${node}.state`),
      one.combinedRoot && download(view, 'Download proof', `${where}/proofs/0`, `${one.id}-${node}.proof.json`),
    );
  }

  const nodes = Object.keys(one.nodes);
  const others = all.filter(other => other !== one && hasValues(other)).map(other => other.id);
  return el(
    'div',
    {class: 'stack'},
    one.conflicts?.length ? notice('bad', one.conflicts.map(text => el('p', {}, text))) : null,
    one.series && facts({Series: one.series}),
    one.combinedRoot && facts({'Combined root': el('code', {}, one.combinedRoot)}),
    one.missingNodes.length > 0 && facts({[one.status === 'collecting' ? 'Waiting for' : 'Missing nodes']: one.missingNodes.join(', ')}),
    hasValues(one) && toolbar(button('Values and revert', () => openValues(view, one.id, others))),
    nodes.length > 0 &&
      table(nodes, {
        label: `States of ${one.id}`,
        key: node => node,
        stacked: true,
        columns: [
          [one.series ? 'Participant' : 'Node', node => el('strong', {}, node)],
          ['Full size', node => size(one.nodes[node].size), 'number'],
          ['New data', node => (newBytes?.has(node) ? size(newBytes.get(node) ?? 0) : '–'), 'number'],
          ['Logical time', node => one.nodes[node].logicalTime, 'number'],
          ['Actions', actions, 'actions'],
        ],
      }),
  );
}

/** @type {(checkpoint: Checkpoint, node: string) => Promise<string>} */
async function verifyRandomChunk({id, series, nodes, combinedRoot}, node) {
  const where = path('checkpoints', id, 'nodes', node);
  const index = Math.floor(Math.random() * Math.ceil(nodes[node].size / Number(CHUNK)));
  const [from, to] = bounds(index, nodes[node].size);
  const proof = await get(`${where}/proofs/${index}`);
  const response = await call('GET', `${where}/state`, {headers: {Range: `bytes=${from}-${to - 1}`}});
  await verify(proof, new Uint8Array(await response.arrayBuffer()), {id, series, node, index, combinedRoot});
  return `Verified in this browser: bytes ${number(from)} to ${number(to - 1)} of ${node}’s state match the combined root.`;
}
