package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.replica.EntrySummary;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import io.parley.replica.internal.stream.StreamNames;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the streams that have stored or archived entries. */
final class KnownStreams {
  private static final int PAGE = 4096;

  private KnownStreams() {}

  static SortedSet<String> of(Replica replica) {
    SortedSet<String> streams = new TreeSet<>();
    if (replica.store() instanceof StreamNames indexed) {
      streams.addAll(indexed.streamNames());
    } else {
      replica.state().origins().keySet().forEach(origin -> scan(replica, origin, streams));
    }
    Removals removals = replica.removals();
    removals.archiving().forEach(origin -> streams.addAll(removals.archived(origin).keySet()));
    return streams;
  }

  private static void scan(Replica replica, Origin origin, SortedSet<String> streams) {
    long upTo = replica.state().version(origin);
    long after = 0;
    while (after < upTo) {
      List<EntrySummary> page = replica.store().summaries(origin, null, after, upTo, PAGE);
      page.forEach(entry -> streams.add(entry.header().stream()));
      after = page.isEmpty() ? upTo : page.get(page.size() - 1).version();
    }
  }
}
