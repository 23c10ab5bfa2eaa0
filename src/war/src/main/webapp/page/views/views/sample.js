/** The paths of a recent entry, from which the editor's user picks the parts of a definition. */

import {call, exact} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {button, empty, footer, hint, panel, toolbar} from '../../ui.js';
import {messageOf} from '../../view.js';
import {nameFor, newValue, scalarText} from './draft.js';

/** @import {Entry} from '../../entry.js' */
/** @import {View} from '../../view.js' */
/** @import {Draft} from './draft.js' */
/** @typedef {{path: string, value: unknown}} Leaf */

const SAMPLES = 20;
const MAX_PATHS = 200;

/** Of an array of objects, only the first elements get paths of their own. */
const MAX_ELEMENTS = 2;

const NO_STREAM = ['No stream chosen', 'Enter a stream above to see one of its entries here.'];
const NO_JSON = ['No JSON entries', 'None of the latest entries of these streams is JSON. You can still type paths into the definition.'];
const TYPING_MILLIS = 300;
const NUMBER = /^\s*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?\s*$/i;

/**
 * @param {View} tab
 * @param {() => void} draw
 */
export function samplePanel(tab, draw) {
  /** @type {{stream: string, leaves: Leaf[]}[]} newest first */
  let samples = [];
  let index = 0;
  let patterns = '';
  let instead = NO_STREAM;
  let typing = 0;

  /** @param {string[]} wanted */
  function follow(wanted) {
    if (String(wanted) !== patterns) {
      patterns = String(wanted);
      clearTimeout(typing);
      typing = setTimeout(() => load(wanted), TYPING_MILLIS);
    }
  }

  /** @param {string[]} wanted */
  async function load(wanted) {
    /** @type {Entry[]} */
    let entries = [];
    let reason = wanted.length > 0 ? NO_JSON : NO_STREAM;
    try {
      const query = new URLSearchParams([...wanted.map(pattern => ['stream', pattern]), ['limit', String(SAMPLES)]]);
      entries = wanted.length > 0 ? exact(await (await call('GET', `log/latest?${query}`, {signal: tab.signal})).text()).items : [];
    } catch (failure) {
      reason = ['No sample', messageOf(failure)];
    }
    if (String(wanted) === patterns) {
      samples = entries.map(entry => ({stream: entry.stream, leaves: leavesOf(jsonIn(entry), '')})).filter(one => one.leaves.length > 0);
      index = 0;
      instead = reason;
      draw();
    }
  }

  /** @type {(label: string, step: number) => HTMLElement} */
  function turn(label, step) {
    const onclick = () => {
      index += step;
      draw();
    };
    return button(label, onclick, {disabled: !samples[index + step]});
  }

  /**
   * @param {Draft | undefined} draft is changed by the buttons
   * @param {() => void} onChanged
   */
  function render(draft, onChanged) {
    const title = 'Sample entry';
    const sample = samples[index];
    if (!sample) {
      return panel({title}, empty(instead[0], instead[1]));
    }
    const paths = table(sample.leaves.slice(0, MAX_PATHS), {
      label: 'Paths',
      key: leaf => leaf.path || 'payload',
      stacked: true,
      columns: [
        ['Path', ({path}) => el('code', {}, path || 'The whole payload'), 'text'],
        ['Value', ({value}) => el('code', {}, JSON.stringify(value).slice(0, 200)), 'fill clip'],
        ['Use as', leaf => draft && uses(draft, leaf, onChanged), 'actions unbroken'],
      ],
    });
    paths.classList.add('history');
    const cut = sample.leaves.length > MAX_PATHS ? `, with its first ${MAX_PATHS} paths` : '';
    return panel(
      {title, description: 'Pick the event’s time, a key, fields to group and filter by, values to add up, and texts to search by words'},
      paths,
      footer(hint(`Entry ${index + 1} of ${samples.length}, from ${sample.stream}${cut}`), toolbar(turn('Newer', -1), turn('Older', 1))),
    );
  }

  return {follow, render, paths: () => samples[index]?.leaves.slice(0, MAX_PATHS).map(leaf => leaf.path) ?? []};
}

