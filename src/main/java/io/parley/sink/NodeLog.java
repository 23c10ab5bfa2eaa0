package io.parley.sink;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import java.util.Optional;

/** Port: what a table asks its node about the log. Thread-safe. */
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
}
