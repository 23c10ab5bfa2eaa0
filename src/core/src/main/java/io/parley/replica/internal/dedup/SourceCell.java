package io.parley.replica.internal.dedup;

import io.parley.replica.CellKind;
import io.parley.replica.FieldWriter;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.identity.SourceNumbers;
import io.parley.replica.internal.scan.CellMerge;
import java.util.UUID;

/**
 * The sequence numbers that a source, which is a named producer, has used. They are in the bodies
 * of its entries, so a node that never gets those bodies needs this cell to recognise a repeat.
 * Merge: a cell replaces a rival if it has all of the rival's numbers.
 *
 * <p>A cell holds up to {@link #MAX_RANGES} ranges of consecutive numbers. A source with more gaps
 * is spread over several cells with different names, each of which continues after the one before.
 *
 * @param name the source's hash as text. Every cell but the first adds a slash and the number from
 *     which it lists ranges
 */
public record SourceCell(Stamp stamp, String name, SourceNumbers numbers) implements NamedCell {
  /** More ranges take several cells. */
  public static final int MAX_RANGES = 1024;

  public static final CellKind<SourceCell> KIND =
      new CellKind<>(
          31,
          SourceCell.class,
          false,
          (stamp, in) ->
              new SourceCell(
                  stamp,
                  in.name(),
                  new SourceNumbers(
                      new UUID(in.number(), in.number()),
                      in.records(
                          MAX_RANGES,
                          one -> new SourceNumbers.Range(one.natural(), one.natural())))));

  public SourceCell {
    Checks.name(name);
    Checks.range("ranges", numbers.ranges().size(), 1, MAX_RANGES);
  }

  @Override
  public CellKind<SourceCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name)
        .number(numbers.source().getMostSignificantBits())
        .number(numbers.source().getLeastSignificantBits())
        .records(numbers.ranges(), (one, out) -> out.number(one.first()).number(one.last()));
  }

  @Override
  public boolean replaces(NamedCell other) {
    SourceCell rival = (SourceCell) other;
    return numbers.covers(rival.numbers)
        && (!numbers.equals(rival.numbers) || CellMerge.ORDER.compare(this, rival) > 0);
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
