package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.PageRun;
import io.parley.head.PrefixProof;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.LogStart;
import io.parley.replica.Page;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the pages of an imported file, and merges them into the replica.
 *
 * <p>Suppose that n1 moved 5 from one counter to another in one commit, and a page ends between the
 * two writes. That page is held back and joined with the next ones, so that readers never see half
 * a commit. The same goes for a page that omits a replaced cell whose replacement comes later.
 * {@link PageRun} limits how much may wait.
 *
 * <p>A merge can take several turns of the node's writer, because a batch is full or because of an
 * <b>obstacle</b>. For example, the file's log of n1 begins at a cut at entry 512, and this node
 * still has n1's first 100 entries, which the cleaner must expire first. The import waits as long
 * as the cleaner makes progress, and fails after {@link #MAX_PAUSES} pauses without any.
 */
final class PageMerger {
  /** About half a minute without progress. */
  private static final int MAX_PAUSES = 300;

  /**
   * What one turn has done.
   *
   * @param obstacle what it waits for
   * @param progress changes while the cleaner works on the obstacle
   */
  private record Attempt(boolean done, @Nullable String obstacle, long progress) {}

  private final ExportHost host;
  private final ExportCheck file;
  private final HistoryCheck history;
  private final Map<Origin, List<PrefixProof>> proofs = new HashMap<>();

  /** The pages that wait for the rest of a commit; null if all are merged. */
  private @Nullable PageRun held;

  /** Whether the node has been told that an import is under way; see {@link #holdRetention}. */
  private boolean retentionHeld;

  /** The cuts in the current pages whose entries this node can read from its own archive. */
  private Set<LogStart> archived = Set.of();

  final LockedStreams locks;
  long entries;
  long cells;

  /** The number of new entries that no head by their writer's key covered. */
  long unsigned;

  PageMerger(ExportHost host, ExportCheck file, HistoryCheck history) {
    this.host = host;
    this.file = file;
    this.history = history;
    this.locks = new LockedStreams(host, file);
  }

  /** Takes the next page, and returns whether all pages so far are committed. */
  boolean add(Frame.Cells frame) {
    Page page = frame.page();
    // A file needs neither the versions that a page builds on, which ExportCheck has verified, nor
    // a time of arrival.
    PageRun run = new PageRun(VersionVector.EMPTY, page.deltas(), page.end(), page.more(), 0);
    PageRun before = held;
    if (before != null) {
      try {
        run = before.then(run);
      } catch (IllegalArgumentException e) {
        // A log was cut between the pages. Any other misfit is refused when it is merged.
        commit(before);
      }
    }
    frame
        .proofs()
        .forEach(
            proof ->
                proofs.computeIfAbsent(proof.head().origin(), _ -> new ArrayList<>()).add(proof));
    held = run.awaitsPage(/* forReplacements= */ true) ? run : null;
    if (held == null) {
      commit(run);
    }
    return held == null;
  }

  /**
   * Merges pages, in as many of the writer's turns as that takes. It first finds out which cuts
   * this node's archive reaches, because the writer's thread must not read the archive.
   */
  private void commit(PageRun run) {
    archived =
        run.deltas().stream()
            .flatMap(delta -> Stream.ofNullable(delta.start()))
            .filter(cut -> cut.archived() != null && host.write(batch -> history.dropsEntries(cut)))
            .filter(host::isArchived)
            .collect(Collectors.toSet());
    if (run.more() && !retentionHeld) {
      // This takes a turn of its own, so that background work knows of the import before it sees a
      // cell. The pages are verified first, so that a file which is refused at once does not hold
      // retention up. Each merge then renews the wait; see attempt.
      retentionHeld =
          host.write(
              batch -> {
                verify(run, batch);
                holdRetention(batch.result(), batch);
                return true;
              });
    }
    // An attempt that equals the last one has met the same obstacle, with no progress in between.
    Attempt last = null;
    for (int idlePauses = 0; last == null || !last.done(); ) {
      Attempt next = host.write(batch -> attempt(run, batch));
      idlePauses = next.equals(last) ? idlePauses + 1 : 0;
      last = next;
      if (next.obstacle() != null) {
        if (idlePauses > MAX_PAUSES) {
          throw file.refusal(ExportException.Kind.UNAVAILABLE, next.obstacle());
        }
        host.pause();
      }
    }
    proofs.clear();
  }

  /**
   * Makes retention wait, because more of the file follows. A later page may bring a consumer group
   * that has yet to read the entries which are merged now.
   *
   * <p>The wait must outlast an interrupted import, and the import of another file must not end it.
   * So the node remembers one write of this file, and waits until it finishes a file that has this
   * write. If the file has n1 up to version 900 and n2 up to 40, and this node has 100 and 38, that
   * write is n1's version 900: the last one of the origin of which most is missing.
   *
   * @param before the replica's state without the current pages
   */
  private void holdRetention(ReplicaState before, WriteBatch batch) {
    file.header().logs().stream()
        .filter(log -> log.version() > before.version(log.origin()))
        .max(Comparator.comparingLong(log -> log.version() - before.version(log.origin())))
        .ifPresent(log -> host.imports().expect(new EntryRef(log.origin(), log.version()), batch));
  }

  /**
   * Refuses pages that contradict this node's logs or would expire what a locked stream keeps.
   * Returns for each log how many of its entries a signed head covers.
   */
  private Map<Origin, Long> verify(PageRun run, WriteBatch batch) {
    Map<Origin, Long> signed = new HashMap<>();
    for (Delta delta : run.deltas()) {
      history.overlap(delta, archived);
      signed.put(
          delta.origin(), history.signed(delta, proofs.getOrDefault(delta.origin(), List.of())));
    }
    locks.requireNoExpiry(run.deltas(), batch);
    return signed;
  }

  /**
   * Merges as much of the pages as one turn can. It verifies them each time, because the replica
   * may have changed since the last turn.
   */
  private Attempt attempt(PageRun run, WriteBatch batch) {
    Map<Origin, Long> signed = verify(run, batch);
    ReplicaState before = batch.result();
    try {
      Optional<String> obstacle =
          host.imports().obstacle(file.header().node(), run.deltas(), batch);
      // The bytes of the logs that wait for a cut shrink as the cleaner expires them, so their sum
      // serves as the progress.
      if (obstacle.isPresent()) {
        return new Attempt(
            false,
            obstacle.get(),
            run.deltas().stream()
                .filter(delta -> delta.start() != null)
                .mapToLong(delta -> before.of(delta.origin()).usage().bytes())
                .sum());
      }
      WriteBatch.Applied applied = locks.apply(run.deltas(), batch);
      Cell ahead = applied.ahead();
      if (ahead != null) {
        throw file.refusal(
            ExportException.Kind.CONFLICT,
            "a write of "
                + ahead.origin()
                + " is "
                + TimeUnit.MICROSECONDS.toSeconds(ahead.timestamp() - batch.now())
                + " s ahead of this node's clock; correct the clock, or restamp at the exporting node");
      }

      // Even the last page is followed by more if it reports purged tombstones: later frames list
      // the cells that were kept, so that the deleted values can be removed.
      if (run.more() || run.deltas().stream().anyMatch(delta -> delta.purged() != null)) {
        holdRetention(before, batch);
      }
      run.deltas()
          .forEach(
              delta ->
                  count(
                      delta,
                      before.version(delta.origin()),
                      batch.version(delta.origin()),
                      signed.getOrDefault(delta.origin(), 0L)));
      // isCut means that the batch was full, so that the rest needs another turn.
      return new Attempt(!applied.isCut(), null, 0);
    } catch (RefusedException e) {
      String cause = String.valueOf(e.getMessage());
      throw e.reason() == Refusal.FORK
          ? history.contradiction(e.origin(), cause)
          : file.refusal(ExportException.Kind.CONFLICT, cause);
    }
  }

  /**
   * Counts the cells that one turn has added, whose versions lie above {@code after} and up to
   * {@code upTo}.
   *
   * @param signed how many entries of the log its writer's signature covers
   */
  private void count(Delta delta, long after, long upTo, long signed) {
    for (Cell cell : delta.cells()) {
      if (cell.version() <= after || cell.version() > upTo) {
        continue;
      }
      if (cell instanceof Entry entry) {
        entries++;
        unsigned += entry.sequence() < signed ? 0 : 1;
      } else {
        cells++;
      }
    }
  }
}
