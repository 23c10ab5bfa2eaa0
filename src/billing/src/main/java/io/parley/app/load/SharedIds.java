package io.parley.app.load;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Guards the new and changed rows that share their id with other entries. Such rows are numbered by
 * position, so a row gets another number if the exporter adds, drops or moves a neighbour.
 */
final class SharedIds {
  private static final String DOUBT =
      "it shares its id with an erased or voided row, and is that row if their order has changed";

  private final RowCorrections corrections;
  private final LoadOptions options;

  /** For each shared id that was looked up, one more than the number of its entries. */
  private final HashTable entries = new HashTable();

  /** The shared ids that have an erased or voided entry. */
  private final HashTable removed = new HashTable();

  SharedIds(RowCorrections corrections, LoadOptions options) {
    this.corrections = corrections;
    this.options = options;
  }

  /** Keeps out the rows that may be removed ones, and refuses to replace an entry by its number. */
  void check(List<Row> batch) {
    // A plan cannot see an erased entry's number, and so may have given it to any new row.
    batch.stream()
        .filter(row -> row.renumbered && row.standing == Standing.ERASED)
        .forEach(row -> row.doubt = DOUBT);
    List<Row> rows =
        batch.stream()
            .filter(
                row ->
                    corrections.applies(row)
                        || (row.needsAppending() && NumberedId.of(row.line).number() > 1))
            .toList();
    lookUp(
        rows.stream()
            .map(row -> NumberedId.of(row.line).with(0))
            .filter(id -> entries.get(id.hash()) == 0)
            .distinct()
            .toList());
    for (Row row : rows) {
      long id = NumberedId.of(row.line).hash();
      if (row.standing == Standing.CHANGED
          && !row.matched
          && entries.get(id) > 2
          && !"replace".equals(options.text(Option.UNMATCHED_ROWS))) {
        throw LoadException.refusal(
            Problem.at(
                row.line.place(),
                "several entries share its id, and a pipe, or a stream that cannot be read, does not show which of them it replaces. If the rows are complete and in their old order, add --unmatched-rows replace"));
      }
      if (removed.get(id) != 0
          && !row.wasAppended()
          && !options.restores()
          && row.standing != Standing.UNDONE) {
        row.skip(Standing.ERASED, Map.of());
        row.doubt = DOUBT;
      }
    }
  }

  /** Asks for the numbers above these, until one is unused, in steps that double. */
  private void lookUp(List<NumberedId> ids) {
    for (int step = 2; !ids.isEmpty(); step = Math.min(2 * step, RowCorrections.MAX_LINES)) {
      List<Row> questions = new ArrayList<>();
      for (NumberedId id : ids) {
        entries.put(id.hash(), id.number() + 1);
        for (int distance = 1; distance <= step; distance++) {
          questions.add(id.with(id.number() + distance).question());
        }
      }
      corrections.lookUp(questions);
      List<NumberedId> more = new ArrayList<>();
      for (int i = 0; i < questions.size(); i++) {
        Row answer = questions.get(i);
        NumberedId id = NumberedId.of(answer.line);
        if (answer.standing.isRemoved()) {
          removed.put(id.hash(), 1);
        }
        if (!answer.needsAppending()) {
          entries.put(id.hash(), id.number() + 1);
          if (i % step == step - 1) {
            more.add(id);
          }
        }
      }
      ids = more;
    }
  }
}
