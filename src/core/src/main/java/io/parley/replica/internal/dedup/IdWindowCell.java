package io.parley.replica.internal.dedup;

import io.parley.replica.CellKind;
import io.parley.replica.FieldWriter;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import java.util.List;

/**
 * Declares how long a node remembers ids: its <b>window</b>. An entry that follows this cell in its
 * origin's log repeats an earlier entry with the same id only if that is within the window. The
 * cell is never replaced, so every node decides alike (I15). {@link CopyRule} applies it.
 *
 * @param name the node that wrote it
 */
public record IdWindowCell(Stamp stamp, String name, Window window) implements NamedCell {
  /**
   * A node of which the writer had received nothing after {@code since}, for half its window or
   * longer. The writer cannot know the ids in that node's later entries, and so may repeat them.
   * Those entries therefore count as within the window, however old they are.
   */
  public record Unheard(String node, long since) {}

  /**
   * Which earlier entries a new one with the same id repeats.
   *
   * @param retention how long ids are remembered, in microseconds
   * @param unheard ascending by node
   */
  public record Window(long retention, List<Unheard> unheard) {
    public Window {
      Checks.atLeast("retention", retention, 1);
      unheard = Records.ascending("nodes", unheard, Unheard::node, Limits.MAX_EXPECTED_NODES);
    }

    /** Whether an entry with the same id at this time repeats the earlier one. */
    public boolean includes(Stamp earlier, long time) {
      return time - earlier.timestamp() <= retention
          || unheard.stream()
              .anyMatch(
                  one ->
                      one.node().equals(earlier.origin().node())
                          && earlier.timestamp() > one.since());
    }
  }

  public static final CellKind<IdWindowCell> KIND =
      new CellKind<>(
          22,
          IdWindowCell.class,
          false,
          (stamp, in) ->
              new IdWindowCell(
                  stamp,
                  in.name(),
                  new Window(
                      in.natural(),
                      in.records(
                          Limits.MAX_EXPECTED_NODES,
                          one -> new Unheard(Checks.name(one.name()), one.natural())))));

  public IdWindowCell {
    Checks.name(name);
  }

  @Override
  public CellKind<IdWindowCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name)
        .number(window.retention())
        .records(window.unheard(), (one, out) -> out.text(one.node()).number(one.since()));
  }

  @Override
  public boolean replaces(NamedCell other) {
    return false;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
