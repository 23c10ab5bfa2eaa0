/** The entries of maps that have several values, and how one of them is chosen. */

import {Refusal, call, path, send} from '../../client.js';
import {el} from '../../dom.js';
import {List} from '../../list.js';
import {count} from '../../text.js';
import {button, empty, panel} from '../../ui.js';
import {allValues, bytesOf, getExactly, preview, valuesOf} from './values.js';

/** @import {View} from '../../view.js' */
/** @import {Item, Value} from './values.js' */

const CHANGED = 'This entry has changed in the meantime. Check its values first.';

/**
 * Explains a failed precondition.
 * @type {(message?: string) => (failure: unknown) => never}
 */
export const whenChanged =
  (message = CHANGED) =>
  failure => {
    throw failure instanceof Refusal && failure.status === 412 ? new Error(message) : failure;
  };

/**
 * Resolves a conflict by writing the chosen value again. Removing the other values instead would be unsafe: two people who choose
 * differently at two nodes would remove all of them.
 * @type {(map: string, entry: Item, chosen: Value) => Promise<void>}
 */
async function keep(map, entry, chosen) {
  // A list has parsed values, and only this read has the bytes as they were written.
  const [{status, body}] = (await send('POST', 'reads', {maps: [{name: map, key: entry.key}]})).items;
  if (status === 413) {
    throw new Error('These values are too large for this page. Write the right one with parley maps put, or with the API.');
  }
  const value = status === 200 && valuesOf(body).find(one => one.stamp === chosen.stamp);
  if (!value) {
    throw new Error(status === 200 || status === 404 ? CHANGED : body.detail);
  }
  const headers = {'Content-Type': String(value.mediaType), 'If-Match': `"${entry.version}"`, ...(value.expires && {'Parley-Expires': value.expires})};
  await call('PUT', path('maps', map, 'entries', entry.key), {body: new Blob([bytesOf(value.base64 ?? '')]), headers}).catch(whenChanged());
}

/**
 * An entry's values. If there are several, a writer can keep one.
 * @type {(view: View, map: string, entry: Item, changed: () => void) => HTMLElement}
 */
export function choices(view, map, entry, changed) {
  /** @param {Value} value */
  function confirm(value) {
    const lost = count(entry.values - 1, 'other value');
    const content = [el('p', {}, `The key “${entry.key}” of “${map}” will keep this value, and lose ${lost} on all nodes.`), preview(value)];
    view.dialog({title: 'Resolve conflict', verb: 'Resolve', danger: true, content}, async () => {
      await keep(map, entry, value);
      changed();
      return `Resolved ${entry.key} of ${map}.`;
    });
  }
  const mayChoose = entry.values > 1 && view.user.may('parley-writer');
  return allValues(entry, mayChoose ? value => button('Keep', () => confirm(value)) : undefined);
}

/** The open conflicts of all maps. */
export class Conflicts {
  #view;
  #changed;

  /**
   * @param {View} view
   * @param {() => void} draw
   * @param {() => void} changed is called after a conflict was resolved
   */
  constructor(view, draw, changed) {
    this.#view = view;
    this.#changed = changed;
    /** @type {List<Item>} */
    this.list = new List(view, 'conflicts', draw, {pageSize: 5, read: getExactly, gap: 'The conflicts in this range were resolved.'});
  }

  panel() {
    /** @param {Item} entry */
    const conflict = entry =>
      el(
        'div',
        {class: 'stack conflict', 'data-key': `${entry.map}\n${entry.key}`},
        el('h3', {}, el('code', {}, entry.key), ' in ', el('code', {}, entry.map)),
        choices(this.#view, String(entry.map), entry, this.#changed),
      );
    return panel(
      {title: 'Open conflicts', description: 'Keys with concurrent values. A plain read gives the first.'},
      this.list.content(el('div', {}, this.list.items.map(conflict)), empty('No conflicts')),
    );
  }
}
