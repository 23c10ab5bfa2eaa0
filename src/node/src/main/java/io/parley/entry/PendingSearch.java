package io.parley.entry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicated record that asks for a search for erased customers' entries which lack their key.
 * It has the position after which the log may have such entries, and is empty when no search is
 * due. Of concurrent values, the earliest position counts.
 */
public final class PendingSearch {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final String NAME = "keyless-search";

  private final List<? extends NamedCell> cells;

  private PendingSearch(List<? extends NamedCell> cells) {
    this.cells = cells;
  }

  public static PendingSearch stored(Store store) {
    return new PendingSearch(store.named(RECORDS.kind(), NAME));
  }

  public static boolean isChangedBy(Changes changes) {
    return changes.put().stream()
        .anyMatch(cell -> cell.kind().equals(RECORDS.kind()) && cell.name().equals(NAME));
  }

  /** Asks for a search of all entries after a position, also of those that have yet to arrive. */
  public static void add(WriteBatch batch, VersionVector after) {
    PendingSearch present = new PendingSearch(batch.named(RECORDS.kind(), NAME));
    // The prefix keeps the value of an empty position from being empty.
    present.write(
        batch,
        present.after().orElse(after).minimum(after).asMap().entrySet().stream()
            .map(one -> "\n" + one.getKey() + " " + one.getValue())
            .collect(Collectors.joining("", "after", "")));
  }

  /** Empty if no search is due. */
  public Optional<VersionVector> after() {
    return cells.stream()
        .map(cell -> new String(RECORDS.value(cell), UTF_8))
        .filter(text -> !text.isEmpty())
        .map(PendingSearch::parse)
        .reduce(VersionVector::minimum);
  }

  private static VersionVector parse(String text) {
    return VersionVector.of(
        text.lines()
            .skip(1)
            .map(line -> line.split(" ", -1))
            .collect(
                Collectors.toMap(
                    fields -> Origin.parse(fields[0]), fields -> Long.parseLong(fields[1]))));
  }

  /** Whether all nodes have this record, and this one has all that they wrote before. */
  public boolean isStable(VersionVector stable) {
    return cells.stream().allMatch(cell -> cell.version() <= stable.get(cell.origin()));
  }

  /** Ends the search, unless the record has changed since it was read. Returns whether it did. */
  public boolean finish(WriteBatch batch) {
    boolean same = stamps(batch.named(RECORDS.kind(), NAME)).equals(stamps(cells));
    if (same) {
      write(batch, "");
    }
    return same;
  }

  private static Set<Stamp> stamps(List<? extends NamedCell> cells) {
    return cells.stream().map(NamedCell::stamp).collect(Collectors.toSet());
  }

  private void write(WriteBatch batch, String value) {
    batch.write(stamp -> RECORDS.cell(stamp, NAME, cells, value.getBytes(UTF_8)));
  }
}
