import {call, exact, get, send} from '../client.js';
import {el} from '../dom.js';
import {mark} from './cluster.js';

/** The counter and the register that this is shown with; entries have it as their field. */
const NAME = 'split';

/** The end of the log in which entries are looked for: others write too. */
const LATEST = 500;

const SHOWN = 12;
const clock = text => `${new Date(text).toTimeString().slice(0, 8)}.${text.slice(20, 23)}`;
const wait = millis => new Promise(resolve => setTimeout(resolve, millis));

/** Cuts nodes off from the others, and lets them meet again, before one's eyes. */
export function split(view) {
  const api = view.user.playground.map(address => `${address}/parley/api/v1/`);
  let nodes = api.map(() => null);

  /** The names on one side, as this page wants it; null: as the nodes have it. */
  let side = null;
  let caption = 'Write at some nodes, cut one off, write at both sides, and let them meet again. Or have it played.';

  const live = () => nodes.filter(node => node).sort((one, other) => (one.name < other.name ? -1 : 1));
  const together = () => live().every(node => node.splitFrom.length === 0);

  async function look() {
    nodes = await Promise.all(api.map((base, i) => lookAt(base, view.signal).catch(() => ({...nodes[i], silent: true}))));
    nodes = nodes.map(node => (node.name ? node : null));
    draw();
  }

  /** Makes these nodes one side, and all others the other one. */
  async function cutOff(names) {
    side = names;
    const asked = live();
    const done = await Promise.allSettled(
      asked.map(node => {
        const here = names.includes(node.name);
        const others = asked.filter(one => names.includes(one.name) !== here);
        return send('PATCH', `${node.base}gossip`, {splitFrom: others.map(one => one.name)}, 'application/merge-patch+json');
      }),
    );
    await look();
    const failed = asked.filter((node, i) => done[i].status === 'rejected').map(node => node.name);
    if (failed.length > 0) {
      throw new Error(`${failed.join(', ')} did not answer, the others did it.`);
    }
  }

  /** The smaller side. */
  function away() {
    if (side) {
      return side;
    }
    const others = live()[0].splitFrom;
    const beside = live().map(node => node.name).filter(name => !others.includes(name));
    return others.length <= beside.length ? others : beside;
  }

  async function write(node) {
    const time = new Date().toTimeString().slice(0, 8);
    const lines = [
      {op: 'append', json: {[NAME]: node.name}},
      {op: 'increment', name: NAME},
      {op: 'put', name: NAME, text: `${node.name} at ${time}`},
    ];
    await call('POST', `${node.base}batch`, {
      body: lines.map(line => `${JSON.stringify(line)}\n`).join(''),
      headers: {'Content-Type': 'application/x-ndjson'},
    });
    await look();
    return '';
  }

  function say(text) {
    caption = text;
    draw();
  }

  /** Until all show the same, or it takes too long to wait for. */
  async function same() {
    const shown = node => JSON.stringify([node.entries, node.counter, node.register]);
    for (let i = 0; i < 40; i++) {
      await look();
      if (new Set(live().map(shown)).size === 1) {
        return true;
      }
      await wait(250);
    }
    return false;
  }

  async function play() {
    try {
      await steps();
    } finally {
      await cutOff([]);
    }
    return '';
  }

  async function steps() {
    const lonely = live().at(-1);
    const others = live().slice(0, -1);
    await cutOff([]);
    for (const node of live()) {
      await write(node);
    }
    await same();
    say('Each node has taken a write, and the others have it too.');
    await wait(4000);
    await cutOff([lonely.name]);
    say(`${lonely.name} is cut off: nothing goes to it, and nothing comes from it.`);
    await wait(4000);
    say('Both sides go on taking writes. Their states part.');
    for (const node of [others[0], lonely, lonely, lonely, others.at(-1)]) {
      await write(node);
      await wait(1500);
    }
    await wait(4000);
    await cutOff([]);
    say(`${lonely.name} is back, and they exchange what is new …`);
    say(
      (await same())
        ? `${lonely.name} is back. Nothing was lost from the log or the counter: all entries are in one order, and the counter is the sum. The register kept the later write and discarded the other.`
        : 'They are not equal yet. What they lack is under Cluster.',
    );
  }

  function draw() {
    view.show(
      el('h1', {}, 'A split, and how it heals'),
      el('p', {class: 'summary', role: 'status'}, caption),
      el(
        'p',
        {class: 'actions'},
        el('button', {type: 'button', onclick: view.action(play, '')}, 'Play it'),
        ' ',
        !together() && el('button', {type: 'button', 'data-key': 'heal', onclick: view.action(() => cutOff([]), '')}, 'Let them meet'),
      ),
      el('section', {class: 'tiles'}, live().map(tile)),
    );
  }

  function tile(node) {
    const gone = away().includes(node.name);
    const toggle = () => cutOff(gone ? away().filter(name => name !== node.name) : [...away(), node.name]);
    return el(
      'article',
      {class: `tile ${node.silent ? 'gone' : gone ? 'waiting' : 'good'}`, 'data-key': node.name},
      el('h2', {}, node.name),
      mark(node.digest),
      el('p', {class: 'status'}, node.silent ? 'does not answer' : gone ? 'cut off' : together() ? 'with all others' : 'with the rest'),
      el('h3', {}, 'Log'),
      el('p', {class: 'entries'}, node.entries.length === 0 ? 'nothing' : node.entries.map(by => el('code', {}, by))),
      el('h3', {}, 'Counter'),
      el('p', {}, node.counter),
      el('h3', {}, 'Register'),
      el('p', {}, node.register),
      el(
        'p',
        {class: 'actions'},
        el('button', {type: 'button', onclick: view.action(() => write(node), '')}, `Write at ${node.name}`),
        ' ',
        el('button', {type: 'button', onclick: view.action(toggle, '')}, gone ? 'Let it back' : 'Cut it off'),
      ),
    );
  }

  if (view.user.playground.includes(location.origin)) {
    draw();
    view.every(1000, look);
  } else {
    const there = `${view.user.playground[0]}/parley/#split`;
    view.show(el('p', {}, 'The nodes know this page by another address: ', el('a', {href: there}, there)));
  }
}

async function lookAt(base, signal) {
  const options = {signal, patience: 3000};
  // Asked for by name alone, what is not there yet would be an error in the browser's console.
  const named = async kind => {
    const {items} = await get(`${base}${kind}?prefix=${NAME}&limit=1`, options);
    return items.some(one => one.name === NAME) ? call('GET', `${base}${kind}/${NAME}`, options) : null;
  };
  const [replica, gossip, log, counter, register] = await Promise.all([
    get(`${base}replica`, options),
    get(`${base}gossip`, options),
    call('GET', `${base}log/latest?limit=${LATEST}`, options).then(answer => answer.text()),
    named('counters'),
    named('registers'),
  ]);
  return {
    base,
    name: replica.node,
    digest: replica.stateDigest,
    splitFrom: gossip.splitFrom,
    entries: exact(log)
      .items.flatMap(entry => entry.json?.[NAME] ?? [])
      .slice(0, SHOWN)
      .reverse(),
    counter: counter ? sum(await counter.json()) : 'nothing',
    register: register ? `“${await register.text()}”, written at ${clock(register.headers.get('Parley-Timestamp'))}` : 'nothing',
  };
}

function sum({value, byNode = {}}) {
  const parts = Object.entries(byNode).map(([node, {increments}]) => `${increments} by ${node}`);
  return `${value} = ${parts.join(' + ')}`;
}
