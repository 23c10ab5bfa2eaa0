/**
 * Encodes values in the canonical CBOR that Parley hashes and signs, as the server's CanonicalWriter does. An array leaves out its
 * trailing zeros and absent items.
 */

import {joined, utf8} from '../proof.js';
import {CBOR} from './leaf.js';

const NULL = 0xf6;

/** @type {(value: unknown) => Uint8Array} takes a bigint, a string, bytes, undefined or an array of these */
export function canonical(value) {
  if (typeof value === 'bigint') {
    return head(CBOR.unsigned, value);
  }
  if (typeof value === 'string') {
    return sized(CBOR.text, utf8(value));
  }
  if (value instanceof Uint8Array) {
    return sized(CBOR.bytes, value);
  }
  if (!Array.isArray(value)) {
    return Uint8Array.of(NULL);
  }
  const present = value.map(one => one !== undefined && one !== 0n).lastIndexOf(true) + 1;
  return joined(head(CBOR.array, BigInt(present)), ...value.slice(0, present).map(canonical));
}

/** @type {(type: number, bytes: Uint8Array) => Uint8Array} */
const sized = (type, bytes) => joined(head(type, BigInt(bytes.length)), bytes);

/** @type {(type: number, value: bigint) => Uint8Array} */
function head(type, value) {
  if (value < 24n) {
    return Uint8Array.of((type << 5) | Number(value));
  }
  const size = [8n, 16n, 32n].filter(bits => value >> bits > 0n).length;
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, value);
  return Uint8Array.of((type << 5) | (24 + size), ...bytes.subarray(8 - 2 ** size));
}
