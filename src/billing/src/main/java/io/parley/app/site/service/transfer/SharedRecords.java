package io.parley.app.site.service.transfer;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.parley.app.site.Wire;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the state of site links, as named protocol buffers that are replicated to all
 * nodes of this cluster. Concurrent writes at different nodes leave a record with several values,
 * which the reader merges. Thread-safe.
 */
public final class SharedRecords {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> CELLS = CellKinds.records();

  /**
   * The concurrent values of a record.
   *
   * @param all the oldest first; none if it was never written
   * @param writes those that hold them
   */
  public record Values<M>(List<M> all, VersionVector writes) {
    public Optional<M> latest() {
      return all.stream().reduce((earlier, later) -> later);
    }
  }

  /**
   * A place in the cache, which is made before the store is read. A commit removes it from the map,
   * so a read that overlaps the commit puts its old value into a slot that nobody finds.
   */
  private static final class Slot {
    final long generation;
    volatile @Nullable Values<?> values;

    Slot(long generation) {
      this.generation = generation;
    }
  }

  private final Store store;
  private final LongSupplier generation;
  private final Map<String, Slot> cache = new ConcurrentHashMap<>();

  /**
   * @param generation see {@link io.parley.replica.LogIndex#generation}
   */
  public SharedRecords(Store store, LongSupplier generation) {
    this.store = store;
    this.generation = generation;
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    if (!cache.isEmpty()) {
      forget(changes.put());
      forget(changes.removed());
    }
  }

  private void forget(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (isRecord(cell)) {
        cache.remove(cell.name());
      }
    }
  }

  /**
   * Reads a record through a cache. The cache is unbounded, so use it only for a limited set of
   * names.
   */
  @SuppressWarnings("unchecked") // A name has one type.
  public <M> Values<M> get(String name, Parser<M> parser) {
    long now = generation.getAsLong();
    Slot slot =
        cache.compute(
            name, (same, old) -> old != null && old.generation == now ? old : new Slot(now));
    Values<?> values = slot.values;
    if (values == null) {
      values = read(name, parser);
      slot.values = values;
    }
    return (Values<M>) values;
  }

  /** The latest value of a record, through the cache; {@code absent} if it was never written. */
  @SuppressWarnings("unchecked") // A message's parser makes messages of its type.
  public <M extends MessageLite> M latest(String name, M absent) {
    return get(name, (Parser<M>) absent.getParserForType()).latest().orElse(absent);
  }

  /** Whether a cell holds a record. */
  static boolean isRecord(NamedCell cell) {
    return cell.kind().tag() == CELLS.kind().tag();
  }

  /** Whether a record's cell holds anything but defaults. */
  static boolean hasValue(NamedCell cell) {
    return CELLS.value(cell).length > 0;
  }

  /** Reads the cells of all records. */
  List<? extends NamedCell> cells() {
    return store.all(CELLS.kind());
  }

  /** Reads a record from the store, without caching it. */
  public <M> Values<M> read(String name, Parser<M> parser) {
    return values(store.named(CELLS.kind(), name), parser);
  }

  /** The timestamp of a record's last write; or 0. */
  long written(String name) {
    return store.named(CELLS.kind(), name).stream().mapToLong(NamedCell::timestamp).max().orElse(0);
  }

  /** Reads a record as it will be once the batch is committed. */
  public static <M> Values<M> read(WriteBatch batch, String name, Parser<M> parser) {
    return values(batch.named(CELLS.kind(), name), parser);
  }

  private static <M> Values<M> values(List<? extends NamedCell> cells, Parser<M> parser) {
    List<NamedCell> sorted = new ArrayList<>(cells);
    sorted.sort(Comparator.comparingLong(NamedCell::timestamp).thenComparing(NamedCell::origin));
    List<M> all = new ArrayList<>();
    Map<Origin, Long> writes = new HashMap<>();
    for (NamedCell cell : sorted) {
      // Records are never compressed, so the limit for decompression is 0.
      all.add(Wire.decode(parser, CELLS.value(cell), 0));
      writes.merge(cell.origin(), cell.version(), Math::max);
    }
    return new Values<>(List.copyOf(all), VersionVector.of(writes));
  }

  /** Replaces all values of a record. */
  public static Stamp write(WriteBatch batch, String name, MessageLite value) {
    List<? extends NamedCell> present = batch.named(CELLS.kind(), name);
    return batch.write(stamp -> CELLS.cell(stamp, name, present, value.toByteArray())).stamp();
  }
}
