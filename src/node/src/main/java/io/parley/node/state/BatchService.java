package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.UnconfirmedException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKey;
import io.parley.replica.Limits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Attempt;
import io.parley.replica.internal.lane.DeadlineMissedException;
import io.parley.replica.internal.lane.LaneWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Writes of any kind that come together and share one commit. Thread-safe. */
public final class BatchService {
  /** How long a batch may stage before other writes get a turn. Thousands of names take seconds. */
  private static final long TURN_NANOS = Duration.ofMillis(250).toNanos();

  private final Writes writer;

  /** Writes through the one writer. */
  public BatchService(Writes writer) {
    this.writer = writer;
  }

  /**
   * Writes the parts in order, skipping refused ones. Each part records its own outcome. Parts that
   * are slow or replace many large values need several commits. If a later commit fails, the
   * remaining parts record that failure as their refusal.
   *
   * @return fails if the first commit fails
   */
  public CompletionStage<Void> write(List<Part<?>> parts) {
    return writer.write(staging(parts), bytes(parts)).thenCompose(this::writeRest);
  }

  private static Operation<List<Part<?>>> staging(List<Part<?>> parts) {
    return Operation.appending(identities(parts), batch -> stage(parts, batch));
  }

  /** Stages as many parts as fit in one commit, and returns the rest. */
  private static List<Part<?>> stage(List<Part<?>> parts, WriteBatch batch) {
    int staged = 0;
    long end = System.nanoTime() + TURN_NANOS;
    prefetch(parts, batch);
    while (staged < parts.size()
        && batch.replacedBytes() <= Limits.MAX_REPLACED_BYTES
        && System.nanoTime() - end < 0) {
      parts.get(staged).stage(batch);
      staged++;
    }
    return parts.subList(staged, parts.size());
  }

  private CompletionStage<Void> writeRest(List<Part<?>> parts) {
    return parts.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : writer
            .submit(staging(parts), bytes(parts))
            .exceptionally(failure -> refused(parts, failure))
            .thenCompose(this::writeRest);
  }

  /**
   * Refuses all remaining parts. The batch as a whole cannot fail, because earlier parts are
   * already written.
   */
  private static List<Part<?>> refused(List<Part<?>> parts, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    RuntimeException why =
        cause instanceof RuntimeException known
            ? known
            : new UnconfirmedException("batch: " + cause, cause);
    parts.forEach(part -> part.refuse(why));
    return List.of();
  }

  /**
   * Writes all parts, or none.
   *
   * @return fails also with {@link PartRefusedException}, for the first part that is refused
   */
  public CompletionStage<Void> writeAll(List<Part<?>> parts) {
    return commit(inOneCommit(parts, true)).thenApply(done -> null);
  }

  /** Commits a single write. */
  public <T> CompletionStage<T> commit(Write<T> write) {
    return writer.write(write.operation(), write.bytes());
  }

  /**
   * The parts as one write, which fails with {@link PartRefusedException} if they do not fit in one
   * commit.
   *
   * @param atomic whether it also fails for a refused part
   */
  public Write<List<Part<?>>> inOneCommit(List<Part<?>> parts, boolean atomic) {
    return new Write<>(
        Operation.appending(
            identities(parts),
            batch -> {
              if (atomic) {
                HardLimitCheck.together(batch, () -> stageAll(parts, batch, true));
              } else {
                batch.together(() -> stageAll(parts, batch, false));
              }
              return parts;
            }),
        bytes(parts));
  }

  /**
   * The parts as one attempt of a lane's request, which commits the lane's mark with them. It fails
   * as {@link #inOneCommit} does, or with {@link DeadlineMissedException}.
   */
  public Write<List<Part<?>>> attempting(List<Part<?>> parts, Attempt attempt) {
    Operation<List<Part<?>>> staging =
        batch -> {
          long before = batch.replacedBytes();
          List<PartItem> items = new ArrayList<>(parts.size());
          for (Part<?> part : parts) {
            int index = items.size();
            items.add(new PartItem(part, () -> requireRoom(batch, before, index)));
          }
          prefetch(parts, batch);
          LaneWrite.stage(batch, attempt, items, writer.status().lanes());
          return parts;
        };
    return new Write<>(Operation.appending(identities(parts), staging), bytes(parts));
  }

  /**
   * Refuses the part at an index if those before it have filled the commit.
   *
   * @param before the batch's replaced bytes before the first part
   */
  private static void requireRoom(WriteBatch batch, long before, int index) {
    if (batch.replacedBytes() - before > Limits.MAX_REPLACED_BYTES) {
      throw new PartRefusedException(
          index,
          new LimitReachedException(
              "The batch replaces more than %d bytes of values, the limit for one that is atomic or has a key. Split it."
                  .formatted(Limits.MAX_REPLACED_BYTES)));
    }
  }

  private static void stageAll(List<Part<?>> parts, WriteBatch batch, boolean atomic) {
    long before = batch.replacedBytes();
    prefetch(parts, batch);
    for (int i = 0; i < parts.size(); i++) {
      requireRoom(batch, before, i);
      parts.get(i).stage(batch);
      // Only an atomic batch fails for a refused part.
      int index = i;
      parts
          .get(i)
          .refusal()
          .filter(why -> atomic)
          .ifPresent(
              why -> {
                throw new PartRefusedException(index, why);
              });
    }
  }

  private static void prefetch(List<Part<?>> parts, WriteBatch batch) {
    List<CellKey> names = new ArrayList<>(parts.size());
    for (Part<?> part : parts) {
      CellKey name = part.name();
      if (name != null) {
        names.add(name);
      }
    }
    batch.prefetch(names);
  }

  private static List<Hash> identities(List<Part<?>> parts) {
    List<Hash> all = new ArrayList<>();
    parts.forEach(part -> all.addAll(part.identities()));
    return all;
  }

  private static int bytes(List<Part<?>> parts) {
    return (int) Math.min(Integer.MAX_VALUE, parts.stream().mapToLong(Part::bytes).sum());
  }
}
