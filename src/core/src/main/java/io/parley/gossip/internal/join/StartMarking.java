package io.parley.gossip.internal.join;

import io.parley.replica.Changes;
import io.parley.replica.CounterBaselines;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.StartMark;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Adds a {@link StartMark} to the first commit with which a process continues its origin. Create it
 * before the process writes.
 *
 * <p>The evidence of {@link OriginGuard} misses writes that no peer has, such as those of a clone
 * that is cut off. Only one side of such a fork has the mark. So the sides' digests keep differing
 * even if their logs are equal or cut, and the fork is reported (I6).
 */
@NullMarked
public final class StartMarking {
  private final Replica replica;

  /** This node's own origin as it was when the process started. */
  private final OriginState started;

  public StartMarking(Replica replica) {
    this.replica = replica;
    this.started = replica.state().of(replica.state().current());
  }

  /** Adds the mark if it is due. Call it for each batch with local writes, after the last one. */
  public void mark(WriteBatch batch) {
    if (!replica.inherited().equals(Optional.of(batch.current()))
        || replica.state().version(started.origin()) != started.version()) {
      return;
    }
    Optional<StartMark> previous = replica.removals().starts().lastStart(started.origin());
    CounterBaselines.mark(
        batch,
        new StartMark(
            /* version= */ 0,
            /* start= */ firstTimestamp(batch),
            /* after= */ started.version(),
            /* entries= */ started.log().size(),
            /* previous= */ previous.map(StartMark::start).orElse(0L),
            /* previousVersion= */ previous.map(StartMark::version).orElse(0L),
            /* last= */ true));
  }

  /** The timestamp of the batch's first local write. */
  private static long firstTimestamp(WriteBatch batch) {
    Changes changes = batch.changes();
    return Stream.concat(changes.entries().stream(), changes.put().stream())
        .filter(cell -> cell.origin().equals(batch.current()))
        .mapToLong(cell -> cell.timestamp())
        .reduce(batch.nextTimestamp(), Math::min);
  }
}
