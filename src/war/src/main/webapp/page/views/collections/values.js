/** The values of the members of sets and the entries of maps. */

import {call, exact} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {size} from '../../text.js';
import {hint, originName, timestamp} from '../../ui.js';

/** @import {Column} from '../../table.js' */
/** @typedef {{stamp: string, origin: string, timestamp: string, expires?: string, mediaType?: string, size?: number, json?: unknown, text?: string, base64?: string}} Value */
/** @typedef {Value & {version: string, values: number, rivals?: Value[], map?: string, key?: string, member?: string}} Item a member or an entry, with the fields of its latest value */

const PREVIEW_CHARS = 200;

/**
 * Reads a page of a list without rounding the numbers in its values.
 * @type {(where: string, options?: {signal?: AbortSignal}) => Promise<unknown>}
 */
export const getExactly = async (where, options) => exact(await (await call('GET', where, options)).text());

/** @type {(item: Item) => Value[]} the latest first */
export const valuesOf = item => [item, ...(item.rivals ?? [])];

/** @param {string} base64 */
export const bytesOf = base64 => Uint8Array.from(atob(base64), character => character.charCodeAt(0));

/**
 * The value as text, or undefined if it is binary. The bytes decide that, because curl sends text with the media type of a form.
 * @type {(value: Value) => string | undefined}
 */
function textOf(value) {
  if (value.base64 === undefined) {
    return value.text ?? JSON.stringify(value.json);
  }
  const bytes = bytesOf(value.base64);
  try {
    return bytes.includes(0) ? undefined : new TextDecoder('utf-8', {fatal: true}).decode(bytes);
  } catch {
    return undefined;
  }
}

/** @type {(value: Value, shown: (text: string) => HTMLElement) => HTMLElement} */
function content(value, shown) {
  const text = textOf(value);
  return text ? shown(text) : hint(text === '' ? 'Empty' : `Binary data, ${size(value.size ?? 0)}`);
}

/** @param {Value} value */
export const preview = value => content(value, text => el('code', {}, text.slice(0, PREVIEW_CHARS)));

/** @param {string} [time] */
export const expiry = time => (time ? timestamp(time) : 'Never');

/**
 * All values of an entry, in full.
 * @type {(entry: Item, action?: (value: Value) => unknown) => HTMLElement}
 */
export function allValues(entry, action) {
  /** @type {Column<Value>[]} */
  const columns = [
    ['Value', one => content(one, text => el('pre', {tabindex: 0}, text)), 'fill'],
    ['Written', one => timestamp(one.timestamp), 'optional'],
    ['Expires', one => expiry(one.expires), 'muted optional'],
    ['Origin', one => originName(one.origin), 'optional'],
  ];
  return table(valuesOf(entry), {label: `Values of ${entry.key}`, key: one => one.stamp, columns: action ? [...columns, ['Actions', action, 'actions']] : columns});
}
