/** Reads the values in an automatic checkpoint, compares them, and reverts names to them. */

import {Refusal, call, path} from '../client.js';
import {el} from '../dom.js';
import {visible} from '../names.js';
import {table} from '../table.js';
import {count, number, size} from '../text.js';
import {button, empty, field, hint, input, notice, select, timestamp, toolbar} from '../ui.js';
import {messageOf} from '../view.js';

/** @import {View} from '../view.js' */
/** @import {Column} from '../table.js' */

/** @typedef {{value?: string, mediaType?: string, text?: string, base64?: string, expires?: string}} Value */
/** @typedef {{type: string, name: string, key?: string, values?: Value[], before?: Value[], after?: Value[], skipped?: string, detail?: string}} Item */
/** @typedef {{node: string, items: number, skipped: Record<string, number>, preview?: string}} End */
/** @typedef {{items: Item[], end: End}} Result */

const SHOWN = 100;
const PREVIEW_CHARS = 200;
const CONTEXT_CHARS = 40;
const NOW = '/now';
const NOTHING = '/values';

/**
 * Reads a response of JSON lines. It keeps only as many items as are shown, the skipped ones first.
 * @type {(method: string, where: string, options: {body?: string, headers?: Record<string, string>, signal?: AbortSignal}, progress: (percent: number) => void) => Promise<Result>}
 */
async function read(method, where, options, progress) {
  const response = await call(method, where, {...options, timeout: 2 ** 31 - 1});
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  /** @type {[Item[], Item[]]} */
  const [skipped, others] = [[], []];
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines.map(text => JSON.parse(text))) {
      if (line.error) {
        throw new Error(line.error.detail);
      } else if (line.end) {
        return {items: [...skipped, ...others].slice(0, SHOWN), end: line.end};
      } else if (line.type) {
        const kept = line.skipped ? skipped : others;
        if (kept.length < SHOWN) {
          kept.push(line);
        }
      } else {
        progress(line.percent);
      }
    }
  }
  throw new Error('The response has ended early.');
}

/** @type {(text: string, index: number) => boolean} whether a cut there would halve a character */
const isInPair = (text, index) => (text.codePointAt(index - 1) ?? 0) > 0xffff;

/** @type {(text: string, head: number, tail: number) => string} a long text keeps only its ends */
function shortened(text, head, tail) {
  const [to, from] = [head, text.length - tail].map(index => index - Number(isInPair(text, index)));
  return text.length > head + tail ? `${text.slice(0, to)}…${text.slice(from)}` : text;
}

/** @type {(text: string, other: string) => unknown[]} marks where a text differs from the other, and keeps that in view */
function marked(text, other) {
  const most = Math.min(text.length, other.length);
  let [head, tail] = [0, 0];
  while (head < most && text[head] === other[head]) {
    head++;
  }
  head -= Number(isInPair(text, head));
  while (head + tail < most && text.at(-1 - tail) === other.at(-1 - tail)) {
    tail++;
  }
  const end = text.length - tail + Number(isInPair(text, text.length - tail));
  const context = text.length > PREVIEW_CHARS ? CONTEXT_CHARS : PREVIEW_CHARS;
  const middle = shortened(text.slice(head, end), PREVIEW_CHARS - CONTEXT_CHARS, CONTEXT_CHARS);
  return [shortened(text.slice(0, head), 0, context), middle && el('mark', {}, middle), shortened(text.slice(end), context, 0)];
}

/** @type {(value: Value, other?: Value) => unknown} */
function content(value, other) {
  if (value.mediaType === undefined) {
    return value.value ?? 'Member';
  }
  if (value.text === undefined) {
    return `Binary data, ${size(atob(value.base64 ?? '').length)}`;
  }
  return other?.text === undefined ? shortened(value.text, PREVIEW_CHARS, 0) : marked(value.text, other.text);
}

/** @type {(values?: Value[], others?: Value[]) => unknown} `others` are those of the side that it is compared with */
function cell(values = [], others = []) {
  const lines = values.map((value, i) => {
    const other = others.find(one => one.text === value.text) ?? others[i] ?? others[0];
    const type = other && other.mediaType !== value.mediaType && ` as ${value.mediaType}`;
    return el('div', {}, el('code', {}, content(value, other)), type, value.expires && [' until ', timestamp(value.expires)]);
  });
  return values.length > 0 ? lines : hint('Absent');
}

/** @param {End} end */
const skippedIn = end => Object.values(end.skipped).reduce((sum, some) => sum + some, 0);

