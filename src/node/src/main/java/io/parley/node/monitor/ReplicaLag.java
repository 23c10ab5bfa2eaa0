package io.parley.node.monitor;

import io.parley.crdt.VersionVector;

/**
 * How far a node is behind its peers, once that is far.
 *
 * @param writes how many writes it lacks
 * @param percent how much of the writes it has
 * @param starting whether it is still fetching what its peers had at its start, so that waiting
 *     helps
 */
public record ReplicaLag(long writes, int percent, boolean starting) {
  static ReplicaLag of(VersionVector here, VersionVector goal, boolean starting) {
    long writes = here.lacks(goal);
    long held = VersionVector.EMPTY.lacks(here);
    return new ReplicaLag(writes, (int) (100.0 * held / (held + writes)), starting);
  }

  /** A clause for warnings and errors. */
  public String text() {
    return "this node is far behind its peers: it has %s %% of their writes, and lacks %s"
        .formatted(percent, writes);
  }
}
