package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.cell.CellBounds;
import io.parley.persistence.cell.CellCache;
import io.parley.persistence.cell.CellLookup;
import io.parley.persistence.cell.CellsByKind;
import io.parley.persistence.cell.CollectionSizes;
import io.parley.persistence.cell.ExpiringCells;
import io.parley.persistence.cell.PurgedTombstones;
import io.parley.persistence.cell.RemovedNames;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.index.JpaLogIndex;
import io.parley.persistence.log.Origins;
import io.parley.persistence.log.RecentSummaries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.segment.StoredPages;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Reissue;
import io.parley.replica.ReplicaState;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.Truncation;
import io.parley.replica.internal.stream.StreamNames;
import io.parley.segment.Segments;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores a node's data in a relational database: the entries of each origin's log, and the named
 * values, such as counters and registers. Both are called <b>cells</b>.
 *
 * <p>This class connects the parts that do the work, and keeps their caches in step with each
 * commit. {@link Commits} writes, {@link CellLookup} and {@link CellsByVersion} read, and {@link
 * HistoryRewrites} changes what is already stored.
 *
 * <p>Any thread may read. Only one thread at a time may write, and no other process writes to the
 * same database.
 */
public final class JpaStore implements Store, StreamNames {
  private final Reads reads;
  private final CellCache cache = new CellCache();
  private final CellLookup byName;
  private final Origins origins = new Origins();
  private final IndexWriter indexWriter = new IndexWriter();
  private final RecentSummaries summaries = indexWriter.summaries();
  private final JpaLogIndex index;
  private final CommitCounter counter;
  private final Commits commits;
  private final Suspects suspects = new Suspects(cache);
  private final CellsByKind byKind = new CellsByKind(origins, suspects::add);
  private final IdempotentAnswers answers;
  private final CellBounds bounds = new CellBounds();
  private final RemovedNames removedNames = new RemovedNames();
  private final PurgedTombstones purgedTombstones = new PurgedTombstones();
  private final AtomicLong loads = new AtomicLong();
  private final DatabaseHealth health;
  private final Segments segments;
  private final LookupKeeper keeper;
  private final StoredVersions versions;
  private final CellsByVersion byVersion;
  private final HistoryRewrites rewrites;
  private final VisibleOrigins visible = new VisibleOrigins(this);
  private final List<FrozenStore> frozen = new CopyOnWriteArrayList<>();

  /**
   * Uses the persistence unit {@code parley}, whose schema is {@link Migration}'s.
   *
   * @param transactions must be durable once they return
   */
  public JpaStore(EntityManagerFactory factory, Transactions transactions) {
    this(factory, transactions, new DatabaseHealth());
  }

  /** Uses an H2 database. Call {@link #relieve} regularly and {@link #end} at the end. */
  public JpaStore(EntityManagerFactory factory, H2Transactions transactions) {
    this(factory, transactions, transactions.health());
  }

  /** Reports lost commits to {@code health}. */
  public JpaStore(EntityManagerFactory factory, Transactions transactions, DatabaseHealth health) {
    this.counter = new CommitCounter(health);
    this.health = health;
    this.versions = new StoredVersions(counter);
    this.commits = new Commits(factory, transactions, origins, indexWriter, cache, counter);
    this.reads =
        new Reads(
            factory,
            counter,
            suspects::add,
            commits::prunings,
            commits.deferred(),
            commits.readCount);
    this.byName = new CellLookup(cache, byKind, reads);
    this.answers = new IdempotentAnswers(reads, this.commits);
    this.segments = new Segments(new StoredPages(reads, transactions));
    // On H2, these transactions do not wait for the disk, so a crash may lose them.
    Transactions lazy = transactions instanceof H2Transactions h2 ? h2::runInMemory : transactions;
    this.keeper = new LookupKeeper(segments, reads, origins, indexWriter, lazy);
    this.byVersion = new CellsByVersion(reads, origins, versions, bounds);
    this.rewrites = new HistoryRewrites(commits, keeper, origins, indexWriter, bounds);
    EntryLookup lookup = new EntryLookup(keeper);
    this.index =
        new JpaLogIndex(this, reads, origins, indexWriter, lookup, versions::require, loads::get);
  }

