/** This node's latest backups, and the button that starts one. */

import {get, send} from '../client.js';
import {el} from '../dom.js';
import {table} from '../table.js';
import {count, size, time} from '../text.js';
import {badge, button, empty, panel, timestamp} from '../ui.js';
import {messageOf} from '../view.js';

/** @import {View} from '../view.js' */
/** @import {Change} from './users.js' */
/** @typedef {{name: string, state: 'running' | 'complete' | 'failed', started: string, bytes: string | number, percent: number, error?: string}} Backup */
/** @typedef {{available: boolean, reason?: string, folder?: string, next?: string, keep: number, overdue: boolean, items: Backup[], continuous?: boolean, upTo?: string, ageSeconds?: number, checkSeconds?: number, testCopy?: boolean, warnings?: string[], restore?: string}} Backups */

/**
 * Never fails, because a folder that hangs must not hide the rest of the view.
 * @type {(signal: AbortSignal) => Promise<Backups>}
 */
export const readBackups = signal => get('backups', {signal}).catch(failure => ({available: false, reason: messageOf(failure), items: []}));

/** @param {Backup} backup */
function outcome({state, percent, error}) {
  if (state === 'running') {
    return el('div', {class: 'gauge'}, el('progress', {value: percent, max: 100, 'aria-label': 'Backup'}), `${percent}%`);
  }
  return state === 'complete' ? badge('good', 'Complete') : [badge('bad', 'Failed'), ' ', error];
}

/** @type {(view: View, status: Backups, change: Change) => HTMLElement} */
export function backups(view, {available, reason, folder, next, keep, overdue, items, continuous, upTo, ageSeconds = 0, checkSeconds, testCopy, warnings = [], restore}, change) {
  const start = view.action(() => change(() => send('POST', 'backups')).then(() => 'Backup started.'));
  const confirm = view.action(() => change(() => send('POST', 'backups/restore/confirm')).then(() => 'Restore confirmed.'));
  const age = upTo ? `Backed up to ${time(upTo)}, ${count(ageSeconds, 'second')} ago` : 'There is no backup that can be restored';
  const check = checkSeconds !== undefined && `. Damage is found within ${count(Math.ceil(checkSeconds / 60), 'minute')}`;
  const notes = [
    continuous && el('p', {class: 'panel-foot'}, upTo && ageSeconds <= 60 ? badge('good', 'Continuous') : badge('warning', 'Behind'), ' ', age, check),
    ...warnings.map(text => el('p', {class: 'panel-foot'}, badge('warning', 'Warning'), ' ', text)),
    testCopy && el('p', {class: 'panel-foot'}, badge('warning', 'Test copy'), ' This node was restored as a test copy, and has a signing key of its own. Its sinks and its link still lead to the real receivers.'),
    restore && el('p', {class: 'panel-foot'}, badge('warning', 'Restored'), ' ', restore, ' ', button('Confirm restore', confirm)),
  ];
  const rows = table(items, {
    label: 'Backups',
    key: one => one.name,
    stacked: true,
    columns: [
      ['File', one => el('code', {}, one.name), 'wide'],
      ['Started', one => timestamp(one.started)],
      ['Size', one => size(Number(one.bytes)), 'number'],
      ['Status', outcome, 'fill wide'],
    ],
  });
  if (!available) {
    return panel({title: 'Backups'}, ...notes, empty('Not available', reason), items.length > 0 && rows);
  }
  return panel(
    {
      title: 'Backups',
      description: `${view.user.node} keeps ${count(keep, 'backup')} in ${folder} · ${next ? `Next: ${time(next)}` : 'No schedule'}`,
      tools: [overdue && badge('warning', 'Overdue'), button('Back up now', start, {disabled: items.some(one => one.state === 'running')})],
    },
    ...notes,
    items.length > 0 ? rows : empty('No backups yet', 'Press Back up now, or run parley backup.'),
  );
}
