import {Changes} from '../changes.js';
import {get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';

const grouped = value => value.replace(/\B(?=(\d{3})+$)/g, ' ');

/** Counters and maxima: names and numbers, and how to change them. */
export function counters(view) {
  const counted = new List(view, 'counters', draw);
  const greatest = new List(view, 'maxima', draw);
  const changes = new Changes(one => ({id: one.value, at: new Date().toISOString(), text: grouped(one.value)}));

  /** For each counter that is unfolded: what each node has added and taken away. */
  const shares = new Map();

  async function look(name) {
    const counter = await get(path('counters', name), {signal: view.signal});
    if (shares.has(name)) {
      shares.set(name, counter);
      draw();
    }
  }

  function toggle(name, open) {
    shares.delete(name);
    if (open) {
      shares.set(name, {byNode: {}});
      // The next look reports a failure.
      look(name).catch(() => {});
    }
  }

  const share = ([node, {increments, decrements}]) => el('li', {}, `${node}: +${grouped(increments)}, −${grouped(decrements)}`);
  const details = name =>
    el(
      'details',
      {ontoggle: event => toggle(name, event.target.open)},
      el('summary', {}, name),
      shares.has(name) && [el('ul', {class: 'changes'}, Object.entries(shares.get(name).byNode ?? {}).map(share)), changes.of(name)],
    );

  function draw() {
    // A value and its shares come from one answer, so that they add up.
    const items = counted.items.map(one => ({...one, ...shares.get(one.name)}));
    changes.see(items);
    view.show(
      el('h1', {}, 'Counters'),
      el('p', {class: 'tools'}, counted.search()),
      view.user.may('parley-writer') && change(view, counted, 'Count', 'increments', name => ['counters', name, 'increments'], 'by', '1'),
      table(items, 'Counter', details),
      counted.more(),
      el('h2', {}, 'Maxima'),
      el('p', {class: 'hint'}, 'The greatest number that any node was given.'),
      view.user.may('parley-writer') && change(view, greatest, 'Raise', 'maxima', name => ['maxima', name], 'value', ''),
      table(greatest.items, 'Maximum'),
      greatest.more(),
    );
  }

  draw();
  view.every(2000, () => Promise.all([counted.look(), greatest.look(), ...[...shares.keys()].map(look)]));
}

function table(items, kind, head = name => name) {
  if (items.length === 0) {
    return el('p', {}, 'None yet.');
  }
  return el(
    'div',
    {class: 'scroll'},
    el(
      'table',
      {},
      el('thead', {}, el('tr', {}, el('th', {scope: 'col'}, kind), el('th', {scope: 'col'}, 'Value'))),
      el(
        'tbody',
        {},
        items.map(one =>
          el('tr', {'data-key': one.name}, el('th', {scope: 'row'}, head(one.name)), el('td', {class: 'number'}, grouped(one.value))),
        ),
      ),
    ),
  );
}

/** A form with a name and a number; a counter goes down by a negative one. */
function change(view, list, verb, key, address, field, initial) {
  const write = async event => {
    const form = new FormData(event.currentTarget);
    const name = form.get('name');
    let parts = address(name);
    let amount = form.get('amount').trim();
    if (parts[2] === 'increments' && amount.startsWith('-')) {
      parts = ['counters', name, 'decrements'];
      amount = amount.slice(1);
    }
    if (!/^-?\d+$/.test(amount)) {
      throw new Error(`"${amount}" is not a whole number.`);
    }
    const answer = await send('POST', path(...parts), {[field]: amount});
    list.refresh();
    return `${name} is ${grouped(answer.value)} now.`;
  };
  return el(
    'form',
    {class: 'line', 'data-key': key, onsubmit: view.action(write)},
    el('label', {}, 'Name ', el('input', {name: 'name', required: true})),
    el('label', {}, field === 'by' ? 'by ' : 'to ', el('input', {name: 'amount', value: initial, inputmode: 'numeric', required: true, size: 8})),
    el('button', {}, verb),
  );
}
