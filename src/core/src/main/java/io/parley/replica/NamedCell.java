package io.parley.replica;

import io.parley.replica.internal.field.CellWeight;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cell that is stored under a name until another replaces it. Every cell except a log entry is
 * one.
 *
 * <p>Each kind is one class that implements this interface; {@link CellKinds} lists them. Cells of
 * the same kind and name compete. A replica keeps those that no other cell replaces. So {@link
 * #replaces} must be a strict order, which may be partial. Merging is then commutative, associative
 * and idempotent (I3).
 */
public non-sealed interface NamedCell extends Cell {

  /** What kind of cell this is. */
  CellKind<?> kind();

  /**
   * The cell's name, 1 to {@link Limits#MAX_NAME_CHARS} characters; empty if it covers many names.
   * That of an {@link ElementCell} has two such parts.
   */
  String name();

  /** Writes all fields except the stamp, including the name. The order must never change. */
  void write(FieldWriter to);

  /** Whether this cell replaces a competing cell. A cell never replaces itself. */
  boolean replaces(NamedCell other);

  /**
   * Whether this cell can follow an earlier cell of the same origin and name. If not, they belong
   * to different histories. Applies to kinds with one cell per origin.
   */
  default boolean follows(NamedCell earlier) {
    return true;
  }

  /**
   * False for a tombstone, which exists only to win against earlier writes. No hash includes a
   * tombstone, so it can be dropped without changing any digest.
   */
  default boolean live() {
    return true;
  }

  /**
   * The least timestamp of a tombstone that can replace this cell; {@code Long.MAX_VALUE} if its
   * kind keeps its tombstones.
   */
  default long deletableFrom() {
    return Long.MAX_VALUE;
  }

  /**
   * Whether this tombstone can be dropped once it is stable.
   *
   * @param rivals reads the cells of its kind and name
   * @param registered whether stability covers a node
   */
  default boolean isPurgeable(
      Supplier<List<? extends NamedCell>> rivals, Predicate<String> registered) {
    return deletableFrom() != Long.MAX_VALUE;
  }

  /** Whether the content is only for other nodes. Snapshots leave such a cell out. */
  default boolean confidential() {
    return false;
  }

  /** This cell without its secrets, for a file that leaves the cluster. No digest changes. */
  default NamedCell redacted() {
    return this;
  }

  /** Whether a repair may assume that any later write of the name replaces this cell. */
  default boolean lastWriterWins() {
    return false;
  }

  /** Whether this cell may replace a value of up to {@link Limits#MAX_VALUE_BYTES}. */
  default boolean replacesLargeValues() {
    return false;
  }

  /**
   * This cell without its possibly large value, which a store does not need to delete it. Thousands
   * of cells may be replaced at once, each by a few bytes.
   */
  default NamedCell withoutValue() {
    return this;
  }

  @Override
  default int weight() {
    CellWeight weight = new CellWeight();
    write(weight);
    return weight.bytes();
  }

  @Override
  default Usage usage() {
    return new Usage(live() ? 1 : 0, weight());
  }

  /**
   * The tag of its kind and its fields as {@link CanonicalWriter} writes them: what is sent and
   * stored.
   */
  default byte[] content() {
    return CanonicalWriter.content(this);
  }

  @Override
  default byte[] canonical() {
    return CanonicalWriter.cell(this);
  }
}
