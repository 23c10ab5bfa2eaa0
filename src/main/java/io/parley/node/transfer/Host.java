package io.parley.node.transfer;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.node.group.GroupService;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.EventLog;
import io.parley.node.state.RegisterService;
import io.parley.node.state.WholeLog;
import io.parley.node.view.Views;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.UnknownKindException;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a link needs of its node. Thread-safe.
 *
 * @param tiles reads through to the archive
 * @param minNodes the number of nodes to assume while no peer is known
 * @param time in microseconds since the epoch
 * @param registerNames gives the names with a prefix that have a value
 */
public record Host(
    Views views,
    Writes writer,
    Store store,
    Services data,
    SharedRecords records,
    Supplier<HeadsState> heads,
    LogTiles tiles,
    IntSupplier minNodes,
    LongSupplier time,
    Function<String, List<String>> registerNames) {

  /** The services of the node's data that a link uses. */
  public record Services(
      Settings settings,
      EventLog log,
      WholeLog wholeLog,
      RegisterService registers,
      GroupService groups,
      RetentionService retention) {}

  private static final int WEIGHT = 2000;

  public ReplicaState state() {
    return writer.state();
  }

  public String self() {
    return state().current().node();
  }

  public long now() {
    return time.getAsLong();
  }

  public WholeLog log() {
    return data.wholeLog();
  }

  public Reports reports() {
    return new Reports(writer.status(), minNodes);
  }

  /** Whether this node has all of these writes that any node still has. */
  public boolean hasAll(VersionVector writes) {
    ReplicaState state = state();
    boolean all = true;
    // Asks about every origin, so that they are searched for together.
    for (Map.Entry<Origin, Long> one : writes.above(state.version()).entrySet()) {
      all &= writer.lostWrites().isLost(one.getKey(), state.version(one.getKey()), one.getValue());
    }
    return all;
  }

  /** A write of all that a change stages, or of nothing. */
  public static <T> Write<T> atomic(Function<WriteBatch, T> change, int bytes) {
    return new Write<>(
        batch -> {
          List<T> result = new ArrayList<>();
          try {
            batch.together(() -> result.add(change.apply(batch)));
          } catch (UnknownKindException e) {
            throw new ReplicationException(e.getMessage(), e);
          }
          return result.get(0);
        },
        WEIGHT + bytes);
  }

  public <T> CompletableFuture<T> submit(Write<T> write) {
    return writer.submit(write.operation(), write.bytes());
  }

  /** Waits for the commit of an {@link #atomic} change. */
  public <T> T commit(Function<WriteBatch, T> change) {
    return await(submit(atomic(change, 0)));
  }

  public static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
