package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.BodyChange;
import io.parley.replica.EntrySummary;
import io.parley.replica.LocalRecord;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Drops the expired and archived bodies that {@link Cutoff}s cover, a limited number in each step.
 * It keeps their headers, which {@link LogCutter} deletes when it can.
 */
final class BodyExpiry {

  private final LocalRecord.Source records;

  /**
   * By {@link Cutoff#key}, the version up to which the bodies are dropped. It is stored too, so
   * that a restart need not read those headers again.
   */
  private final Map<String, Long> applied = new HashMap<>();

  BodyExpiry(LocalRecord.Source records) {
    this.records = records;
  }

  /** Whether the store may have bodies that the cutoff covers. Call it before {@link #apply}. */
  boolean isPending(Step step, Cutoff cutoff) {
    return after(step.state(), cutoff) < upTo(step, cutoff);
  }

  private long after(ReplicaState state, Cutoff cutoff) {
    Origin origin = cutoff.upTo().origin();
    return Math.max(
        state.of(origin).pruning().cutVersion(),
        applied.computeIfAbsent(
            cutoff.key(), key -> records.read(key).map(Long::parseLong).orElse(0L)));
  }

  private static long upTo(Step step, Cutoff cutoff) {
    return Math.min(cutoff.upTo().version(), step.state().version(cutoff.upTo().origin()));
  }

  /** Drops the next bodies, and returns whether any are left. */
  boolean apply(Step step, Cutoff cutoff) {
    WriteBatch batch = step.batch();

    long after = after(batch.result(), cutoff);
    long upTo = upTo(step, cutoff);
    int room = Step.ROWS - batch.attached(BodyChange.class).size();
    if (after >= upTo || room <= 0) {
      return after < upTo;
    }
    List<EntrySummary> entries =
        step.store().summaries(cutoff.upTo().origin(), cutoff.stream(), after, upTo, room);
    // A short page means that nothing else is left up to the cutoff.
    long done = entries.size() < room ? upTo : entries.get(room - 1).version();
    for (EntrySummary entry : entries) {
      if (batch.pruner().isFull()) {
        done = entry.version() - 1;
        break;
      }
      if (cutoff.covers().test(entry.stamp())) {
        batch.pruner().dropBody(entry, cutoff.absence());
      }
    }
    applied.put(cutoff.key(), done);
    batch.attach(new LocalRecord(cutoff.key(), Long.toString(done)));
    return done < upTo;
  }
}
