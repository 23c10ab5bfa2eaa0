package io.parley.replica.internal.lane;

import io.parley.replica.Cell;
import io.parley.replica.Entry;
import java.util.Optional;
import java.util.stream.Stream;

/** What lanes need of a write batch beyond its public methods. */
public interface LaneBatch {

  /** The latest timestamp that a client may move the clock to. All peers still accept it (I5). */
  long latestAllowed();

  /** The latest timestamp that this node accepts from a peer. A later one is of a wrong clock. */
  long latestAccepted();

  /** Makes all further writes of this node later than a timestamp. */
  void stampAfter(long timestamp);

  /** The local and remote cells that the batch has so far. */
  Stream<Cell> staged();

  /** The entry among the cells of a copy; empty if there is none, or its log is cut. */
  Optional<Entry> entry(Copy copy);
}
