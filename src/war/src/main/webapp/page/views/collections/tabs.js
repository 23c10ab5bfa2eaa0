/** The tabs of sets and of maps. */

import {Refusal, call, path} from '../../client.js';
import {el} from '../../dom.js';
import {List} from '../../list.js';
import {plainName, visible} from '../../names.js';
import {table} from '../../table.js';
import {count} from '../../text.js';
import {badge, button, empty, field, heading, input, notice, originName, panel, timestamp, toolbar} from '../../ui.js';
import {expiryField, readValue, saveEdits} from '../registers.js';
import {Conflicts, choices} from './conflicts.js';
import {expiry, getExactly, preview, valuesOf} from './values.js';

/** @import {Column} from '../../table.js' */
/** @import {View} from '../../view.js' */
/** @import {Item} from './values.js' */
/** @typedef {{path: string, elements: string, element: string, title: string, one: string, key: string, about: string, first: string, columns: Column<Item>[]}} Kind */

/** @param {Item} item */
const keyOf = item => String(item.member ?? item.key);

/**
 * A member stays as long as any of its adds does.
 * @param {Item} member
 */
function lastExpiry(member) {
  const times = valuesOf(member).map(add => add.expires);
  return times.includes(undefined) ? undefined : times.sort().at(-1);
}

/** @type {Kind} */
const SETS = {
  path: 'sets',
  elements: 'members',
  element: 'member',
  title: 'Sets',
  one: 'Set',
  key: 'Member',
  about: 'Named sets; an add survives a concurrent removal',
  first: 'A set is created by its first member.',
  columns: [
    ['Member', one => visible(keyOf(one)), 'fill'],
    ['Added', one => timestamp(one.timestamp), 'optional'],
    ['Expires', one => expiry(lastExpiry(one)), 'muted optional'],
    ['Origin', one => originName(one.origin), 'optional'],
  ],
};

/** @type {Kind} */
const MAPS = {
  path: 'maps',
  elements: 'entries',
  element: 'entry',
  title: 'Maps',
  one: 'Map',
  key: 'Key',
  about: 'Named maps; concurrent values of a key stay until someone chooses',
  first: 'A map is created by its first entry.',
  columns: [
    ['Key', one => visible(keyOf(one)), 'name'],
    ['Value', one => [one.values > 1 && [badge('warning', count(one.values, 'value')), ' '], preview(one)], 'fill clip'],
    ['Updated', one => timestamp(one.timestamp), 'optional'],
    ['Expires', one => expiry(one.expires), 'muted optional'],
    ['Origin', one => originName(one.origin), 'optional'],
  ],
};

/** @param {View} view */
export const sets = view => collections(view, SETS);

/** @param {View} view */
export const maps = view => collections(view, MAPS);

