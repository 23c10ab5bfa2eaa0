/** The Signed logs tab: the signed head of each origin's log, the public keys and the witnesses. */

import {get} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {download, save} from '../payload.js';
import {table} from '../table.js';
import {capitalised, number} from '../text.js';
import {trustButton} from '../trust.js';
import {badge, button, empty, field, heading, input, originName, panel, timestamp, toolbar} from '../ui.js';
import {verifyFileButton} from '../verify-file.js';
import {verifyEntry} from '../verify.js';

/** @import {View} from '../view.js' */
/** @typedef {{origin: string, vkey: string, size: number, firstIndex: number, signer: string, role: string, witnesses: string[], unsigned: number}} SignedLog */
/** @typedef {{node: string, log: string, witness: string, current: boolean}} NodeKeys */
/** @typedef {{vkey: string, url: string, lastSuccess?: string, error?: string, pendingLogs: number}} Witness */
/** @typedef {{origin: string, kind: string, time: string, detail: string}} Evidence */

/**
 * Signed heads, keys and evidence, as the node reports them. An auditor has only this view.
 * @param {View} view
 */
export function signedLogs(view) {
  /** @type {List<SignedLog>} */
  const logs = new List(view, 'tlog', draw);

  /** @type {{items: NodeKeys[], witnesses: Witness[]}} */
  let keys = {items: [], witnesses: []};

  /** @type {{items: Evidence[]}} */
  let evidence = {items: []};

  function draw() {
    const none = empty('No signed logs yet', 'A node signs its log about a second after the first entry.');
    const trust = trustButton(view, () => view.toast('good', 'Trusted keys updated.'));
    const policy = download(view, 'Download policy', 'tlog/policy', 'policy.txt');
    view.show(
      heading('Signed logs', `Heads and keys as ${view.user.node} reports them`, verifyFileButton(view), trust),
      evidence.items.length > 0 && panel({title: 'Evidence', description: 'Signed heads that a copy of the log contradicts'}, evidenceTable(evidence.items)),
      panel({title: 'Latest heads'}, logs.content(logTable(view, logs.items), none)),
      keys.items.length > 0 && panel({title: 'Public keys', tools: policy}, keyTable(keys.items)),
      keys.witnesses.length > 0 && panel({title: 'Outside witnesses'}, witnessTable(keys.witnesses)),
    );
  }

  draw();
  view.every(2000, async () => {
    [keys, evidence] = await Promise.all(['tlog/keys', 'tlog/evidence'].map(where => get(where, {signal: view.signal})));
    await logs.load();
  });
}

/** @type {(view: View, logs: SignedLog[]) => HTMLElement} */
const logTable = (view, logs) =>
  table(logs, {
    label: 'Signed logs',
    key: log => log.origin,
    stacked: true,
    columns: [
      ['Origin', log => originName(log.origin)],
      ['Signed entries', log => number(log.size), 'number'],
      ['Unsigned', log => number(log.unsigned), 'number'],
      ['Cut', log => number(log.firstIndex), 'number'],
      ['Signed by', log => [log.signer, el('span', {class: 'tag'}, log.role)]],
      ['Witnesses', log => log.witnesses.map(name => name.replace(/^parley\/witness\//, '')).join(', ') || 'None', 'fill'],
      ['Actions', log => toolbar(button('Verify entry', () => chooseEntry(view, log), {disabled: log.firstIndex >= log.size})), 'actions unbroken'],
    ],
  });

/** @type {(view: View, log: SignedLog) => void} */
function chooseEntry(view, {origin, size, firstIndex}) {
  const help = `Entries ${number(firstIndex)} to ${number(size - 1)} are signed.${firstIndex > 0 ? ' Retention has cut the earlier ones.' : ''}`;
  const content = field('Sequence', input('sequence', {type: 'number', min: firstIndex, value: size - 1}), help);
  view.dialog({title: `Verify an entry of ${origin}`, verb: 'Verify', content}, form => {
    // After this dialog has closed, so that the next one returns the focus to the table.
    setTimeout(() => verifyEntry(view, {origin, sequence: Number(form.get('sequence'))}));
  });
}

/** @param {string} key */
const vkey = key => el('p', {}, el('code', {class: 'vkey'}, key));

/** @param {NodeKeys[]} keys */
const keyTable = keys =>
  table(keys, {
    label: 'Keys',
    stacked: true,
    columns: [
      ['Node', one => [el('strong', {}, one.node), !one.current && el('span', {class: 'tag'}, 'replaced')]],
      ['Log key and witness key', one => [vkey(one.log), vkey(one.witness)], 'fill'],
    ],
  });

/** @param {Witness[]} witnesses */
const witnessTable = witnesses =>
  table(witnesses, {
    label: 'Witnesses',
    stacked: true,
    columns: [
      ['Status', one => (one.error ? badge('bad', 'Failing') : one.lastSuccess ? badge('good', 'Cosigning') : badge('neutral', 'Waiting'))],
      ['Witness', one => [one.url, vkey(one.vkey), one.error], 'fill'],
      ['Last success', one => (one.lastSuccess ? timestamp(one.lastSuccess) : '–')],
      ['Pending logs', one => number(one.pendingLogs), 'number'],
    ],
  });

/** @param {Evidence[]} evidence */
const evidenceTable = evidence =>
  table(evidence, {
    label: 'Findings',
    stacked: true,
    columns: [
      ['Time', one => timestamp(one.time)],
      ['Kind', one => badge(one.kind === 'withdrawn' ? 'warning' : 'bad', capitalised(one.kind))],
      ['Finding', one => one.detail, 'fill'],
      ['Actions', one => toolbar(button('Download', () => save(JSON.stringify(one, null, 2), `${one.origin}-${one.kind}.json`))), 'actions unbroken'],
    ],
  });
