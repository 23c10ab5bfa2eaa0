/** The dialogs that erase an entry, or all entries with a key. */

import {Refusal, path, send} from './client.js';
import {confirming} from './confirming.js';
import {el} from './dom.js';
import {count, number} from './text.js';
import {button, checkbox, facts, field, input, notice, originName, select} from './ui.js';

/** @import {Absence, Row} from './entry.js' */
/** @import {View} from './view.js' */
/** @typedef {{warnings: string[], warningCodes: string[]}} Impact */
/** @typedef {Absence & {entries: number, more: boolean, skippedStreams: string[], incomplete?: boolean, found?: number} & Impact} Result */
/** @typedef {(covers: (row: Row) => boolean, erased: Absence) => void} OnErased */

/** @type {[string, string][]} */
const MENTIONS = [
  ['', 'Erase them'],
  ['true', 'Erase them, also within longer texts'],
  ['false', 'Keep them'],
];

const NOTHING = 'No entry has this name, so nothing would be erased here. Check its spelling. If you record the erasure anyway, it covers earlier entries with this key that other nodes or sites still have.';

const confirmation = () => [
  field('Reason', input('reason'), 'Readers see it and it is kept for ever, so leave out personal data.'),
  checkbox('I understand that this cannot be undone', {name: 'confirmed', required: true}),
];

/**
 * The node's warnings, as sentences.
 * @type {(impact: Impact) => string[]}
 */
const warnings = impact => impact.warnings.map(text => `${text[0].toUpperCase()}${text.slice(1)}.`);

/**
 * Repeats a request for as long as the node is searching its log.
 * @type {(method: string, where: string, request?: object) => Promise<Result>}
 */
async function searching(method, where, request) {
  for (;;) {
    try {
      return await send(method, where, request);
    } catch (failure) {
      if (!(failure instanceof Refusal && failure.problem.searching)) {
        throw failure;
      }
    }
  }
}

/**
 * Erases, and first asks if data would remain, or if a bill or another customer would be harmed.
 * @type {(view: View, method: string, where: string, request?: object) => Promise<Result>}
 */
async function erase(view, method, where, request) {
  /** @param {string} target */
  const attempt = target => confirming(view, 'Erase anyway', target, confirmed => searching(method, confirmed, request));
  try {
    return await attempt(where);
  } catch (failure) {
    if (!(failure instanceof Refusal && failure.problem.omission)) {
      throw failure;
    }
    await view.confirm('Erase only the rest', notice('warning', failure.problem.omission));
    return attempt(`${where}${where.includes('?') ? '&' : '?'}partial=true`);
  }
}

/** @type {(view: View, result: Result, summary: string) => void} */
function report(view, result, summary) {
  const notes = warnings(result);
  view.toast(notes.length > 0 ? 'warning' : 'good', [summary, ...(result.incomplete ? ['Data may remain.'] : []), ...notes].join(' '));
}

/** @type {(view: View, row: Row, onErased: OnErased) => HTMLElement | false} */
export function eraseEntryButton(view, row, onErased) {
  function open() {
    const content = [
      el('p', {}, 'All nodes will erase this entry’s payload, key and writer, and those of its equal copies and of all versions of its event. Its header stays in the signed log. Backups are not changed.'),
      facts({Stream: row.stream, Key: row.key, Origin: originName(row.origin), Sequence: number(row.sequence)}),
      confirmation(),
    ];
    view.dialog({title: 'Erase entry', verb: 'Erase', danger: true, content}, async form => {
      const reason = encodeURIComponent(String(form.get('reason')).trim());
      const target = `${path('log', 'entries', row.origin, row.sequence, 'payload')}?reason=${reason}`;
      const result = await erase(view, 'DELETE', target);
      onErased(other => other.path === row.path, result);
      const erased = result.entries > 1 ? `Entry erased, with ${count(result.entries - 1, 'equal copy or version', 'equal copies or versions')}.` : 'Entry erased.';
      report(view, result, erased);
    });
  }
  return view.user.may('parley-admin') && button('Erase entry', open, {class: 'danger'});
}

/** @type {(view: View, initial: {stream?: string, key?: string}, onErased: OnErased) => HTMLElement | false} */
export function eraseKeyButton(view, initial, onErased) {
  function open() {
    // The stream that the user is looking at is not filled in, because other streams and statement lines would then keep the name.
    const content = [
      el('p', {}, 'All nodes will erase every entry of this key or customer until now. Parley searches the payloads too, and asks before it erases a statement’s line or another customer’s entry. The headers stay in the signed log. Backups are not changed.'),
      field('Key', input('key', {value: initial.key}), 'An entry’s key, or a customer’s name as it is written'),
      field('Stream', input('stream', {required: false}), 'One name. Leave it empty to erase in all streams.'),
      field('Mentions', select(MENTIONS, '', {name: 'mentions'}), 'Statement lines and others’ entries that have the name'),
      confirmation(),
    ];
    view.dialog({title: 'Erase by key', verb: 'Erase', danger: true, content}, async form => {
      const key = String(form.get('key'));
      const stream = String(form.get('stream')).trim() || undefined;
      const mentions = form.get('mentions') ? form.get('mentions') === 'true' : undefined;
      const request = {key, stream, mentions, reason: String(form.get('reason')).trim()};
      const preview = await searching('POST', 'log/erasures?dryRun=true', request);
      if (preview.found === 0 && !preview.incomplete) {
        await view.confirm('Record it anyway', notice('warning', NOTHING));
      }
      const result = await erase(view, 'POST', mentions === false ? 'log/erasures?partial=true' : 'log/erasures', request);
      const {entries, more, skippedStreams} = result;
      onErased(row => row.key === key && row.timestamp < result.time && (!stream || row.stream === stream) && !skippedStreams.includes(row.stream), result);
      const nothing = result.warningCodes.includes('erasure-found-nothing');
      report(view, result, nothing ? 'Nothing was erased.' : `Erased ${count(entries, 'entry', 'entries')} on ${view.user.node}.${more ? ' The rest follows in the background.' : ''}`);
    });
  }
  return view.user.may('parley-admin') && button('Erase by key', open, {class: 'danger'});
}
