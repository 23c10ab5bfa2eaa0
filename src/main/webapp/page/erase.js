/** The dialogs that erase an entry, or all entries with a key. */

import {path, send} from './client.js';
import {el} from './dom.js';
import {count, number} from './text.js';
import {button, checkbox, facts, field, input, originName} from './ui.js';

/** @import {Absence, Row} from './entry.js' */
/** @import {View} from './view.js' */
/** @typedef {{warnings: string[], warningCodes: string[]}} Impact */
/** @typedef {Absence & {entries: number, more: boolean, skippedStreams: string[]} & Impact} Result */
/** @typedef {(covers: (row: Row) => boolean, erased: Absence) => void} OnErased */

const confirmation = () => [
  field('Reason', input('reason'), 'Readers see it and it is kept for ever, so leave out personal data.'),
  checkbox('I understand that this cannot be undone', {name: 'confirmed', required: true}),
];

/** The codes of the warnings that say that a total or a bill will stay too high. */
const TOO_HIGH = ['erasure-loses-credit', 'erasure-stays-in-totals'];

/**
 * The node's warnings, as sentences.
 * @type {(impact: Impact) => string[]}
 */
const warnings = impact => impact.warnings.map(text => `${text[0].toUpperCase()}${text.slice(1)}.`);

/** @type {(impact: Impact) => string[]} */
const figureWarnings = impact => warnings(impact).filter((_, i) => TOO_HIGH.includes(impact.warningCodes[i]));

/**
 * Asks for a second confirmation if a dry run shows that a total or a bill will stay too high after the erasure.
 * @type {(view: View, preview: Promise<Impact>) => Promise<void>}
 */
async function confirmFigures(view, preview) {
  const notes = figureWarnings(await preview);
  if (notes.length > 0) {
    await view.confirm('Erase anyway', notes.map(note => el('p', {}, note)));
  }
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
      await confirmFigures(view, send('DELETE', `${target}&dryRun=true`));
      /** @type {Result} */
      const result = await send('DELETE', target);
      onErased(other => other.path === row.path, result);
      const notes = warnings(result);
      const erased = result.entries > 1 ? `Entry erased, with ${count(result.entries - 1, 'equal copy or version', 'equal copies or versions')}.` : 'Entry erased.';
      view.toast(notes.length > 0 ? 'warning' : 'good', [erased, ...notes].join(' '));
    });
  }
  return view.user.may('parley-admin') && button('Erase entry', open, {class: 'danger'});
}

/** @type {(view: View, initial: {stream?: string, key?: string}, onErased: OnErased) => HTMLElement | false} */
export function eraseKeyButton(view, initial, onErased) {
  function open() {
    const content = [
      el('p', {}, 'All nodes will erase every entry written with this key until now. The headers stay in the signed log. Backups are not changed.'),
      field('Key', input('key', {value: initial.key}), 'Exact match'),
      field('Stream', input('stream', {value: initial.stream, required: false}), 'One name. Leave it empty to erase in all streams.'),
      checkbox('Also erase mentions: entries and statement lines that have it as a view’s key or field', {name: 'mentions'}),
      confirmation(),
    ];
    view.dialog({title: 'Erase by key', verb: 'Erase', danger: true, content}, async form => {
      const key = String(form.get('key'));
      const stream = String(form.get('stream')).trim() || undefined;
      const request = {key, stream, mentions: form.has('mentions'), reason: String(form.get('reason')).trim()};
      await confirmFigures(view, send('POST', 'log/erasures?dryRun=true', request));
      /** @type {Result} */
      const result = await send('POST', 'log/erasures', request);
      const {entries, more, skippedStreams} = result;
      const notes = warnings(result);
      onErased(row => row.key === key && row.timestamp < result.time && (!stream || row.stream === stream) && !skippedStreams.includes(row.stream), result);
      const sentences = [
        `Erased ${count(entries, 'entry', 'entries')} on ${view.user.node}.`,
        more && 'The rest follows in the background.',
        ...notes,
      ];
      view.toast(notes.length > 0 ? 'warning' : 'good', sentences.filter(Boolean).join(' '));
    });
  }
  return view.user.may('parley-admin') && button('Erase by key', open, {class: 'danger'});
}
