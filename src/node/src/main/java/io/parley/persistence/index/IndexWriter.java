package io.parley.persistence.index;

import io.parley.crdt.Origin;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.RecentSummaries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the index tables up to date, within the writer's transactions: each stream's number and
 * totals ({@link StreamRow}), the runs of consecutive entries of one stream ({@link StreamRunRow}),
 * and the sources' sequence numbers.
 *
 * <p>Readers get the totals from memory, so changes are collected until the transaction has
 * succeeded. The calls come in this order:
 *
 * <ul>
 *   <li>An ordinary commit: {@link #prune}, {@link #write} and {@link #cells} within the
 *       transaction, and {@link #committed} after it.
 *   <li>A deferred commit, which gets its rows later: {@link #count} at once, so that readers see
 *       its entries. Later {@code write} stores the rows, and {@link #alreadyCounted} follows.
 *   <li>After a failure: {@link #forget}.
 * </ul>
 *
 * <p>Only the writer may call the public methods, except {@link #stored}.
 */
public final class IndexWriter implements LookupKeeper.Streams {
  private static final String ADD_TO_TOTALS =
      "update parley_stream set entries = entries + ?, size_bytes = size_bytes + ?,"
          + " first_id = case when entries = 0 then ? else first_id end,"
          + " first_stamp = case when entries = 0 then ? else first_stamp end,"
          + " last_id = ?, last_stamp = ? where id = ?";

  /**
   * The catalog that readers use. It is the same object as {@link #catalog}, except between a load
   * or failure and the next commit.
   */
  private final AtomicReference<StreamCatalog> published = new AtomicReference<>();

  private final RecentSummaries summaries = new RecentSummaries();

  /**
   * The number of the stream in each origin's last run, by the origin's number. It is read on first
   * use.
   */
  private final Map<Integer, Integer> openRuns = new HashMap<>();

  /** What the current transaction adds to the totals, by the row's id. */
  private final Map<Long, StreamRow> added = new LinkedHashMap<>();

  /** The totals of the streams that the current transaction has pruned, without {@link #added}. */
  private final Map<String, StreamSummary> pruned = new HashMap<>();

  /** Null while it is not known what was committed. */
  private @Nullable StreamCatalog catalog;

  /** The committed streams. Runs {@code read} only for a store that was never loaded. */
  StreamCatalog catalog(Supplier<StreamCatalog> read) {
    if (published.get() == null) {
      published.compareAndSet(null, read.get());
    }
    return Objects.requireNonNull(published.get());
  }

  /**
   * Returns the cache of recent headers. The store fills it, so that a cut need not read the rows.
   */
  public RecentSummaries summaries() {
    return summaries;
  }

  @Override
  public ToIntFunction<String> stored(EntityManager em) {
    StreamCatalog stored = StreamCatalog.read(em);
    return stream -> Objects.requireNonNullElse(stored.number(stream), 0);
  }

  @Override
  public int number(String stream) {
    return Objects.requireNonNull(Objects.requireNonNull(published.get()).number(stream), stream);
  }

  /** Reads the streams anew. */
  public void load(EntityManager em) {
    catalog = StreamCatalog.read(em);
  }

  /** Shows readers the streams of the last transaction. */
  public void committed() {
    if (catalog != null) {
      pruned.forEach(catalog::replace);
      added.values().forEach(catalog::add);
      published.set(catalog);
    }
    added.clear();
    pruned.clear();
  }

  /** Drops what the writer has cached. Readers keep the streams that were last committed. */
  public void forget() {
    catalog = null;
    openRuns.clear();
    summaries.clear();
    pruned.clear();
    added.clear();
  }

  /**
   * Indexes new entries. If they continue the same stream and have no sources, that costs one
   * update per origin.
   */
  public void write(EntityManager em, List<Entry> entries, ToIntFunction<Origin> originNumbers) {
    if (entries.isEmpty()) {
      return;
    }
    Batch batch = new Batch(em, known(em));
    entries.forEach(entry -> batch.add(originNumbers.applyAsInt(entry.origin()), entry));
    batch.write();
    SourceRanges.add(em, entries);
  }

  /** Whether these entries begin no stream. */
  public boolean knowsStreams(List<Entry> entries) {
    StreamCatalog known = catalog;
    return known != null && entries.stream().allMatch(one -> known.number(one.stream()) != null);
  }

  /**
   * Adds the entries of a <b>deferred</b> commit to the totals in memory. Such a commit is only in
   * H2's redo log, and gets its rows later. Its streams must be {@link #knowsStreams known}.
   */
  public void count(List<Entry> entries) {
    Objects.requireNonNull(catalog).addBodies(entries);
  }

  /**
   * Ends the {@link #write} of deferred commits' rows, in place of {@link #committed}. Their
   * entries are in the totals in memory since {@link #count}, and must not be added twice.
   */
  public void alreadyCounted() {
    added.clear();
  }

  /** Indexes the cut identities and the sources' numbers that cells hold. */
  public void cells(EntityManager em, List<NamedCell> removed, List<NamedCell> put) {
    JpaIdentityIndex.write(em, removed, put);
  }

  private StreamCatalog known(EntityManager em) {
    if (catalog == null) {
      catalog = StreamCatalog.read(em);
    }
    return catalog;
  }

  /**
   * Changes bodies of a log and cuts it, with its index. Call it before {@link #write}.
   *
   * @param changed stored entries as they are from now on, in any order
   */
  public void prune(EntryTable table, List<Entry> changed, @Nullable LogStart start) {
    for (String stream : new LogPruner(table, known(table.em()), summaries).run(changed, start)) {
      pruned.put(stream, StreamCatalog.read(table.em(), stream));
    }
  }

  /**
   * Corrects the totals after entries have replaced damaged rows. An entry that was damaged when
   * the index was created may lack its size there (see {@link UnsizedEntryRow}), or have left a
   * wrong timestamp. A repair can also add or remove a body.
   */
  public void repaired(EntryTable table, List<Entry> entries, EntryLookup lookup) {
    if (entries.isEmpty()) {
      return;
    }
    EntityManager em = table.em();
    for (Entry entry : entries) {
      long id = OriginKey.of(table.originNo(), entry.sequence());
      // If there was a row to delete, the totals have never had this entry's size.
      if (em.createQuery("delete from UnsizedEntryRow u where u.id = :id")
              .setParameter("id", id)
              .executeUpdate()
          > 0) {
        updateTotals(
            table,
            "size_bytes = size_bytes + ? where name = ?",
            entry.header().size(),
            entry.stream());
      }
      updateTotals(table, "first_stamp = ? where first_id = ?", entry.timestamp(), id);
      updateTotals(table, "last_stamp = ? where last_id = ?", entry.timestamp(), id);
    }
    new LogPruner(table, known(em), summaries).repaired(entries, lookup);
    load(em);
  }

  private static void updateTotals(EntryTable table, String change, long value, Object condition) {
    Statements.update(
        table.em(),
        "update parley_stream set " + change + " and id >= ? and id < ?",
        value,
        condition,
        OriginKey.of(table.originNo(), 0),
        OriginKey.of(table.originNo() + 1, 0));
  }

  /** The rows of one commit. */
  private final class Batch {
    private final EntityManager em;
    private final StreamCatalog known;
    private final Map<String, Integer> newStreams = new HashMap<>();
    private final Map<Integer, StreamRunRow> newOpenRuns = new HashMap<>();
    private final List<StreamRunRow> runs = new ArrayList<>();

    Batch(EntityManager em, StreamCatalog known) {
      this.em = em;
      this.known = known;
    }

    void add(int originNo, Entry entry) {
      long id = OriginKey.of(originNo, entry.sequence());
      int streamNo = number(entry.stream());
      added
          .computeIfAbsent(
              OriginKey.of(originNo, streamNo), row -> new StreamRow(row, entry.stream()))
          .add(id, entry);
      if (openRuns.computeIfAbsent(originNo, this::storedOpenRun) != streamNo) {
        beginRun(originNo, new StreamRunRow(id, streamNo));
      }
    }

    private int number(String stream) {
      Integer number = known.number(stream);
      return number != null
          ? number
          : newStreams.computeIfAbsent(stream, same -> known.lastNumber() + newStreams.size() + 1);
    }

    /** Its stream's number; 0 for an empty log. */
    private int storedOpenRun(int originNo) {
      return Statements.query(
              em,
              "select stream_no from parley_stream_run where last_id = ?",
              row -> row.getInt(1),
              StreamRunRow.openEnd(originNo))
          .stream()
          .findFirst()
          .orElse(0);
    }

    /**
     * Ends the origin's open run just before a new one. The open run is either one of this batch,
     * or the stored row with the same open end as the new run.
     */
    private void beginRun(int originNo, StreamRunRow run) {
      StreamRunRow previous = newOpenRuns.put(originNo, run);
      if (previous != null) {
        previous.lastId = run.firstId - 1;
      } else {
        Statements.update(
            em,
            "update parley_stream_run set last_id = ? where last_id = ?",
            run.firstId - 1,
            run.lastId);
      }
      runs.add(run);
      openRuns.put(originNo, run.streamNo);
    }

    void write() {
      // The update returns the totals that matched no row. They are new, and are inserted below.
      List<Object> rows =
          new ArrayList<>(
              Statements.updateEach(
                  em,
                  ADD_TO_TOTALS,
                  List.copyOf(added.values()),
                  row ->
                      new Object[] {
                        row.entries,
                        row.sizeBytes,
                        row.firstId,
                        row.firstStamp,
                        row.lastId,
                        row.lastStamp,
                        row.id
                      }));
      // Table by table, so that the inserts are batched.
      rows.addAll(runs);
      Statements.insert(em, rows);
    }
  }
}
