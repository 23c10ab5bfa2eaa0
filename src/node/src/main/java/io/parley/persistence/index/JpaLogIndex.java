package io.parley.persistence.index;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.persistence.cell.CellReader;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.ShortHash;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogIndex;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.internal.Producer;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityPolicy;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log's entries by stream, key, time and identity, in a relational database. A filter
 * becomes a {@link Selection}, which yields the sequences to load. Loaded entries are checked
 * against their log's Merkle tree. Only the streams' totals are kept in memory.
 */
public final class JpaLogIndex implements LogIndex {
  private final IdentityIndex<Store> identities;
  private final Reads reads;
  private final Origins origins;
  private final IndexWriter writer;
  private final EntryLookup lookup;
  private final BiConsumer<Origin, Long> requireVersion;
  private final LongSupplier generation;

  /**
   * Creates the index of a store.
   *
   * @param requireVersion throws if the database has lost a version
   */
  public JpaLogIndex(
      Store store,
      Reads reads,
      Origins origins,
      IndexWriter writer,
      EntryLookup lookup,
      BiConsumer<Origin, Long> requireVersion,
      LongSupplier generation) {
    this.identities = new JpaIdentityIndex(store, new IdentityPolicy(), reads, lookup);
    this.reads = reads;
    this.origins = origins;
    this.writer = writer;
    this.lookup = lookup;
    this.requireVersion = requireVersion;
    this.generation = generation;
  }

  @Override
  public long generation() {
    return generation.getAsLong();
  }

  @Override
  public IdentityIndex<Store> identities() {
    return identities;
  }

  /** Resolves a filter. The result is valid for the entries that are committed by now. */
  public Selection select(EntityManager em, EntryFilter filter) {
    return new Selection(
        filter, filter.streams().isEmpty() ? null : catalog(em).matching(filter), lookup);
  }

  private StreamCatalog catalog(EntityManager em) {
    return writer.catalog(() -> StreamCatalog.read(em));
  }

  /** As {@link io.parley.replica.Store#summaries}. */
  public List<EntrySummary> summaries(
      Origin origin, @Nullable String stream, long after, long upTo, int max) {
    return reads.read(
        "headers",
        em -> {
          requireVersion.accept(origin, upTo);
          return origins
              .entries(em, origin)
              .map(table -> summaries(table, stream, after, upTo, max))
              .orElse(List.of());
        });
  }

  private List<EntrySummary> summaries(
      EntryTable table, @Nullable String stream, long after, long upTo, int max) {
    LogTree tree = new LogTree(table);
    Selection selection =
        new Selection(
            EntryFilter.ALL, stream == null ? null : catalog(table.em()).numbers(List.of(stream)));
    long from = sequenceAfter(table, tree, after);
    // Each entry takes a version, so the range has at most upTo - after entries. Named cells take
    // versions too, so the surplus is dropped at the end.
    long to = from + Math.min(tree.size() - from, upTo - after);
    List<EntrySummary> found = tree.summaries(selection.in(table, from, to).take(max));
    for (EntrySummary entry : found) {
      // Otherwise a damaged index could make another stream's entry expire.
      if (stream != null && !stream.equals(entry.header().stream())) {
        throw Selection.damagedIndex(table.origin(), entry.header().sequence());
      }
    }
    return found.stream().takeWhile(entry -> entry.version() <= upTo).toList();
  }

  /** As {@link io.parley.replica.Store#erasable}. */
  public List<EntrySummary> erasable(ErasureCell erasure, int max) {
    EntryRef ref = erasure.entry();
    return reads.read(
        "entries to erase",
        em ->
            ref == null
                ? new ErasableKeys(em, origins, lookup, catalog(em), erasure).find(max)
                : origins.entries(em, ref.origin()).stream()
                    .flatMap(
                        table ->
                            summaries(table, null, ref.version() - 1, ref.version(), max).stream())
                    .filter(one -> one.hasBody() && erasure.coversHeader(one.entry()))
                    .toList());
  }

  @Override
  public List<Entry> entries(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return reads.read(
        "entries",
        em -> {
          requireVersion.accept(origin, upTo);
          return origins
              .entries(em, origin)
              .map(
                  table ->
                      filter.equals(EntryFilter.ALL)
                          ? new CellReader(origins, table, after).entries(upTo, max, bytes)
                          : entries(select(em, filter), table, after, upTo, max, bytes))
              .orElse(List.of());
        });
  }