/** @type {(draft: Draft, leaf: Leaf, onChanged: () => void) => HTMLElement} */
function uses(draft, {path, value}, onChanged) {
  const text = scalarText(value);

  /** @type {(label: string, pressed: boolean, change: () => void, possible?: boolean) => HTMLElement} */
  function toggle(label, pressed, change, possible = true) {
    const onclick = () => {
      change();
      onChanged();
    };
    return button(label, onclick, {'aria-pressed': String(pressed), 'aria-label': `${label} from ${path || 'the payload'}`, disabled: !possible && !pressed});
  }

  /** @type {(label: string, part: 'time' | 'key') => HTMLElement} */
  function single(label, part) {
    const pressed = path !== '' && draft[part] === path;
    return toggle(label, pressed, () => (draft[part] = pressed ? '' : path), path !== '' && !Array.isArray(value));
  }

  /** @type {<T>(label: string, list: T[], isThis: (item: T) => boolean, item: () => T, possible?: boolean) => HTMLElement} */
  function member(label, list, isThis, item, possible) {
    const pressed = list.some(isThis);
    return toggle(label, pressed, () => (pressed ? list.splice(0, list.length, ...list.filter(one => !isThis(one))) : list.push(item())), possible);
  }

  const kind = [value].flat().every(one => NUMBER.test(scalarText(one) ?? '')) ? 'sum' : 'unique';
  return toolbar(
    single('Time', 'time'),
    single('Key', 'key'),
    member('Field', draft.fields, one => one.path === path, () => ({name: nameFor(draft, path), path})),
    member('Value', draft.values, one => one.kind !== 'count' && one.path === path, () => newValue(nameFor(draft, path), kind, path)),
    member('Text', draft.text, one => one.path === path, () => ({path})),
    member('Condition', draft.where, one => one.path === path && one.value === text, () => ({path, value: text ?? ''}), text !== undefined),
  );
}

/**
 * A view reads JSON under any media type.
 * @param {Pick<Entry, 'json' | 'text'>} entry
 * @returns {unknown}
 */
export function jsonIn({json, text}) {
  try {
    return json === undefined && text !== undefined ? exact(text) : json;
  } catch {
    return undefined;
  }
}

/**
 * A path goes on within a text that holds an object or an array.
 * @param {unknown} value
 */
export const decoded = value => (typeof value === 'string' && /^\s*[{[]/.test(value) ? (jsonIn({text: value}) ?? value) : value);

/**
 * An array of plain values is one leaf, because a field matches each of its elements.
 * @type {(value: unknown, path: string) => Leaf[]}
 */
export function leavesOf(value, path) {
  const isPlain = (/** @type {unknown} */ one) => one === null || scalarText(one) !== undefined;
  const inner = decoded(value);
  if (isPlain(inner)) {
    return [{path, value}];
  }
  if (!Array.isArray(inner)) {
    return Object.entries(inner ?? {}).flatMap(([name, member]) => leavesOf(member, `${path}/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`));
  }
  if (inner.every(isPlain)) {
    // A path that ends at a text does not decode it.
    return [{path: inner === value ? path : `${path}/*`, value: inner}];
  }
  /** @type {Map<string, unknown[]>} */
  const ofAll = new Map();
  for (const leaf of inner.slice(0, MAX_PATHS).flatMap(element => leavesOf(element, `${path}/*`))) {
    ofAll.set(leaf.path, (ofAll.get(leaf.path) ?? []).concat(leaf.value));
  }
  return [...[...ofAll].map(([path, value]) => ({path, value})), ...inner.slice(0, MAX_ELEMENTS).flatMap((element, i) => leavesOf(element, `${path}/${i}`))];
}
