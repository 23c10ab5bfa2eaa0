package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;

/**
 * States that the archive has a stream's entries of one origin, up to a version, and counts those
 * that have not expired. Erased ones count too. Merge: for each origin, the greatest version wins,
 * and then the count that begins last. The count begins later as its first entries expire.
 *
 * @param name the stream
 * @param upTo the last archived entry
 * @param latest the timestamp of that entry
 * @param from the version of the first counted entry; beyond {@code upTo} if there is none
 * @param first the timestamp of the first counted entry
 * @param bytes the size of the counted entries' payloads
 */
public record ArchiveCell(
    Stamp stamp,
    String name,
    EntryRef upTo,
    long latest,
    long from,
    long first,
    long entries,
    long bytes)
    implements NamedCell {

  /** The greater cell wins. If two nodes state the same range, the one written first stays. */
  private static final Comparator<ArchiveCell> ORDER =
      Comparator.comparing(ArchiveCell::upTo)
          .thenComparingLong(ArchiveCell::from)
          .thenComparing(CellMerge.ORDER.reversed());

  public static final CellKind<ArchiveCell> KIND =
      new CellKind<>(
          19,
          ArchiveCell.class,
          false,
          (stamp, in) ->
              new ArchiveCell(
                  stamp,
                  in.name(),
                  EntryRef.read(in),
                  in.natural(),
                  in.natural(),
                  in.natural(),
                  in.natural(),
                  in.natural()));

  static final KindBehavior<ArchiveCell> BEHAVIOR =
      new RetentionBehavior<>(KIND, "retention") {
        @Override
        public InSnapshot inSnapshot() {
          return InSnapshot.READ_FIRST;
        }

        @Override
        void committed(ArchiveCell cell, Removals removals) {
          removals.add(cell);
        }

        /*
         * Drops a cell whose last archived entry is on the side of a fork that is given up. After
         * the resolution, those versions name the other side's entries, and the cell would falsely
         * claim that they are archived. A cell that the peer has replaced needs no such care.
         */
        @Override
        ForkedWrite forked(ArchiveCell cell, ForkedSide side) {
          return side.isSuperseded(cell) || !side.isForked(cell.upTo)
              ? side.asDeclared(cell)
              : ForkedWrite.dropped(cell);
        }
      };

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ArchiveCell {
    StreamPattern.requireName(name);
  }

  /**
   * Whether the archive has this entry of the cell's stream and origin. An entry with a covered
   * version but a later timestamp belongs to another side of a fork.
   */
  public boolean covers(Stamp entry) {
    return entry.version() <= upTo.version() && entry.timestamp() <= latest;
  }

  @Override
  public CellKind<ArchiveCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    upTo.write(to.text(name))
        .number(latest)
        .number(from)
        .number(first)
        .number(entries)
        .number(bytes);
  }

  @Override
  public boolean replaces(NamedCell other) {
    ArchiveCell rival = (ArchiveCell) other;
    return upTo.origin().equals(rival.upTo.origin()) && ORDER.compare(this, rival) > 0;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
