package io.parley.gossip;

import io.parley.crdt.VersionVector;

/** An upper bound of the bytes that a version vector takes in a message. */
final class VectorWeight {
  private static final int BYTES_PER_ORIGIN = 100;

  private VectorWeight() {}

  static int of(VersionVector vector) {
    return BYTES_PER_ORIGIN * vector.size();
  }
}
