/**
 * The hashes that name an event, as formats.md specifies them. The "subject" names the event itself, by its id or else by its first
 * write, and the "content" tells apart two events that share an id.
 */

import {hash, utf8} from '../proof.js';
import {Reader, toBase64Url} from '../tlog/bytes.js';
import {canonical} from '../tlog/canonical.js';
import {parseEventTime} from './time.js';

/** @import {Attributes} from '../tlog/leaf.js' */
/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @typedef {{origin: string, sequence: bigint, micros: bigint}} Write */

const ID_BYTES = 16;

/** @type {(attributes: Attributes, stream: string) => Promise<Uint8Array>} */
export const identityHash = ({id, source, sourceSequence = 0n}, stream) => hash(canonical([1n, id, source, sourceSequence, id === undefined ? undefined : stream]));

/** @param {Attributes} attributes */
export const hasIdentity = ({id, source}) => (id ?? source) !== undefined;

/** @type {(origin: string) => [node: string, incarnation: bigint]} */
export const originParts = origin => [origin.slice(0, -17), BigInt(`0x${origin.slice(-16)}`)];

/** @type {(entry: Write & Attributes) => Write} an entry that was written again names its first write */
export function firstWrite(entry) {
  const [, origin, sequence, time] = /^(\S+~[0-9a-f]{16})\/(\d+) at (\d{4}-\S+Z)$/.exec(entry.copyOf ?? '') ?? [];
  return origin ? {origin, sequence: BigInt(sequence), micros: parseEventTime('time of the original', time) ?? entry.micros} : entry;
}

/** @type {(entry: Write & Attributes, stream: string) => Promise<Uint8Array>} is the same for an entry and its repeats */
export function subjectOf(entry, stream) {
  const {origin, sequence, micros} = firstWrite(entry);
  return hasIdentity(entry) ? identityHash(entry, stream) : hash(canonical([1n, ...originParts(origin), sequence, micros]));
}

/** @type {(site: string, subject: Uint8Array) => Promise<string>} */
export const idOfCopy = async (site, subject) => toBase64Url((await hash(subject, utf8(site))).subarray(0, ID_BYTES));

/** @type {(entry: ProvedEntry) => Promise<bigint>} the 32 bits by which a correction names the content of its event */
export async function contentOf({key, mediaType, fingerprint, payload}) {
  const digest = await hash(canonical([1n, key, fingerprint ? undefined : mediaType]), fingerprint ?? payload);
  return new Reader('hash', digest.subarray(4)).number(4);
}