/** @type {(result: Result, columns: Column<Item>[], nothing: string) => unknown} */
function listing({items, end}, columns, nothing) {
  /** @param {Item} item */
  const name = item => [
    el('code', {}, visible(item.name)),
    item.key && [' · ', el('code', {}, visible(item.key))],
    el('span', {class: 'tag'}, item.type),
    item.skipped && el('p', {class: 'skipped'}, `Not reverted: ${item.detail}`),
  ];
  const key = (/** @type {Item} */ item) => `${item.type}\n${item.name}\n${item.key}`;
  const all = `${count(end.items, 'item')}, by the snapshot of ${end.node}.`;
  return items.length === 0
    ? empty(nothing)
    : [
        table(items, {label: 'Values', key, stacked: true, columns: [['Name', name], ...columns]}),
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
  const against = select(choices, NOW, {name: 'against', onchange: () => void clear()});
  let latest = 0;

  /** Empties the results, and returns the function that fills them until they are emptied again. */
  function clear() {
    const own = ++latest;
    results.replaceChildren();
    return (/** @type {unknown[]} */ ...parts) => own === latest && results.replaceChildren(el('div', {class: 'stack'}, parts));
  }

  function begin() {
    const show = clear();
    const bar = el('progress', {max: 100, 'aria-label': 'Progress'});
    show(bar);
    return {show, progress: (/** @type {number} */ percent) => bar.setAttribute('value', String(percent))};
  }

  /** @type {(label: string) => Column<Item>[]} */
  const sides = label => [
    [`In ${id}`, item => cell(item.before, item.after)],
    [label, item => cell(item.after, item.before)],
  ];

  /**
   * Nothing aborts the request, because the node would stop half way. If the dialog is closed, a toast has the outcome.
   * @param {End} shown
   */
  async function revert({preview}) {
    const {show, progress} = begin();
    /** @type {(tone: 'good' | 'warning' | 'bad', message: string, details?: unknown) => unknown} */
    const tell = (tone, message, details) => (dialog.isConnected ? show(notice(tone, message), details) : view.toast(tone, message));
    const running = new AbortController();
    addEventListener('beforeunload', event => event.preventDefault(), {signal: running.signal});
    const controls = [...form.querySelectorAll('input, select, .primary')];
    controls.forEach(one => one.toggleAttribute('disabled', true));
    dialog.addEventListener('close', () => view.toast('warning', `The revert to ${id} goes on. Keep this page open until it has finished.`), {signal: running.signal});
    try {
      const result = await read('POST', path('checkpoints', id, 'revert'), {body: JSON.stringify({preview}), headers: {'Content-Type': 'application/json'}}, progress);
      const skipped = skippedIn(result.end);
      const message = `Reverted ${count(result.end.items - skipped, 'item')}${skipped ? `, and left ${count(skipped, 'item')} alone` : ''}.`;
      tell(skipped ? 'warning' : 'good', message, skipped > 0 && listing(result, sides('Before the revert'), ''));
    } catch (failure) {
      const rest = `The revert has stopped, and may be partly done. Compare ${id} with now to see what is left. It is safe to revert that.`;
      tell('bad', failure instanceof Refusal ? failure.message : `${messageOf(failure).replace(/\.?$/, '.')} ${rest}`);
    } finally {
      running.abort();
      controls.forEach(one => one.toggleAttribute('disabled', false));
    }
  }

  /** @type {(end: End, start: string) => unknown} `start` is the prefix that was compared */
  function offer(end, start) {
    const changes = end.items - skippedIn(end);
    const names = start ? `names that begin with “${visible(start)}”` : 'all names';
    const ask = view.action(async () => {
      await view.confirm('Revert', [
        el('p', {}, `${count(changes, 'item')} of ${names} will go back to ${id} on all nodes.`),
        el('p', {}, 'That also brings back values that were deleted on purpose. What has changed since the comparison is left alone.'),
      ]);
      await revert(end);
    });
    return changes > 0 && view.user.may('parley-admin') && toolbar(button(`Revert ${count(changes, 'item')}`, ask, {class: 'danger'}));
  }

  /** @param {Event} event */
  async function compare(event) {
    event.preventDefault();
    const fields = new FormData(form);
    const [other, start] = ['against', 'prefix'].map(name => String(fields.get(name)));
    const query = new URLSearchParams({prefix: start, ...(others.includes(other) && {to: other})});
    const where = `${path('checkpoints', id, other === NOTHING ? 'values' : 'diff')}?${query}`;
    const {show, progress} = begin();
    try {
      let result = await read('GET', `${where}&limit=${SHOWN}`, {signal}, progress);
      // The node lists by name, so skipped items can lie beyond the limit.
      if (result.items.filter(item => item.skipped).length < Math.min(SHOWN, skippedIn(result.end))) {
        result = await read('GET', where, {signal}, progress);
      }
      if (other === NOTHING) {
        show(listing(result, [['Value', item => cell(item.values)]], 'No values'));
      } else {
        show(listing(result, sides(other === NOW ? 'Now' : `In ${other}`), 'No differences'), other === NOW && offer(result.end, start));
      }
    } catch (failure) {
      show(notice('bad', messageOf(failure)));
    }
  }

  const title = `Values in ${id}`;
  const buttons = toolbar(button('Close', () => dialog.close()), el('button', {class: 'primary'}, 'Show'));
  const choice = el('div', {class: 'fields'}, field('Prefix', prefix), field('Compare with', against));
  // A result is only shown with the choices that it is for.
  const form = el('form', {class: 'stack', onsubmit: compare, oninput: () => void clear()}, choice, buttons);
  const dialog = view.modal(title, el('div', {class: 'form saved-values'}, el('h2', {}, title), form, results));
  dialog.addEventListener('close', () => closing.abort());
}
