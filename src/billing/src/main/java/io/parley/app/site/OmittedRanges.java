package io.parley.app.site;

import io.parley.app.site.proto.Omission;
import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects a site's entries that headquarters has not taken, has set aside or has erased, as a
 * limited number of ranges for a status. For one thread.
 */
public final class OmittedRanges {
  /**
   * Below this many ranges, only consecutive entries share a range. From then on, an entry extends
   * the nearest range across a gap, so a range may span entries that it does not count.
   */
  private static final int EXACT = 50;

  private static final int MAX = 200;

  private final List<Omission> all;

  public OmittedRanges(List<Omission> known) {
    this.all = new ArrayList<>(known);
  }

  public List<Omission> all() {
    return List.copyOf(all);
  }

  /**
   * Adds an entry to the nearest range that begins at or before it, or begins a new range. An entry
   * within a range is not counted again, because a site's manifests can list it twice. Beyond
   * {@link #MAX} ranges, the oldest are dropped.
   */
  public void add(Omission.Cause cause, String stream, Origin origin, long sequence, long time) {
    String log = origin.toString();
    int nearest = -1;
    for (int i = 0; i < all.size(); i++) {
      Omission range = all.get(i);
      if (range.getCause() == cause
          && range.getFirst() <= sequence
          && range.getStream().equals(stream)
          && range.getOrigin().equals(log)
          && (nearest < 0 || range.getLast() > all.get(nearest).getLast())) {
        nearest = i;
      }
    }
    if (nearest < 0 || (sequence > all.get(nearest).getLast() + 1 && all.size() < EXACT)) {
      all.add(
          Omission.newBuilder()
              .setCause(cause)
              .setStream(stream)
              .setOrigin(log)
              .setFirst(sequence)
              .setLast(sequence)
              .setCount(1)
              .setFrom(time)
              .setTo(time)
              .build());
      all.subList(0, Math.max(0, all.size() - MAX)).clear();
    } else if (sequence > all.get(nearest).getLast()) {
      Omission range = all.get(nearest);
      all.set(
          nearest,
          range.toBuilder()
              .setLast(sequence)
              .setCount(range.getCount() + 1)
              .setTo(Math.max(time, range.getTo()))
              .build());
    }
  }

  /** Describes a range, and why headquarters lacks it. */
  public static String describe(Omission range) {
    String cause =
        switch (range.getCause()) {
          case NOT_TAKEN -> "has not taken, because the stream does not go up by the site's rules";
          case ERASED -> "has erased";
          default -> "has set aside, or never got";
        };
    String entries =
        range.getCount() == 1
            ? "entry %s/%s".formatted(range.getOrigin(), range.getFirst())
            : "%s entries from %s/%s to %s"
                .formatted(range.getCount(), range.getOrigin(), range.getFirst(), range.getLast());
    return "%s in stream \"%s\", which headquarters %s"
        .formatted(entries, range.getStream(), cause);
  }
}