  /** Finds entries by stream, key, time and identity. */
  public JpaLogIndex index() {
    return index;
  }

  /** The Lucene indexes in this database. */
  public Segments segments() {
    return segments;
  }

  /** Maintains the index of ids and keys. */
  public LookupKeeper lookupKeeper() {
    return keeper;
  }

  IndexWriter indexWriter() {
    return indexWriter;
  }

  /** What is wrong with the database. */
  public DatabaseHealth health() {
    return health;
  }

  public Reads reads() {
    return reads;
  }

  /** Returns transactions beside the writer, whose loss in a failover is reported too. */
  public Transactions counting(Transactions transactions) {
    return counter.counting(transactions);
  }

  Suspects suspects() {
    return suspects;
  }

  /** Runs a transaction that restores the rows of these cells. */
  void repair(List<? extends Cell> cells, Consumer<EntityManager> work) {
    rewrites.repair(cells, work);
  }

  public RemovedNames removedNames() {
    return removedNames;
  }

  public PurgedTombstones purgedTombstones() {
    return purgedTombstones;
  }

  public Origins origins() {
    return origins;
  }

  /** The answers that are remembered in the transactions of {@link #write}. */
  public IdempotentAnswers answers() {
    return answers;
  }

  /**
   * {@inheritDoc}
   *
   * <p>Waits for transactions that still write what it reads. A commit whose answer was lost may
   * still be running. Reading before it ends would cause a duplicate write.
   */
  @Override
  public Contents load() {
    Contents[] contents = new Contents[1];
    try {
      keeper.load(
          () -> {
            versions.clear();
            commits.recover();
            commits.read(em -> contents[0] = load(em));
          });
    } catch (RuntimeException e) {
      throw StoreFailure.of("read the origins", e);
    }
    indexWriter.committed();
    answers.reset();
    summaries.clear();
    visible.loaded(contents[0].states());
    purgedTombstones.advance(contents[0].origins());
    loads.incrementAndGet();
    return contents[0];
  }

  /** Counts the calls of {@link #load}. One follows each failed commit, repair and restamping. */
  public long loads() {
    return loads.get();
  }

  @Override
  public ReplicaState visible(ReplicaState published) {
    return new ReplicaState(published.current(), visible.get(), published.checkpoints());
  }

  /** As {@link #visible}, but empty if that would have to read the store. */
  public Optional<ReplicaState> visibleWithoutReading(ReplicaState published) {
    return visible
        .known()
        .map(states -> new ReplicaState(published.current(), states, published.checkpoints()));
  }

  /** Keeps the writer's state readable until it is closed. Only the writer may call it. */
  public FrozenStore freeze(ReplicaState state) {
    FrozenStore past = new FrozenStore(this, state, frozen::remove);
    frozen.add(past);
    return past;
  }

  private Contents load(EntityManager em) {
    List<OriginState> states = origins.load(em);
    bounds.load(em);
    indexWriter.load(em);
    versions.committed(states);
    var current = Optional.ofNullable(em.find(SettingRow.class, SettingRow.CURRENT_ORIGIN));
    List<CheckpointCell> checkpoints = byKind.checkpoints(em);
    return new Contents(current.map(row -> Origin.parse(row.content)), states, checkpoints);
  }

  @Override
  public <C extends NamedCell> List<C> all(CellKind<C> kind) {
    return byName.all(kind);
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return byName.named(kind, name);
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return byName.named(kind, name, origin);
  }

  @Override
  public void prefetch(Collection<CellKey> names) {
    byName.prefetch(names);
  }

  /** As {@link CellLookup#cached}. */
  public <C extends NamedCell> @Nullable List<C> cached(CellKind<C> kind, String name) {
    return byName.cached(kind, new CellKey(kind, name));
  }

