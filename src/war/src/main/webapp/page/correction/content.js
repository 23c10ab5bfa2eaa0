/**
 * Reads the payload of an event for the dialogs that correct it. JSON is kept as a tree whose numbers keep their spelling, so 10.50
 * stays 10.50.
 */

import {call, path} from '../client.js';
import {Numeral, parseJson} from '../statement/json.js';

/** @typedef {{origin: string, sequence: number}} Place */
/** @typedef {{text?: string, key: string, isVoid: boolean, replaces?: Place}} Content it has no text if it is binary or a void */
/** @typedef {{label: string, value: unknown, set(value: unknown): void}} Member */

/** The media type of corrections, without its parameters. */
export const CORRECTION = 'application/vnd.parley.correction+json';

/**
 * Reads an entry's payload. For a correction, it returns the replacement that the correction holds.
 * @type {(place: Place) => Promise<Content>}
 */
export async function readContent({origin, sequence}) {
  const response = await call('GET', path('log', 'entries', origin, sequence));
  const key = decodeURIComponent(response.headers.get('Parley-Key') ?? '');
  if (response.headers.get('Content-Type')?.startsWith(CORRECTION)) {
    const {text, base64, replaces} = await response.json();
    return {text, key, replaces, isVoid: text === undefined && base64 === undefined};
  }
  const bytes = await response.arrayBuffer();
  try {
    return {text: new TextDecoder('utf-8', {fatal: true}).decode(bytes), key, isVoid: false};
  } catch {
    return {key, isVoid: false};
  }
}

/**
 * @param {string} [text]
 * @returns {unknown} undefined unless the text is JSON
 */
export function treeOf(text) {
  try {
    return parseJson('payload', text ?? '');
  } catch {
    return undefined;
  }
}

/**
 * The plain values in a tree, at any depth.
 * @type {(tree: unknown, prefix?: string) => Member[]}
 */
export function membersOf(tree, prefix = '') {
  if (!(tree instanceof Map || Array.isArray(tree))) {
    return [];
  }
  return [...tree.entries()].flatMap(([name, value]) => {
    const label = `${prefix}${name}`;
    const set = (/** @type {unknown} */ other) => (tree instanceof Map ? tree.set(name, other) : tree.splice(name, 1, other));
    return value instanceof Map || Array.isArray(value) ? membersOf(value, `${label} / `) : [{label, value, set}];
  });
}

/** @type {(tree: unknown) => string} */
export function jsonOf(tree) {
  if (tree instanceof Map) {
    return `{${[...tree].map(([name, value]) => `${JSON.stringify(name)}:${jsonOf(value)}`).join(',')}}`;
  }
  if (Array.isArray(tree)) {
    return `[${tree.map(jsonOf).join(',')}]`;
  }
  return tree instanceof Numeral ? tree.text : JSON.stringify(tree);
}
