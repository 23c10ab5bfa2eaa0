package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The removal of a checkpoint, or of many that were opened up to some time. Every node drops the
 * covered cells, whenever they arrive. It covers only cells of its own series, so the removals of a
 * release that knows no series never reach one.
 *
 * @param id the checkpoint; a prefix followed by {@code *}: all ids with that prefix; null: all
 * @param opened covers cells that belong to a barrier of this timestamp or an earlier one
 * @param series null: the checkpoints without a series
 */
public record RemovalCell(Stamp stamp, @Nullable String id, long opened, @Nullable String series)
    implements CheckpointCell {
  public static final CellKind<RemovalCell> KIND =
      new CellKind<>(
          7,
          RemovalCell.class,
          false,
          (stamp, in) -> new RemovalCell(stamp, in.text(), in.natural(), in.text()));

  static final KindBehavior<RemovalCell> BEHAVIOR =
      new CheckpointBehavior<>(KIND, KindBehavior.InFork.REWRITE);

  private static final String MANY = "*";

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public RemovalCell {
    Checks.opened(opened, stamp.timestamp());
    Checks.series(series);
    if (id != null) {
      // Check a prefix as an id, with '-' in place of '*', so the same length limit applies.
      BarrierCell.requireId(
          id.endsWith(MANY) && id.length() > 1 ? id.substring(0, id.length() - 1) + "-" : id);
    }
  }

  /** A removal of checkpoints without a series. */
  public RemovalCell(Stamp stamp, @Nullable String id, long opened) {
    this(stamp, id, opened, null);
  }

  /** Whether it may cover checkpoints of several ids. */
  public boolean ofMany() {
    return id == null || id.endsWith(MANY);
  }

  private boolean names(@Nullable String other) {
    if (id == null) {
      return true;
    }
    return other != null
        && (ofMany() ? other.startsWith(id.substring(0, id.length() - 1)) : other.equals(id));
  }

  @Override
  public String name() {
    return id == null ? "" : id;
  }

  /** Of two removals of the same extent the later by (timestamp, origin) stays. */
  @Override
  public boolean replaces(NamedCell other) {
    if (!(other instanceof CheckpointCell cell)
        || !Objects.equals(series, cell.series())
        || !names(cell.id())
        || cell.opened() > opened) {
      return false;
    }
    if (!(cell instanceof RemovalCell removal)) {
      return true;
    }
    boolean same = removal.opened == opened && Objects.equals(removal.id, id);
    return !same || CellMerge.ORDER.compare(removal, this) < 0;
  }

  /** It only wins against what was opened before it. */
  @Override
  public boolean live() {
    return false;
  }

  @Override
  public RemovalCell at(Stamp stamp, long opened) {
    return new RemovalCell(stamp, id, opened, series);
  }

  @Override
  public CellKind<RemovalCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(id).number(opened).text(series);
  }
}
