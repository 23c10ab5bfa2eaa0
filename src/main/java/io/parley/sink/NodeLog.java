package io.parley.sink;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.view.index.ViewReader;
import java.util.Optional;
import java.util.function.Function;

/** Port: what a table asks its node about the log and the view. Thread-safe. */
public interface NodeLog {
  ReplicaState state();

  /** Whether no node has the origin's versions after this node's, up to this one. */
  boolean hasLost(Origin origin, long upTo);

  /** Whether a fork is unresolved, so that a table may rightly have the other side's rows. */
  boolean isForked();

  /** An entry above the cut, perhaps without its body. */
  Optional<Entry> header(EntryRef ref);

  /** The first entry above the cut that was appended after a time, up to a version. */
  Optional<Entry> firstAfter(Origin origin, long time, long upTo);

  /** An entry of the sink's streams that still has its body, if need be from the archive. */
  Optional<Entry> entry(EntryRef ref);

  /** Queries the sink's view, once that has reached the end of the log. It may block. */
  <T> T view(Function<ViewReader, T> query);
}
