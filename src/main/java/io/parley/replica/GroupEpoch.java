package io.parley.replica;

import java.util.HexFormat;

/**
 * The run of a group that a cursor belongs to. A rewind or a deletion ends it.
 *
 * @param basis a hash of what the group selects. It keeps the cursors of two runs apart that began
 *     concurrently with the same number, unless they mean the same
 */
public record GroupEpoch(long number, long basis) {
  static GroupEpoch read(FieldReader in) {
    return new GroupEpoch(in.natural(), in.number());
  }

  FieldWriter write(FieldWriter to) {
    return to.number(number).number(basis);
  }

  @Override
  public String toString() {
    return number + "-" + HexFormat.of().toHexDigits(basis);
  }
}
