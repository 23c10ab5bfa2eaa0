/** The columns and the expanded details of one log entry, and the dialog that appends an entry. */

import {call, path} from './client.js';
import {eventSummary} from './cloudevent.js';
import {correctionNote} from './correction/changes.js';
import {correctButton} from './correction/form.js';
import {el} from './dom.js';
import {plainName} from './names.js';
import {eraseEntryButton} from './erase.js';
import {download, highlighted, mediaTypeOf} from './payload.js';
import {capitalised, number, preciseTime, size} from './text.js';
import {badge, button, facts, field, hint, input, originName, timestamp, toolbar} from './ui.js';
import {verifyButton} from './verify.js';

/** @import {Correction} from './correction/changes.js' */
/** @import {OnErased} from './erase.js' */
/** @import {Column} from './table.js' */
/** @import {View} from './view.js' */
/** @typedef {{stream: string, key?: string, writer?: string, id?: string, source?: string, sourceSequence?: unknown, copyOf?: string}} Attributes */
/** @typedef {{site: string, origin: string, sequence: number, timestamp: string, writer?: string, id?: string, source?: string, sourceSequence?: unknown}} Original */
/** @typedef {Attributes & {from?: Original, correction?: Correction, origin: string, sequence: number, timestamp: string, mediaType: string, size: number, json?: unknown, text?: string, base64?: string}} Entry */
/** @typedef {{time: string, reason?: string}} Absence */
/** @typedef {{erased?: Absence, expired?: Absence, lost?: Absence}} Absences */
/** @typedef {Entry & Absences & {path: string, line?: string}} Row */

const MAX_CHARACTERS = 16_384;

/** Checked here, because a name such as ".." would change the request's path. */
const STREAM_NAME = /^[\w-]+(\.[\w-]+)*$/;

/** Why an entry may have no body. */
const CAUSES = /** @type {const} */ ([
  ['erased', 'warning', ''],
  ['expired', 'neutral', 'Dropped by the stream’s retention'],
  ['lost', 'bad', 'No node has the payload'],
]);

/**
 * When and why an entry lost its body, if it did.
 * @param {Absences} row
 * @returns {HTMLElement | undefined}
 */
export function absenceOf(row) {
  for (const [cause, tone, explanation] of CAUSES) {
    const absence = row[cause];
    if (absence) {
      return el('span', {}, badge(tone, capitalised(cause)), ' ', timestamp(absence.time), ` · ${absence.reason ?? explanation}`);
    }
  }
  return undefined;
}

/** @param {string} [text] */
export const abbreviated = text => text && el('span', {class: 'abbreviated', title: text}, text);

/** @satisfies {Record<string, Column<Row>>} */
export const COLUMNS = {
  time: ['Time', row => timestamp(row.timestamp, preciseTime)],
  origin: ['Origin', row => originName(row.origin), 'optional'],
  stream: ['Stream', row => abbreviated(row.stream), 'optional'],
  site: ['Site', row => abbreviated(row.from?.site), 'optional'],
  key: ['Key', row => abbreviated(row.key)],
  writer: ['Writer', row => abbreviated(row.writer), 'muted optional'],
  payload: ['Payload', row => absenceOf(row) ?? eventSummary(row) ?? (row.line === undefined ? hint('Binary data') : el('code', {}, row.line.slice(0, 200))), 'fill clip'],
  size: ['Size', row => size(row.size), 'number optional'],
};

/** @type {(entry: Entry) => Row} */
export function rowOf(entry) {
  const line = entry.json === undefined ? entry.text : JSON.stringify(entry.json);
  return {...entry, path: `${entry.origin}/${entry.sequence}`, line: line?.slice(0, MAX_CHARACTERS)};
}

/** @type {(row: Row) => Row} */
export const headerOf = ({path, origin, sequence, timestamp, stream, mediaType, size}) => ({path, origin, sequence, timestamp, stream, mediaType, size});

/** @type {(view: View, row: Row, onErased: OnErased) => HTMLElement} */
export function details(view, row, onErased) {
  const absence = absenceOf(row);
  const whole = row.json === undefined ? (row.text ?? '') : JSON.stringify(row.json, null, 2);
  const shown = whole.slice(0, MAX_CHARACTERS);
  const attributes = {
    Stream: row.stream,
    Key: row.key,
    Writer: row.writer,
    ID: row.id,
    Source: row.source,
    // Above 2^53 it is raw JSON, not a number.
    'Source sequence': JSON.stringify(row.sourceSequence),
    'Copy of': row.copyOf,
  };
  return el(
    'div',
    {class: 'stack'},
    absence && el('p', {class: 'fill'}, absence),
    correctionNote(view, row),
    shown && !row.correction?.void && el('pre', {tabindex: 0}, row.json === undefined ? shown : highlighted(shown)),
    shown !== whole && hint('Truncated. Download the entry to see all of it.'),
    facts(attributes),
    row.from && originalFacts(row.from),
    facts({Origin: el('code', {}, row.origin), Sequence: number(row.sequence), Timestamp: row.timestamp, Type: row.mediaType, Size: size(row.size)}),
    toolbar(
      !absence && correctButton(view, row),
      verifyButton(view, row),
      row.from && download(view, 'Download the site’s receipt', `log/entries/${row.path}/receipt?of=original`, `${row.from.site}-${row.from.origin}-${row.from.sequence}.tlog-proof`),
      !absence && [download(view, 'Download', `log/entries/${row.path}`, `${row.origin}-${row.sequence}`), eraseEntryButton(view, row, onErased)],
    ),
  );
}

/** @param {Original} from */
const originalFacts = from =>
  facts({
    'From site': from.site,
    'Entry there': el('code', {}, `${from.origin}/${from.sequence}`),
    'Written there': from.timestamp,
    'Writer there': from.writer,
    'ID there': from.id,
    'Source there': from.source,
    'Source sequence there': JSON.stringify(from.sourceSequence),
  });

/**
 * The button that opens the append dialog, for users who may write.
 * @param {View} view
 * @param {{stream?: string, key?: string}} initial
 */
export function appendButton(view, initial) {
  function open() {
    const content = [
      field('Stream', input('stream', {value: initial.stream}), 'The first entry creates the stream.'),
      field('Key', input('key', {value: initial.key, required: false}), 'Optional. What the entry is about, such as customer-42.'),
      field(
        'Payload',
        el('textarea', {name: 'text', rows: 6, required: true, autofocus: Boolean(initial.stream)}),
        'JSON or plain text.',
      ),
    ];
    view.dialog({title: 'Append entry', verb: 'Append', content}, form => append(form, initial.key));
  }
  return view.user.may('parley-writer') && button('Append entry', open, {class: 'primary'});
}

/** @param {string} stream */
export function requireStreamName(stream) {
  if (!STREAM_NAME.test(stream)) {
    throw new Error(`“${stream}” is not a stream name. Use A-Z, a-z, 0-9, _ and - between dots, such as orders.berlin.`);
  }
  return stream;
}

/** @type {(form: FormData, knownKey?: string) => Promise<string>} */
async function append(form, knownKey) {
  const stream = requireStreamName(String(form.get('stream')).trim());
  const body = String(form.get('text'));
  const key = encodeURIComponent(plainName(form.get('key'), [knownKey]));
  await call('POST', path('streams', stream, 'entries'), {body, headers: {'Content-Type': mediaTypeOf(body), ...(key && {'Parley-Key': key})}});
  return `Entry appended to ${stream}.`;
}
