/** The dialogs that erase an entry, or all entries with a key. */

import {path, Refusal, send} from './client.js';
import {el} from './dom.js';
import {count, number} from './text.js';
import {button, checkbox, facts, field, input, originName} from './ui.js';

/** @import {Absence, Row} from './entry.js' */
/** @import {View} from './view.js' */
/** @typedef {Absence & {entries: number, more: boolean, skippedStreams: string[], skippedPatterns?: string[]} & Impact} Result */
/** @typedef {{view: string, period: string, entries: number}} InPeriod */
/** @typedef {{unbilled: InPeriod[], uncredited?: InPeriod[], staysInTotals?: InPeriod[], remaining?: Place[], incompleteViews: string[], copiesUnknown?: boolean, correctionsUnknown?: boolean, numberReadAs?: string, otherCases?: string[], otherDecimals?: number[]}} Impact */
/** @typedef {{view: string, in: string, field?: string, count: number, erasable: boolean, summaries?: boolean}} Place */
/** @typedef {(covers: (row: Row) => boolean, erased: Absence) => void} OnErased */

const confirmation = () => [
  field('Reason', input('reason'), 'Readers see it and it is kept for ever, so leave out personal data.'),
  checkbox('I understand that this cannot be undone', {name: 'confirmed', required: true}),
];

/** @type {(place: Place) => string} */
function stillHeld(place) {
  if (place.summaries) {
    return `View ${place.view} keeps the key’s text as the value ${place.field} in ${count(place.count, 'statement summary', 'statement summaries')} of an earlier release, which cannot be erased.`;
  }
  const holders = place.in === 'statements' ? count(place.count, 'statement line', 'statement lines') : count(place.count, 'entry', 'entries');
  const role = place.field === undefined ? 'its key' : `the field ${place.field}`;
  return `View ${place.view} still has the name as ${role} in ${holders}${place.erasable ? '' : ', where erasure is forbidden'}.`;
}

/** @type {(impact: Pick<Impact, 'uncredited' | 'staysInTotals'>) => string[]} */
const figureWarnings = ({uncredited = [], staysInTotals = []}) => [
  ...uncredited.map(one => `Period ${one.period} of view ${one.view} owes a credit for ${count(one.entries, 'entry', 'entries')}, which no statement can give after the erasure.`),
  ...staysInTotals.map(one => `Once period ${one.period} of view ${one.view} expires, its totals include ${count(one.entries, 'entry', 'entries')} of this erasure again.`),
];

/**
 * Asks again if a dry run shows that a figure will be too high.
 * @type {(view: View, preview: Promise<Impact>) => Promise<void>}
 */
async function confirmFigures(view, preview) {
  const notes = await preview.then(figureWarnings, error => {
    // An older node has no dry run. The erasure itself reports any other invalid request.
    if (error instanceof Refusal && error.status === 400) {
      return [];
    }
    throw error;
  });
  if (notes.length > 0) {
    await view.confirm('Erase anyway', notes.map(note => el('p', {}, note)));
  }
}

/**
 * What an erasure has taken from views and statements, and what it has left there.
 * @type {(impact: Impact) => string[]}
 */
const warnings = ({unbilled, remaining = [], incompleteViews, copiesUnknown, correctionsUnknown, numberReadAs, otherCases = [], otherDecimals = [], ...figures}) => [
  ...otherCases.map(other => `Entries that have this key in ${other} case are not erased. If it means the same, erase that spelling too.`),
  ...otherDecimals.map(decimals => `Entries that have this key with ${count(decimals, 'decimal', 'decimals')} are not erased. If it means the same, erase that spelling too.`),
  ...(copiesUnknown ? ['It had no body any more, or its original had none, so this could not look for its equal copies or for its original at a site. To erase those, erase its key or a copy that still has its body.'] : []),
  ...(correctionsUnknown ? ['The archive could not be searched to the end for its corrections. If it has any, erase its key too.'] : []),
  ...unbilled.map(one => `This takes ${count(one.entries, 'entry', 'entries')} from period ${one.period} of view ${one.view} that no statement has billed.`),
  ...figureWarnings(figures),
  ...remaining.map(stillHeld),
  ...(remaining.some(place => place.erasable) ? ['To erase those too, repeat this for all streams and with mentions.'] : []),
  ...(numberReadAs ? [`Views read such a number as ${numberReadAs}, which is another key. If it means the same, erase that too, with mentions.`] : []),
  ...(incompleteViews.length > 0 ? [`These views could not be searched completely: ${incompleteViews.join(', ')}.`] : []),
];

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
      const {entries, more, skippedStreams, skippedPatterns = []} = result;
      const skipped = [...skippedPatterns, ...skippedStreams.filter(name => !name.startsWith('_statements.'))];
      const notes = warnings(result);
      onErased(row => row.key === key && row.timestamp < result.time && (!stream || row.stream === stream) && !skippedStreams.includes(row.stream), result);
      const sentences = [
        `Erased ${count(entries, 'entry', 'entries')} on ${view.user.node}.`,
        more && 'The rest follows in the background.',
        skipped.length > 0 && `Skipped streams that forbid erasure: ${skipped.join(', ')}.`,
        ...notes,
      ];
      view.toast(entries === 0 || skipped.length + notes.length > 0 ? 'warning' : 'good', sentences.filter(Boolean).join(' '));
    });
  }
  return view.user.may('parley-admin') && button('Erase by key', open, {class: 'danger'});
}
