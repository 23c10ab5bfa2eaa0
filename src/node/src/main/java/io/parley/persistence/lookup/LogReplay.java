package io.parley.persistence.lookup;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.lucene.index.CorruptIndexException;
import org.jspecify.annotations.Nullable;

/**
 * Brings the indexes of ids and keys up to date with the log, after they were opened at their last
 * commit.
 *
 * <p>Suppose the indexes were committed when n1's log had 1000 entries. Then entry 700 was erased,
 * the log was cut at 256 and grew to 1200, and the node was killed. The replay first checks that
 * entry 999 is still the one that was indexed, so that the indexes belong to this log. It removes
 * the postings of 0 to 255, and of 700, which {@link ChangedEntries} lists. It then indexes 700
 * again, now without a key, and adds 1000 to 1199.
 *
 * <p>It commits on the way, so a long replay continues after a crash. Nothing may write to the log
 * meanwhile.
 */
final class LogReplay {
  private static final int PAGE = 1024;

  /** Indexes that were just opened. No other thread sees them before the replay has ended. */
  interface Target {
    /** Tells the number that an origin has in positions. */
    void name(int originNo, Origin origin);

    /** The numbers of the origins whose logs have a {@link #progress}. */
    Set<Integer> indexedLogs();

    Progress progress(int originNo);

    void setProgress(int originNo, Progress progress);

    /** The positions whose identity or key was hidden by damage when they were indexed. */
    Positions unknown() throws IOException;

    void apply(IndexBatch batch);

    /** Makes a purge due. */
    void keyErased();

    /** Commits if {@code limit} entries are in memory, or a restart would replay too many. */
    void commitIfFull(int limit) throws IOException;
  }

  /**
   * A log as the database has it now.
   *
   * @param first the sequence at which it is cut
   * @param root the {@link Progress#digest} of its Merkle root
   * @param version the origin's last version
   */
  private record Log(int originNo, Origin origin, long first, long size, long root, long version) {
    long position(long sequence) {
      return OriginKey.of(originNo, sequence);
    }

    long end() {
      return OriginKey.of(originNo + 1, 0);
    }
  }

  private final Reads reads;
  private final Origins origins;
  private final Target indexes;
  private final LookupKeeper.Streams streams;
  private final int limit;
  private @Nullable ToIntFunction<String> streamNumbers;

  /**
   * Prepares a replay.
   *
   * @param limit how many entries may be held in memory
   */
  LogReplay(Reads reads, Origins origins, Target indexes, LookupKeeper.Streams streams, int limit) {
    this.reads = reads;
    this.origins = origins;
    this.indexes = indexes;
    this.streams = streams;
    this.limit = limit;
  }

  /**
   * Runs the replay.
   *
   * @throws CorruptIndexException if the indexes are of another log
   */
  void run() throws IOException {
    List<Log> logs = reads.read("the logs", this::logs);
    // Indexes that cover nothing yet read every entry anyway.
    Positions changed = indexes.indexedLogs().isEmpty() ? new Positions() : readChanged();
    Set<Integer> known = logs.stream().map(Log::originNo).collect(Collectors.toSet());
    if (!known.containsAll(indexes.indexedLogs())) {
      throw mismatch("it has a log that the database lacks");
    }
    IndexBatch outdated = new IndexBatch(this::streamNumber);
    changed.ranges().forEach(outdated::remove);
    for (Log log : logs) {
      indexes.name(log.originNo(), log.origin());
      Progress progress = checkedProgress(log, changed);
      if (progress.first() < log.first()) {
        outdated.remove(log.position(0), log.position(log.first()));
      }
      progress = progress.cutAt(log.first());
      // A crash after the commit of the identities, and before that of the keys, leaves identities
      // beyond the progress. Those postings are removed, because indexNew adds them again.
      outdated.removeAny(log.position(progress.size()), log.end());
      indexes.setProgress(log.originNo(), progress);
    }
    indexes.apply(outdated);
    // Also read the entries again whose id or key was hidden by damage. They need not be
    // listed as changed, because repairing a tile or a neighbour can make an untouched entry
    // readable.
    changed.addAll(indexes.unknown());
    for (Log log : logs) {
      indexChanged(log, changed);
      indexNew(log);
    }
  }

  private List<Log> logs(EntityManager em) {
    return Statements.query(
            em,
            "select origin_no, frontier, version from parley_origin order by origin_no",
            row -> {
              Frontier tree = Frontier.decode(row.getBytes(2));
              return new long[] {
                row.getInt(1), tree.size(), Progress.digest(tree.root()), row.getLong(3)
              };
            })
        .stream()
        .map(
            row -> {
              Origin origin = origins.origin(em, (int) row[0]);
              return new Log(
                  (int) row[0], origin, table(em, origin).first(), row[1], row[2], row[3]);
            })
        .toList();
  }

  private EntryTable table(EntityManager em, Origin origin) {
    return origins.entries(em, origin).orElseThrow();
  }

  private Positions readChanged() throws CorruptIndexException {
    ChangedEntries.Changed changed = reads.read("the changed entries", ChangedEntries::read);
    if (!changed.intact()) {
      throw mismatch("the list of changed entries is damaged");
    }
    if (changed.erased()) {
      indexes.keyErased();
    }
    return changed.positions();
  }

