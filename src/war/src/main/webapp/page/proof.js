/**
 * Verifies that a chunk of a state is under a checkpoint's combined root, in this browser alone: the
 * server is asked for bytes, and for no verdict. What is hashed is described in Parley's page on
 * formats; trees are those of RFC 9162, section 2.1.
 */

export const CHUNK = 65_536n;

export const utf8 = text => new TextEncoder().encode(text);

export function joined(...parts) {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** This browser cannot check a proof, which says nothing about the proof. */
export class Unsupported extends Error {}

export async function hash(...parts) {
  if (!crypto.subtle) {
    throw new Unsupported('Browsers offer cryptography only over HTTPS or on localhost. Open this page that way.');
  }
  return new Uint8Array(await crypto.subtle.digest('SHA-256', joined(...parts)));
}

const byte = value => Uint8Array.of(value);
export const hex = bytes => Array.from(bytes, one => one.toString(16).padStart(2, '0')).join('');

function bytesOf(text) {
  if (!/^[0-9a-f]{64}$/.test(text)) {
    throw new Mismatch('a hash of the proof', text, '64 hexadecimal digits');
  }
  return Uint8Array.from(text.match(/../g), pair => parseInt(pair, 16));
}

/** 8 bytes, big-endian. */
function long(value) {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value));
  return bytes;
}

/** Its length as 4 bytes, and then the bytes. */
function field(bytes) {
  const length = new Uint8Array(4);
  new DataView(length.buffer).setUint32(0, bytes.length);
  return joined(length, bytes);
}

/** Something is not what it should be. */
export class Mismatch extends Error {
  constructor(what, got, want) {
    super(`${what}: got ${got}, want ${want}`);
  }
}

function same(what, got, want) {
  if (String(got) !== String(want)) {
    throw new Mismatch(what, got, want);
  }
}

/** The root above a leaf: RFC 9162, section 2.1.3.2. */
export async function rootOf(leaf, index, size, siblings) {
  let at = BigInt(index);
  let last = BigInt(size) - 1n;
  let root = leaf;
  if (at < 0n || at > last) {
    throw new Mismatch('index', at, `0 to ${last}`);
  }
  for (const text of siblings) {
    const sibling = bytesOf(text);
    if (last === 0n) {
      throw new Mismatch('inclusion path', `${siblings.length} hashes`, 'fewer');
    }
    if (at % 2n === 1n || at === last) {
      root = await hash(byte(1), sibling, root);
      while (at % 2n === 0n && at !== 0n) {
        at /= 2n;
        last /= 2n;
      }
    } else {
      root = await hash(byte(1), root, sibling);
    }
    at /= 2n;
    last /= 2n;
  }
  if (last !== 0n) {
    throw new Mismatch('inclusion path', `${siblings.length} hashes`, 'more');
  }
  return root;
}

/**
 * Fails with a Mismatch unless these bytes are this chunk of the node's state in the checkpoint.
 *
 * @param proof as the API gives it
 * @param chunk the bytes, a Uint8Array
 * @param expected what is known of it by other means: {id, series, node, index, combinedRoot}
 */
export async function verify(proof, chunk, expected) {
  const {checkpoint, header} = proof;
  same('format', proof.format, 'parley-proof-1');
  same('checkpoint', checkpoint.id, expected.id);
  same('series', checkpoint.series ?? 'none', expected.series ?? 'none');
  same('node', header.node, expected.node);
  same('chunk', proof.chunk.index, expected.index);

  const nodes = [...checkpoint.expectedNodes];
  const opening = await hash(
    byte(checkpoint.series === undefined ? 0x10 : 0x13),
    field(utf8(checkpoint.id)),
    field(utf8(nodes.map(node => `${node}\n`).join(''))),
    field(long(checkpoint.timeoutMicros)),
    field(long(checkpoint.automatic ? 1 : 0)),
    ...(checkpoint.series === undefined ? [] : [field(utf8(checkpoint.series))]),
  );
  same('hash of the opening', header.opening, hex(opening));
  same('headers', proof.headers, nodes.length);
  same('place of the header', proof.headerIndex, nodes.indexOf(header.node));

  const size = BigInt(header.size);
  const chunks = (size + CHUNK - 1n) / CHUNK;
  same('chunks of the state', proof.stateChunks, chunks);
  const last = BigInt(expected.index) === chunks - 1n;
  same('bytes of the chunk', chunk.length, last ? size - (chunks - 1n) * CHUNK : CHUNK);

  const leaf = await hash(byte(0), chunk);
  same('hash of the chunk’s bytes', hex(leaf), proof.chunk.hash);
  same('root of the state', hex(await rootOf(leaf, expected.index, chunks, proof.statePath)), header.root);

  const submitted = await hash(
    byte(0),
    byte(0x11),
    field(opening),
    field(utf8(header.node)),
    field(long(header.logicalTime)),
    field(long(size)),
    field(bytesOf(header.root)),
  );
  const combined = await rootOf(submitted, proof.headerIndex, nodes.length, proof.headerPath);
  same('combined root', hex(combined), expected.combinedRoot);
}

/** Which bytes of a state a chunk is: [first, behind the last]. */
export function bounds(index, size) {
  return [index * Number(CHUNK), Math.min((index + 1) * Number(CHUNK), size)];
}
