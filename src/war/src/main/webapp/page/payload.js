/** Showing, typing and downloading the bytes of entries, registers and states. */

import {call} from './client.js';
import {el} from './dom.js';
import {button} from './ui.js';

/** @import {View} from './view.js' */

const JSON_TOKEN = /("(?:[^"\\]|\\.)*":?|-?\d[\d.eE+-]*|true|false|null)/;

/** @param {string} json may be cut short */
export const highlighted = json =>
  json.split(JSON_TOKEN).map((token, i) => {
    const kind = token.endsWith(':') ? 'key' : token.startsWith('"') ? 'string' : 'literal';
    return i % 2 === 0 ? token : el('span', {class: `json-${kind}`}, token);
  });

/** @param {string} text as typed by the user */
export function mediaTypeOf(text) {
  try {
    JSON.parse(text);
    return 'application/json';
  } catch {
    return 'text/plain; charset=utf-8';
  }
}

/**
 * A button, because a link would not carry the user's credentials.
 * @type {(view: View, label: string, where: string, fileName: string) => HTMLElement}
 */
export const download = (view, label, where, fileName) =>
  button(label, view.action(async () => save(await (await call('GET', where, {timeout: 600_000})).blob(), fileName)));

/** @type {(content: Blob | string, fileName: string) => void} */
export function save(content, fileName) {
  const address = URL.createObjectURL(content instanceof Blob ? content : new Blob([content], {type: 'application/octet-stream'}));
  el('a', {href: address, download: fileName}).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
