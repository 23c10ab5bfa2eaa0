package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.scan.CellMerge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the elements of sets and maps. {@link ElementCell} says how they merge.
 *
 * <p>A write replaces the present values that its caller chooses, which usually are all of them. It
 * also replaces the element's tombstones, because it has seen those too.
 */
public final class Elements {
  private Elements() {}

  /** The values among an element's cells at a time, the latest first. */
  public static List<ElementCell> values(List<ElementCell> cells, long now) {
    List<ElementCell> values = new ArrayList<>(cells);
    values.removeIf(cell -> !cell.hasValue(now));
    values.sort(CellMerge.ORDER.reversed());
    return values;
  }

  /**
   * Adds a member to a set.
   *
   * @param name as {@link ElementCell#nameOf} makes it
   * @param expires in microseconds since the epoch; 0: never
   * @param replaced chooses among the present values
   */
  public static ElementCell add(
      WriteBatch batch, String name, long expires, Predicate<ElementCell> replaced) {
    return new Successor(batch, ElementCell.SET, name, replaced).write(null, new byte[0], expires);
  }

  /** As {@link #add}, for a map's value. */
  public static ElementCell put(
      WriteBatch batch,
      String name,
      String mediaType,
      byte[] value,
      long expires,
      Predicate<ElementCell> replaced) {
    Objects.requireNonNull(value, "value");
    return new Successor(batch, ElementCell.MAP, name, replaced).write(mediaType, value, expires);
  }

  /** Removes the chosen values, and returns the tombstone. Without any, it writes nothing. */
  public static Optional<ElementCell> remove(
      WriteBatch batch, CellKind<ElementCell> kind, String name, Predicate<ElementCell> removed) {
    return new Successor(batch, kind, name, removed).remove(0);
  }

  /** The tombstone sees only the expired value, so a renewal at another node survives it. */
  static void expire(WriteBatch batch, ElementCell expired) {
    new Successor(batch, expired.kind(), expired.name(), expired::equals).remove(expired.expires());
  }

  /**
   * Whether a write has had no rival that this node knows of. A rival counts even if it has expired
   * or was removed since. A write that was replaced is not alone, because its rivals left no trace.
   *
   * @param cells all cells of the element
   */
  public static boolean isAlone(EntryRef write, List<ElementCell> cells) {
    for (ElementCell own : cells) {
      if (own.version() == write.version() && own.origin().equals(write.origin())) {
        // Any other cell must be a tombstone that has seen no more than this write had. A tombstone
        // that has seen more has removed a rival.
        return cells.stream()
            .filter(other -> !other.equals(own))
            .allMatch(other -> !other.live() && own.seen().covers(other.seen()));
      }
    }
    return false;
  }

  /** The next write of an element. */
  private static final class Successor {
    private final WriteBatch batch;
    private final CellKind<ElementCell> kind;
    private final String name;
    private VersionVector seen = VersionVector.EMPTY;
    private boolean replacesValue;
    private long lane;

    Successor(
        WriteBatch batch,
        CellKind<ElementCell> kind,
        String name,
        Predicate<ElementCell> replaced) {
      this.batch = batch;
      this.kind = kind;
      this.name = name;
      Set<Long> taken = new HashSet<>();
      for (ElementCell present : batch.named(kind, name)) {
        if (!present.live() || replaced.test(present)) {
          seen = seen.merge(present.clock());
          replacesValue |= present.live();
        } else if (present.origin().equals(batch.current())) {
          taken.add(present.lane());
        }
      }
      // A write counts as having seen all earlier ones of its lane. So it must avoid the lanes in
      // which this origin has a value that is to stay.
      lane = batch.local().firstLane(batch.writeSet());
      while (taken.contains(lane)) {
        lane++;
      }
    }

    ElementCell write(@Nullable String mediaType, byte @Nullable [] value, long expires) {
      return batch.write(
          stamp -> new ElementCell(kind, stamp, name, lane, seen, mediaType, value, expires));
    }

    Optional<ElementCell> remove(long expired) {
      return replacesValue ? Optional.of(write(null, null, expired)) : Optional.empty();
    }
  }
}
