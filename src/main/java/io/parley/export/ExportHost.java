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

/** Port: the node on which an export or import runs. Its methods block, and may refuse. */
public interface ExportHost {
  /** Use it only within {@link #read} and {@link #write}. */
  Replica replica();

  /** Use it only within {@link #write}. */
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

  /** Runs between the writer's turns. */
  <T> T read(Supplier<T> action);

  /** Stages all or nothing before a turn's local writes, and commits it. */
  <T> T write(Function<WriteBatch, T> action);

  /** Runs {@link io.parley.gossip.Heads#adopt}. */
  void adopt(String from, List<PublicKeys> keys, List<Head> heads);

  /** Lets gossip and the cleaner work for about a tenth of a second. */
  void pause();

  /** Port: the states of checkpoints and groups. */
  interface States {
    /** Keeps states, stored or not, until the result is run. */
    Runnable pin(List<StateHead> states);

    /** Whether all its bytes are here. */
    boolean holds(StateHead state);

    /** Reads verified chunks by index. */
    IntFunction<byte[]> read(StateHead state);

    /** Stores a state from its chunks, or nothing if the supplier throws. */
    void store(StateHead state, Supplier<byte[]> chunks);
  }
}
