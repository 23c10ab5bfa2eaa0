/** Compares a proved entry with what the page shows, since a node could send the valid receipt of another. */

import {exact} from '../client.js';
import {CORRECTION} from '../correction/content.js';
import {base64, equal, quoted} from './bytes.js';

/** @import {Entry} from '../entry.js' */
/** @import {ProvedEntry} from './receipt.js' */
/** @typedef {Partial<Entry> & {origin: string, sequence: number}} Shown */

const HEADER = /** @type {const} */ (['origin', 'sequence', 'timestamp', 'stream', 'mediaType', 'size']);
const ATTRIBUTES = /** @type {const} */ (['writer', 'key', 'id', 'source', 'sourceSequence', 'copyOf']);
const PAYLOADS = /** @type {const} */ (['json', 'text', 'base64']);

/**
 * Fails if they differ. Of an entry that is shown without its payload, only the given fields count.
 * @param {ProvedEntry} entry
 * @param {Shown} shown
 * @returns {string | undefined} a warning if the payload could not be compared
 */
export function compare(entry, shown) {
  const proved = shown.correction ? asShown(entry, shown) : entry;
  const isShown = (/** @type {keyof Shown} */ field) => shown[field] !== undefined;
  const {payload, mediaType} = proved;
  if (!payload && [...PAYLOADS, ...ATTRIBUTES].some(isShown)) {
    throw new Error('The receipt has no body, so it does not prove the payload and attributes shown. The entry may just have been erased or expired.');
  }
  const whole = PAYLOADS.some(isShown);
  for (const field of [...HEADER, ...ATTRIBUTES].filter(one => whole || isShown(one))) {
    const [signed, seen] = [proved[field], shown[field]].map(textOf);
    if (signed !== seen) {
      throw new Error(`Not the entry shown: the signed ${field} is ${quoted(signed)}, but the page shows ${quoted(seen)}.`);
    }
  }
  const charset = /;\s*charset="?([^";\s]+)/i.exec(mediaType)?.[1] ?? 'utf-8';
  if (!payload || !whole || isPayload(payload, charset, shown)) {
    return undefined;
  }
  // Browsers lack some of the server's charsets, and map others differently.
  if (!isShown('json') && isShown('text') && !/^(utf-?8|us-ascii)$/i.test(charset)) {
    return `The text shown is not confirmed: this browser does not get it from the signed bytes in ${charset}.`;
  }
  throw new Error('Not the entry shown: the signed payload differs from the one that the page shows.');
}

/**
 * The page shows a correction's reason and author, and its replacement in place of its payload.
 * @type {(proved: ProvedEntry, shown: Shown) => ProvedEntry}
 */
function asShown(proved, {correction, mediaType}) {
  if (!proved.mediaType.startsWith(CORRECTION)) {
    throw new Error('Not the entry shown: the signed entry is no correction.');
  }
  if (!proved.payload || correction?.reason === undefined) {
    return proved;
  }
  const body = JSON.parse(new TextDecoder().decode(proved.payload));
  const isVoid = body.text === undefined && body.base64 === undefined;
  if (body.reason !== correction.reason || (body.by ?? '') !== (correction.by ?? '') || isVoid !== Boolean(correction.void)) {
    throw new Error('Not the entry shown: the signed correction has another reason, author or effect.');
  }
  if (isVoid || mediaType?.startsWith(CORRECTION)) {
    return proved;
  }
  const payload = body.text === undefined ? base64('replacement', body.base64) : new TextEncoder().encode(body.text);
  return {...proved, mediaType: body.mediaType, size: payload.length, payload};
}

/** @param {unknown} value a number above 2^53 is raw JSON, an object */
const textOf = value => (typeof value === 'object' ? JSON.stringify(value) : value?.toString());

/** @type {(payload: Uint8Array, charset: string, shown: Shown) => boolean} */
function isPayload(payload, charset, shown) {
  const decoded = (/** @type {string} */ label) => new TextDecoder(label, {fatal: true, ignoreBOM: true}).decode(payload);
  try {
    if (shown.json !== undefined) {
      return JSON.stringify(exact(decoded('utf-8'))) === JSON.stringify(shown.json);
    }
    return shown.text === undefined ? equal(payload, base64('payload', shown.base64 ?? '')) : decoded(charset) === shown.text;
  } catch {
    return false;
  }
}
