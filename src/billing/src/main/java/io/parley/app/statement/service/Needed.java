package io.parley.app.statement.service;

import io.parley.app.view.Fates;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries that retention must keep for a view's next statements. For each stream of each origin
 * it holds the first needed version, and all later entries count as needed too. So one stream never
 * holds up another.
 */
final class Needed {
  private record Place(Origin origin, String stream) {}

  /** The least version that is needed. */
  private final Map<Place, Long> first = new HashMap<>();

  void add(Origin origin, String stream, long version) {
    first.merge(new Place(origin, stream), version, Math::min);
  }

  void add(Needed other) {
    other.first.forEach((place, version) -> first.merge(place, version, Math::min));
  }

  /**
   * The entries of these spans that lie beyond a cursor. A span without present entries needs
   * nothing.
   */
  static Needed beyond(VersionVector cursor, List<Span> spans) {
    Needed needed = new Needed();
    for (Span span : spans) {
      long after = cursor.get(span.origin());
      if (span.last() > after && !span.present().equals(Fates.NONE)) {
        needed.add(span.origin(), span.stream(), Math.max(span.first(), after + 1));
      }
    }
    return needed;
  }

  boolean isEmpty() {
    return first.isEmpty();
  }

  boolean has(Entry entry) {
    return entry.version()
        >= first.getOrDefault(new Place(entry.origin(), entry.stream()), Long.MAX_VALUE);
  }
}
