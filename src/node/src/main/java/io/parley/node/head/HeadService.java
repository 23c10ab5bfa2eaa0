package io.parley.node.head;

import io.parley.gossip.Peer;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import java.util.List;

/**
 * A node's signed heads, and the trees that they cover. A head is the size and Merkle root of one
 * origin's log. Thread-safe.
 */
public interface HeadService {
  /** The heads and keys now. */
  HeadsState state();

  /** The trees of this node's copies of the logs. They may reach beyond the heads. */
  LogTiles tiles();

  /** Calls the listener after each change of {@link #state}, until the result is closed. */
  AutoCloseable onChange(Runnable listener);

  /** The configured witnesses outside the cluster. */
  List<WitnessStatus> witnesses();

  /** The other nodes, which cosign. */
  List<Peer> peers();
}
