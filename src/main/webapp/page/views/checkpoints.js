import {call, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {CHUNK, bounds, verify} from '../proof.js';
import {count, number, seconds, size, span, time} from '../text.js';
import {save} from './log.js';

/** Checkpoints while they happen and when they are done, and their proofs. */
export function checkpoints(view) {
  const list = new List(view, 'checkpoints', draw);
  let policy;

  /** For each checkpoint that is unfolded: what its states add to the ones before, by node. */
  const increments = new Map();

  async function compare() {
    for (const one of list.items.filter(({id, status}) => increments.has(id) && status === 'complete')) {
      const known = increments.get(one.id) ?? new Map();
      for (const node of Object.keys(one.nodes).filter(name => !known.has(name))) {
        // A state that has not arrived yet is asked for again.
        await get(path('checkpoints', one.id, 'nodes', node, 'increment'), {signal: view.signal}).then(found => known.set(node, found), () => {});
        draw();
      }
    }
  }

  function draw() {
    view.show(
      el('h1', {}, 'Checkpoints'),
      policy &&
        el(
          'p',
          {class: 'hint'},
          policy.interval ? `One is opened every ${span(seconds(policy.interval))}` : 'They are opened when somebody asks',
          `, and ${count(policy.retain, 'complete one is', 'complete ones are')} kept.`,
        ),
      view.user.may('parley-admin') &&
        el('p', {class: 'actions', 'data-key': 'open'}, el('button', {type: 'button', onclick: view.action(open)}, 'Open one now')),
      list.items.length === 0 && el('p', {}, 'None yet.'),
      list.items.map(one => checkpoint(view, one, increments)),
      list.more(),
    );
  }

  const open = async () => `Checkpoint ${(await send('POST', 'checkpoints', {})).id} is open.`;
  draw();
  view.every(1000, () => list.look());
  view.every(500, compare);
  view.every(10_000, async () => {
    policy = await get('checkpoints/policy', {signal: view.signal});
  });
}

function checkpoint(view, one, increments) {
  const here = Object.keys(one.nodes).length;
  const all = one.expectedNodes.length;
  const bytes = Object.values(one.nodes).reduce((sum, node) => sum + node.size, 0);
  const took = one.completed && (new Date(one.completed) - new Date(one.opened)) / 1000;
  return el(
    'details',
    {
      class: `checkpoint ${one.status}`,
      'data-key': one.id,
      ontoggle: event => (event.target.open ? increments.set(one.id, new Map()) : increments.delete(one.id)),
    },
    el(
      'summary',
      {},
      el('strong', {}, one.id),
      ' ',
      el('span', {class: `status ${one.status}`}, one.status),
      ' ',
      el('progress', {value: here, max: all, 'aria-label': `${here} of ${all} nodes`}),
      el(
        'span',
        {class: 'hint'},
        ` ${here} of ${all} nodes, ${size(bytes)}, opened ${time(one.opened)}`,
        took !== undefined && `, took ${took < 10 ? `${took.toFixed(1)} s` : span(took)}`,
        one.missingNodes.length > 0 && `, ${one.status === 'collecting' ? 'waits for' : 'without'} ${one.missingNodes.join(', ')}`,
      ),
    ),
    (one.conflicts ?? []).map(text => el('p', {class: 'bad'}, text)),
    one.combinedRoot && el('p', {}, 'Combined root ', el('code', {class: 'long'}, one.combinedRoot)),
    el('ul', {}, Object.entries(one.nodes).map(([node, state]) => submission(view, one, node, state, increments.get(one.id)?.get(node)))),
  );
}

function submission(view, one, node, state, increment) {
  const address = path('checkpoints', one.id, 'nodes', node, 'state');
  const proofOf = chunk => path('checkpoints', one.id, 'nodes', node, 'proofs', String(chunk));
  const check = async () => {
    const chunk = Math.floor(Math.random() * Math.ceil(state.size / Number(CHUNK)));
    const [from, to] = bounds(chunk, state.size);
    const proof = await get(proofOf(chunk));
    const answer = await call('GET', address, {headers: {Range: `bytes=${from}-${to - 1}`}});
    const bytes = new Uint8Array(await answer.arrayBuffer());
    await verify(proof, bytes, {id: one.id, node, index: chunk, combinedRoot: one.combinedRoot});
    return `Proved in this browser: bytes ${number(from)} to ${number(to - 1)} of ${node}’s state are under the combined root.`;
  };
  return el(
    'li',
    {class: 'actions', 'data-key': node},
    el('strong', {}, node),
    ` ${size(state.size)}${increment ? `, ${size(increment.newBytes)} of it new,` : ''} at logical time ${state.logicalTime} `,
    one.combinedRoot && [el('button', {type: 'button', onclick: view.action(check)}, 'Verify here'), ' '],
    el('button', {type: 'button', onclick: view.action(() => save(address, `${one.id}-${node}.state`), 'Saved.')}, 'Save the state'),
    one.combinedRoot && [
      ' ',
      el('button', {type: 'button', onclick: view.action(() => save(proofOf(0), `${one.id}-${node}.proof.json`), 'Saved.')}, 'Save a proof'),
    ],
  );
}
