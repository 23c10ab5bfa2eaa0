package io.parley.persistence.lookup;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.StoreException;
import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.jspecify.annotations.Nullable;

/**
 * The two Lucene indexes, of identities and of keys, and the locks that guard them. Thread-safe.
 *
 * <h2>From the log to Lucene</h2>
 *
 * <ol>
 *   <li><b>Follow.</b> After each commit of the store, {@link #write} applies its changes to
 *       memory, where lookups find them at once.
 *   <li><b>Freeze.</b> Now and then, {@link #commit} holds up the store's writer for a moment. It
 *       sets aside what is in memory, and notes the {@link Progress} of each log.
 *   <li><b>Commit.</b> It then writes that to Lucene while the writer goes on. The progress is
 *       stored with the keys, which are committed second. So after a crash the identities may be
 *       ahead of it, but never behind.
 * </ol>
 *
 * <h2>Failures</h2>
 *
 * <p>The indexes hold nothing that the log lacks. So a failed change is never undone: {@link #open}
 * is <b>discarded</b> instead, with all that it has in memory. The next caller opens the last
 * commit, and {@link LogReplay} adds what the log has gained since. If that commit is damaged or
 * has another format, the indexes are built again from the whole log.
 *
 * <h2>Erasure</h2>
 *
 * <p>An erased key leaves in three steps. Its postings are deleted, which only hides them in
 * Lucene. A <b>purge</b> ({@link #purge}) writes their segments again without them. A <b>sweep</b>
 * ({@link #sweep}) then deletes the old segments from the database, once no reader uses them.
 *
 * <p>Three counts follow the erasures. With {@code erasures} at 5, {@code committedErasures} at 4
 * and {@code purged} at 2, the fifth is only in memory. A purge that begins now removes the keys of
 * the third and fourth, and another one is due afterwards.
 *
 * <h2>Locks</h2>
 *
 * <p>Following takes {@link #writing}, and writing to Lucene takes {@link #maintaining}, so the two
 * run side by side. Freezing and opening take both. A lookup takes neither, unless the indexes must
 * be opened or {@link #lookupsMustWait} is set.
 *
 * <p>The order is {@link #maintaining}, {@link #writing}, and then the database's locks. So call no
 * method within a transaction, except {@link #read} within {@link #rewrite}.
 */
final class Indexes {

  private static final System.Logger LOG = System.getLogger(LookupKeeper.class.getName());

  /** With this many batches in memory, the writer waits for a Lucene commit or makes it. */
  private static final int MAX_BATCHES = 3;

  private static final int READ_ATTEMPTS = 4;
  static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  /** What a lookup reads. It needs no lock. */
  interface View {
    PostingIndex identities();

    PostingIndex keys();

    Origin originAt(long position);

    /** As {@link PostingIndex#nextUnknown}, but it costs nothing without damage. */
    long nextUnknown(PostingIndex index, long from) throws IOException;
  }

  @FunctionalInterface
  interface Work<I, T> {
    T on(I indexes) throws IOException;
  }

  private final Segments segments;
  private final Reads reads;
  private final Origins origins;
  private final LookupKeeper.Streams streams;
  private final Transactions nonDurable;

  /** Held while Lucene is opened or written. */
  private final ReentrantLock maintaining = new ReentrantLock(true);

  /** Held from before a commit of the store until the indexes have followed it. */
  private final ReentrantLock writing = new ReentrantLock(true);

  /** Null if the indexes have been discarded, or were never opened. */
  private volatile @Nullable Opened open;

  /**
   * Outlives a discard, because it knows whether a read met damage. Guarded by {@link
   * #maintaining}.
   */
  private @Nullable Opened lastOpened;

  /** How many entries make a Lucene commit due. */
  private volatile int batch = LookupKeeper.BATCH;

  /**
   * Set while a commit changes stored entries. The database shows ann's erasure before the indexes
   * follow it, and a lookup in between would still find her key. Appends do not set it.
   */
  private volatile boolean lookupsMustWait;

