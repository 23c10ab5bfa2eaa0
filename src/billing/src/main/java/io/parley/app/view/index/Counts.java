package io.parley.app.view.index;

import io.parley.app.view.rows.Bytes;

/** How many of a view's entries have each {@link ViewRow.Status}. */
public record Counts(
    long entries, long duplicates, long conflicts, long rejected, long voided, long corrections) {
  public static final Counts NONE = new Counts(0, 0, 0, 0);

  /** Counts with no voided entries and no corrections. */
  public Counts(long entries, long duplicates, long conflicts, long rejected) {
    this(entries, duplicates, conflicts, rejected, 0, 0);
  }

  public static Counts of(ViewRow.Status status, int count) {
    return switch (status) {
      case COUNTED -> new Counts(count, 0, 0, 0);
      case DUPLICATE -> new Counts(0, count, 0, 0);
      case CONFLICT -> new Counts(0, 0, count, 0);
      case REJECTED -> new Counts(0, 0, 0, count);
      case VOIDED -> new Counts(0, 0, 0, 0, count, 0);
      case CORRECTION -> new Counts(0, 0, 0, 0, 0, count);
    };
  }

  static Counts decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    return new Counts(
        in.natural(), in.natural(), in.natural(), in.natural(), in.natural(), in.natural());
  }

  byte[] encode() {
    return new Bytes.Writer()
        .natural(entries)
        .natural(duplicates)
        .natural(conflicts)
        .natural(rejected)
        .natural(voided)
        .natural(corrections)
        .toBytes();
  }

  public Counts plus(Counts other) {
    return new Counts(
        entries + other.entries,
        duplicates + other.duplicates,
        conflicts + other.conflicts,
        rejected + other.rejected,
        voided + other.voided,
        corrections + other.corrections);
  }
}
