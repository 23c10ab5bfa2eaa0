package io.parley.app.site.service.transfer;

import com.google.protobuf.MessageLite;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.service.Views;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.DataServices;
import io.parley.node.config.LimitSettings;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.retention.CorrectionLocks;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives both ends of a site link access to the node's log, writer and services. Thread-safe.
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
    DataServices data,
    SharedRecords records,
    Supplier<HeadsState> heads,
    LogTiles tiles,
    IntSupplier minNodes,
    LongSupplier time,
    Function<String, List<String>> registerNames) {

  /** The bytes that a write counts for at the node's writer, in addition to its payload. */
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

  /** How long a repeat of an id belongs to the first entry's event. */
  public Duration identityRetention() {
    return data.settings().get(LimitSettings.IDENTITY_RETENTION);
  }

  public WholeLog log() {
    return data.wholeLog();
  }

  /** The streams and patterns in which this cluster forbids corrections. It reads the store. */
  public List<String> correctionLocks() {
    return CorrectionLocks.read(store::named).names();
  }

  public Reports reports() {
    return new Reports(writer.status(), minNodes);
  }

  /** Whether this node has all of these writes that any node still has. */
  public boolean hasAll(VersionVector writes) {
    ReplicaState state = state();
    // A write that no node has any more counts as present, because waiting for it would never end.
    boolean all = true;
    // Asks about every origin, so that they are searched for together.
    for (Map.Entry<Origin, Long> one : writes.above(state.version()).entrySet()) {
      all &= writer.lostWrites().isLost(one.getKey(), state.version(one.getKey()), one.getValue());
    }
    return all;
  }

  /** A write of all that a change stages, or of nothing. */
  public static <T> Write<T> atomic(Function<WriteBatch, T> change, int bytes) {
    return Write.together(change, WEIGHT + bytes);
  }

  public <T> CompletableFuture<T> submit(Write<T> write) {
    return writer.submit(write.operation(), write.bytes());
  }

  public CompletableFuture<?> submit(Consumer<WriteBatch> change) {
    return submit(
        atomic(
            batch -> {
              change.accept(batch);
              return true;
            },
            0));
  }

  /** Whether a selected entry lies between two cursors, or may have been cut there. */
  public boolean mayHaveEntries(EntryFilter filter, VersionVector from, VersionVector to) {
    VersionVector cuts = state().cuts();
    for (Origin origin : to.above(from).keySet()) {
      long after = from.get(origin);
      if (after < cuts.get(origin)
          || !localIndex().headers(filter, origin, after, to.get(origin), 1).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Reads through to the archive. */
  public LogIndex index() {
    return log().index();
  }

  /** An index of the database alone. */
  public LogIndex localIndex() {
    return log().local();
  }

  public RemovalSet removals() {
    return views.removals();
  }

  /** Lists a key's erasure as incomplete, because no body leads to the site of its event. */
  public void reportCutOff(WriteBatch batch, KeyErasure erasure) {
    // The other end's clock may be wrong, and this time must be one that the status can show.
    long time = Math.max(0, Math.min(now(), erasure.getTime()));
    IncompleteSearches.add(
        batch, time, IncompleteSearches.Cause.SITE, Wire.hash(erasure.getKeyHash()).hex());
  }

  /** Commits all that a change of this size stages, or nothing, and waits for that. */
  public <T> T commit(Function<WriteBatch, T> change, int bytes) {
    return await(submit(atomic(change, bytes)));
  }

  /** As {@link #commit}, for a small change without a result. */
  public void apply(Consumer<WriteBatch> change) {
    await(submit(change));
  }

  /** Replaces a shared record, and waits for that. */
  public Stamp put(String record, MessageLite value) {
    return commit(batch -> SharedRecords.write(batch, record, value), 0);
  }

  public static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