  Indexes(
      Segments segments,
      Reads reads,
      Origins origins,
      LookupKeeper.Streams streams,
      Transactions nonDurable) {
    this.segments = segments;
    this.reads = reads;
    this.origins = origins;
    this.streams = streams;
    this.nonDurable = nonDurable;
  }

  int batch() {
    return batch;
  }

  void batch(int entries) {
    batch = entries;
  }

  // ---- following the store ----

  /** As {@link LookupKeeper#load}. */
  void load(Runnable recovery) {
    lock(maintaining, UNLIMITED);
    try {
      changeStore(/* alwaysDiscard= */ true, recovery);
      tryToOpen();
    } finally {
      maintaining.unlock();
    }
  }

  /** As {@link LookupKeeper#rewrite}. */
  void rewrite(Runnable commit) {
    lock(maintaining, UNLIMITED);
    try {
      // Open the indexes now, because the commit may make lookups. It runs under the lock
      // "writing", and openIndexes() refuses a thread that holds that lock.
      tryToOpen();
      changeStore(/* alwaysDiscard= */ true, commit);
    } finally {
      maintaining.unlock();
    }
  }

  /** As {@link LookupKeeper#write}. */
  void write(Changes changes, Runnable commit) {
    // Too many postings are in memory, so commit them to Lucene first. The second test is for
    // a commit that another thread made while this one waited for the lock.
    if (isOverfull(open)) {
      maintain(indexes -> isOverfull(indexes) && commit(indexes));
    }
    changeStore(
        /* alwaysDiscard= */ false,
        () -> {
          lookupsMustWait = changes.attachments().stream().anyMatch(BodyChange.class::isInstance);
          commit.run();
          follow(changes);
        });
  }

  private boolean isOverfull(@Nullable Opened indexes) {
    return indexes != null && indexes.isFull(MAX_BATCHES * batch);
  }

  /**
   * Runs work that changes the store, under {@link #writing}. The indexes are discarded if it
   * fails, because it may have committed all the same.
   *
   * @param alwaysDiscard whether the indexes cannot follow this work even if it succeeds
   */
  private void changeStore(boolean alwaysDiscard, Runnable work) {
    lock(writing, UNLIMITED);
    boolean kept = false;
    try {
      lookupsMustWait = alwaysDiscard;
      work.run();
      kept = !alwaysDiscard;
    } finally {
      if (!kept) {
        open = null;
      }
      lookupsMustWait = false;
      writing.unlock();
    }
  }

  private void follow(Changes changes) {
    Opened indexes = open;
    try {
      if (indexes != null) {
        indexes.follow(changes, this::number, streams::number);
      }
    } catch (RuntimeException e) {
      // The commit has happened, so it must not fail.
      open = null;
      LOG.log(Level.DEBUG, "The index of ids and keys will read the log again", e);
    }
  }

  private int number(Origin origin) {
    return origins
        .known(origin)
        .orElseGet(() -> reads.read("an origin", em -> origins.number(em, origin).orElseThrow()));
  }

  // ---- lookups ----

  /** Runs a lookup. If it fails and the indexes were discarded, it is repeated on new ones. */
  <T> T read(Work<View, T> work) {
    for (int attempt = 1; ; attempt++) {
      if (lookupsMustWait) {
        lock(writing, Transactions.TIMEOUT);
        writing.unlock();
      }
      Opened indexes = open;
      indexes = indexes == null ? openIndexes(Transactions.TIMEOUT) : indexes;
      try {
        return work.on(indexes);
      } catch (DamagedException e) {
        reads.damage().accept(e);
        throw e;
      } catch (IOException | RuntimeException e) {
        if (indexes.isDamaged()) {
          discard(indexes);
        }
        // A retry helps only if the indexes were discarded, here or by another thread.
        if (indexes.equals(open) || attempt == READ_ATTEMPTS) {
          throw failure("read", e);
        }
      }
    }
  }

  /** Whether a segment is known to hold the hash of an erased key. It costs no query. */
  boolean holdsErased() {
    Opened indexes = open;
    return indexes != null && indexes.holdsErased();
  }

