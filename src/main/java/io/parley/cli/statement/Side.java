package io.parley.cli.statement;

import io.parley.cli.support.Units;
import io.parley.statement.Line;
import org.jspecify.annotations.NullMarked;

/** The two kinds of entries in a line. */
@NullMarked
enum Side {
  BILLED("groups", "entryReceipts"),
  CREDITED("credits", "creditReceipts");

  /** The member of a line that has their groups. */
  final String groups;

  /** The member of a customer's file that has their receipts. */
  final String receipts;

  Side(String groups, String receipts) {
    this.groups = groups;
    this.receipts = receipts;
  }

  long count(Line line) {
    return this == BILLED ? line.entries() : line.credited();
  }

  /** Such as "2 credits". */
  String text(long count) {
    return this == BILLED
        ? Units.entries(count)
        : Units.number(count) + (count == 1 ? " credit" : " credits");
  }
}
