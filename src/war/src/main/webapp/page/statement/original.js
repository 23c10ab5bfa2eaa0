/**
 * Verifies that an entry at headquarters is a true copy of the original that a site has signed, as the command's SiteProofs does.
 * The copy carries a Merkle proof of the original, and the site's signature.
 */

import {Unsupported, hash, hex, rootOf, utf8} from '../proof.js';
import {Reader, toBase64} from '../tlog/bytes.js';
import {canonical} from '../tlog/canonical.js';
import {decodeAttributes, decodeProof} from '../tlog/leaf.js';
import {correctionIn, typeOfCopy} from './correction.js';
import {firstWrite, hasIdentity, idOfCopy, identityHash, originParts, subjectOf} from './identity.js';

/** @import {Attributes, Proof, Provenance} from '../tlog/leaf.js' */
/** @import {Head} from '../tlog/note.js' */
/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Verifier} from './file.js' */
/** @import {Write} from './identity.js' */
/** @typedef {Write & Attributes & {mediaType: string, stream: string}} Original */

const HASH_BYTES = 32;
const PARTITIONS = 1024n;

/**
 * Fails unless the site has signed all that a view reads of the copy.
 * @type {(copy: ProvedEntry, from: Provenance, keys: Verifier) => Promise<string>} gives the original's leaf hash
 */
export async function checkOriginal(copy, from, keys) {
  const {original, leaf} = await signedOriginal(copy, from, keys).catch(failure => {
    throw failure instanceof Unsupported ? failure : new Error(`it is not signed by site ${from.site}. ${failure.message}`);
  });
  // A site also signs the copies that it gets from headquarters, and never sends them back.
  if (original.from && from.site !== 'hq') {
    throw new Error(`it is an entry that site ${from.site} has only received`);
  }
  const corrects = correctionIn(original) !== undefined;
  const id = await idOfCopy(from.site, await subjectOf(original, copy.stream));
  const mediaType = corrects ? await typeOfCopy(original, from.site) : original.mediaType;
  const same = {
    key: copy.key === original.key,
    id: copy.id === id && copy.source === undefined && copy.sourceSequence === undefined,
    writer: copy.writer === `site:${from.site}`,
    time: copy.siteMicros === firstWrite(original).micros,
    fingerprint: hex(copy.fingerprint ?? []) === hex(original.fingerprint ?? []),
    'media type': copy.mediaType === mediaType && corrects === (correctionIn(copy) !== undefined),
  };
  const changed = Object.entries(same).find(([, holds]) => !holds);
  if (changed) {
    throw new Error(`it has another ${changed[0]} than site ${from.site} has signed`);
  }
  return hex(leaf);
}

/** @type {(copy: ProvedEntry, from: Provenance, keys: Verifier) => Promise<{original: Original, leaf: Uint8Array}>} */
async function signedOriginal({mediaType, stream, payload = new Uint8Array()}, from, keys) {
  const {origin, sequence, micros} = from;
  const proof = decodeProof(from.proof);
  const original = {...decodeAttributes(proof.prefix), origin, sequence, micros, stream, mediaType: proof.mediaType ?? mediaType};
  const header = [
    1n,
    sequence,
    original.mediaType,
    BigInt(payload.length),
    await hash(proof.prefix, payload),
    stream === 'default' ? undefined : stream,
    original.key === undefined ? 0n : (new Reader('hash', await hash(utf8(original.key))).number(4) % PARTITIONS) + 1n,
    hasIdentity(original) ? await identityHash(original, stream) : undefined,
  ];
  const leaf = await hash(Uint8Array.of(0), canonical([...originParts(origin), proof.version, micros, header]));
  await keys.verify(await headAbove(leaf, from, proof));
  return {original, leaf};
}

/** @type {(leaf: Uint8Array, from: Provenance, proof: Proof) => Promise<Head>} a proof leaves out the root, to which its path leads */
async function headAbove(leaf, {origin, sequence}, {size, path, keyId, signature}) {
  const reader = new Reader('path', path);
  const siblings = [];
  while (reader.rest.length > 0) {
    siblings.push(hex(reader.bytes(HASH_BYTES)));
  }
  const root = await rootOf(leaf, sequence, size, siblings);
  const name = `parley/${origin}`;
  return {text: `${name}\n${size}\n${toBase64(root)}\n`, name, size, root, signatures: [{name, id: keyId.toString(16).padStart(8, '0'), bytes: signature}]};
}
