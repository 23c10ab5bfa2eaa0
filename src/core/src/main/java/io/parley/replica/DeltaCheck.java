package io.parley.replica;

import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a peer's delta continues its origin's history here, and works out the origin's state
 * after it. It changes nothing. A delta that leaves a gap is refused (I2). One whose timestamps,
 * sequences or log root do not fit is refused as a fork.
 *
 * <p>For example, this node has n1's versions up to 10, with 4 entries. A delta of versions 13 to
 * 20 leaves a gap. Of a delta of versions 8 to 20, the cells up to 10 are skipped. The others must
 * be later than version 10, their first entry must have the sequence 4, and the resulting log must
 * have the root that the sender reports.
 */
final class DeltaCheck {

  /**
   * The outcome for an acceptable delta.
   *
   * @param state the origin with its resulting log and version
   * @param cells those that are new here
   * @param jump see {@link DeltaCheck#jump}; null if the log does not jump
   */
  record Accepted(OriginState state, List<Cell> cells, @Nullable LogStart jump) {}

  private final long latest;
  private final boolean partial;
  private final WriteSet writeSet;

  /**
   * Creates a check for the deltas of one page.
   *
   * @param latest the greatest timestamp that is accepted
   * @param partial whether only the page's beginning is taken, as when its end is too far in the
   *     future or too large for one commit. Each origin then stays at its last cell that is not
   *     later than {@code latest}, and does not advance to the end of its delta
   * @param writeSet the state to check against
   */
  DeltaCheck(long latest, boolean partial, WriteSet writeSet) {
    this.latest = latest;
    this.partial = partial;
    this.writeSet = writeSet;
  }

  Accepted check(OriginState stored, Delta delta) throws RefusedException {
    if (!delta.joins(stored.version())) {
      throw refused(
          Refusal.GAP, delta, "from: got " + delta.from() + ", want <= " + stored.version());
    }
    // Two histories that differ only in counters have equal logs, so the checks below may pass.
    // Their StartMarks, which record each start at which a fork may have begun, tell them apart.
    Cell foreign = StartCell.misfit(writeSet, stored, delta).orElse(null);
    if (foreign != null) {
      throw misfit(stored, foreign, "cell: got " + foreign + ", want one after the same starts");
    }
    LogStart jump = jump(stored, delta);
    // After a jump, the delta's entries continue the sender's cut and not the log here.
    OriginState state = stored.before(delta);
    List<Cell> cells = new ArrayList<>();
    List<Hash> leaves = new ArrayList<>();
    Map<CellKey, NamedCell> latestOf = new HashMap<>();
    long timestamp = state.timestamp();
    for (Cell cell : delta.cells()) {
      // Skips the cells that are here already, and the entries before the cut.
      if (cell.version() <= state.version()
          || (cell instanceof Entry && cell.version() <= state.pruning().cutVersion())) {
        continue;
      }
      if (cell.timestamp() > latest) {
        break;
      }
      if (cell.timestamp() <= timestamp) {
        throw misfit(state, cell, "timestamp: got " + cell.timestamp() + ", want > " + timestamp);
      }
      timestamp = cell.timestamp();
      if (cell instanceof Entry entry) {
        long want = state.log().size() + leaves.size();
        if (entry.sequence() != want) {
          throw misfit(state, cell, "sequence: got " + entry.sequence() + ", want " + want);
        }
        leaves.add(entry.leaf());
      } else if (cell instanceof NamedCell named && named.kind().ofEachOrigin() && named.live()) {
        checkFollows(state, named, latestOf);
      }
      cells.add(cell);
    }
    long version =
        partial
            ? (cells.isEmpty() ? state.version() : cells.get(cells.size() - 1).version())
            : delta.to();
    // Nothing is taken, so the log does not jump either.
    if (version == stored.version()) {
      return new Accepted(stored, List.of(), null);
    }
    Frontier log = state.log().appendAll(leaves);
    OriginState next = state.with(version, timestamp, log);
    // The heads can be compared only at the delta's end. They also cannot while the log has jumped
    // to a cut whose version the origin has not reached yet.
    if (version == delta.to()
        && delta.head() != null
        && !next.isBeforeCut()
        && !delta.head().equals(next.head())) {
      throw new RefusedException(
          Refusal.FORK,
          delta.origin(),
          "log of "
              + delta.origin()
              + " at version "
              + version
              + ": got "
              + delta.head()
              + ", have "
              + next.head(),
          new RefusedException.Mismatch(version, next.head().root(), delta.head().root()));
    }
    // The sender has purged tombstones that this node never got. This node may still hold the
    // values that they deleted, so it must compare its cells with its peers' (I20).
    Stamp purged = delta.purged();
    if (purged != null && purged.version() > stored.version()) {
      next =
          next.with(
              next.pruning()
                  .purged(purged.version(), Math.min(latest, purged.timestamp()))
                  .unreconciledUpTo(purged.version()));
    }
    return new Accepted(next, cells, jump);
  }

  /**
   * The sender's cut, if it is beyond the end of the log here; otherwise null. Suppose that this
   * node has 100 entries of n1 when it returns from an outage, and the sender has cut the first
   * 512. Entries 100 to 511 can no longer be sent, so the log here <b>jumps</b>: it takes over the
   * cut's Merkle tree, and continues at 512.
   */
  private @Nullable LogStart jump(OriginState state, Delta delta) throws RefusedException {
    LogStart start = delta.start();
    if (start == null || start.size() <= state.log().size()) {
      return null;
    }
    if (!Pruner.continues(state, start)) {
      throw new RefusedException(
          Refusal.FORK,
          state.origin(),
          "The cut of " + state.origin() + " does not continue version " + state.version(),
          new RefusedException.Mismatch(
              state.version(), state.head().root(), start.frontier().root()));
    }
    if (new Pruner(writeSet).blocksJump(delta)) {
      throw refused(Refusal.GAP, delta, "the entries before its cut have not expired here");
    }
    return start;
  }

  /**
   * For a kind of which each origin has its own cell, such as a counter's share: refuses a cell
   * that cannot follow the origin's previous one, as when a share has shrunk.
   *
   * @param latestOf the cells of this delta that were checked so far; this one is added
   */
  private void checkFollows(OriginState state, NamedCell cell, Map<CellKey, NamedCell> latestOf)
      throws RefusedException {
    CellKey key = CellKey.of(cell);
    NamedCell before = latestOf.get(key);
    if (before == null) {
      before =
          writeSet.named(cell.kind(), cell.name(), cell.origin()).stream()
              .filter(NamedCell::live)
              .findFirst()
              .orElse(null);
    }
    if (before != null && !cell.follows(before)) {
      throw misfit(state, cell, "cell: got " + cell + ", want one that can follow " + before);
    }
    latestOf.put(key, cell);
  }

  /** A cell that follows the state without a gap but does not fit it belongs to another history. */
  private static RefusedException misfit(OriginState state, Cell cell, String message) {
    return new RefusedException(
        Refusal.FORK,
        state.origin(),
        "delta of " + state.origin() + " after version " + state.version() + ": " + message,
        new RefusedException.Mismatch(
            state.version(), state.head().root(), MerkleTree.leafHash(cell.canonical())));
  }

  private static RefusedException refused(Refusal reason, Delta delta, String message) {
    return new RefusedException(
        reason, delta.origin(), "delta of " + delta.origin() + ": " + message);
  }
}
