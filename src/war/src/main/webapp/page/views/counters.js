/** The Counters tab, which lists, changes and resets counters and maxima. */

import {Changes} from '../changes.js';
import {Refusal, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {plainName, visible} from '../names.js';
import {table} from '../table.js';
import {integer, seconds, span} from '../text.js';
import {button, empty, field, heading, input, panel} from '../ui.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @typedef {{name: string, value: string, byNode?: Record<string, {increments: string, decrements: string}>}} Counter */
/** @typedef {{prefix: string, idle: string}} Expiry */

/** @type {Column<Counter>[]} */
const COLUMNS = [
  ['Name', one => visible(one.name), 'fill'],
  ['Value', one => el('strong', {}, integer(one.value)), 'number'],
];

/** Parley keeps these counters itself. */
const BUILT_IN = ['activity', 'events'];

const WHOLE_NUMBER = {pattern: String.raw`\s*-?\d+\s*`, title: 'A whole number'};

/**
 * Counters and maxima.
 * @param {View} view
 */
export function counters(view) {
  /** @type {List<Counter>} */
  const list = new List(view, 'counters', draw);
  /** @type {List<Counter>} */
  const maxima = new List(view, 'maxima', draw);
  const changes = new Changes((/** @type {Counter} */ one) => ({id: one.value, at: new Date().toISOString(), text: integer(one.value)}));

  /** @type {Map<string, Counter>} the expanded counters, with each node's share */
  const open = new Map();

  /** @type {Expiry[]} */
  let expiries = [];

  async function loadExpiries() {
    expiries = (await get('counter-expiries', {signal: view.signal})).items;
    draw();
  }

  /** @param {string} name */
  async function load(name) {
    const counter = await get(path('counters', name), {signal: view.signal}).catch(failure =>
      failure instanceof Refusal && failure.status === 404 ? undefined : Promise.reject(failure),
    );
    if (!counter) {
      open.delete(name);
    } else if (open.has(name)) {
      open.set(name, counter);
      draw();
    }
  }

  /** @param {Counter} one */
  function toggle(one) {
    if (!open.delete(one.name)) {
      open.set(one.name, one);
      // The next poll reports a failure.
      load(one.name).catch(() => {});
    }
    draw();
  }

  function draw() {
    // A value and its shares come from one response, so that they add up.
    const items = list.items.map(one => open.get(one.name) ?? one);
    changes.see(items);
    const rows = table(items, {
      label: 'Counters',
      columns: columns(one => !BUILT_IN.includes(one.name) && resetButton('counters', one)),
      key: one => one.name,
      details: {open, toggle, content: one => el('div', {class: 'stack'}, shares(one), changes.of(one.name))},
    });
    const highest = table(maxima.items, {label: 'Maxima', key: one => one.name, columns: columns(one => resetButton('maxima', one))});
    view.show(
      heading(
        'Counters',
        'Numbers that any node can change without coordination',
        view.user.may('parley-writer') && [button('Raise maximum', raise), button('Add to counter', add, {class: 'primary'})],
      ),
      el(
        'div',
        {class: 'columns ragged'},
        panel(
          {title: 'Counters', description: 'The sum over all nodes', tools: list.filter()},
          list.content(rows, empty('No counters yet', 'A counter is created by its first change.')),
        ),
        panel(
          {title: 'Maxima', description: 'The highest value written on any node', tools: maxima.filter()},
          maxima.content(highest, empty('No maxima yet', 'A maximum is created by its first value.')),
        ),
      ),
      expiries.length > 0 && expiryPanel(expiries),
    );
  }

  /** @type {(action: (one: Counter) => unknown) => Column<Counter>[]} */
  const columns = action => (view.user.may('parley-writer') ? [...COLUMNS, ['Actions', action, 'actions']] : COLUMNS);

  /** @type {(kind: 'counters' | 'maxima', one: Counter) => HTMLElement} */
  function resetButton(kind, {name, value}) {
    /** @param {Event} event */
    function confirm(event) {
      // The click would also expand the row.
      event.stopPropagation();
      const effect = `“${visible(name)}”, now ${integer(value)}, will be deleted on all nodes, and its next write starts it again.`;
      const content = el('p', {}, `${effect} Writes that ${view.user.node} has not received yet are kept.`);
      view.dialog({title: kind === 'counters' ? 'Reset counter' : 'Reset maximum', verb: 'Reset', danger: true, content}, async () => {
        await send('DELETE', path(kind, name));
        (kind === 'counters' ? list : maxima).refresh();
        return `Reset ${name}.`;
      });
    }
    return button('Reset', confirm, {class: 'danger', 'aria-label': `Reset ${name}`});
  }

  function add() {
    const content = [field('Name', input('name')), field('Amount', input('amount', {...WHOLE_NUMBER, value: 1}), 'A negative amount subtracts.')];
    view.dialog({title: 'Add to counter', verb: 'Add', content}, async form => {
      const amount = String(form.get('amount')).trim();
      const where = path('counters', plainName(form.get('name'), list.items.map(one => one.name)), amount.startsWith('-') ? 'decrements' : 'increments');
      const {value} = await send('POST', where, {by: amount.replace('-', '')});
      list.refresh();
      return outcome(form, value);
    });
  }

  function raise() {
    const content = [field('Name', input('name')), field('Value', input('value', WHOLE_NUMBER), 'A value below the current one changes nothing.')];
    view.dialog({title: 'Raise maximum', verb: 'Raise', content}, async form => {
      const name = plainName(form.get('name'), maxima.items.map(one => one.name));
      const {value} = await send('POST', path('maxima', name), {value: String(form.get('value')).trim()});
      maxima.refresh();
      return outcome(form, value);
    });
  }

  draw();
  view.every(2000, () => Promise.all([list.load(), maxima.load(), loadExpiries(), ...[...open.keys()].map(load)]));
}

/**
 * The response has no value if the user may not read the name.
 * @type {(form: FormData, value?: string) => string}
 */
const outcome = (form, value) => (value === undefined ? `Wrote to ${form.get('name')}.` : `${form.get('name')} is now ${integer(value)}.`);

/** @param {Counter} counter */
const shares = counter =>
  table(Object.entries(counter.byNode ?? {}), {
    label: `${counter.name} by node`,
    columns: [
      ['Node', ([node]) => node],
      ['Increments', ([, share]) => integer(share.increments), 'number'],
      ['Decrements', ([, share]) => integer(share.decrements), 'number'],
    ],
  });

/** @param {Expiry[]} expiries */
const expiryPanel = expiries =>
  panel(
    {title: 'Expiry', description: 'Counters under these prefixes are deleted once nobody has changed them for this long'},
    table(expiries, {
      label: 'Expiry rules',
      key: one => one.prefix,
      columns: [
        ['Prefix', one => one.prefix, 'fill'],
        ['Idle time', one => el('span', {title: one.idle}, span(seconds(one.idle))), 'number'],
      ],
    }),
  );
