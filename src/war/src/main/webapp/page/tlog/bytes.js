/** The strict encodings of the C2SP formats. Each error begins with `what`, the field's name. */

import {Mismatch} from '../proof.js';

/** @param {unknown} value */
export function quoted(value) {
  const text = String(value);
  return value === undefined ? 'none' : `“${text.slice(0, 100)}${text.length > 100 ? '…' : ''}”`;
}

/** @type {(what: string, text: string) => Uint8Array} */
export function base64(what, text) {
  let binary = '';
  try {
    binary = atob(text);
  } catch {
    // Reported below, like the spaces and the missing padding that atob tolerates.
  }
  if (btoa(binary) !== text) {
    throw new Mismatch(what, quoted(text), 'base64');
  }
  return new Uint8Array(binary.length).map((zero, i) => binary.charCodeAt(i));
}

/** @type {(what: string, text: string) => Uint8Array} */
export function base64Hash(what, text) {
  const bytes = base64(what, text);
  if (bytes.length !== 32) {
    throw new Mismatch(what, `${bytes.length} bytes`, 32);
  }
  return bytes;
}

/** @param {Uint8Array} bytes only a few */
export const toBase64 = bytes => btoa(String.fromCharCode(...bytes));

/** @param {Uint8Array} bytes only a few */
export const toBase64Url = bytes => toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** @type {(what: string, text: string) => bigint} */
export function decimal(what, text) {
  if (!/^(0|[1-9]\d{0,18})$/.test(text)) {
    throw new Mismatch(what, quoted(text), 'a decimal number');
  }
  return BigInt(text);
}

/** @type {(one: Uint8Array, other: Uint8Array) => boolean} */
export const equal = (one, other) => one.length === other.length && one.every((byte, i) => byte === other[i]);

/** Reads bytes in order. */
export class Reader {
  /**
   * @param {string} what
   * @param {Uint8Array} bytes
   */
  constructor(what, bytes) {
    this.what = what;
    this.rest = bytes;
  }

  /** @param {number | bigint} length */
  bytes(length) {
    if (length > this.rest.length) {
      throw new Mismatch(this.what, `${this.rest.length} more bytes`, length);
    }
    const taken = this.rest.subarray(0, Number(length));
    this.rest = this.rest.subarray(taken.length);
    return taken;
  }

  /** @param {number} length of a big-endian, unsigned number */
  number(length) {
    return this.bytes(length).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  }
}
