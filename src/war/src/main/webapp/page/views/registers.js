/** The Registers tab, which lists, creates, edits and deletes registers. */

import {Changes} from '../changes.js';
import {Refusal, call, get, path} from '../client.js';
import {el} from '../dom.js';
import {isSame, withEdits} from '../edits.js';
import {List} from '../list.js';
import {plainName, visible} from '../names.js';
import {download} from '../payload.js';
import {table} from '../table.js';
import {origin, size} from '../text.js';
import {button, checkbox, empty, field, heading, hint, input, originName, panel, submit, timestamp, toolbar} from '../ui.js';
import {BOOKMARKS, getWithoutBookmarks} from './bookmarks.js';

/** @import {View} from '../view.js' */
/** @typedef {{name: string, stamp: string, origin: string, timestamp: string, mediaType: string, size: number, expires?: string}} Register */
/** @typedef {{tag: string, type: string, expires?: string | null, text?: string, note?: string}} Value with a note in place of text that cannot be shown */

const MAX_SHOWN_BYTES = 64 * 1024;
const PARALLEL_READS = 4;
const CONFLICT = 'This value has changed since you started editing. Copy your text, then discard your changes to see the new value.';

/**
 * Registers and their values, which can be edited in place.
 * @param {View} view
 */
export function registers(view) {
  let showsBookmarks = false;
  const onLoaded = () => {
    draw();
    refreshValues();
  };

  /** @type {List<Register>} */
  const list = new List(view, 'registers', onLoaded, {
    read: (where, options) => (showsBookmarks ? get : getWithoutBookmarks)(where, options),
    gap: 'The registers in this range are hidden or were deleted.',
  });
  const mayWrite = view.user.may('parley-writer');
  const open = new Set();
  const changes = new Changes((/** @type {Register} */ one) => ({
    id: one.stamp,
    at: one.timestamp,
    text: `${size(one.size)} written by ${origin(one.origin)}`,
  }));

  /** @type {Map<string, Value & {stamp: string}>} with the listed stamp for which each was read */
  const values = new Map();

  /** @type {Map<string, Value>} the value on which each edit is based, so that saving cannot hide a newer one */
  const edits = new Map();

  /** @type {Register[]} the listed registers, and those that left the list while they were edited */
  let shown = [];

  /** @param {string} name */
  const isListed = name => list.items.some(one => one.name === name);

  async function loadValues() {
    values.forEach((value, name) => isListed(name) || values.delete(name));
    const outdated = list.items.filter(one => values.get(one.name)?.stamp !== one.stamp);
    while (outdated.length > 0) {
      const some = outdated.splice(0, PARALLEL_READS);
      await Promise.all(some.map(async one => values.set(one.name, {...(await read(one, view.signal)), stamp: one.stamp})));
      draw();
    }
  }

  function draw() {
    const kept = shown.filter(one => edits.has(one.name) && !isListed(one.name));
    const next = [...list.items];
    // A row that moved would lose the focus.
    kept.forEach(one => next.splice(shown.indexOf(one), 0, one));
    shown = next;
    changes.see(shown);
    const rows = table(shown, {
      label: 'Registers',
      key: one => one.name,
      details: {open, toggle, content: one => el('div', {class: 'stack'}, editor(one.name), changes.of(one.name))},
      columns: [
        ['Name', one => visible(one.name), 'name'],
        ['Value', one => (isListed(one.name) ? preview(values.get(one.name)) : hint('No longer listed. Your edit is not saved.')), 'fill clip'],
        ['Type', one => one.mediaType.split(';')[0], 'muted optional'],
        ['Size', one => size(one.size), 'number optional'],
        ['Updated', one => timestamp(one.timestamp), 'optional'],
        ['Expires', one => (one.expires ? timestamp(one.expires) : 'Never'), 'muted optional'],
        ['Origin', one => originName(one.origin), 'optional'],
      ],
    });
    const bookmarks = checkbox(`Show the command’s ${BOOKMARKS}… registers`, {name: 'bookmarks', onchange: showBookmarks});
    view.show(
      heading('Registers', 'Named values; the last write wins', mayWrite && button('New register', create, {class: 'primary'})),
      panel({title: 'Values', tools: [bookmarks, list.filter()]}, kept.length > 0 && list.items.length === 0 ? rows : list.content(rows, empty('No registers yet', 'Writers create them with New register or parley registers set, for settings, flags and other small values.'))),
    );
  }

  /** @param {{target: HTMLInputElement}} event */
  function showBookmarks(event) {
    showsBookmarks = event.target.checked;
    list.restart();
  }

  /** @param {Register} register */
  function toggle({name}) {
    if (!open.delete(name)) {
      open.add(name);
    }
    edits.delete(name);
    draw();
  }

  /** @param {string} name */
  function editor(name) {
    const value = edits.get(name) ?? values.get(name);
    if (!value) {
      return hint('Loading…');
    }
    const where = path('registers', name);
    const tools = [download(view, 'Download', where, name), mayWrite && button('Delete', () => remove(name, value), {class: 'danger'})];
    // A text area would change line ends.
    if (value.text === undefined || value.text.includes('\r')) {
      return [value.text && el('pre', {tabindex: 0}, value.text), hint('This value cannot be edited here.'), toolbar(tools)];
    }
    const onsubmit = view.action(async form => {
      values.set(name, {...(await saveEdits(view, where, value, form)), stamp: ''});
      edits.delete(name);
      draw();
      list.refresh();
      return `Saved ${name}.`;
    });
    const discard = (/** @type {Event} */ event) => {
      /** @type {HTMLButtonElement} */ (event.target).form?.reset();
      edits.delete(name);
      draw();
    };
    // A new value from a poll would replace the form and what was typed. So the edited value is kept from the first focus until
    // the user leaves the form unchanged.
    const onfocus = () => edits.set(name, value);
    const onblur = (/** @type {{target: HTMLTextAreaElement}} */ event) => isUntouched(event.target.form) && edits.delete(name);
    // Text typed during a save would be lost with the form.
    const onbeforeinput = (/** @type {{target: HTMLElement}} */ event) => !event.target.closest('[aria-busy]');
    const editing = {readonly: !mayWrite, onfocus, onblur, oninput: onfocus};
    return el(
      'form',
      {class: 'stack', 'data-key': value.tag, onsubmit, onbeforeinput},
      el('textarea', {name: 'text', rows: 5, 'aria-label': `Value of ${name}`, ...editing}, value.text),
      (mayWrite || value.expires) && expiryField({value: value.expires, ...editing}),
      toolbar(mayWrite && [submit('Save'), button('Discard', discard)], tools),
    );
  }

  /** @type {(name: string, value: Value) => void} */
  function remove(name, value) {
    const content = el('p', {}, `“${visible(name)}” will be deleted on all nodes.`);
    view.dialog({title: 'Delete register', verb: 'Delete', danger: true, content}, async () => {
      await call('DELETE', path('registers', name), {headers: {'If-Match': value.tag}}).catch(
        onConflict('This register has changed in the meantime. Check its new value first.'),
      );
      open.delete(name);
      edits.delete(name);
      list.refresh();
      return `Deleted ${name}.`;
    });
  }

  function create() {
    const content = [field('Name', input('name')), field('Value', el('textarea', {name: 'text', rows: 5}), 'Stored as plain text.'), expiryField()];
    view.dialog({title: 'New register', verb: 'Create', content}, async form => {
      const name = plainName(form.get('name'));
      const headers = {'Content-Type': 'text/plain; charset=utf-8', 'If-None-Match': '*', ...expiryHeader(form)};
      await call('PUT', path('registers', name), {body: String(form.get('text')), headers}).catch(onConflict(`“${name}” already exists. Choose another name, or expand its row to edit it.`));
      list.refresh();
      return `Created ${name}.`;
    });
  }

  draw();
  const refreshValues = view.every(2000, loadValues);
  view.every(2000, () => list.load());
}

