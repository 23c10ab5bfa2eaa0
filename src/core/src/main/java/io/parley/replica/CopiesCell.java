package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.util.List;

/**
 * For one block of 256 archived entries, lists the other entries that have the same identities. The
 * index forgets identities when a log is cut, but a consumer that reads the archive must still get
 * each only once (I15). Merge: all different lists stay, and of equal lists the one that was
 * written first.
 *
 * @param name see {@link #nameOf}
 */
public record CopiesCell(Stamp stamp, String name, List<Copy> copies) implements NamedCell {
  /** A longer list takes several cells. */
  public static final int MAX_COPIES = 1024;

  /**
   * Says that the block's entry with this sequence has the same identity as the entry at {@code
   * other}.
   */
  public record Copy(long sequence, LogIndex.Location other) {
    static Copy read(FieldReader in) {
      EntryRef other = EntryRef.read(in);
      return new Copy(
          in.natural(), new LogIndex.Location(other.origin(), in.natural(), other.version()));
    }

    void write(FieldWriter to) {
      new EntryRef(other.origin(), other.version())
          .write(to)
          .number(sequence)
          .number(other.sequence());
    }
  }

  public static final CellKind<CopiesCell> KIND =
      new CellKind<>(
          21,
          CopiesCell.class,
          false,
          (stamp, in) -> new CopiesCell(stamp, in.name(), in.records(MAX_COPIES, Copy::read)));

  static final KindBehavior<CopiesCell> BEHAVIOR = new KindBehavior<>(KIND, "retention");

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public CopiesCell {
    Checks.name(name);
    Checks.range("copies", copies.size(), 0, MAX_COPIES);
    copies = List.copyOf(copies);
  }

  /** The name for the block that has an entry. */
  public static String nameOf(Origin origin, long sequence) {
    return origin + "/" + sequence / LogStart.BLOCK;
  }

  @Override
  public CellKind<CopiesCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).records(copies, Copy::write);
  }

  @Override
  public boolean replaces(NamedCell other) {
    CopiesCell rival = (CopiesCell) other;
    return copies.equals(rival.copies) && CellMerge.ORDER.compare(this, rival) < 0;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
