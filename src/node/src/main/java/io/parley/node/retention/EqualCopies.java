package io.parley.node.retention;

import io.parley.merkle.Hash;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.retention.Erasures;
import io.parley.retention.internal.RowQuery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the equal copies of an erased entry, which have its identity, stream and content. They
 * arise when a client retries at another node, and one of them would take the erased entry's place.
 * Thread-safe.
 *
 * <p>A node that is cut off may hold such a copy. So an erasure leaves a <b>trace</b>, which is a
 * replicated record with a hash of the content. It stays until all nodes have the erasure and the
 * tables of sinks are searched.
 */
final class EqualCopies {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final int TAG = 1;

  /**
   * What recognises the copies of an entry whose body is gone.
   *
   * @param event see {@link EventVersions.Finder#describe}. A stored trace may lack it
   */
  record Trace(Entry entry, Hash content, @Nullable String event) {
    /** Asks tables for the equal copies that have expired. */
    RowQuery query(long before) {
      Hash identity = Objects.requireNonNull(entry.header().identity());
      return RowQuery.ofEqual(entry.stream(), identity, content, before);
    }
  }

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;

  EqualCopies(Writes writer, Store store, WholeLog whole) {
    this.writer = writer;
    this.store = store;
    this.whole = whole;
  }

  /** Empty for an entry without an identity or a body. */
  static Optional<Trace> traceOf(Entry entry) {
    return Erasures.contentOf(entry).map(content -> new Trace(entry, content, null));
  }

  /** The entries with a body that may be copies of this one. It may read the archive. */
  List<Entry> candidates(Entry entry, long before) {
    List<Entry> found = new ArrayList<>();
    new Deduplicator(whole.index())
        .repeats(writer.state(), entry, before, (same, other) -> found.add(other));
    found.removeIf(other -> !other.hasBody() || !other.stream().equals(entry.stream()));
    return found;
  }

  /**
   * The equal copies, and theirs in turn. It may read the archive.
   *
   * @param before the erasure's time. An equal entry from before it counts as a copy even if the
   *     node had forgotten the id in between, because a view treats it as one too
   */
  List<Entry> of(Trace trace, long before) {
    List<Entry> all = new ArrayList<>(List.of(trace.entry()));
    Set<EntryRef> seen = new HashSet<>(Set.of(EntryRef.of(trace.entry())));
    // The list grows during the loop, so that each copy is searched for further copies.
    for (int i = 0; i < all.size(); i++) {
      for (Entry other : candidates(all.get(i), before)) {
        if (Erasures.contentOf(other).equals(Optional.of(trace.content()))
            && seen.add(EntryRef.of(other))) {
          all.add(other);
        }
      }
    }
    return all.subList(1, all.size());
  }

  /**
   * Erases a copy that was found after the first erasure. It gets that erasure's time, so that
   * whoever waits for the erasures up to that time also waits for this one.
   */
  static void eraseLate(
      WriteBatch batch, Entry entry, Consumer<WriteBatch> notes, ErasureCell first) {
    eraseLate(batch, entry, notes, first.reason(), first.by(), first.absence().time());
  }

  /**
   * Erases an entry as of an earlier time, and runs its {@link Found#notes}. It does nothing if the
   * stream forbids erasure, or the entry has an erasure already.
   */
  static void eraseLate(
      WriteBatch batch,
      Entry entry,
      Consumer<WriteBatch> notes,
      String reason,
      @Nullable String by,
      long time) {
    EntryRef ref = EntryRef.of(entry);
    if (CellKinds.locks(batch, entry.stream()).lock(entry.stream()) == null
        && batch.named(ErasureCell.KIND, ref.toString()).stream()
            .noneMatch(one -> one.covers(entry))) {
      batch.write(
          stamp -> new ErasureCell(stamp, reason, by, entry.digest(), null, List.of(), ref, time));
      notes.accept(batch);
    }
  }

  private static String name(EntryRef entry) {
    return "trace/" + entry;
  }

  /** Stores a trace. */
  static void leave(WriteBatch batch, Trace trace) {
    Entry entry = trace.entry();
    write(
        batch,
        EntryRef.of(entry),
        new CanonicalWriter(TAG)
            .bytes(entry.header().encode())
            .hash(trace.content())
            .number(entry.timestamp())
            .text(trace.event())
            .toByteArray());
  }

  /** Overwrites the trace with an empty value, which {@link #stored} takes as absent. */
  static void removeTrace(WriteBatch batch, EntryRef entry) {
    write(batch, entry, new byte[0]);
  }

  private static void write(WriteBatch batch, EntryRef entry, byte[] value) {
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name(entry));
    batch.write(stamp -> RECORDS.cell(stamp, name(entry), present, value));
  }

  /** The trace that an entry's erasure has left, until it is removed. */
  Optional<Trace> stored(EntryRef entry) {
    return store.named(RECORDS.kind(), name(entry)).stream()
        .map(RECORDS::value)
        .filter(value -> value.length > 0)
        .findFirst()
        .map(value -> decode(entry, new CanonicalReader(value)));
  }

  private static Trace decode(EntryRef entry, CanonicalReader in) {
    if (in.number() != TAG) {
      throw new IllegalArgumentException("trace: got another tag, want " + TAG);
    }
    EntryHeader header = EntryHeader.decode(Objects.requireNonNull(in.bytes()));
    Hash content = in.hash();
    Stamp stamp = new Stamp(entry.origin(), entry.version(), in.natural());
    return new Trace(new Entry(stamp, header, null), content, in.text());
  }
}
