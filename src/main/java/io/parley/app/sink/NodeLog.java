package io.parley.app.sink;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewReader;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.IdWindow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Port: what a table asks its node about the log. Thread-safe. */
public interface NodeLog {
  ReplicaState state();

  /** The bounds that the view's closed periods keep although its zone's rules have changed. */
  ClosedBounds closedBounds();

  /** Whether no node has the origin's versions after this node's, up to this one. */
  boolean hasLost(Origin origin, long upTo);

  /** Whether a fork is unresolved, so that a table may rightly have the other side's rows. */
  boolean isForked();

  RemovalSet removals();

  /**
   * Asks the sink's view, once that has read the whole log. It may block for seconds, and then fail
   * with an unchecked exception.
   */
  <T> T read(Function<ViewReader, T> query);

  /** An entry above the cut, perhaps without its body. */
  Optional<Entry> header(EntryRef ref);

  /** An entry above the cut, with its body if it has one. */
  Optional<Entry> entry(EntryRef ref);

  /** The entries above the cut that have one of these identities. */
  List<Entry> withIdentities(Set<Hash> identities);

  /** The id window that an entry was appended under. */
  IdWindow windowOf(Entry entry);

  /** As {@link #header}, but also from the archive. */
  Optional<Entry> anyHeader(EntryRef ref);

  /** The first entry above the cut that was appended after a time, up to a version. */
  Optional<Entry> firstAfter(Origin origin, long time, long upTo);

  /** As {@link #firstAfter}, but also from the archive if the cut is later than that time. */
  Optional<Entry> anyFirstAfter(Origin origin, long time, long upTo);

  /** The version of the cut, or where the archive begins if the cut is later than a time. */
  long startSince(Origin origin, long time);

  /**
   * The least version that was certainly written after a time, judging by what is known of expired
   * entries; or {@link Long#MAX_VALUE}.
   */
  long expiredAfter(Origin origin, long time);

  /** Whether a cut has taken entries that were appended after a time. */
  boolean isCutAfter(Origin origin, long time);
}
