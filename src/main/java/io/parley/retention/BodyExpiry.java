package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.BodyChange;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LocalRecord;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Drops the bodies that {@link ExpiryCell}s cover, where the log is not cut past them. */
final class BodyExpiry {

  private record Part(Origin origin, String stream) {
    String key() {
      return "expired/" + origin + "/" + stream;
    }
  }

  private final LocalRecord.Source records;

  /**
   * The version up to which no body is left. Stored too, so that a restart reads no header again.
   */
  private final Map<Part, Long> applied = new HashMap<>();

  BodyExpiry(LocalRecord.Source records) {
    this.records = records;
  }

  /** Whether the store may have bodies that the cell covers. Ask before {@link #apply}. */
  boolean isPending(Step step, ExpiryCell expiry) {
    return after(step.state(), expiry) < upTo(step, expiry);
  }

  private long after(ReplicaState state, ExpiryCell expiry) {
    Origin origin = expiry.upTo().origin();
    return Math.max(
        state.of(origin).pruning().cutVersion(),
        applied.computeIfAbsent(
            new Part(origin, expiry.name()),
            part -> records.read(part.key()).map(Long::parseLong).orElse(0L)));
  }

  private static long upTo(Step step, ExpiryCell expiry) {
    return Math.min(expiry.upTo().version(), step.state().version(expiry.upTo().origin()));
  }

  /** Drops the next bodies, and returns whether any are left. */
  boolean apply(Step step, ExpiryCell expiry) {
    WriteBatch batch = step.batch();
    Part part = new Part(expiry.upTo().origin(), expiry.name());
    long after = after(batch.result(), expiry);
    long upTo = upTo(step, expiry);
    int room = Step.ROWS - batch.attached(BodyChange.class).size();
    if (after >= upTo || room <= 0) {
      return after < upTo;
    }
    List<EntrySummary> entries =
        step.store().summaries(part.origin(), part.stream(), after, upTo, room);
    long done = entries.size() < room ? upTo : entries.get(room - 1).version();
    for (EntrySummary entry : entries) {
      if (batch.pruner().isFull()) {
        done = entry.version() - 1;
        break;
      }
      if (expiry.covers(entry.stamp())) {
        batch.pruner().dropBody(entry, expiry.absence());
      }
    }
    applied.put(part, done);
    batch.attach(new LocalRecord(part.key(), Long.toString(done)));
    return done < upTo;
  }
}
