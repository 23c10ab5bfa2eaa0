package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.retention.Archiving;
import io.parley.retention.OldestEntries;
import io.parley.tlog.Tile;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the entries that are due for archiving: the oldest ones of each stream that exceeds the
 * age, count or size which its policy keeps in the database.
 */
final class UploadPlanner {
  /**
   * How long a plan is reused while the policy and totals stay the same, as when the due entries
   * fill no block.
   */
  private static final Duration RETRY = Duration.ofSeconds(5);

  private record Plan(
      RetentionCell policy, LogIndex.StreamSummary totals, long time, Map<Part, Long> upTo) {}

  private final Store store;
  private final Map<String, Plan> plans = new HashMap<>();

  UploadPlanner(Store store) {
    this.store = store;
  }

  /** The version up to which each part is due. */
  Map<Part, Long> plan(Run run, RetentionCell policy) {
    String stream = policy.name();
    Archiving.Input input = run.input;
    LogIndex.StreamSummary totals = input.totals().get(stream);
    if (totals == null
        || input.busy().contains(stream)
        || policy.archive().equals(RetentionLimits.NONE)) {
      return Map.of();
    }
    Plan last = plans.get(stream);
    if (last != null
        && last.policy().equals(policy)
        && last.totals().equals(totals)
        && !run.hasPassed(RETRY, last.time())) {
      return last.upTo();
    }
    OldestEntries oldest =
        new OldestEntries(
            OldestEntries.local(store, input.state(), stream),
            input.state(),
            totals.entries(),
            totals.bytes(),
            origin -> run.done(new Part(origin, stream)),
            input.now());
    Map<Part, Long> upTo = new HashMap<>();
    // Take the oldest entries until the stream is within its limits, or one of two bounds is met.
    // The first bound is the work of one run. It grows by two blocks for each origin met, because
    // only whole blocks are uploaded, and with many origins a fixed bound might complete a block of
    // none. The second ends the plan once a block's worth of entries wait for the archive to get
    // their headers, as their bodies cannot be uploaded before that.
    for (int count = 0, withoutHeader = 0;
        count < Run.ENTRIES + 2 * Tile.WIDTH * upTo.size()
            && withoutHeader < Tile.WIDTH
            && oldest.exceeds(policy.archive());
        count++) {
      EntrySummary entry = oldest.take();
      Origin origin = entry.stamp().origin();
      // Only entries that every peer has are archived. This plan is not cached, because the peers
      // may catch up at any moment.
      if (entry.version() > input.stable().get(origin)) {
        run.unstable.put(stream, entry.stamp());
        return Collections.unmodifiableMap(upTo);
      }
      upTo.put(new Part(origin, stream), entry.version());
      // requireHeader also asks HeaderUpload for the missing header.
      if (isInWholeBlock(input.state(), entry) && !run.requireHeader(entry)) {
        withoutHeader++;
      }
    }
    // A cached plan does not ask for headers again, so none is cached while any are wanted.
    if (run.wanted.isEmpty()) {
      plans.put(stream, new Plan(policy, totals, input.now(), upTo));
    }
    return Collections.unmodifiableMap(upTo);
  }

  /**
   * Whether the log has grown to the end of the entry's block of 256. Only such blocks are
   * archived.
   */
  static boolean isInWholeBlock(ReplicaState state, EntrySummary entry) {
    return entry.header().sequence() / Tile.WIDTH
        < state.of(entry.stamp().origin()).log().size() / Tile.WIDTH;
  }
}
