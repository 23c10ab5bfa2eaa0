/** Decodes a correction, which is an entry that voids or replaces an earlier event, as the server's Correction and CorrectionBody do. */

import {Mismatch, hex, joined} from '../proof.js';
import {Reader, base64, toBase64Url} from '../tlog/bytes.js';
import {idOfCopy, identityHash} from './identity.js';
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
 */

const PREFIX = 'application/vnd.parley.correction+json; event=';
const SUBJECT_BYTES = 32;
/** The fields between the subject and the place of the original. */
const FIELD_BYTES = [4, 4, 4, 8, 8, 1];

/** @param {string} mediaType */
function parameterOf(mediaType) {
  const text = mediaType.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/');
  return new Reader('mediaType', base64('mediaType', text.padEnd(Math.ceil(text.length / 4) * 4, '=')));
}

/** @type {(original: {mediaType: string, stream: string}, site: string) => Promise<string>} the media type of a correction's copy at headquarters, whose subject is that of the event's copy */
export async function typeOfCopy({mediaType, stream}, site) {
  const reader = parameterOf(mediaType);
  const subject = await identityHash({id: await idOfCopy(site, reader.bytes(SUBJECT_BYTES))}, stream);
  return PREFIX + toBase64Url(joined(subject, ...FIELD_BYTES.map(length => reader.bytes(length))));
}

/** @type {(entry: Pick<ProvedEntry, 'mediaType' | 'writer' | 'stream'>) => Correction | undefined} an earlier release lets users append this media type, so the writer must fit too */
export function correctionIn({mediaType, writer, stream}) {
  if (!mediaType.startsWith(PREFIX) || (writer !== undefined && !/^(corrector|site):/.test(writer))) {
    return undefined;
  }
  const reader = parameterOf(mediaType);
  const subject = `${hex(reader.bytes(SUBJECT_BYTES))} ${stream}`;
  const [content, node, origin, appended, retention] = FIELD_BYTES.map(bytes => reader.number(bytes));
  return {subject, content, node, origin, appended, retention};
}

/** @type {(entry: ProvedEntry, correction: Correction) => ProvedEntry & {site?: string}} the event as a correction has replaced it, with the site that it came from */
export function replacementIn(entry, {appended}) {
  const body = parseJson('correction', entry.payload ?? '');
  const [mediaType, text, encoded, site] = ['mediaType', 'text', 'base64', 'site'].map(name => (body instanceof Map ? body.get(name) : undefined));
  if (mediaType === undefined) {
    throw new Error('got a void, which has no values of its own');
  }
  if (typeof (text ?? encoded) !== 'string') {
    throw new Mismatch('replacement', shown(text ?? encoded), 'a string');
  }
  const payload = text === undefined ? base64('replacement', encoded) : new TextEncoder().encode(text);
  return {...entry, mediaType, payload, site, micros: appended, siteMicros: undefined, copyOf: undefined};
}

/** @type {(one: Correction, other: Correction) => boolean} whether two corrections with one subject are of the same event, and not of two events that share an id */
export const correctOneEvent = (one, other) => covers(one, other) || covers(other, one);

/** @type {(one: Correction, other: Correction) => boolean} whether the events have equal content, or are too close in time for the id to have been reused */
function covers({content, node, origin, appended, retention}, other) {
  const distance = appended > other.appended ? appended - other.appended : other.appended - appended;
  return content === other.content || distance <= ([node, origin].includes(other.node) ? 0n : retention);
}
