/** The form fields for a user's rights. */

import {el} from '../dom.js';
import {field, hint} from '../ui.js';

/** @typedef {Record<string, string[]>} Rights */

const LISTS = {readStreams: 'Read streams', appendStreams: 'Append to streams', readNames: 'Read names', writeNames: 'Write names'};

/** @param {Rights} [rights] absent for an unrestricted user */
export const rightsFields = rights =>
  el(
    'div',
    {class: 'stack rights'},
    el(
      'fieldset',
      {},
      el('legend', {}, 'Rights'),
      el('label', {}, el('input', {type: 'checkbox', name: 'restricted', checked: Boolean(rights)}), 'Restrict to some streams and names'),
    ),
    el('div', {class: 'fields'}, Object.entries(LISTS).map(([name, label]) => field(label, el('textarea', {name, rows: 2}, rights?.[name].join('\n'))))),
    hint(
      'One per line; an empty list allows nothing. Streams are patterns such as orders.*, or ** for all. ' +
        'Names are prefixes of counters, maxima, registers, sets and maps, or * for all.',
    ),
  );

/**
 * @param {FormData} form
 * @returns {Rights | null} null lifts all restrictions
 */
export function rightsOf(form) {
  // Not trimmed: without its final space, a prefix would allow more names.
  const lines = (/** @type {string} */ name) => String(form.get(name)).split(/\r?\n/).filter(line => line.trim());
  return form.has('restricted') ? Object.fromEntries(Object.keys(LISTS).map(name => [name, lines(name)])) : null;
}
