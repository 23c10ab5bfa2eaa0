/** Reads the values in an automatic checkpoint, compares them, and reverts names to them. */

import {call, path} from '../client.js';
import {el} from '../dom.js';
import {table} from '../table.js';
import {count, number} from '../text.js';
import {button, empty, field, hint, input, notice, select, timestamp, toolbar} from '../ui.js';
import {messageOf} from '../view.js';

/** @import {View} from '../view.js' */
/** @import {Column} from '../table.js' */

/** @typedef {{value?: string, mediaType?: string, text?: string, base64?: string, expires?: string}} Value */
/** @typedef {{type: string, name: string, key?: string, values?: Value[], before?: Value[], after?: Value[], skipped?: string, detail?: string}} Item */
/** @typedef {{node: string, items: number, skipped: Record<string, number>, preview?: string}} End */
/** @typedef {{items: Item[], end: End}} Result */

const SHOWN = 100;
const PREVIEW_CHARS = 100;
const NOW = '/now';
const NOTHING = '/values';

/**
 * Reads a response of JSON lines.
 * @type {(method: string, where: string, options: {body?: string, headers?: Record<string, string>, signal: AbortSignal}, progress: (percent: number) => void) => Promise<Result>}
 */
async function read(method, where, options, progress) {
  const response = await call(method, where, {...options, timeout: 2 ** 31 - 1});
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  /** @type {Item[]} */
  const items = [];
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines.map(text => JSON.parse(text))) {
      if (line.error) {
        throw new Error(line.error.detail);
      } else if (line.end) {
        return {items, end: line.end};
      } else if (line.type) {
        items.push(line);
      } else {
        progress(line.percent);
      }
    }
  }
  throw new Error('The response has ended early. It is safe to try again.');
}

/** @param {Value} value */
function text(value) {
  if (value.mediaType === undefined) {
    return value.value ?? 'Member';
  }
  return value.text?.slice(0, PREVIEW_CHARS) ?? 'Binary data';
}

/** @param {Value[]} [values] */
function cell(values = []) {
  const lines = values.map(value => el('div', {}, el('code', {}, text(value)), value.expires && [' until ', timestamp(value.expires)]));
  return values.length > 0 ? lines : hint('Absent');
}

/** @param {End} end */
const skippedIn = end => Object.values(end.skipped).reduce((sum, some) => sum + some, 0);

/** @type {(result: Result, columns: Column<Item>[], nothing: string) => unknown} */
function listing({items, end}, columns, nothing) {
  /** @type {Column<Item>[]} */
  const names = [
    ['Type', item => item.type],
    ['Name', item => [el('code', {}, item.name), item.key && [' · ', el('code', {}, item.key)]], 'fill'],
  ];
  /** @type {Column<Item>[]} */
  const reasons = items.some(item => item.skipped) ? [['Not reverted', item => item.detail ?? '']] : [];
  const key = (/** @type {Item} */ item) => `${item.type}\n${item.name}\n${item.key}`;
  const all = `${count(end.items, 'item')}, by the snapshot of ${end.node}.`;
  return items.length === 0
    ? empty(nothing)
    : [
        table(items, {label: 'Values', key, stacked: true, columns: [...names, ...columns, ...reasons]}),
        hint(end.items > items.length ? `The first ${number(items.length)} of ${all}` : all),
      ];
}

/**
 * Opens the dialog of one checkpoint.
 * @param {View} view
 * @param {string} id
 * @param {string[]} others the ids of the checkpoints that it can be compared with
 */
export function openValues(view, id, others) {
  const closing = new AbortController();
  const signal = AbortSignal.any([view.signal, closing.signal]);
  const results = el('div', {class: 'stack'});
  const prefix = input('prefix', {required: false, placeholder: 'All names'});
  const choices = [[NOW, 'Now'], ...others.map(other => [other, `Checkpoint ${other}`]), [NOTHING, 'Nothing: list the values']];
  const against = select(choices, NOW, {name: 'against'});
  let latest = 0;

  /** @type {(method: string, where: string, body: object | null, shown: (result: Result) => unknown) => Promise<void>} */
  async function run(method, where, body, shown) {
    const own = ++latest;
    const show = (/** @type {unknown} */ content) => own === latest && results.replaceChildren(el('div', {class: 'stack'}, content));
    const bar = el('progress', {max: 100, 'aria-label': 'Progress'});
    show(bar);
    const options = body ? {signal, body: JSON.stringify(body), headers: {'Content-Type': 'application/json'}} : {signal};
    try {
      show(shown(await read(method, where, options, percent => bar.setAttribute('value', String(percent)))));
    } catch (failure) {
      show(notice('bad', messageOf(failure)));
    }
  }

  /** @type {(label: string) => Column<Item>[]} */
  const sides = label => [
    [`In ${id}`, item => cell(item.before)],
    [label, item => cell(item.after)],
  ];

  /** @param {Result} result */
  function reverted({items, end}) {
    const skipped = skippedIn(end);
    const message = `Reverted ${count(end.items - skipped, 'item')}${skipped ? `, and left ${count(skipped, 'item')} alone` : ''}.`;
    return [notice(skipped ? 'warning' : 'good', message), skipped > 0 && listing({items, end}, sides('Before the revert'), '')];
  }

  /** @param {End} end */
  function offer(end) {
    const changes = end.items - skippedIn(end);
    const revert = () => run('POST', `${path('checkpoints', id, 'revert')}?limit=${SHOWN}`, {preview: end.preview}, reverted);
    return (
      changes > 0 &&
      view.user.may('parley-admin') && [
        hint('A revert writes the old values to all nodes, also those that were deleted on purpose. It leaves alone what changes from now on.'),
        toolbar(button(`Revert ${count(changes, 'item')}`, revert, {class: 'danger'})),
      ]
    );
  }

  /** @param {Event} event */
  function compare(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const other = String(form.get('against'));
    const query = new URLSearchParams({prefix: String(form.get('prefix')), limit: String(SHOWN), ...(others.includes(other) && {to: other})});
    if (other === NOTHING) {
      return run('GET', `${path('checkpoints', id, 'values')}?${query}`, null, result => listing(result, [['Value', item => cell(item.values)]], 'No values'));
    }
    return run('GET', `${path('checkpoints', id, 'diff')}?${query}`, null, result => [
      listing(result, sides(other === NOW ? 'Now' : `In ${other}`), 'No differences'),
      other === NOW && offer(result.end),
    ]);
  }

  const title = `Values in ${id}`;
  const buttons = toolbar(button('Close', () => dialog.close()), el('button', {class: 'primary'}, 'Show'));
  const form = el('form', {class: 'stack', onsubmit: compare}, field('Prefix', prefix), field('Compare with', against), buttons);
  const dialog = view.modal(title, el('div', {class: 'form saved-values'}, el('h2', {}, title), form, results));
  dialog.addEventListener('close', () => closing.abort());
}