  private List<Entry> entries(
      Selection selection, EntryTable table, long after, long upTo, int max, long bytes) {
    LogTree tree = new LogTree(table);
    List<EntryRow> chosen = choose(selection, table, tree, after, upTo, max, bytes);
    return CellReader.within(
        selection.load(tree, chosen.stream().map(EntryRow::sequence).toList()), bytes);
  }

  @Override
  public List<Entry> headers(EntryFilter filter, Origin origin, long after, long upTo, int max) {
    return reads.read(
        "headers",
        em -> {
          requireVersion.accept(origin, upTo);
          return origins
              .entries(em, origin)
              .map(table -> headers(select(em, filter), table, after, upTo, max))
              .orElse(List.of());
        });
  }

  private List<Entry> headers(
      Selection selection, EntryTable table, long after, long upTo, int max) {
    LogTree tree = new LogTree(table);
    List<EntryRow> rows = choose(selection, table, tree, after, upTo, max, Long.MAX_VALUE);
    if (!rows.isEmpty()) {
      // The caller continues after the last row's version, so a damaged one would make it skip
      // entries.
      tree.check(rows.get(rows.size() - 1));
    }
    return rows.stream()
        .map(
            row -> row.withoutBody(table.origin()).orElseThrow(() -> table.damaged(row.sequence())))
        .toList();
  }

  /** The first selected rows in a range of versions, without their bodies. */
  private List<EntryRow> choose(
      Selection selection,
      EntryTable table,
      LogTree tree,
      long after,
      long upTo,
      int max,
      long bytes) {
    // An entry's version is greater than its sequence, so upTo bounds the sequences too.
    SelectedLog log =
        selection.in(table, sequenceAfter(table, tree, after), Math.min(tree.size(), upTo));
    List<EntryRow> chosen = new ArrayList<>();
    // An entry weighs more than its payload, so this chooses enough.
    for (long sum = 0; chosen.size() < max && (chosen.isEmpty() || sum < bytes); ) {
      EntryRow row = log.peek(max - chosen.size());
      if (row == null) {
        break;
      }
      if (row.version > upTo) {
        // This row ends the read, so its version must not be a damaged one.
        tree.check(row);
        break;
      }
      log.advance();
      chosen.add(row);
      sum += row.payloadBytes();
    }
    return chosen;
  }

  /**
   * The sequence of the first stored entry after a version. It checks the rows on either side,
   * because a damaged one would mislead the search.
   */
  private long sequenceAfter(EntryTable table, LogTree tree, long version) {
    if (version <= table.cutVersion()) {
      return table.first();
    }
    long first = Math.min(tree.size(), origins.sequenceAfter(table, version));
    tree.checkAround(first, table.first(), tree.size());
    return first;
  }

  /** {@inheritDoc} Each list is in log order. */
  @Override
  public Map<Hash, List<Location>> locate(Set<Hash> identities) {
    Map<Hash, List<Location>> found = new HashMap<>();
    lookup
        .places(identities)
        .forEach(
            (identity, places) ->
                found.put(
                    identity,
                    places.stream()
                        .map(at -> new Location(at.origin(), at.sequence(), at.version()))
                        .toList()));
    return found;
  }

  @Override
  public Entry entry(Location location) {
    return find(location)
        .orElseThrow(
            () ->
                new StoreException(
                    "Entry %d of %s has just been cut; try again"
                        .formatted(location.sequence(), location.origin()),
                    null));
  }

  @Override
  public Optional<Entry> find(Location location) {
    return reads.read(
        "an entry",
        em -> {
          requireVersion.accept(location.origin(), location.version());
          return origins
              .entries(em, location.origin())
              .filter(table -> location.sequence() >= table.first())
              .map(table -> new LogTree(table).entries(List.of(location.sequence())).get(0));
        });
  }

  @Override
  public SortedMap<String, StreamSummary> streams() {
    return writer.catalog(() -> reads.read("the streams", StreamCatalog::read)).totals();
  }

  @Override
  public boolean hasSequence(String source, long number) {
    return reads
        .read("a source", em -> SourceRanges.read(em, ShortHash.of(source).uuid(), number, 1))
        .stream()
        .anyMatch(range -> range.first() <= number);
  }

  @Override
  public List<Producer> producers(String source) {
    return reads.read("a source's producers", em -> SourceProducers.read(em, source));
  }

  @Override
  public List<SequenceRange> sequences(String source, int max) {
    return reads.read("a source", em -> SourceRanges.read(em, ShortHash.of(source).uuid(), 0, max));
  }

  @Override
  public boolean expire(VersionVector stable, long before, int max) {
    return lookup.expire(stable, before, max);
  }
}
