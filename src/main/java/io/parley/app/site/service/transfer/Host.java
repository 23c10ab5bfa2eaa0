package io.parley.app.site.service.transfer;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.site.Wire;
import io.parley.app.site.exchange.ExchangeHost;
import io.parley.app.site.exchange.SharedRecords;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.service.Views;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.entry.ErasureReach;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.DataServices;
import io.parley.node.config.LimitSettings;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.error.ReplicationException;
import io.parley.node.retention.CorrectionLocks;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.RowQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
    Function<String, List<String>> registerNames)
    implements ExchangeHost {

  /** The bytes that a write counts for at the node's writer, in addition to its payload. */
  private static final int WEIGHT = 2000;

  @Override
  public ReplicaState state() {
    return writer.state();
  }

  @Override
  public String self() {
    return state().current().node();
  }

  @Override
  public long now() {
    return time.getAsLong();
  }

  @Override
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

  @Override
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
    return new Write<>(
        batch -> {
          List<T> result = new ArrayList<>();
          batch.together(() -> result.add(change.apply(batch)));
          return result.get(0);
        },
        WEIGHT + bytes);
  }

  public <T> CompletableFuture<T> submit(Write<T> write) {
    return writer.submit(write.operation(), write.bytes());
  }

  @Override
  public LogIndex index() {
    return log().index();
  }

  @Override
  public LogIndex localIndex() {
    return log().local();
  }

  @Override
  public VersionVector first(EntryFilter filter) {
    return log().first(filter);
  }

  @Override
  public long firstSequence(Origin origin) {
    return log().firstSequence(origin);
  }

  @Override
  public Optional<Entry> entry(EntryRef ref, EntryFilter filter) {
    return log().entry(ref, filter);
  }

  @Override
  public Collection<String> archivedStreams() {
    return log().counts().streams();
  }

  @Override
  public RemovalSet removals() {
    return views.removals();
  }

  @Override
  public boolean hasSinks() {
    return !views.definitions().all(SinkDefinition.KIND).isEmpty();
  }

  @Override
  public LostWrites lostWrites() {
    return writer.lostWrites();
  }

  @Override
  public boolean isStable(Stamp write) {
    return reports().isStable(write);
  }

  @Override
  public boolean isUnsettled() {
    return reports().isUnsettled();
  }

  @Override
  public boolean isWritable() {
    return reports().isWritable();
  }

  @Override
  public boolean isPeer(String node) {
    return reports().isPeer(node);
  }

  @Override
  public void copyRegister(
      WriteBatch batch, String name, String mediaType, byte[] value, long expires) {
    data.registers().copy(batch, name, mediaType, value, expires);
  }

  @Override
  public CompletableFuture<?> erase(
      Entry entry, ErasureReach reach, String reason, @Nullable String by) {
    return submit(
        data.retention()
            .erasingAlone(
                entry.origin(),
                entry.sequence(),
                reach,
                reason,
                by,
                state -> new ReplicationException("An entry was cut during its erasure")));
  }

  @Override
  public void reportDoubtful(WriteBatch batch, String correction) {
    IncompleteSearches.add(batch, now(), IncompleteSearches.Cause.REPEAT, correction);
  }

  @Override
  public boolean isCutOffFromSite(String key, List<Entry> corrections) {
    return data.retention().targets().isCutOffFromSite(key, corrections);
  }

  @Override
  public void reportCutOff(WriteBatch batch, KeyErasure erasure) {
    // The other end's clock may be wrong, and this time must be one that the status can show.
    long time = Math.max(0, Math.min(now(), erasure.getTime()));
    IncompleteSearches.add(
        batch, time, IncompleteSearches.Cause.SITE, Wire.hash(erasure.getKeyHash()).hex());
  }

  @Override
  public boolean eraseRows(List<RowQuery> queries, String reason, String by) {
    return data.retention().expiredRows().erase(queries, reason, by, 0);
  }

  @Override
  public <T> T commit(Function<WriteBatch, T> change, int bytes) {
    return await(submit(atomic(change, bytes)));
  }

  public static <T> T await(CompletableFuture<T> result) {
    return ExchangeHost.await(result);
  }
}
