/** Who has corrected an event, why, and what they changed. */

import {el} from '../dom.js';
import {table} from '../table.js';
import {badge, button, hint, notice, timestamp, toolbar} from '../ui.js';
import {messageOf} from '../view.js';
import {jsonOf, membersOf, readContent, treeOf} from './content.js';

/** @import {Row} from '../entry.js' */
/** @import {View} from '../view.js' */
/** @import {Content, Place} from './content.js' */
/** @typedef {{reason?: string, by?: string, time?: string, corrects?: Place, void?: boolean}} Correction */

/** @param {Correction} correction */
export const correctionBadge = correction => (correction.void ? badge('warning', 'Voided', correction.reason) : badge('info', 'Corrected', correction.reason));

/** @type {(view: View, row: Row) => HTMLElement | undefined} */
export function correctionNote(view, row) {
  const {correction} = row;
  if (correction?.reason === undefined) {
    return undefined;
  }
  const who = el('strong', {}, `${correction.void ? 'Voided' : 'Corrected'} by ${correction.by || 'an unnamed user'}`);
  const text = el('p', {}, who, ' · ', timestamp(correction.time ?? row.timestamp), ` · ${correction.reason}`);
  return notice('info', toolbar(text, button('Show changes', view.action(() => showChanges(view, row)))));
}

/** @type {(view: View, row: Row) => Promise<void>} */
async function showChanges(view, row) {
  const after = await readContent(row);
  const replaced = after.replaces ?? row.correction?.corrects ?? row;
  const content = await readContent(replaced).then(
    before => changeTable(before, after),
    failure => hint(`What it has replaced cannot be read: ${messageOf(failure)}`),
  );
  const dialog = view.modal('Changes', el('div', {class: 'form members'}, el('h2', {}, 'Changes'), content, toolbar(button('Done', () => dialog.close()))));
}

/** @type {(content: Content) => Map<string, string>} */
function valuesOf({text, key, isVoid}) {
  const members = membersOf(treeOf(text)).map(({label, value}) => /** @type {const} */ ([label, jsonOf(value)]));
  return new Map(isVoid ? [] : [...(members.length > 0 ? members : [/** @type {const} */ (['Payload', text ?? 'Binary data'])]), ['Entry’s key', key]]);
}

/** @type {(before: Content, after: Content) => HTMLElement} */
function changeTable(before, after) {
  const [old, now] = [valuesOf(before), valuesOf(after)];
  const names = [...new Set([...old.keys(), ...now.keys()])].filter(name => (old.get(name) ?? '') !== (now.get(name) ?? ''));
  /** @type {(values: Map<string, string>) => (name: string) => unknown} */
  const cell = values => name => (values.get(name) ? el('code', {}, values.get(name)) : '–');
  return names.length === 0
    ? hint('No value that the page can show differs.')
    : table(names, {label: 'Changes', columns: [['Member', name => name, 'text'], ['Before', cell(old), 'text'], ['After', cell(now), 'text']]});
}