/**
 * Saves what was edited in the form of a register or a map's entry. It fails if someone else has changed the same field.
 * @type {(view: View, where: string, base: Value, form: FormData) => Promise<Value>}
 */
export async function saveEdits(view, where, base, form) {
  /** @param {Value} value */
  const fieldsOf = ({text, type, expires}) => ({content: [text, type], expires: expires ?? ''});
  const typed = fieldsOf({...base, text: String(form.get('text')), expires: String(form.get('expires')).trim()});

  /** @type {(fields: typeof typed, condition: Record<string, string>) => Promise<Value>} */
  async function put({content: [text, type = ''], expires}, condition) {
    const response = await call('PUT', where, {body: text, headers: {'Content-Type': type, ...condition, ...(expires && {'Parley-Expires': expires})}});
    return {type, text, expires: (await response.json()).expires, tag: response.headers.get('ETag') ?? ''};
  }

  try {
    return await put(typed, {'If-Match': base.tag});
  } catch (failure) {
    if (!(failure instanceof Refusal && failure.status === 412)) {
      throw failure;
    }
  }
  const stored = await readValue(where, view.signal).catch(failure => (failure instanceof Refusal && failure.status === 404 ? undefined : Promise.reject(failure)));
  if (!stored) {
    await view.confirm('Create it again', el('p', {}, 'This value was deleted or has expired since you started editing.'));
    return put(typed, {'If-None-Match': '*'}).catch(onConflict(CONFLICT));
  }
  const merged = withEdits(fieldsOf(base), typed, fieldsOf(stored));
  if (stored.text === undefined || stored.count > 1 || !isSame(merged, withEdits(fieldsOf(base), fieldsOf(stored), typed))) {
    throw new Error(CONFLICT);
  }
  return put(merged, {'If-Match': stored.tag}).catch(onConflict(CONFLICT));
}