  // ---- writing to Lucene ----

  /** Commits if at least this many entries have been followed since the last commit. */
  void commitAfter(int entries) {
    maintain(indexes -> indexes.hasFollowed(entries) && commit(indexes));
  }

  /** As {@link #commitAfter}, but sweeps if no commit is due. */
  void commitAfterOrSweep(int entries) {
    maintain(indexes -> indexes.hasFollowed(entries) ? commit(indexes) : indexes.sweep());
  }

  /** Whether a key was erased that no purge has covered. */
  boolean needsPurge() {
    return maintain(Opened::needsPurge);
  }

  /** Whether a segment has deleted postings. */
  boolean hasDeletions() {
    return maintain(Opened::hasDeletions);
  }

  /**
   * Commits the indexes, and rewrites the segments that have deleted postings. Run one purge at a
   * time, because its merges run without the locks.
   *
   * @param erasing whether the database's files must be wiped of the old segments
   * @return false if the indexes were replaced meanwhile
   */
  boolean purge(boolean erasing) {
    return maintain(
        indexes -> {
          commit(indexes);
          Opened.Purge purge = indexes.new Purge();
          for (var merge = purge.next(); merge != null; merge = purge.next()) {
            // Merges can take long. Give up the lock, which write() needs when memory is full.
            maintaining.unlock();
            try {
              merge.run();
            } finally {
              maintaining.lock();
            }
            if (!indexes.equals(open)) {
              return false;
            }
          }
          purge.finish(erasing);
          return true;
        });
  }

  /** As {@link SegmentIndex#sweep}. */
  boolean sweep() {
    return maintain(Opened::sweep);
  }

  /** As {@link EntryLookup#expire}. */
  boolean expire(VersionVector stable, long before, int max) {
    return maintain(
        indexes -> {
          commit(indexes);
          // The scan sees only committed postings, hence the commit before it. An identity with
          // several entries is never expired here.
          List<Posting> due =
              indexes.identities.scanSingles(
                  one ->
                      one.tag() == Posting.MAY_EXPIRE
                          && one.timestamp() < before
                          && one.version() <= stable.get(indexes.originAt(one.position())),
                  max);
          Update update = new Update();
          due.forEach(one -> update.removed().add(one.position()));
          indexes.identities.apply(update);
          commit(indexes);
          return due.size() == max;
        });
  }

  /** Runs work that writes to Lucene. If it meets damage, it runs again on new indexes. */
  private <T> T maintain(Work<Opened, T> work) {
    lock(maintaining, UNLIMITED);
    try {
      for (boolean first = true; ; first = false) {
        Opened indexes = openIndexes(UNLIMITED);
        boolean done = false;
        try {
          T result = work.on(indexes);
          done = true;
          return result;
        } catch (IOException | RuntimeException e) {
          if (!first || !indexes.isDamaged()) {
            throw failure("write", e);
          }
        } finally {
          if (!done) {
            discard(indexes);
          }
        }
      }
    } finally {
      maintaining.unlock();
    }
  }

  /**
   * Commits the postings in memory to Lucene, while the store's writer goes on. Call it within
   * {@link #maintain}. It always returns true, so that it can be the result of a {@link Work}.
   */
  private boolean commit(Opened indexes) throws IOException {
    Opened.Frozen frozen;
    List<UUID> covered;
    lock(writing, UNLIMITED);
    try {
      if (!indexes.equals(open)) {
        throw behind();
      }
      // Both happen while the writer is held up, so the frozen postings reflect exactly these rows.
      covered = reads.withoutFlush().read("the changed entries", ChangedEntries::rows);
      frozen = indexes.freeze();
    } finally {
      writing.unlock();
    }
    indexes.commit(frozen);
    if (!covered.isEmpty()) {
      nonDurable.run(em -> ChangedEntries.delete(em, covered));
    }
    return true;
  }

  // ---- opening and discarding ----

