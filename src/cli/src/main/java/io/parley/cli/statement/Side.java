package io.parley.cli.statement;

import io.parley.app.statement.Line;
import io.parley.app.view.Measure;
import io.parley.app.view.index.Sums;
import io.parley.cli.signer.SignerCounts;
import io.parley.cli.support.Units;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The two kinds of entries in a statement's line: those that it bills, and those that it credits
 * because a correction has voided them since an earlier statement billed them.
 */
@NullMarked
enum Side {
  BILLED("groups", "entryReceipts"),
  CREDITED("credits", "creditReceipts");

  /** The name of the JSON member in which a line has the subtotals of this side. */
  final String groups;

  /** The name of the JSON member in which a customer's file has the receipts of this side. */
  final String receipts;

  Side(String groups, String receipts) {
    this.groups = groups;
    this.receipts = receipts;
  }

  /** Such as "3 entries and 1 credit". */
  static String contents(Line line) {
    return Stream.of(values())
        .filter(side -> side.count(line) > 0)
        .map(side -> side.text(side.count(line)))
        .collect(Collectors.joining(" and "));
  }

  long count(Line line) {
    return this == BILLED ? line.entries() : line.credited();
  }

  /** What the groups of a line add up to. A line without detail has none. */
  Sums sum(Line line, List<Measure> measures) {
    Sums all = new Sums(measures);
    (this == BILLED ? line.groups() : line.credits()).forEach(group -> all.add(group.sums()));
    return all;
  }

  /** Such as "2 credits". */
  String text(long count) {
    return this == BILLED
        ? Units.entries(count)
        : Units.number(count) + (count == 1 ? " credit" : " credits");
  }

  /** Counts who has signed the entries themselves. */
  SignerCounts signers(long all) {
    return new SignerCounts(
        all,
        count -> Units.entries(count).replace(" entr", this == BILLED ? " entr" : " credited entr"),
        "absent, and so not checked");
  }

  /** Counts who has signed the corrections that cause credits. */
  static SignerCounts causes(long credits, String advice) {
    return new SignerCounts(credits, CREDITED::text, "whose correction is not shown" + advice);
  }
}
