/**
 * The Partition demo tab. It calls every node of a local cluster, to disconnect some, write on both sides, and show how their data
 * converges again.
 */

import {Refusal, call, exact, get, send} from '../client.js';
import {el} from '../dom.js';
import {count, preciseTime} from '../text.js';
import {badge, button, footer, heading, hint, keyed, loading, notice, panel, toolbar} from '../ui.js';

/** @import {View} from '../view.js' */

/**
 * The demo's data on one node.
 * @typedef {object} Replica
 * @property {string} base the address of its API
 * @property {string} name
 * @property {string[]} splitFrom the nodes whose messages it drops
 * @property {boolean} paused
 * @property {string[]} entries the node that wrote each
 * @property {{value: string, byNode: Record<string, {increments: string}>}} counter
 * @property {{text: string, at: string | null} | null} register
 * @property {boolean} [unreachable]
 */

/** The name of the demo's counter and register, and the field of its entries. */
const NAME = 'split';

/** How many of the latest entries are searched, because others write too. */
const LATEST = 500;

const SHOWN = 12;

/** @param {number} millis */
const wait = millis => new Promise(resolve => setTimeout(resolve, millis));

/**
 * Partitions a local cluster and heals it.
 * @param {View} view
 */
export function split(view) {
  /** @type {Map<string, Replica>} */
  const replicas = new Map();

  /** @type {Set<string>} the addresses that refuse the login. They are not called again, because a node would lock the user out */
  const refusing = new Set();

  /** @type {string[]} the nodes that this page has disconnected */
  let chosen = [];
  let caption = 'Disconnect a node, write on both sides, then reconnect it. Run demo plays these steps for you.';

  const nodes = () => [...replicas.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
  const isWhole = () => nodes().every(node => node.splitFrom.length === 0);

  async function poll() {
    await Promise.all(
      view.user.playground.filter(address => !refusing.has(address)).map(async address => {
        const last = replicas.get(address);
        const replica = await read(`${address}/parley/api/v1/`, view.signal).catch(failure => {
          if (failure instanceof Refusal && [401, 403].includes(failure.status)) {
            refusing.add(address);
          }
          return last && {...last, unreachable: true};
        });
        if (replica) {
          replicas.set(address, replica);
        }
      }),
    );
    draw();
  }

  /** @param {string[]} names the nodes to cut off from all others; none heals the partition */
  async function partition(names) {
    if (names.length > 0 && refusing.size > 0) {
      throw new Error('The demo can disconnect a node only if all nodes accept your login.');
    }
    chosen = names;
    const all = nodes();
    const results = await Promise.allSettled(
      all.map(node => {
        const splitFrom = all.map(one => one.name).filter(name => name !== node.name && (names.includes(name) || names.includes(node.name)));
        return send('PATCH', `${node.base}gossip`, {splitFrom}, 'application/merge-patch+json');
      }),
    );
    await poll();
    const failed = all.filter((node, i) => results[i].status === 'rejected').map(node => node.name);
    if (failed.length > 0) {
      throw new Error(`The change failed on ${failed.join(', ')}. Check under Overview that these nodes are running, and try again.`);
    }
  }

  /** @type {(one: Replica, other: Replica) => boolean} */
  const drops = (one, other) => one.splitFrom.includes(other.name);

  /** @param {Replica} node */
  const isCutOff = node => node.splitFrom.length > 0 && nodes().every(other => other === node || (drops(node, other) && drops(other, node)));

  /** @param {Replica} node */
  function toggle(node) {
    const others = nodes().filter(one => one !== node && chosen.includes(one.name) && isCutOff(one)).map(one => one.name);
    if (!isCutOff(node)) {
      return partition([...others, node.name]);
    }
    // A node needs another one to connect to.
    return partition(others.length < replicas.size - 1 ? others : []);
  }

  /**
   * The state comes from the nodes, because others may split them too, and a split ends by itself.
   * @param {Replica} node
   */
  function link(node) {
    const apart = nodes().filter(other => !isCutOff(other) && (drops(node, other) || drops(other, node)));
    if (isCutOff(node)) {
      return badge('bad', 'Disconnected');
    }
    if (apart.length > 0) {
      return badge('warning', `Split from ${apart.map(other => other.name).join(', ')}`);
    }
    return node.paused ? badge('warning', 'Gossip paused') : badge('good', 'Connected');
  }

  /** @param {Replica} node */
  async function write(node) {
    const lines = [
      {op: 'append', json: {[NAME]: node.name}},
      {op: 'increment', name: NAME},
      {op: 'put', name: NAME, text: `Hello from ${node.name}`},
    ];
    const body = lines.map(line => `${JSON.stringify(line)}\n`).join('');
    await call('POST', `${node.base}batch`, {body, headers: {'Content-Type': 'application/x-ndjson'}});
    await poll();
  }

  /** @param {string} text */
  function say(text) {
    caption = text;
    draw();
  }

  async function converge() {
    for (let i = 0; i < 40; i++) {
      await poll();
      if (new Set(nodes().map(node => JSON.stringify([node.entries, node.counter, node.register]))).size === 1) {
        return true;
      }
      await wait(250);
    }
    return false;
  }

  async function play() {
    const others = nodes();
    const [isolated] = others.splice(-1);
    await partition([]);
    for (const node of nodes()) {
      await write(node);
    }
    await converge();
    say('Step 1 of 4: Each node accepts a write and replicates it to the others.');
    await wait(4000);
    await partition([isolated.name]);
    say(`Step 2 of 4: ${isolated.name} is disconnected from the other nodes.`);
    await wait(4000);
    say('Step 3 of 4: Both sides keep accepting writes, so their data diverges.');
    for (const node of [others[0], isolated, isolated, isolated, ...others.slice(-1)]) {
      await write(node);
      await wait(1500);
    }
    await wait(4000);
    await partition([]);
    say(`Step 4 of 4: ${isolated.name} is reconnected and catching up.`);
    say(
      (await converge())
        ? 'All nodes have converged. The log and the counter kept the writes of both sides; the register kept only the last one.'
        : 'The nodes have not converged yet. Overview shows their lag.',
    );
  }

  function draw() {
    view.show(
      heading(
        'Partition demo',
        'See how data diverges during a network partition and converges afterwards',
        button('Reconnect all', view.action(() => partition([])), {disabled: isWhole()}),
        button('Run demo', view.action(() => play().finally(() => partition([]))), {class: 'primary', disabled: replicas.size < 2}),
      ),
      notice('info', caption),
      refusing.size > 0 && keyed('/refusing', notice('warning', `Your login does not work at ${[...refusing].sort().join(', ')}. A user of one node has a password of its own at each node. Set the same one there, or log in as a user of all nodes, and open this tab again.`)),
      replicas.size > 0 ? el('div', {class: 'replicas'}, nodes().map(card)) : loading(),
    );
  }

  /**
   * Each write of the demo adds one to its node's share of the counter.
   * @param {Replica} node
   */
  function lag(node) {
    /** @type {(at: Replica, writer: string) => number} */
    const share = (at, writer) => Number(at.counter.byNode[writer]?.increments ?? 0);
    const behind = nodes().reduce((sum, {name}) => sum + Math.max(...nodes().map(at => share(at, name))) - share(node, name), 0);
    return behind > 0 ? badge('warning', `Lag: ${count(behind, 'write')}`) : isWhole() && badge('good', 'In sync');
  }

  /** @param {Replica} node */
  function card(node) {
    const {name, entries, counter, register} = node;
    const chips = entries.map(by => el('code', {class: `writer-${(nodes().findIndex(one => one.name === by) % 4) + 1}`}, by));
    const shares = Object.entries(counter.byNode).map(([by, {increments}]) => `${increments} from ${by}`);
    return panel(
      {title: name, tools: node.unreachable ? badge('bad', 'Unreachable') : [lag(node), link(node)]},
      el(
        'div',
        {class: 'form'},
        el('div', {}, el('h3', {}, 'Log'), chips.length > 0 ? el('p', {class: 'chips'}, chips) : hint('No recent entries')),
        el('div', {}, el('h3', {}, 'Counter'), el('p', {class: 'figure'}, counter.value), hint(shares.join(' + '))),
        el(
          'div',
          {},
          el('h3', {}, 'Register'),
          register ? [el('code', {}, register.text), hint(`Written at ${preciseTime(register.at)}`)] : hint('Not set'),
        ),
      ),
      footer(toolbar(button(`Write on ${name}`, view.action(() => write(node))), button(isCutOff(node) ? 'Reconnect' : 'Disconnect', view.action(() => toggle(node))))),
    );
  }

  if (view.user.playground.includes(location.origin)) {
    draw();
    view.every(1000, poll);
  } else {
    const address = `${view.user.playground[0]}/parley/#split`;
    view.show(
      heading('Partition demo', 'Not available at this address'),
      notice('info', 'The demo calls all nodes, which only accept it from ', el('a', {href: address}, address)),
    );
  }
}

/** @type {(base: string, signal: AbortSignal) => Promise<Replica>} */
async function read(base, signal) {
  const options = {signal, timeout: 3000};
  // Listed first, because a 404 would be an error in the browser's console.
  const named = async (/** @type {string} */ kind) => {
    const {items} = await get(`${base}${kind}?prefix=${NAME}&limit=1`, options);
    return items[0]?.name === NAME ? call('GET', `${base}${kind}/${NAME}`, options) : null;
  };
  // This one goes first, so that a wrong password is tried only once.
  const replica = await get(`${base}replica`, options);
  const [gossip, log, counter, register] = await Promise.all([
    get(`${base}gossip`, options),
    call('GET', `${base}log/latest?limit=${LATEST}`, options).then(response => response.text()),
    named('counters'),
    named('registers'),
  ]);
  /** @type {{json?: Record<string, string>}[]} */
  const entries = exact(log).items;
  const {value = '0', byNode = {}} = (await counter?.json()) ?? {};
  return {
    base,
    name: replica.node,
    splitFrom: gossip.splitFrom,
    paused: gossip.paused,
    entries: entries.flatMap(entry => entry.json?.[NAME] ?? []).slice(0, SHOWN).reverse(),
    counter: {value, byNode},
    register: register && {text: await register.text(), at: register.headers.get('Parley-Timestamp')},
  };
}