  /**
   * Returns the committed progress of a log, without what was truncated since. Throws if the
   * indexes cannot stem from this log, because they are ahead of it, or because the last entry that
   * they cover has another leaf in the log.
   */
  private Progress checkedProgress(Log log, Positions changed) throws CorruptIndexException {
    Progress progress = indexes.progress(log.originNo());
    // A changed range that reaches the end of the origin's positions records a truncation.
    Map.Entry<Long, Long> last = changed.ranges().lowerEntry(log.end());
    if (last != null && last.getValue() >= log.end()) {
      long from = Math.max(0, last.getKey() - log.position(0));
      if (from < progress.size()) {
        return new Progress(
            Math.min(progress.first(), from), from, Progress.UNKNOWN, Progress.UNKNOWN);
      }
    }
    if (progress.size() > log.size() || progress.first() > log.first()) {
      throw mismatch("it is ahead of the log of " + log.origin());
    }
    // No comparison is possible if the last indexed entry is cut, or its leaf is not known.
    if (progress.size() <= log.first() || progress.leaf() == Progress.UNKNOWN) {
      return progress;
    }
    if (changed.contains(log.position(progress.size() - 1))) {
      // The last indexed entry has changed since, for example by a repair. The recorded leaf may
      // be that of the damaged row, so a difference would not show that the log is another one.
      return new Progress(progress.first(), progress.size(), progress.root(), Progress.UNKNOWN);
    }
    // The same size and root prove the match without a query.
    if ((progress.size() < log.size() || progress.root() != log.root())
        && reads.read("an entry", em -> contradicts(table(em, log.origin()), progress))) {
      throw mismatch("it has other entries than the log of " + log.origin());
    }
    return progress;
  }

  private static boolean contradicts(EntryTable table, Progress progress) {
    try {
      Entry last = new LogTree(table).summaries(List.of(progress.size() - 1)).get(0).entry();
      return Progress.digest(last.leaf()) != progress.leaf();
    } catch (DamagedException e) {
      // A damaged entry is no evidence against the indexes. A rebuild could also do harm: it
      // might not be able to read the id and key that the present indexes still have.
      return false;
    }
  }

  private static CorruptIndexException mismatch(String cause) {
    return new CorruptIndexException(cause, Documents.KEYS.index);
  }

  /** Indexes the changed entries of a log again, as far as the progress covers them. */
  private void indexChanged(Log log, Positions changed) throws IOException {
    long end = log.position(indexes.progress(log.originNo()).size());
    for (long next = changed.next(log.position(log.first())); next < end; ) {
      List<Long> page =
          LongStream.iterate(next, at -> at < end, at -> changed.next(at + 1))
              .limit(PAGE)
              .mapToObj(OriginKey::number)
              .toList();
      IndexBatch batch = new IndexBatch(this::streamNumber);
      // The postings of changed entries are gone already, but not those of damaged ones.
      page.stream().map(log::position).forEach(at -> batch.removeAny(at, at + 1));
      indexPage(log, page, batch);
      indexes.commitIfFull(limit);
      next = changed.next(log.position(page.get(page.size() - 1)) + 1);
    }
  }

  /** Indexes the entries of a log that come after the progress. */
  private void indexNew(Log log) throws IOException {
    for (long from = indexes.progress(log.originNo()).size(); from < log.size(); from += PAGE) {
      long to = Math.min(log.size(), from + PAGE);
      long leaf =
          indexPage(
              log, LongStream.range(from, to).boxed().toList(), new IndexBatch(this::streamNumber));
      indexes.setProgress(
          log.originNo(),
          new Progress(log.first(), to, to == log.size() ? log.root() : Progress.UNKNOWN, leaf));
      indexes.commitIfFull(limit);
    }
  }

  /**
   * Adds entries to a batch, and applies it. An identity or key that damage hides is added as
   * unknown.
   *
   * @return the digest of the last one's leaf
   */
  private long indexPage(Log log, List<Long> sequences, IndexBatch batch) {
    Map<Long, ReplayedRow> rows = reads.read("headers", em -> rows(em, log, sequences));
    boolean reported = false;
    for (long sequence : sequences) {
      long position = log.position(sequence);
      ReplayedRow row = rows.get(sequence);
      if (row == null) {
        batch.addUnknown(position);
      } else {
        batch.add(position, row);
      }
      if (!reported && (row == null || !row.knowsIdentity() || !row.knowsKey())) {
        reported = true;
        reads.damage().accept(new DamagedException(Damage.entry(log.origin(), sequence)));
      }
    }
    indexes.apply(batch);
    ReplayedRow last = rows.get(sequences.get(sequences.size() - 1));
    return last == null ? Progress.UNKNOWN : Progress.digest(last.entry().leaf());
  }

  /** The rows whose headers are readable, by their sequences. */
  private Map<Long, ReplayedRow> rows(EntityManager em, Log log, List<Long> sequences) {
    EntryTable table = table(em, log.origin());
    LogTree tree = new LogTree(table);
    Map<Long, ReplayedRow> rows = new HashMap<>();
    for (EntryRow row : table.outlines(sequences)) {
      row.withoutBody(log.origin())
          .ifPresent(
              entry -> rows.put(row.sequence(), ReplayedRow.of(row, entry, tree, log.version())));
    }
    return rows;
  }

  private int streamNumber(String stream) {
    if (streamNumbers == null) {
      streamNumbers = reads.read("the streams", streams::stored);
    }
    return streamNumbers.applyAsInt(stream);
  }
}
