package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.Comparator;

/**
 * Stored data that does not match its hash, or is missing.
 *
 * @param number the sequence of an entry, or the version of a named cell; otherwise 0
 */
public record Damage(Origin origin, Part part, long number) implements Comparable<Damage> {
  private static final Comparator<Damage> ORDER =
      Comparator.comparing(Damage::origin)
          .thenComparing(Damage::part)
          .thenComparingLong(Damage::number);

  /** What is damaged. */
  public enum Part {
    /** One entry, or the hashes that prove it. */
    ENTRY,
    /** One named cell. */
    CELL,
    /** The named cells do not add up to their origin's hash, as when a row is missing. */
    CELL_SET
  }

  /** Damage to the entry with this sequence. */
  public static Damage entry(Origin origin, long sequence) {
    return new Damage(origin, Part.ENTRY, sequence);
  }

  /** Damage to the named cell with this version. */
  public static Damage cell(Origin origin, long version) {
    return new Damage(origin, Part.CELL, version);
  }

  /** Damage somewhere among an origin's named cells. */
  public static Damage cellSet(Origin origin) {
    return new Damage(origin, Part.CELL_SET, 0);
  }

  @Override
  public int compareTo(Damage other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return switch (part) {
      case ENTRY -> "entry " + number + " of " + origin;
      case CELL -> "the value with stamp " + origin + ":" + number;
      case CELL_SET -> "the set of values written by " + origin;
    };
  }
}
