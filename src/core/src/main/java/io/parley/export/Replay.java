package io.parley.export;

import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.export.internal.PendingErasures;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.replica.Absence;
import io.parley.replica.Delta;
import io.parley.replica.EntrySummary;
import io.parley.replica.Limits;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Pruner;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Merges a node's own backup into a replica that is not running yet.
 *
 * <p>An import distrusts its file, and works beside readers, peers and the cleaner. A restore needs
 * none of those precautions. So a page may end in the middle of an original commit, no timestamp is
 * too late, and no stream's policy overrules what the node itself once did. Entries are still
 * checked against the roots of their logs.
 */
final class Replay {
  private final ExportCheck file;
  private final Replica replica;

  Replay(ExportCheck file, Replica replica) {
    this.file = file;
    this.replica = replica;
  }

  HeadsState run(BiConsumer<StateHead, Supplier<byte[]>> states) throws IOException {
    Map<Origin, List<Head>> signed = new TreeMap<>();
    List<PublicKeys> keys = new ArrayList<>();
    while (true) {
      Frame frame = file.next();
      if (frame instanceof Frame.Cells cells) {
        merge(cells.page().deltas());
      } else if (frame instanceof Frame.State state) {
        states.accept(state.head(), file::nextChunk);
      } else if (frame instanceof Frame.Kept kept) {
        removeDeleted(kept);
      } else if (frame instanceof Frame.Signed some) {
        keys.addAll(some.keys());
        some.heads()
            .forEach(
                head -> signed.computeIfAbsent(head.origin(), any -> new ArrayList<>()).add(head));
      } else if (frame instanceof Frame.Trailer trailer) {
        finish(trailer);
        Map<Origin, SignedLog> logs = new TreeMap<>();
        signed.forEach(
            (origin, all) -> logs.put(origin, new SignedLog(origin, all, false, List.of())));
        return new HeadsState(OriginMap.of(logs), keys);
      }
    }
  }

  /**
   * Applies the deltas without limits on timestamps or versions, in as many batches as they fill.
   * The batches have the time 0, because nothing here needs a clock.
   */
  private void merge(List<Delta> deltas) {
    deltas.forEach(this::clearBeforeCut);
    for (boolean more = true; more; ) {
      WriteBatch batch = replica.begin(0);
      batch.acceptUpTo(Long.MAX_VALUE);
      try {
        more = batch.apply(deltas, Set.of(), origin -> Long.MAX_VALUE).isCut();
      } catch (RefusedException e) {
        throw file.refusal(ExportException.Kind.CONFLICT, String.valueOf(e.getMessage()));
      }
      commit(batch);
    }
  }

  /**
   * Removes a log's stored entries if the delta begins at a cut beyond them. The node had deleted
   * those entries between two backups, and the replica cannot jump to the cut while it has them.
   */
  private void clearBeforeCut(Delta delta) {
    for (WriteBatch batch = replica.begin(0);
        batch.pruner().blocksJump(delta);
        batch = replica.begin(0)) {
      OriginState log = replica.state().of(delta.origin());
      List<EntrySummary> block =
          replica
              .store()
              .summaries(
                  log.origin(), null, log.pruning().cutVersion(), log.version(), LogStart.BLOCK);
      Pruner pruner = batch.pruner();
      if (block.size() == LogStart.BLOCK) {
        pruner.cut(block);
      } else {
        // Only whole blocks can be cut. A shorter rest need only lose its bodies. The jump deletes
        // these rows, so nobody sees that ARCHIVED may not be the true cause.
        block.forEach(entry -> pruner.dropBody(entry, Absence.ARCHIVED));
      }
      commit(batch);
    }
  }

  private void removeDeleted(Frame.Kept kept) {
    Set<Stamp> present = Set.copyOf(kept.stamps());
    for (long done = kept.from(); done < kept.to(); ) {
      List<NamedCell> ours =
          replica
              .store()
              .named(kept.origin(), done, kept.to(), Limits.MAX_PAGE_CELLS, Exporter.PAGE_BYTES);
      WriteBatch batch = replica.begin(0);
      ours.stream()
          .filter(cell -> cell.live() && !present.contains(cell.stamp()))
          .forEach(batch.pruner()::dropDeleted);
      commit(batch);
      done = ours.isEmpty() ? kept.to() : ours.get(ours.size() - 1).version();
    }
  }

  private void finish(Frame.Trailer trailer) {
    PendingErasures.finish(replica);
    if (trailer.reconciled()) {
      WriteBatch batch = replica.begin(0);
      replica.state().unreconciled().asMap().keySet().forEach(batch.pruner()::reconciled);
      commit(batch);
    }
  }

  private void commit(WriteBatch batch) {
    if (!batch.isEmpty()) {
      replica.store().write(batch.changes());
      replica.install(batch);
    }
  }
}