/** @type {(view: View, kind: Kind) => void} */
function collections(view, kind) {
  const mayWrite = view.user.may('parley-writer');

  /** @type {List<{name: string}>} */
  const list = new List(view, kind.path, draw);

  /** @type {Map<string, {items: List<Item>, open: Set<string>}>} the expanded collections, with their expanded entries */
  const open = new Map();
  const conflicts = kind === MAPS ? new Conflicts(view, draw, refresh) : undefined;

  const shownLists = () => [list, ...list.items.flatMap(one => open.get(one.name)?.items ?? [])];

  function refresh() {
    shownLists().forEach(one => one.refresh());
    conflicts?.list.refresh();
  }

  /** @param {{name: string}} collection */
  function toggle({name}) {
    if (!open.delete(name)) {
      /** @type {List<Item>} */
      const items = new List(view, path(kind.path, name), draw, {read: getExactly});
      open.set(name, {items, open: new Set()});
      items.refresh();
    }
    draw();
  }

  function draw() {
    const rows = table(list.items, {
      label: kind.title,
      key: one => one.name,
      columns: [['Name', one => visible(one.name), 'fill']],
      details: {open, toggle, content: one => elements(one.name)},
    });
    view.show(
      heading(kind.title, kind.about, mayWrite && button(`New ${kind.element}`, create, {class: 'primary'})),
      conflicts?.panel(),
      panel({title: `All ${kind.path}`, tools: list.filter()}, list.content(rows, empty(`No ${kind.path} yet`, kind.first))),
    );
  }

  /** @param {string} name */
  function elements(name) {
    const shown = open.get(name);
    if (!shown) {
      return undefined;
    }
    /** @param {Item} entry */
    const toggleEntry = entry => {
      if (!shown.open.delete(keyOf(entry))) {
        shown.open.add(keyOf(entry));
      }
      draw();
    };
    const rows = table(shown.items.items, {
      label: `Contents of ${name}`,
      key: keyOf,
      columns: mayWrite ? [...kind.columns, ['Actions', one => [kind === MAPS && [editButton(name, one), ' '], removeButton(name, one)], 'actions']] : kind.columns,
      details: conflicts && {open: shown.open, toggle: toggleEntry, content: one => choices(view, name, one, refresh)},
    });
    return el('div', {class: 'stack'}, toolbar(shown.items.filter()), shown.items.content(rows, empty(`No ${kind.elements}`)));
  }

  /** @type {(name: string, item: Item) => HTMLElement} */
  function editButton(name, item) {
    const key = keyOf(item);
    const where = path(kind.path, name, kind.elements, key);
    const edit = view.action(async () => {
      // A list has parsed values, and only this read has the text as it was written.
      const value = await readValue(where, view.signal);
      // A text area would change line ends.
      if (value.text === undefined || value.text.includes('\r')) {
        throw new Error('This value cannot be edited here. To replace it, press New entry.');
      }
      const content = [
        value.count > 1 && notice('warning', `This key has ${value.count} values. Saving replaces all of them.`),
        field('Value', el('textarea', {name: 'text', rows: 5}, value.text)),
        expiryField({value: value.expires}),
      ];
      view.dialog({title: `Edit ${visible(key)}`, verb: 'Save', content}, async form => {
        await saveEdits(view, where, value, form);
        refresh();
        return `Saved ${key}.`;
      });
    });
    /** @param {Event} event */
    function onclick(event) {
      // The click would also expand the row.
      event.stopPropagation();
      edit(event);
    }
    return button('Edit', onclick, {'aria-label': `Edit ${key}`});
  }

  /** @type {(name: string, item: Item) => HTMLElement} */
  function removeButton(name, item) {
    const key = keyOf(item);
    /** @param {Event} event */
    function confirm(event) {
      // The click would also expand the row.
      event.stopPropagation();
      const content = el('p', {}, `“${visible(key)}” will be removed from “${visible(name)}” on all nodes. What was written after this page read it is kept.`);
      view.dialog({title: `Remove ${kind.element}`, verb: 'Remove', danger: true, content}, async () => {
        const response = await call('DELETE', path(kind.path, name, kind.elements, key), {headers: {'Parley-Replaces': item.version}});
        const {values} = await response.json();
        refresh();
        return values > 0 ? `${key} stays, because it was written again in the meantime.` : `Removed ${key}.`;
      });
    }
    return button('Remove', confirm, {class: 'danger', 'aria-label': `Remove ${key}`});
  }

  function create() {
    const content = [
      field(kind.one, input('name')),
      field(kind.key, input('key')),
      kind === MAPS && field('Value', el('textarea', {name: 'text', rows: 5}), 'Stored as plain text.'),
      expiryField(),
    ];
    view.dialog({title: `New ${kind.element}`, verb: 'Add', content}, async form => {
      const name = plainName(form.get('name'), list.items.map(one => one.name));
      const key = plainName(form.get('key'), open.get(name)?.items.items.map(keyOf));
      const expires = String(form.get('expires')).trim();
      const headers = {...(kind === MAPS && {'Content-Type': 'text/plain; charset=utf-8'}), ...(expires && {'Parley-Expires': expires})};
      /** @param {Record<string, string>} [condition] */
      const put = condition => call('PUT', path(kind.path, name, kind.elements, key), {body: form.get('text')?.toString(), headers: {...headers, ...condition}});
      await put({'If-None-Match': '*'}).catch(async failure => {
        if (!(failure instanceof Refusal && failure.status === 412)) {
          throw failure;
        }
        await view.confirm('Replace', el('p', {}, `“${name}” already has “${key}”. Its ${kind === MAPS ? 'value and ' : ''}expiry will be replaced.`));
        await put();
      });
      refresh();
      return `Added ${key} to ${name}.`;
    });
  }

  draw();
  view.every(2000, () => Promise.all(shownLists().map(one => one.load())));
  if (conflicts) {
    // The node may read every key of every map for this list.
    view.every(5000, () => conflicts.list.load());
  }
}
