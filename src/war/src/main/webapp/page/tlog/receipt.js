/** Verifies a receipt: a c2sp.org/tlog-proof whose extra line holds the entry. */

import {Mismatch, hash, hex, rootOf} from '../proof.js';
import {Reader, base64, base64Hash, decimal, equal, quoted} from './bytes.js';
import {decodeAttributes, decodeLeaf} from './leaf.js';
import {parseHead} from './note.js';

/** @import {Attributes, Leaf} from './leaf.js' */
/** @import {Head} from './note.js' */
/** @import {Policy, Signers} from './policy.js' */
/** @typedef {Leaf & Attributes & {payload?: Uint8Array}} ProvedEntry without a body, it has neither attributes nor payload */
/** @typedef {{entry: ProvedEntry, head: Head, signers: Signers}} Proved */

const FORMAT = 'c2sp.org/tlog-proof@v1';

/** @type {(receipt: string, policy: Pick<Policy, 'verify'>) => Promise<Proved>} */
export async function verifyReceipt(receipt, policy) {
  const {leafBytes, body, index, path, head} = parse(receipt);
  const signers = await policy.verify(head);
  if (!equal(await rootOf(await hash(Uint8Array.of(0), leafBytes), index, head.size, path), head.root)) {
    throw new Error('The inclusion path does not lead to the signed root: the path, the index or the entry’s header was changed.');
  }
  const leaf = decodeLeaf(leafBytes);
  if (leaf.sequence !== index) {
    throw new Mismatch('index', index, `the entry’s sequence ${leaf.sequence}`);
  }
  if (!head.name.endsWith(`/${leaf.origin}`)) {
    throw new Mismatch('log', head.name, `that of the entry’s origin ${leaf.origin}`);
  }
  if (!body) {
    return {entry: leaf, head, signers};
  }
  // The digest alone does not say where the prefix ends.
  if (body.payload.length !== leaf.size) {
    throw new Mismatch('size of the payload', body.payload.length, leaf.size);
  }
  if (!equal(await hash(body.prefix, body.payload), leaf.digest)) {
    throw new Error('The payload or an attribute was changed: they do not match the signed hash.');
  }
  return {entry: {...leaf, ...decodeAttributes(body.prefix), payload: body.payload}, head, signers};
}

/** @param {string} receipt */
function parse(receipt) {
  const [proof] = receipt.split('\n\n', 1);
  const [format, extra, index, ...path] = proof.split('\n');
  if (format !== FORMAT) {
    throw new Mismatch('first line of the receipt', quoted(format), FORMAT);
  }
  const reader = new Reader('extra', base64('extra', valueOf('extra', extra)));
  return {
    leafBytes: reader.bytes(reader.number(2)),
    body: reader.rest.length > 0 && {prefix: reader.bytes(reader.number(2)), payload: reader.rest},
    index: decimal('index', valueOf('index', index)),
    path: path.map(line => hex(base64Hash('inclusion path', line))),
    head: parseHead(receipt.slice(proof.length + 2)),
  };
}

/** @type {(keyword: string, line?: string) => string} */
function valueOf(keyword, line) {
  if (!line?.startsWith(`${keyword} `)) {
    throw new Mismatch('line of the receipt', quoted(line), `“${keyword} …”`);
  }
  return line.slice(keyword.length + 1);
}