  public CollectionSizes sizes() {
    return commits.sizes;
  }

  public CellCache cache() {
    return cache;
  }

  @Override
  public long firstSequence(Origin origin) {
    return start(origin).map(LogStart::size).orElse(0L);
  }

  @Override
  public Optional<LogStart> start(Origin origin) {
    return origins.start(reads, origin);
  }

  @Override
  public List<EntrySummary> summaries(
      Origin origin, @Nullable String stream, long after, long upTo, int max) {
    versions.require(origin, upTo);
    return summaries.read(index::summaries, origin, stream, after, upTo, max);
  }

  @Override
  public Set<String> streamNames() {
    return index.streams().keySet();
  }

  @Override
  public List<EntrySummary> erasable(ErasureCell erasure, int max) {
    return index.erasable(erasure, max);
  }

  @Override
  public List<NamedCell> tombstones(Origin origin, long after, long upTo, int max) {
    return byName.removable(
        "tombstones",
        0,
        em -> new ExpiringCells(em, origins, suspects::add).tombstones(origin, after, upTo, max));
  }

  @Override
  public List<NamedCell> expiredCells(long time, int max) {
    return byName.removable(
        "expired values",
        time,
        em -> new ExpiringCells(em, origins, suspects::add).expired(time, max));
  }

  @Override
  public long earliest(Origin origin, long after) {
    return bounds.earliest(origin, after);
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return byVersion.cells(origin, after, upTo, max, bytes);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return byVersion.entries(origin, after, upTo, max, bytes);
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return byVersion.named(origin, after, upTo, max, bytes);
  }

  @Override
  public void write(Changes changes) {
    write(changes, changes.attached(IdempotentAnswer.class));
  }

  /**
   * As {@link #write(Changes)}, with answers to remember in the same transaction. An older answer
   * under the same key is replaced; no key may occur twice in {@code answers}.
   */
  public void write(Changes changes, List<IdempotentAnswer> answers) {
    write(changes, answers, CheckpointChanges.of(changes));
  }

  /**
   * As {@link #write(Changes, List)}, with changes to completed checkpoints in the same
   * transaction; {@link GlobalCheckpoints} reads them.
   */
  public void write(
      Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints) {
    // Readers may see the commit before it returns. So the hints that they rely on are updated
    // first: a reader that finds a cell gone, for example, must already be able to learn that
    // it was removed. The caches below follow only once the commit has succeeded.
    bounds.include(changes.entries());
    bounds.include(changes.put());
    removedNames.add(changes.removed());
    purgedTombstones.add(changes);
    frozen.forEach(past -> past.deleting(changes.removed()));
    visible.writing(changes, commits.readCount.anyFromNow());
    Commit commit = new Commit(changes, answers, checkpoints);
    this.answers.write(answers, () -> keeper.write(changes, () -> commits.write(commit)));
    versions.committed(changes.origins());
    visible.written();
    summaries.written(changes);
  }

  /**
   * Keeps the redo log short, and checks an idle database. Call it every second, from any thread.
   *
   * @throws StoreException if the database lacks what was committed; {@link #load} recovers
   */
  public void relieve() {
    commits.relieve();
  }

  /** Empties the redo log. Call it after the last write. */
  public void end() {
    keeper.end();
    segments.close();
    commits.end();
  }

  /**
   * {@inheritDoc} Refuses entries, which need {@link #reissue}: a signed entry never changes in
   * place.
   */
  @Override
  public void restamp(Restamping restamping) {
    rewrites.restamp(restamping);
  }

  @Override
  public void reissue(Reissue reissue) {
    answers.reset();
    rewrites.reissue(reissue);
  }

  @Override
  public void truncate(Truncation truncation) {
    answers.reset();
    rewrites.truncate(truncation);
  }

  /** {@inheritDoc} Writes to database pages that nothing else uses. */
  @Override
  public void probe(int bytes) {
    commits.run(em -> ProbeRow.fill(em, bytes));
    commits.run(ProbeRow::removeAll);
  }
}
