/** Three ways to begin, for a cluster whose log has no entries. */

import {Refusal, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {loadButton, openFile} from '../load/drop.js';
import {manualLink} from '../manual/address.js';
import {integer} from '../text.js';
import {button, hint, toolbar} from '../ui.js';

/** @import {User, View} from '../view.js' */
/** @import {Counter} from './counters.js' */
/** @import {Member} from './health.js' */

const COUNTER = 'hello';

/** The file's name gives the stream its name. */
const SAMPLE = 'sample-orders';

const TUTORIALS = {
  'tutorials/replication.md': 'Split a cluster and watch it converge',
  'tutorials/audit-trail.md': 'Keep an audit trail that others can verify',
  'billing/usage-metering.md': 'Meter usage and close a month',
  'billing/branch-sales.md': 'Collect the sales of shops that go offline',
};

/**
 * @param {View} view
 * @param {() => void} draw is called when the counter was read
 * @returns {{poll: () => Promise<void>, render: (nodes: Member[]) => HTMLElement}}
 */
export function firstSteps(view, draw) {
  /** @type {Counter | undefined} */
  let counter;

  /** @param {'readNames' | 'writeNames'} list */
  const isIn = list => view.user.rights?.[list].some(prefix => prefix === '*' || COUNTER.startsWith(prefix)) ?? true;

  async function poll() {
    if (!isIn('readNames')) {
      return;
    }
    // A failure, such as that of the database, must not grey out the alerts that explain it.
    counter = await get(path('counters', COUNTER), {signal: view.signal}).catch(failure =>
      failure instanceof Refusal && failure.status === 404 ? {name: COUNTER, value: '0'} : undefined,
    );
    draw();
  }

  async function add() {
    await send('POST', path('counters', COUNTER, 'increments'), {by: '1'});
    await poll();
  }

  /** @param {Member[]} nodes */
  function replicate(nodes) {
    const {user} = view;
    const mayAdd = user.may('parley-writer') && isIn('writeNames');
    const shares = Object.entries(counter?.byNode ?? {}).map(([node, {increments}]) => `${integer(increments)} added at ${node}`);
    return step(
      'Watch a change replicate',
      el('p', {}, 'Any node can change a ', el('a', {href: '#counters'}, 'counter'), ' or a ', el('a', {href: '#sets'}, 'set'), ', and all nodes get the change.'),
      el(
        'div',
        {class: 'trial'},
        el('div', {role: 'status'}, el('p', {}, code(COUNTER), ' ', el('span', {class: 'figure'}, counter ? integer(counter.value) : '–')), hint(shares.join(', '))),
        mayAdd && button(`Add 1 at ${user.node}`, view.action(add)),
      ),
      isIn('readNames') ? !mayAdd && hint('You may not change this counter, but you see what others add.') : hint('You may not read this counter.'),
      elsewhere(user, nodes),
    );
  }

  const render = (/** @type {Member[]} */ nodes) => el('section', {class: 'steps', 'aria-label': 'First steps', 'data-key': 'First steps'}, replicate(nodes), load(view), learn());
  return {poll, render};
}

/** @param {string} text */
const code = text => el('code', {}, text);

/** @type {(title: string, ...content: unknown[]) => HTMLElement} */
const step = (title, ...content) => el('div', {class: 'panel step'}, el('h2', {}, title), content);

/**
 * Where to see the counter at another node. Only a playground knows the addresses of its pages.
 * @type {(user: User, nodes: Member[]) => HTMLElement}
 */
function elsewhere({playground}, nodes) {
  const peer = nodes.find(node => !node.self && node.state !== 'removed');
  if (!peer) {
    const trial = manualLink('guides/run.md', 'start a local cluster of three');
    return el('p', {}, 'This node is alone. To see the counter at another, ', trial, ' or ', manualLink('guides/installation.md#a-cluster', 'add a node'), '.');
  }
  const other = playground.includes(location.origin) && playground.find(address => address !== location.origin);
  return other
    ? el('p', {}, 'Open ', el('a', {href: `${other}/parley/#cluster`, target: '_blank'}, 'the page of another node'), ' beside this one. It shows the same counter.')
    : el('p', {}, `Open the page of ${peer.node} beside this one. It shows the same counter. A local cluster prints each node’s address when it starts.`);
}

async function openSample() {
  const response = await fetch(new URL(`../${SAMPLE}.csv`, import.meta.url));
  if (!response.ok) {
    throw new Error(`The node did not send the sample, but status ${response.status}. Try again.`);
  }
  openFile(new File([await response.blob()], `${SAMPLE}.csv`));
}

/** @param {View} view */
function load(view) {
  const {user} = view;
  const title = 'Turn a file into a chart';
  if (!user.may('parley-writer')) {
    return step(title, el('p', {}, 'You may only read. Once a writer has loaded a file and an administrator has defined a view, its chart is under ', el('a', {href: '#views'}, 'Views'), '.'));
  }
  const hasSample = user.mayAppend?.(SAMPLE);
  return step(
    title,
    el('p', {}, `Load a CSV, xlsx or JSON file. ${user.may('parley-admin') ? 'Parley then proposes' : 'An administrator can then define'} a view with its totals and a chart.`),
    toolbar(hasSample && button('Load the sample', view.action(openSample), {class: 'primary'}), loadButton(view)),
    hint(`${hasSample ? 'The sample has a year of orders of an invented coffee roastery. ' : ''}You see the rows before anything is stored.`),
  );
}

const learn = () =>
  step(
    'Follow a tutorial',
    el('p', {}, 'Each takes about fifteen minutes in a terminal.'),
    el('ul', {}, Object.entries(TUTORIALS).map(([file, job]) => el('li', {}, manualLink(file, job)))),
  );
