/** Decodes an entry's canonical bytes, as formats.md specifies them. Fields of later releases are ignored. */

import {Mismatch} from '../proof.js';
import {Reader} from './bytes.js';

/** @typedef {{origin: string, version: bigint, sequence: bigint, micros: bigint, timestamp: string, mediaType: string, size: number, digest: Uint8Array, stream: string, identity?: Uint8Array}} Leaf */
/** @typedef {{writer?: string, key?: string, id?: string, source?: string, sourceSequence?: bigint, fingerprint?: Uint8Array, copyOf?: string, from?: Provenance, siteMicros?: bigint}} Attributes `siteMicros` is when a copy’s site first wrote it */
/** @typedef {{site: string, origin: string, sequence: bigint, micros: bigint, proof: Uint8Array}} Provenance names the original of a copy from a site */
/** @typedef {{mediaType?: string, version: bigint, prefix: Uint8Array, size: bigint, path: Uint8Array, keyId: bigint, signature: Uint8Array}} Proof */

const SALT_BYTES = 16;
const TAG = 1n;
const TAG_WITH_TYPE = 2n;
const MAX_DEPTH = 4;
export const CBOR = {unsigned: 0, bytes: 2, text: 3, array: 4};
const CONSTANTS = new Map([[0xf4, false], [0xf5, true], [0xf6, undefined]]);

/** @type {(bytes: Uint8Array) => Leaf} */
export function decodeLeaf(bytes) {
  const [node, incarnation, version, micros, header] = fields('leaf', bytes);
  const [tag, sequence, mediaType, size, digest, stream = 'default', , identity] = Array.isArray(header) ? header : [];
  if (tag !== TAG || !are('string', node, mediaType, stream) || !are('bigint', incarnation, version, micros, sequence, size) || !(digest instanceof Uint8Array)) {
    throw new Error('The leaf is not that of a log entry.');
  }
  const timestamp = new Date(Number(micros / 1000n)).toISOString().replace('Z', `${String(micros % 1000n).padStart(3, '0')}Z`);
  return {origin: originOf(node, incarnation), version, sequence, micros, timestamp, mediaType, size: Number(size), digest, stream, identity};
}

/** @type {(prefix: Uint8Array) => Attributes} */
export function decodeAttributes(prefix) {
  if (prefix.length <= SALT_BYTES) {
    return {};
  }
  const [tag, writer, key, id, source, sourceSequence = 0n, fingerprint, copyOf, ...copied] = fields('attributes', prefix.subarray(SALT_BYTES));
  if (tag !== TAG || !are('string', ...[writer, key, id, source, copyOf].map(text => text ?? '')) || !are('bigint', sourceSequence) || !areBytes(fingerprint ?? new Uint8Array())) {
    throw new Error('The attributes are not those of a log entry.');
  }
  return {writer, key, id, source, sourceSequence: sourceSequence || undefined, fingerprint, copyOf, ...(copied[0] !== undefined && provenance(copied))};
}

/** @type {(copied: any[]) => Attributes} */
function provenance([site, node, incarnation, sequence, micros, shift, , proof]) {
  if (!are('string', site, node) || !are('bigint', incarnation, sequence, micros, shift) || !areBytes(proof)) {
    throw new Error('The attributes are not those of a copy from a site.');
  }
  return {from: {site, origin: originOf(node, incarnation), sequence, micros, proof}, siteMicros: BigInt.asIntN(64, micros + shift)};
}

/** @type {(bytes: Uint8Array) => Proof} */
export function decodeProof(bytes) {
  const [tag, ...rest] = fields('proof', bytes);
  const [mediaType, version, prefix, size, path, keyId, signature] = tag === TAG ? [undefined, ...rest] : rest;
  if (!(tag === TAG || (tag === TAG_WITH_TYPE && are('string', mediaType))) || !are('bigint', version, size, keyId) || !areBytes(prefix, path, signature)) {
    throw new Error('The proof is not that of a copy from a site.');
  }
  return {mediaType, version, prefix, size, path, keyId, signature};
}

/** @type {(node: string, incarnation: bigint) => string} */
const originOf = (node, incarnation) => `${node}~${incarnation.toString(16).padStart(16, '0')}`;

/** @type {(...values: unknown[]) => boolean} */
const areBytes = (...values) => values.every(value => value instanceof Uint8Array);

/** @type {(type: string, ...values: unknown[]) => boolean} */
const are = (type, ...values) => values.every(value => typeof value === type);

/** @type {(what: string, bytes: Uint8Array) => any[]} */
function fields(what, bytes) {
  const reader = new Reader(what, bytes);
  const array = item(reader, 0);
  if (!Array.isArray(array) || reader.rest.length > 0) {
    throw new Mismatch(what, 'other bytes', 'one CBOR array');
  }
  return array;
}

/** @type {(reader: Reader, depth: number) => unknown} */
function item(reader, depth) {
  const [first] = reader.bytes(1);
  if (CONSTANTS.has(first)) {
    return CONSTANTS.get(first);
  }
  const type = first >> 5;
  const short = first & 31;
  if (!Object.values(CBOR).includes(type) || short > 27 || depth > MAX_DEPTH) {
    throw new Mismatch(reader.what, `byte ${first}`, 'a canonical CBOR field');
  }
  const value = short < 24 ? BigInt(short) : reader.number(2 ** (short - 24));
  if (type === CBOR.unsigned) {
    return value;
  }
  if (type === CBOR.array) {
    const items = [];
    while (items.length < value) {
      items.push(item(reader, depth + 1));
    }
    return items;
  }
  const bytes = reader.bytes(value);
  return type === CBOR.bytes ? bytes : new TextDecoder('utf-8', {ignoreBOM: true}).decode(bytes);
}
