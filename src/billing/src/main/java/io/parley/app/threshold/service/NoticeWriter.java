package io.parley.app.threshold.service;

import io.parley.app.statement.service.NoticeSources;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.DefinitionService;
import io.parley.replica.Deduplicator;
import io.parley.replica.WriteBatch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Appends threshold notices. It commits each together with its {@linkplain Marks mark}, and skips
 * those that have a mark already. For one thread at a time.
 */
final class NoticeWriter {
  /** The notices in one commit. Each costs the writer a few lookups, while appends wait. */
  private static final int IN_A_COMMIT = 64;

  private static final int MAX_REMEMBERED = 50_000;

  /**
   * A notice to write.
   *
   * @param erased the time of the key's last erasure before its total was read, or 0
   */
  record Due(Notice notice, long erased) {}

  private final Thresholds.Parts parts;

  /** Says whether this node has caught up with its peers, and so has their marks. */
  private final PeerGate gate;

  private final AtomicLong written = new AtomicLong();

  /** Caches marks, which saves a query for each further event of a key over its threshold. */
  private final Set<Notice.Id> marked = new HashSet<>();

  /**
   * The store's generation when {@link #marked} was filled. It changes when the store is reloaded.
   */
  private long generation;

  NoticeWriter(Thresholds.Parts parts, PeerGate gate) {
    this.parts = parts;
    this.gate = gate;
  }

  /** The number of notices appended so far. Any thread may call this. */
  long written() {
    return written.get();
  }

  /**
   * Whether the store has no mark of a notice. This only saves commits, because {@link #append}
   * checks the mark again within the commit.
   */
  boolean isNew(Notice notice) {
    long now = parts.log().local().generation();
    if (now != generation || marked.size() == MAX_REMEMBERED) {
      marked.clear();
      generation = now;
    }
    Notice.Id id = notice.id();
    if (!marked.contains(id) && Marks.has(parts.store(), id)) {
      marked.add(id);
    }
    return !marked.contains(id);
  }

  /**
   * Appends the notices that are still due, and waits for the commits. It throws if a peer has
   * appeared meanwhile, because that peer may have marks which this node lacks.
   */
  void write(View view, List<Due> due) {
    for (int from = 0; from < due.size(); from += IN_A_COMMIT) {
      if (!gate.isStillOpen()) {
        throw new ReplicationException("this node is catching up with a peer");
      }
      List<Due> some = due.subList(from, Math.min(due.size(), from + IN_A_COMMIT));
      written.addAndGet(parts.commit(batch -> stage(batch, view, some), some.size()));
    }
  }

  /**
   * Stages the notices, and returns how many it has appended. It skips one whose view, threshold or
   * key's erasure has changed since the totals were read, because that change causes a new check.
   */
  private int stage(WriteBatch batch, View view, List<Due> some) {
    if (DefinitionService.present(batch, Views.KIND, view.name())
        .filter(view.stored()::equals)
        .isEmpty()) {
      return 0;
    }
    int[] appended = {0};
    batch.together(
        () -> {
          NoticeSources.record(batch, view);
          some.forEach(due -> appended[0] += append(batch, due) ? 1 : 0);
        });
    return appended[0];
  }

  /** Stages a notice and its mark, and returns whether it has staged a new entry. */
  private boolean append(WriteBatch batch, Due due) {
    Notice notice = due.notice();
    // Marks.add stages the mark, so it must come last. Otherwise a notice that is skipped for one
    // of the other two reasons would be marked as written.
    if (!Thresholds.isPresent(batch, notice.threshold())
        || ErasedKeys.in(batch, notice.entryKey()).time(notice.threshold().view(), notice.key())
            > due.erased()
        || !Marks.add(batch, notice.id(), due.erased())) {
      return false;
    }
    Deduplicator.Status status = parts.appends().stageOwn(batch, notice.entry());
    if (status == Deduplicator.Status.CONFLICT) {
      // A stored log may have entries of users in this stream, and one has taken the notice's id.
      // The notice must still appear, so it bypasses the check of ids.
      batch.append(notice.entry());
    }
    return status != Deduplicator.Status.DUPLICATE;
  }
}