  /** Discards the indexes, whichever are open. */
  void end() {
    open = null;
  }

  private void discard(Opened indexes) {
    if (indexes.equals(open)) {
      open = null;
    }
  }

  private void tryToOpen() {
    try {
      openIndexes(UNLIMITED);
    } catch (StoreException e) {
      LOG.log(Level.WARNING, "The index of ids and keys will be opened later: " + e.getMessage());
    }
  }

  /** Returns the indexes, and opens them if necessary, which holds up the store's writer. */
  private Opened openIndexes(Duration timeout) {
    // Taking the other lock now would break the order of the locks.
    if (writing.isHeldByCurrentThread()) {
      throw new StoreException("The index of ids and keys must be opened first; try again", null);
    }
    lock(maintaining, timeout);
    try {
      Opened indexes = open;
      if (indexes == null) {
        lock(writing, timeout);
        try {
          indexes = openOrBuild(MAX_BATCHES * batch);
          open = indexes;
        } catch (IOException | RuntimeException e) {
          throw failure("open", e);
        } finally {
          writing.unlock();
        }
      }
      return indexes;
    } finally {
      maintaining.unlock();
    }
  }

  /**
   * Returns indexes that cover the whole log.
   *
   * @param limit how many entries may be held in memory before the indexes are committed
   */
  private Opened openOrBuild(int limit) throws IOException {
    String cause = "a page is damaged or missing";
    if (!wasDamaged()) {
      try {
        return catchUp(limit);
      } catch (CorruptIndexException e) {
        Segments.throwIfOfTheStore(e);
        cause = String.valueOf(e.getMessage());
      } catch (IOException | RuntimeException e) {
        if (!wasDamaged()) {
          throw e;
        }
      }
    }
    LOG.log(
        Level.WARNING,
        "The index of ids and keys is built again from the log: "
            + cause
            + ". Appends wait until that is done");
    segments.drop(Documents.KEYS.index);
    segments.drop(Documents.IDENTITIES.index);
    return catchUp(limit);
  }

  private boolean wasDamaged() {
    return lastOpened != null && lastOpened.isDamaged();
  }

  private Opened catchUp(int limit) throws IOException {
    lastOpened = null;
    Opened indexes = new Opened(segments);
    lastOpened = indexes;
    new LogReplay(reads, origins, indexes, streams, limit).run();
    return indexes;
  }

