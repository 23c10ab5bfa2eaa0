package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntrySummary;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionCell;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The work on the archive, which runs on another thread than the node's writer. The {@link Cleaner}
 * calls it, and no method may block.
 */
public interface Archiving {
  /**
   * A node as of one commit.
   *
   * @param loads changes when the replica is reloaded
   * @param stable the versions that every registered peer has
   * @param totals by stream, the totals of the bodies in the database
   * @param busy the streams whose totals still count bodies that are being dropped
   * @param blocked the logs whose cut waits for the archive to have more headers
   */
  record Input(
      long loads,
      ReplicaState state,
      VersionVector stable,
      long now,
      List<RetentionCell> policies,
      Map<String, LogIndex.StreamSummary> totals,
      Set<String> busy,
      Set<Origin> blocked) {}

  /**
   * The oldest entries of an archived stream that are beyond its retention.
   *
   * @param forced how many of them are beyond its hard limit
   */
  record Due(RetentionCell policy, List<EntrySummary> entries, int forced) {}

  /**
   * The results of a run, which the cleaner commits. If that fails, a later run produces them
   * again.
   *
   * @param records see {@link ArchiveProgress}
   * @param unstable by stream, the write that the peers must confirm first
   * @param more whether to run again at once, although nothing is written
   */
  record Output(
      List<Function<Stamp, NamedCell>> cells,
      List<LocalRecord> records,
      List<Due> due,
      Map<String, Stamp> unstable,
      boolean more) {}

  /** Whether no run is under way, and the last one's output was taken. */
  boolean isIdle();

  /** Starts a run. */
  void begin(Input input);

  /** The output of the run, once. It is discarded if the replica was reloaded meanwhile. */
  Optional<Output> take(long loads);
}
