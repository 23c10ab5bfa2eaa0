package io.parley.app.view;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How many entries have each {@link Fate}. A count that is unknown is a lower bound. Immutable. */
@SuppressWarnings("EnumOrdinal") // The positions are not stored.
public final class Fates {
  public static final Fates NONE = new Fates(new long[Fate.values().length], 0);

  private final long[] counts;

  /** Has a bit set for each fate whose count is unknown. */
  private final int unknown;

  private Fates(long[] counts, int unknown) {
    this.counts = counts;
    this.unknown = unknown;
  }

  public static Fates of(Fate fate, long count) {
    long[] counts = NONE.counts.clone();
    counts[fate.ordinal()] = count;
    return new Fates(counts, 0);
  }

  public static Fates unknown(Fate... fates) {
    int unknown = 0;
    for (Fate fate : fates) {
      unknown |= 1 << fate.ordinal();
    }
    return new Fates(NONE.counts, unknown);
  }

  public long count(Fate fate) {
    return counts[fate.ordinal()];
  }

  public boolean isKnown(Fate fate) {
    return (unknown & (1 << fate.ordinal())) == 0;
  }

  /** Whether any entry has this fate, or may have it. */
  public boolean mayHave(Fate fate) {
    return count(fate) != 0 || !isKnown(fate);
  }

  /** The number of all entries; empty if any count is unknown. */
  public OptionalLong received() {
    return unknown == 0 ? OptionalLong.of(Arrays.stream(counts).sum()) : OptionalLong.empty();
  }

  public Fates plus(Fates other) {
    long[] sums = new long[counts.length];
    Arrays.setAll(sums, i -> counts[i] + other.counts[i]);
    return new Fates(sums, unknown | other.unknown);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Fates that
        && unknown == that.unknown
        && Arrays.equals(counts, that.counts);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(counts) + unknown;
  }

  @Override
  public String toString() {
    return Arrays.stream(Fate.values())
        .filter(this::mayHave)
        .map(fate -> fate.label() + " " + (isKnown(fate) ? count(fate) : "unknown"))
        .collect(Collectors.joining(", "));
  }
}