/** @param {object} [attributes] */
export const expiryField = attributes =>
  field(
    'Expires',
    // A browser refuses other characters in a header.
    input('expires', {required: false, pattern: '[ -~]*', ...attributes}),
    'A duration such as 30m, or a time such as 2030-01-31T12:00:00Z. Empty means never.',
  );

/** @type {(form: FormData) => Record<string, string> | undefined} */
function expiryHeader(form) {
  const expires = String(form.get('expires')).trim();
  return expires ? {'Parley-Expires': expires} : undefined;
}

/** @param {HTMLFormElement | null} form */
const isUntouched = form => ['text', 'expires'].every(name => form?.[name]?.value === form?.[name]?.defaultValue);

/** @type {(message: string) => (failure: unknown) => never} */
const onConflict = message => failure => {
  throw failure instanceof Refusal && failure.status === 412 ? new Error(message) : failure;
};

/** @param {Value} [value] */
const preview = value => (value?.text ? el('code', {}, value.text.slice(0, 200)) : hint(value ? (value.note ?? 'Empty') : '…'));

/** @type {(register: Register, signal: AbortSignal) => Promise<Value>} */
async function read(register, signal) {
  const listed = {tag: `"${register.stamp}"`, type: register.mediaType};
  if (register.size > MAX_SHOWN_BYTES) {
    return {...listed, note: 'Too large to show'};
  }
  try {
    return await readValue(path('registers', register.name), signal);
  } catch (failure) {
    // Deleted since it was listed, or a name that the server rejects in a path.
    if (failure instanceof Refusal && [400, 404].includes(failure.status)) {
      return {...listed, note: failure.message};
    }
    throw failure;
  }
}

/** @type {(where: string, signal: AbortSignal) => Promise<Value & {count: number}>} a map's key has `count` values */
export async function readValue(where, signal) {
  const response = await call('GET', where, {signal});
  const {headers} = response;
  const type = headers.get('Content-Type') ?? 'application/octet-stream';
  const text = textOf(type, new Uint8Array(await response.arrayBuffer()));
  const note = text === undefined ? 'Binary data' : undefined;
  return {tag: headers.get('ETag') ?? '', type, text, expires: headers.get('Parley-Expires'), note, count: Number(headers.get('Parley-Values') ?? 1)};
}

/** @type {(type: string, bytes: Uint8Array) => string | undefined} */
function textOf(type, bytes) {
  if (/charset=(?!"?utf-8)/i.test(type) || bytes.includes(0)) {
    return undefined;
  }
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes);
  } catch {
    return undefined;
  }
}
