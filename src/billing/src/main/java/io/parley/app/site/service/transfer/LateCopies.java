package io.parley.app.site.service.transfer;

import io.parley.app.site.Position;
import io.parley.crdt.Origin;
import io.parley.entry.FirstWrite;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Erases the entries that arrived over a site link while an erasure of their key was still
 * spreading through this cluster. An erasure of a key covers the entries that were appended before
 * it. Such a copy was appended after the erasure, although its original was written before, so it
 * needs an erasure of its own.
 */
public record LateCopies(Host host) {

  /**
   * Erases the late copies in the logs whose nodes are not peers, which includes this node's own.
   * Returns false while some node lacks the erasure, and so may still append such a copy.
   *
   * @param patterns the streams that can have copies
   */
  public boolean erase(ErasureCell erasure, Collection<String> patterns) {
    // Only this cluster's own erasure of a key needs the search. That of one entry has no
    // late copies, and one with a scope covers no entry of the log.
    if (erasure.entry() != null || erasure.scope() != null || patterns.isEmpty()) {
      return true;
    }
    if (!host.reports().isStable(erasure.stamp())) {
      return false;
    }
    Search search = new Search(host);
    long time = erasure.absence().time();
    EntryFilter later =
        new EntryFilter(Position.filter(patterns).streams(), null, time, Long.MAX_VALUE);
    List<ErasedEntry> late = new ArrayList<>();
    for (Origin origin : host.state().origins().keySet()) {
      // A registered peer checks its own logs, so a new node need not read the whole log.
      if (!host.reports().isPeer(origin.node())) {
        search.scan(
            host.index(),
            later,
            origin,
            header -> {
              // Every copy has an identity. With the time 0, the header is tested only for the
              // key's partition and its stream, so that few bodies need to be read.
              if (header.header().identity() != null
                  && erasure.coversHeader(FirstWrite.at(header, 0))) {
                search
                    .withBody(EntryRef.of(header))
                    .filter(one -> isLate(one, erasure))
                    .map(ErasedEntry::byKey)
                    .ifPresent(late::add);
              }
            });
      }
    }
    search.erase(late, erasure.reason(), erasure.by());
    return true;
  }

  /** Whether the erasure covers the copy by the time at which its original was written. */
  private static boolean isLate(Entry copy, ErasureCell erasure) {
    return FirstWrite.of(copy).filter(erasure::covers).isPresent();
  }
}
