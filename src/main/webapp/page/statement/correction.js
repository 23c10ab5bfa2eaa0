/** Reads a correction, as the server's Correction and CorrectionBody do. */

import {Mismatch, hex} from '../proof.js';
import {Reader, base64} from '../tlog/bytes.js';
import {parseJson, shown} from './json.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */

/**
 * What the media type of a correction says about its event.
 * @typedef {object} Correction
 * @property {string} subject is the same for all events with one identity in one stream
 * @property {bigint} content a hash of the event's entry
 * @property {bigint} node a hash of the name of the node that appended it
 * @property {bigint} origin a hash of the origin that appended it
 * @property {bigint} appended
 * @property {bigint} retention how long that node remembered ids
 * @property {string} [original] the origin and version of the event's entry; absent in a copy from another cluster
 */

const PREFIX = 'application/vnd.parley.correction+json; event=';
const SUBJECT_BYTES = 32;

/** @type {(entry: ProvedEntry) => Correction | undefined} an earlier release lets users append this media type, so the writer must fit too */
export function correctionIn({mediaType, writer, stream}) {
  if (!mediaType.startsWith(PREFIX) || (writer !== undefined && !/^(corrector|site):/.test(writer))) {
    return undefined;
  }
  const text = mediaType.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/');
  const reader = new Reader('mediaType', base64('mediaType', text.padEnd(Math.ceil(text.length / 4) * 4, '=')));
  const subject = `${hex(reader.bytes(SUBJECT_BYTES))} ${stream}`;
  const [content, node, origin, appended, retention] = [4, 4, 4, 8, 8, 1].map(bytes => reader.number(bytes));
  const correction = {subject, content, node, origin, appended, retention};
  if (reader.rest.length === 0) {
    return correction;
  }
  const [version, incarnation] = [reader.number(8), reader.bytes(8)];
  return {...correction, original: `${new TextDecoder().decode(reader.rest)}~${hex(incarnation)}~${version}`};
}

/** @type {(entry: ProvedEntry, correction: Correction) => ProvedEntry} the event as a correction has replaced it */
export function replacementIn(entry, {appended}) {
  const body = parseJson('correction', entry.payload ?? '');
  const [mediaType, text, encoded] = ['mediaType', 'text', 'base64'].map(name => (body instanceof Map ? body.get(name) : undefined));
  if (mediaType === undefined) {
    throw new Error('got a void, which has no values of its own');
  }
  if (typeof (text ?? encoded) !== 'string') {
    throw new Mismatch('replacement', shown(text ?? encoded), 'a string');
  }
  const payload = text === undefined ? base64('replacement', encoded) : new TextEncoder().encode(text);
  return {...entry, mediaType, payload, micros: appended, siteMicros: undefined, copyOf: undefined};
}

/** @type {(one: Correction, other: Correction) => boolean} of two with one subject, either may correct an event that has only reused the id */
export const correctOneEvent = (one, other) => covers(one, other) || covers(other, one);

/** @type {(one: Correction, other: Correction) => boolean} */
function covers({content, node, origin, appended, retention}, other) {
  const distance = appended > other.appended ? appended - other.appended : other.appended - appended;
  return content === other.content || distance <= ([node, origin].includes(other.node) ? 0n : retention);
}
