package io.parley.node.group;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.error.StateMissingException;
import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A state that is uploaded as its difference from a stored one.
 *
 * @param base the root of the stored state, which supplies the chunks that are not sent
 * @param size the size of the new state
 * @param sent the indexes of the chunks in the body
 */
public record StatePatch(Hash base, long size, BitSet sent) {

  /** Writes the whole state. */
  void apply(
      StateHead from, IntFunction<Optional<byte[]>> stored, InputStream body, StateWriter out)
      throws IOException {
    for (int index = 0; (long) index * Chunk.SIZE < size; index++) {
      int length = (int) Math.min(Chunk.SIZE, size - (long) index * Chunk.SIZE);
      if (!sent.get(index) && (index >= from.chunks() || from.chunkBytes(index) != length)) {
        throw new InvalidInputException(
            "chunks: got a list without %d, want it sent, because the base has %d bytes and the state %d"
                .formatted(index, from.size(), size));
      }
      byte[] chunk =
          sent.get(index)
              ? body.readNBytes(length)
              : stored.apply(index).orElseThrow(this::baseMissing);
      if (chunk.length != length) {
        throw new InvalidInputException(
            "body: got %d bytes of chunk %d, want %d".formatted(chunk.length, index, length));
      }
      out.write(chunk, 0, length);
    }
    if (body.read() >= 0) {
      throw new InvalidInputException("body: got bytes after the listed chunks, want none");
    }
  }

  StateMissingException baseMissing() {
    return new StateMissingException(
        "This node has no intact state %s for this partition; upload the whole state"
            .formatted(base.hex()));
  }
}
