package io.parley.archive;

import io.parley.crdt.Origin;
import java.util.Comparator;

/** A stream's entries of one origin. */
record Part(Origin origin, String stream) implements Comparable<Part> {
  private static final Comparator<Part> ORDER =
      Comparator.comparing(Part::origin).thenComparing(Part::stream);

  @Override
  public int compareTo(Part other) {
    return ORDER.compare(this, other);
  }
}
