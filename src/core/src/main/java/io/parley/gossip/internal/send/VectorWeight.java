package io.parley.gossip.internal.send;

import io.parley.crdt.VersionVector;

/** An upper bound of the bytes that a version vector takes in a message. */
public final class VectorWeight {
  private static final int BYTES_PER_ORIGIN = 100;

  private VectorWeight() {}

  public static int of(VersionVector vector) {
    return BYTES_PER_ORIGIN * vector.size();
  }
}
