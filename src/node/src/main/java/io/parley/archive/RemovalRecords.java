package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogMark;
import io.parley.replica.NamedCell;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches the replicated records that say why an entry's body is no longer in the database: it was
 * archived, has expired or was erased. Each kind of record is read from the store when it is
 * needed, and kept until one of that kind changes. Thread-safe.
 */
final class RemovalRecords {
  private record Loaded<T>(long changes, T cells) {}

  private static final class Cached<C extends NamedCell, T> {
    private final AtomicLong changes = new AtomicLong();
    private final Supplier<T> read;
    private volatile @Nullable Loaded<T> loaded;

    Cached(Replica replica, CellKind<C> kind, Collector<C, ?, ? extends T> form) {
      read = () -> replica.store().all(kind).stream().collect(form);
      replica.onChange(
          changed -> {
            if (changed.tag() == kind.tag()) {
              changes.incrementAndGet();
            }
          });
    }

    T get() {
      // Take the count before the read, so that a change during the read causes another one.
      long now = changes.get();
      Loaded<T> known = loaded;
      if (known == null || known.changes() != now) {
        known = new Loaded<>(now, read.get());
        loaded = known;
      }
      return known.cells();
    }
  }

  private final Cached<ArchiveCell, SortedMap<Part, ArchiveCell>> archived;
  private final Cached<ExpiryCell, SortedMap<Part, ExpiryCell>> expiries;
  private final Cached<ArchiveStartCell, Map<String, ArchiveStartCell>> starts;
  private final Cached<ErasureCell, Map<String, List<ErasureCell>>> erasures;

  RemovalRecords(Replica replica) {
    archived = new Cached<>(replica, ArchiveCell.KIND, byPart(ArchiveCell::upTo));
    expiries = new Cached<>(replica, ExpiryCell.KIND, byPart(ExpiryCell::upTo));
    starts =
        new Cached<>(
            replica,
            ArchiveStartCell.KIND,
            Collectors.toMap(ArchiveStartCell::name, cell -> cell, RemovalRecords::winner));
    erasures = new Cached<>(replica, ErasureCell.KIND, Collectors.groupingBy(ErasureCell::name));
  }

  private static <C extends NamedCell> Collector<C, ?, SortedMap<Part, C>> byPart(
      Function<C, EntryRef> upTo) {
    return Collectors.toMap(
        cell -> new Part(upTo.apply(cell).origin(), cell.name()),
        cell -> cell,
        RemovalRecords::winner,
        TreeMap::new);
  }

  private static <C extends NamedCell> C winner(C one, C other) {
    return one.replaces(other) ? one : other;
  }

  SortedMap<Part, ArchiveCell> archived() {
    return archived.get();
  }

  SortedMap<Part, ExpiryCell> expiries() {
    return expiries.get();
  }

  /** The values for one origin. */
  static <T> Collection<T> of(SortedMap<Part, T> all, Origin origin) {
    // Every stream name sorts between the empty text and ~.
    return all.subMap(new Part(origin, ""), new Part(origin, "~")).values();
  }

  /** See {@link ArchiveStartCell}. */
  LogMark start(Origin origin) {
    return startCell(origin).map(ArchiveStartCell::start).orElse(LogMark.ZERO);
  }

  Optional<ArchiveStartCell> startCell(Origin origin) {
    return Optional.ofNullable(starts.get().get(origin.toString()));
  }

  Stream<ErasureCell> erasures() {
    return erasures.get().values().stream().flatMap(List::stream);
  }

  /** Returns the erasures that may cover an entry, as far as its header tells. */
  List<ErasureCell> erasures(Entry entry) {
    Map<String, List<ErasureCell>> all = erasures.get();
    return all.isEmpty()
        ? List.of()
        : Stream.of(EntryRef.of(entry).toString(), ErasureCell.nameOf(entry.header().partition()))
            .flatMap(name -> all.getOrDefault(name, List.of()).stream())
            .filter(one -> one.coversHeader(entry))
            .toList();
  }

  /** The entry without its body, if a record erases or expires it. */
  Optional<Entry> removed(Entry entry) {
    return Removals.absence(
            entry, expiries().get(new Part(entry.origin(), entry.stream())), () -> erasures(entry))
        .or(() -> repeatedErasure(entry))
        .map(entry::without);
  }

  /**
   * Finds the erasure of an entry that is already marked as erased. After a restore from a backup,
   * the erasure is requested again, so its time differs from the one in the archive's mark.
   */
  private Optional<Absence> repeatedErasure(Entry entry) {
    return entry.absence() != null && entry.absence().cause() == Absence.Cause.ERASED
        ? erasures(entry).stream()
            .max(Comparator.comparingLong(ErasureCell::timestamp))
            .map(ErasureCell::absence)
        : Optional.empty();
  }

  /**
   * Whether the body is absent because of an erasure that every peer has. {@link StableCells}
   * explains why that matters.
   */
  boolean isErasedForGood(Entry entry, Predicate<Cell> stable) {
    return erasures(entry).stream()
        .anyMatch(one -> stable.test(one) && one.absence().equals(entry.absence()));
  }
}
