/**
 * Global checkpoints: what their cells mean, and how their states' bytes are cut, hashed, proved,
 * kept and fetched from peers.
 *
 * <p>From bytes to the combined root, with H for SHA-256 and the RFC 9162 tree (section 2.1.1)
 * whose leaf d is H(0x00 d) and whose node is H(0x01 left right):
 *
 * <ol>
 *   <li>A state is cut into {@link io.parley.checkpoint.Chunk}s of 64 KiB, the last one from 1
 *       byte; its root is that of the tree whose leaves are the chunks.
 *   <li>An {@link io.parley.checkpoint.Opening}'s hash is H of the canonical bytes 0x10 id,
 *       expected nodes, timeout, automatic. In a series, they are 0x13 id, expected nodes, timeout,
 *       automatic, series.
 *   <li>A {@link io.parley.checkpoint.NodeHeader} is the canonical bytes 0x11 opening's hash, node,
 *       logical time, size, root.
 *   <li>The combined root is that of the tree whose leaves are the headers, ascending by node:
 *       {@link io.parley.checkpoint.CombinedTree}.
 * </ol>
 *
 * <p>The canonical bytes in steps 2 and 3 are those of {@link io.parley.replica.CanonicalBytes}: a
 * tag, then each field preceded by its length as 4 bytes, big-endian; numbers are 8 bytes,
 * big-endian, text is UTF-8, a list of nodes is each node id followed by a line feed, a boolean is
 * the number 0 or 1. A worked example is in {@code src/test/resources/vectors/checkpoint.json}.
 * Cells and the contents of a {@link io.parley.checkpoint.Snapshot} have another canonical
 * encoding, which is the CBOR of {@link io.parley.replica.CanonicalWriter}.
 *
 * <p>May use {@code replica}, {@code crdt}, {@code merkle} and {@code java.*}. No threads, clocks
 * or unseeded randomness; where chunks are kept and how messages travel are ports. Nothing here is
 * thread-safe unless its Javadoc says so.
 */
@NullMarked
package io.parley.checkpoint;

import org.jspecify.annotations.NullMarked;
