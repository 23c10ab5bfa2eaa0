/** Keys and signed heads: c2sp.org/signed-note, tlog-checkpoint and tlog-cosignature. */

import {Mismatch, Unsupported, hash, hex, utf8} from '../proof.js';
import {Reader, base64, base64Hash, decimal, quoted} from './bytes.js';

/** @typedef {{name: string, id: string, type: number, publicKey: Uint8Array}} Key */
/** @typedef {{name: string, id: string, bytes: Uint8Array}} Signature */
/** @typedef {{text: string, name: string, size: bigint, root: Uint8Array, signatures: Signature[]}} Head */

export const LOG_KEY = 1;
export const WITNESS_KEY = 4;

const TIME_BYTES = 8;

/** @param {Key | Signature} key */
export const labelOf = ({name, id}) => `${name}+${id}`;

/** @type {(name: string, type: number, publicKey: Uint8Array) => Promise<Key>} */
export async function keyOf(name, type, publicKey) {
  const digest = await hash(utf8(`${name}\n`), Uint8Array.of(type), publicKey);
  return {name, id: hex(digest.subarray(0, 4)), type, publicKey};
}

/** @type {(vkey: string, type: number) => Promise<Key>} */
export async function parseKey(vkey, type) {
  const [, name, id, encoded] = /^([^\s+]+)\+([0-9a-f]{8})\+(.+)$/.exec(vkey) ?? [];
  if (!name) {
    throw new Mismatch('key', quoted(vkey), 'name+id+base64');
  }
  const bytes = base64(`key of ${name}`, encoded);
  if (bytes.length !== 33 || bytes[0] !== type) {
    throw new Error(`${name} is not the Ed25519 key of a ${type === LOG_KEY ? 'log or node' : 'witness'}.`);
  }
  const key = await keyOf(name, type, bytes.subarray(1));
  if (key.id !== id) {
    throw new Error(`The key ${name} does not match its id ${id}. Copy it again.`);
  }
  return key;
}

/** @type {(note: string) => Head} */
export function parseHead(note) {
  const end = note.lastIndexOf('\n\n');
  const lines = note.slice(0, end).split('\n');
  if (end < 0 || !note.endsWith('\n') || lines.length < 3 || lines.includes('') || /[^\n -\uffff]/.test(note)) {
    throw new Mismatch('signed head', quoted(note), 'lines with name, size and root, an empty line, and signature lines');
  }
  return {
    text: note.slice(0, end + 1),
    name: lines[0],
    size: decimal('size of the head', lines[1]),
    root: base64Hash('root of the head', lines[2]),
    signatures: note.slice(end + 2, -1).split('\n').map(parseSignature),
  };
}

/** @type {(line: string) => Signature} */
function parseSignature(line) {
  const [, name, encoded] = /^— ([^\s+]+) (\S+)$/.exec(line) ?? [];
  if (!name) {
    throw new Mismatch('signature line', quoted(line), 'a dash, a name and base64');
  }
  const reader = new Reader(`signature of ${name}`, base64(`signature of ${name}`, encoded));
  return {name, id: hex(reader.bytes(4)), bytes: reader.rest};
}

/**
 * The key's signature of the head, with a witness's time; undefined if there is none. Fails on an invalid one.
 * @type {(head: Head, key: Key) => Promise<{seconds: bigint} | undefined>}
 */
export async function signatureBy(head, key) {
  const cosigns = key.type === WITNESS_KEY;
  let found;
  for (const {bytes} of head.signatures.filter(one => labelOf(one) === labelOf(key))) {
    const reader = new Reader(`signature of ${key.name}`, bytes);
    const seconds = cosigns ? reader.number(TIME_BYTES) : 0n;
    const signed = cosigns ? `cosignature/v1\ntime ${seconds}\n${head.text}` : head.text;
    if (!(await crypto.subtle.verify('Ed25519', await imported(key), reader.rest.slice(), utf8(signed)))) {
      throw new Error(
        cosigns
          ? `Invalid cosignature of ${key.name}: it or its time was changed.`
          : `Invalid signature of ${key.name}: it, or the head’s size or root, was changed.`,
      );
    }
    found ??= {seconds};
  }
  return found;
}

/** @param {Key} key */
const imported = key =>
  crypto.subtle.importKey('raw', key.publicKey.slice(), 'Ed25519', false, ['verify']).catch(failure => {
    throw failure.name === 'NotSupportedError' ? new Unsupported('This browser does not support Ed25519 signatures. Use a newer one.') : failure;
  });
