package io.parley.app.statement;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.StreamPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the headers of the log entries that one statement has read. A header outlives its entry's
 * body and its row in the view, until retention deletes it too (the <b>cut</b>). {@link
 * ErasedGroups} uses the headers to narrow down which figures an erasure concerns. For one thread.
 */
public final class ReadHeaders {
  private static final int PAGE = 1024;

  private final LogIndex log;
  private final ReplicaState state;
  private final EntryFilter streams;
  private final long earliest;
  private final VersionVector after;
  private final VersionVector upTo;

  /** By origin, the least version that the statement can have billed. */
  private final Map<Origin, Long> first = new HashMap<>();

  /**
   * @param log reads through to the archive
   */
  public ReadHeaders(Statement statement, Chain chain, LogIndex log, ReplicaState state) {
    this.log = log;
    this.state = state;
    this.streams = statement.heading().definition().filter();
    this.earliest = statement.summary().figures().earliest();
    this.after = chain.cursorBefore(statement);
    this.upTo = statement.summary().cursor();
  }

  /**
   * Whether an entry is within the statement's cursor, and no earlier statement of the period has
   * read it.
   */
  boolean covers(EntryRef ref) {
    return ref.isCoveredBy(upTo) && !ref.isCoveredBy(after);
  }

  /** As {@link #covers}, but false if the entry is known to precede all billed entries. */
  boolean mayHaveBilled(EntryRef ref) {
    return covers(ref) && ref.version() >= first.computeIfAbsent(ref.origin(), this::firstBilled);
  }

  /**
   * The first version of an origin that is not older than the earliest billed entry. It is 0 if a
   * cut hides the answer, and the greatest value if there is no such version.
   */
  private long firstBilled(Origin origin) {
    return isCutSince(origin, earliest)
        ? 0
        : page(since(earliest), origin, start(origin), 1).stream()
            .mapToLong(Entry::version)
            .findFirst()
            .orElse(Long.MAX_VALUE);
  }

  boolean isCut(EntryRef ref) {
    return ref.isCoveredBy(log.cuts(state, streams));
  }

  /**
   * An entry's header; empty if the entry is not in the view's streams. Call it for an entry that
   * is not cut.
   */
  Optional<Entry> header(EntryRef ref) {
    return log.headers(streams, ref.origin(), ref.version() - 1, ref.version(), 1).stream()
        .findFirst();
  }

  /** Whether a wanted entry of a stream was appended at this time or later. */
  boolean anySince(long time, String stream, Predicate<Entry> wanted) {
    EntryFilter filter = since(time).inStreams(List.of(new StreamPattern(stream)));
    for (Origin origin : upTo.above(after).keySet()) {
      List<Entry> page = page(filter, origin, start(origin), PAGE);
      while (!page.isEmpty()) {
        if (page.stream().filter(filter::matches).anyMatch(wanted)) {
          return true;
        }
        page = page(filter, origin, page.get(page.size() - 1).version(), PAGE);
      }
    }
    return false;
  }

  /** Whether a cut may have taken headers of this time or later. */
  boolean isCutSince(long time) {
    return upTo.above(after).keySet().stream().anyMatch(origin -> isCutSince(origin, time));
  }

  /**
   * Whether an origin's cut may reach a time. Timestamps rise within a log. So if the first header
   * after the cut is older than the time, the cut has taken nothing from that time on.
   */
  private boolean isCutSince(Origin origin, long time) {
    long start = start(origin);
    return start > after.get(origin)
        && page(streams, origin, start, 1).stream().noneMatch(one -> one.timestamp() < time);
  }

  /** The version after which the statement's headers of an origin can still be read. */
  private long start(Origin origin) {
    return Math.max(after.get(origin), log.cuts(state, streams).get(origin));
  }

  private EntryFilter since(long time) {
    return new EntryFilter(streams.streams(), null, time, Long.MAX_VALUE, streams.statements());
  }

  private List<Entry> page(EntryFilter filter, Origin origin, long from, int max) {
    long end = Math.min(upTo.get(origin), state.version(origin));
    return from >= end ? List.of() : log.headers(filter, origin, from, end, max);
  }
}
