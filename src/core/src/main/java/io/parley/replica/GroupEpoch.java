package io.parley.replica;

import java.util.HexFormat;

/**
 * Identifies an <b>epoch</b> of a consumer group: the time from its creation or a rewind to the
 * next rewind or its deletion. A partition's cursor is stored with its epoch, so that a cursor from
 * before a rewind, which may arrive late from another node, does not count afterwards.
 *
 * @param number rises with each new epoch. Of concurrent changes, the greater number wins
 * @param basis a hash of the group's streams, partitions and start. Two nodes may begin an epoch
 *     with the same number at once, and the two then share cursors only if they select the same
 *     entries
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