  static void lock(ReentrantLock lock, Duration timeout) {
    try {
      if (!lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new StoreException("The index of ids and keys is being built; try again", null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("Interrupted while waiting for the index of ids and keys", e);
    }
  }

  private static StoreException failure(String verb, Exception e) {
    return StoreFailure.of(
        verb + " the index of ids and keys",
        e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e));
  }

  static StoreException behind() {
    return new StoreException("The index of ids and keys is behind the log; try again", null);
  }

  /**
   * The indexes from one opening until they are discarded. A thread that still works on discarded
   * ones thus cannot disturb the counts of their successor.
   */
  private static final class Opened implements View, LogReplay.Target {
    private static final String LOGS = "logs";

    /**
     * Is in the data of a commit that still needs a purge, so that a restart does not forget it.
     */
    private static final String ERASED = "erased";

    /** Entries without an id or a key take no memory, so more of them may wait for a commit. */
    private static final int PLAIN_FACTOR = 4;

    /** What a commit has to record. */
    record Frozen(String logs, long erasures) {}

    private final PostingIndex identities;
    private final PostingIndex keys;
    private final String build;

    /** By the origin's number. Guarded by {@link Indexes#writing}. */
    private final Map<Integer, Progress> logs;

    /** Guarded by {@link Indexes#writing}. */
    private final Map<Origin, Integer> numbers = new HashMap<>();

    /** The reverse of {@link #numbers}, for lookups. */
    private final Map<Integer, Origin> origins = new ConcurrentHashMap<>();

    /** The sum of {@link IndexBatch#entriesInMemory} since the last freeze. */
    private final AtomicLong entriesInMemory = new AtomicLong();

    /** The sum of {@link IndexBatch#entriesToReplay} since the last freeze. */
    private final AtomicLong entriesToReplay = new AtomicLong();

    /** Counts the changes that erased a key. */
    private final AtomicLong erasures = new AtomicLong();

    /**
     * The {@link #erasures} that the last commit covers. Guarded by {@link Indexes#maintaining}.
     */
    private long committedErasures;

    /** The {@link #erasures} whose keys have left the segments. */
    private volatile long purged;

    /** Whether replaced segments of the keys are still in the database. */
    private volatile boolean unswept;

    /**
     * Whether a posting with an unknown hash was added since these indexes were opened. Older ones
     * need no flag, because {@link LogReplay} indexes their entries again.
     */
    private volatile boolean metDamage;

    /**
     * Opens both indexes at their last commit.
     *
     * @throws CorruptIndexException if they must be built again
     */
    Opened(Segments segments) throws IOException {
      identities = open(segments, Documents.IDENTITIES);
      keys = open(segments, Documents.KEYS);
      Map<String, String> data = keys.segments().committed();
      build = IndexFormat.checkedBuild(data, identities);
      logs = Progress.decode(data.getOrDefault(LOGS, ""));
      // Any count above "purged", which begins at 0, makes a purge due.
      erasures.set(data.containsKey(ERASED) ? 1 : 0);
    }

    private static PostingIndex open(Segments segments, Documents documents) throws IOException {
      return new PostingIndex(documents, segments.open(documents.index, documents::configure));
    }

    @Override
    public PostingIndex identities() {
      return identities;
    }

    @Override
    public PostingIndex keys() {
      return keys;
    }

    @Override
    public Origin originAt(long position) {
      return Objects.requireNonNull(origins.get(OriginKey.originNo(position)));
    }

    @Override
    public long nextUnknown(PostingIndex index, long from) throws IOException {
      return metDamage ? index.nextUnknown(from) : Positions.NONE;
    }

    @Override
    public Positions unknown() throws IOException {
      Positions unknown = identities.unknown();
      unknown.addAll(keys.unknown());
      return unknown;
    }

    @Override
    public void name(int originNo, Origin origin) {
      origins.put(originNo, origin);
      numbers.put(origin, originNo);
    }

    @Override
    public Set<Integer> indexedLogs() {
      return Set.copyOf(logs.keySet());
    }

    @Override
    public Progress progress(int originNo) {
      return logs.getOrDefault(originNo, Progress.NONE);
    }

    @Override
    public void setProgress(int originNo, Progress progress) {
      if (progress.size() == 0) {
        logs.remove(originNo);
      } else {
        logs.put(originNo, progress);
      }
    }

    /**
     * Follows a commit of the store.
     *
     * @param stored finds the number of an origin that is new here
     * @throws IllegalStateException if an earlier commit was missed
     */
    void follow(Changes changes, ToIntFunction<Origin> stored, ToIntFunction<String> streams) {
      ToIntFunction<Origin> number =
          origin -> {
            if (!numbers.containsKey(origin)) {
              name(stored.applyAsInt(origin), origin);
            }
            return Objects.requireNonNull(numbers.get(origin));
          };
      IndexBatch batch = new IndexBatch(streams);
      for (LogStart start : changes.attached(LogStart.class)) {
        int originNo = number.applyAsInt(start.origin());
        batch.remove(OriginKey.of(originNo, 0), OriginKey.of(originNo, start.size()));
        logs.put(originNo, progress(originNo).cutAt(start.size()));
      }
      for (BodyChange change : changes.attached(BodyChange.class)) {
        int originNo = number.applyAsInt(change.entry().origin());
        batch.changeBody(originNo, progress(originNo), change.entry());
      }
      Map<Origin, Entry> last = new HashMap<>();
      for (Entry entry : changes.entries()) {
        int originNo = number.applyAsInt(entry.origin());
        Entry before = last.put(entry.origin(), entry);
        if (entry.sequence()
            != (before == null ? progress(originNo).size() : before.sequence() + 1)) {
          throw new IllegalStateException("The entry " + entry.stamp() + " follows a gap");
        }
        batch.add(OriginKey.of(originNo, entry.sequence()), entry);
      }
      for (OriginState state : changes.origins()) {
        Entry entry = last.get(state.origin());
        if (entry != null) {
          int originNo = number.applyAsInt(entry.origin());
          logs.put(
              originNo,
              new Progress(
                  progress(originNo).first(),
                  entry.sequence() + 1,
                  Progress.digest(state.log().root()),
                  Progress.digest(entry.leaf())));
        }
      }
      apply(batch);
    }

    @Override
    public void apply(IndexBatch batch) {
      // The flag comes first, so that no lookup overlooks an unknown hash.
      if (batch.hasUnknown()) {
        metDamage = true;
      }
      identities.apply(batch.ofIdentities());
      keys.apply(batch.ofKeys());
      entriesInMemory.addAndGet(batch.entriesInMemory());
      entriesToReplay.addAndGet(batch.entriesToReplay());
      if (batch.erases()) {
        keyErased();
      }
    }

    @Override
    public void commitIfFull(int limit) throws IOException {
      if (isFull(limit)) {
        commit(freeze());
      }
    }

    @Override
    public void keyErased() {
      erasures.incrementAndGet();
    }

    boolean needsPurge() {
      return erasures.get() > purged;
    }

    boolean holdsErased() {
      return needsPurge() || unswept;
    }

    /** Whether {@code limit} postings are in memory, or a restart would replay too many entries. */
    boolean isFull(int limit) {
      return entriesInMemory.get() >= limit || entriesToReplay.get() >= (long) PLAIN_FACTOR * limit;
    }

    boolean hasDeletions() throws IOException {
      return identities.segments().read(DirectoryReader::hasDeletions)
          || keys.segments().read(DirectoryReader::hasDeletions);
    }

    boolean hasFollowed(int entries) {
      return entriesToReplay.get() >= entries;
    }

    boolean isDamaged() {
      return identities.segments().isDamaged() || keys.segments().isDamaged();
    }

    Frozen freeze() {
      identities.freeze();
      keys.freeze();
      entriesInMemory.set(0);
      entriesToReplay.set(0);
      return new Frozen(Progress.encode(logs), erasures.get());
    }

    void commit(Frozen frozen) throws IOException {
      Map<String, String> data = new HashMap<>(IndexFormat.commitData(build));
      identities.commit(data);
      data.put(LOGS, frozen.logs());
      if (frozen.erasures() > purged) {
        data.put(ERASED, "");
      }
      keys.commit(data);
      committedErasures = frozen.erasures();
    }

    /** Rewrites the segments that have deleted postings as of the last commit. */
    final class Purge {
      private final long covered = committedErasures;
      private final Set<String> ofIdentities;
      private final Set<String> ofKeys;

      Purge() throws IOException {
        ofIdentities = identities.segments().withDeletions();
        ofKeys = keys.segments().withDeletions();
      }

      /** As {@link SegmentIndex#nextMerge}. */
      SegmentIndex.@Nullable Work next() throws IOException {
        SegmentIndex.Work merge = identities.segments().nextMerge(ofIdentities);
        return merge != null ? merge : keys.segments().nextMerge(ofKeys);
      }

      /**
       * Commits the merges. If it is erasing, the database's files are wiped of the old segments.
       */
      void finish(boolean erasing) throws IOException {
        Map<String, String> data = new HashMap<>(keys.segments().committed());
        // An erasure that was committed during this purge needs another one, so ERASED stays.
        if (erasing && covered == committedErasures) {
          data.remove(ERASED);
        }
        identities.segments().commit(identities.segments().committed());
        keys.segments().publish(data, erasing);
        if (erasing) {
          unswept = true;
          purged = covered;
        }
        sweep();
      }
    }

    boolean sweep() throws IOException {
      identities.segments().sweep();
      unswept = !keys.segments().sweep();
      return !unswept;
    }
  }
}
