package io.parley.node.monitor;

import io.parley.crdt.VersionVector;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Estimates how long another node has lagged behind this one. Keeps samples of this node's version
 * vector and thins them as they age. About seventy samples cover a year. Not thread-safe.
 */
final class Progress {
  /** Thinning leaves gaps no longer than their age divided by this number. */
  private static final int PART_OF_AGE = 2;

  /**
   * A past version vector of this node.
   *
   * @param until when it was last current
   */
  private record Moment(long until, VersionVector version) {}

  private final List<Moment> moments = new ArrayList<>();

  /**
   * Records the current version vector.
   *
   * @param elapsed monotonic time in microseconds
   */
  void look(long elapsed, VersionVector version) {
    int last = moments.size() - 1;
    if (last >= 0 && moments.get(last).version().equals(version)) {
      moments.set(last, new Moment(elapsed, version));
      return;
    }
    moments.add(new Moment(elapsed, version));
    // Drop a sample if the gap that this leaves is short for its age. The first and last ones stay.
    for (int i = moments.size() - 2; i > 0; i--) {
      long next = moments.get(i + 1).until();
      if (next - moments.get(i - 1).until() < (elapsed - next) / PART_OF_AGE) {
        moments.remove(i);
      }
    }
  }

  /**
   * An upper bound on how long a peer has lacked a write that this node has; empty if it lacks
   * none.
   */
  Optional<Duration> behind(VersionVector known, long elapsed) {
    // Binary search: a peer that covers one moment also covers all earlier ones.
    int had = 0;
    int lacks = moments.size();
    while (had < lacks) {
      int middle = (had + lacks) >>> 1;
      if (known.covers(moments.get(middle).version())) {
        had = middle + 1;
      } else {
        lacks = middle;
      }
    }
    if (lacks == moments.size()) {
      return Optional.empty();
    }
    // The peer has everything up to the moment before the first one that it lacks, so its lag began
    // after that. If it lacks even the oldest moment, that one's time is the best that is known.
    long since = moments.get(Math.max(0, lacks - 1)).until();
    return Optional.of(Duration.of(elapsed - since, ChronoUnit.MICROS));
  }

  int size() {
    return moments.size();
  }
}
