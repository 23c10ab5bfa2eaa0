package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.internal.field.Checks;

/**
 * One named state in a {@link PartitionCheckpoint}.
 *
 * @param format the application's version of the bytes
 * @param root the RFC 9162 root over its chunks; {@link MerkleTree#emptyRoot} if the size is 0
 */
public record StateRef(String name, int format, long size, Hash root) {
  /** Refuses values out of bounds with an {@link InvalidInputException}. */
  public StateRef {
    GroupCell.requireName("state", name);
    Checks.range("format", format, 0, Integer.MAX_VALUE);
    Checks.range("size", size, 0, (int) Limits.MAX_STATE_BYTES);
  }

  static StateRef read(FieldReader in) {
    return new StateRef(
        in.name(),
        Checks.range("format", in.natural(), 0, Integer.MAX_VALUE),
        in.natural(),
        in.hash());
  }

  void write(FieldWriter to) {
    to.text(name).number(format).number(size).hash(root);
  }
}
