package io.parley.app.view.index;

import io.parley.app.view.trace.TraceReplica;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * What an {@link Indexer} needs of its node.
 *
 * @param log reads through to the archive
 * @param rewrites how often the store has removed or moved the end of a log
 * @param stillIn waits for the writer, and tells whether the store still has a given {@linkplain
 *     LogIndex#generation generation}, that is, has not been reloaded
 * @param traces gives the traces of a {@linkplain Tracing#spaceOf space}
 * @param unguarded for a view's name, the timestamp up to which entries may have expired without
 *     waiting for its statements
 */
public record IndexSource(
    Directory directory,
    LogIndex log,
    Fresh fresh,
    LongSupplier rewrites,
    LongPredicate stillIn,
    Supplier<ReplicaState> state,
    Supplier<RemovalSet> removals,
    Function<String, TraceReplica> traces,
    ToLongFunction<String> unguarded) {

  /** A cache of the entries of the latest commits. */
  @FunctionalInterface
  public interface Fresh {
    /** As {@link LogIndex#entries}. An empty result means that the caller must ask the log. */
    List<Entry> entries(EntryFilter filter, Origin origin, long after, long upTo, int max);
  }

  /** As {@link LogIndex#search}. */
  List<Entry> page(EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    List<Entry> page = fresh.entries(filter, origin, after, upTo, max);
    return page.isEmpty() ? log.search(filter, origin, after, upTo, max, bytes) : page;
  }
}
