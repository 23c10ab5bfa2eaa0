package io.parley.export;

import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.gossip.Imports;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.PublicKeys;
import io.parley.replica.LogStart;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * What an export or import needs from the node on which it runs. The methods block, and may throw
 * if the node cannot serve them. A <b>turn</b> is one cycle of the node's single writer thread,
 * which ends with a commit.
 */
public interface ExportHost {
  /** Returns the node's replica. Use it only within {@link #read} and {@link #write}. */
  Replica replica();

  /** Returns the service that merges imported writes. Use it only within {@link #write}. */
  Imports imports();

  /** The trees of the stored logs. */
  LogTiles tiles();

  /** The published heads. */
  HeadsState heads();

  /** The bytes of states. */
  States states();

  /** Whether this node's archive has a log up to a cut. The writer must not call it. */
  boolean isArchived(LogStart cut);

  /**
   * The name of the site or headquarters whose link has brought copies from a log, beyond its first
   * {@code size} entries.
   */
  default Optional<String> linkedSender(Origin origin, long size) {
    return Optional.empty();
  }

  /**
   * The name of the site or headquarters whose link may have brought a log's entries from another
   * log, into which their node has written them again.
   *
   * @param keys of the node that has exported the log
   * @since 1.2.0
   */
  default Optional<String> rewritingSender(Origin origin, List<PublicKeys> keys) {
    return Optional.empty();
  }

  /** Runs an action between the writer's turns, while the replica does not change. */
  <T> T read(Supplier<T> action);

  /**
   * Runs an action that adds changes to a turn's batch before the local writes, and commits them.
   * If the action throws, none of its changes is committed.
   */
  <T> T write(Function<WriteBatch, T> action);

  /** Runs {@link io.parley.gossip.Heads#adopt}. */
  void adopt(String from, List<PublicKeys> keys, List<Head> heads);

  /** Lets gossip and the cleaner work for about a tenth of a second. */
  void pause();

  /** Stores the states of checkpoints and groups. */
  interface States {
    /**
     * Protects these states from deletion, even if they are not stored yet, until the result is
     * run.
     */
    Runnable pin(List<StateHead> states);

    /** Whether this node has all bytes of the state. */
    boolean holds(StateHead state);

    /** Reads verified chunks by index. */
    IntFunction<byte[]> read(StateHead state);

    /** Stores a state from its chunks, or nothing if the supplier throws. */
    void store(StateHead state, Supplier<byte[]> chunks);
  }
}
