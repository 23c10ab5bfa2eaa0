package io.parley.node.revert;

import io.parley.node.error.ParleyException;
import io.parley.node.error.UnconfirmedException;
import io.parley.node.revert.Difference.Reason;
import io.parley.node.state.Part;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the differences that a preview has shown, some hundreds in each commit.
 *
 * <p>An item is written only if it is still as the preview saw it. That is so unless it has a cell
 * that the preview's versions do not cover, or had such a tombstone that is purged. The writer
 * checks this in the same commit. The revert's own writes are such cells too, so a repetition
 * changes nothing twice. For one thread.
 */
final class Revert {
  private static final int ITEMS_AT_ONCE = 256;
  private static final int BYTES_AT_ONCE = 1 << 20;
  private static final String CHANGED = "It has changed since the preview.";

  /** A difference with its write, unless it is skipped. */
  private record Step(Difference difference, @Nullable Part<Boolean> part) {}

  private final Preview preview;
  private final Undoing undoing;
  private final Set<CellKey> purged;
  private final CounterLock lock;
  private final Consumer<Difference> report;
  private final List<Step> steps = new ArrayList<>();
  private boolean lockTried;
  private @Nullable String lockRefusal;
  private int bytes;

  /**
   * @param purged the items that have had a tombstone since the preview, which is gone
   */
  Revert(
      Preview preview,
      Undoing undoing,
      Set<CellKey> purged,
      CounterLock lock,
      Consumer<Difference> report) {
    this.preview = preview;
    this.undoing = undoing;
    this.purged = purged;
    this.lock = lock;
    this.report = report;
  }

  /**
   * @param cells those from which the difference has its present values
   */
  void add(Difference found, List<NamedCell> cells) {
    Difference difference =
        purged.contains(found.item().cellKey()) || !cells.stream().allMatch(preview::hasSeen)
            ? found.skip(Reason.CHANGED, CHANGED)
            : locked(undoing.judged(found));
    steps.add(new Step(difference, difference.skipped() == null ? part(difference, cells) : null));
    bytes += weight(found.before()) + weight(found.after());
    if (steps.size() >= ITEMS_AT_ONCE || bytes >= BYTES_AT_ONCE) {
      flush();
    }
  }

  private static int weight(List<Content> values) {
    return values.stream().mapToInt(value -> value.bytes().remaining()).sum();
  }

  /**
   * Takes the {@link CounterLock} for the first counter. If that fails, all counters are skipped.
   */
  private Difference locked(Difference difference) {
    if (difference.skipped() != null || difference.item().type() != ValueType.COUNTER) {
      return difference;
    }
    if (!lockTried) {
      lockTried = true;
      lockRefusal = lock.take().orElse(null);
    }
    return lockRefusal == null ? difference : difference.skip(Reason.REFUSED, lockRefusal);
  }

  private Part<Boolean> part(Difference difference, List<NamedCell> compared) {
    CellKey key = difference.item().cellKey();
    List<Write<?>> writes = undoing.writes(difference);
    Set<Stamp> values = liveStamps(compared);
    return new Part<>(
        new Write<>(
            batch -> {
              List<? extends NamedCell> present = batch.named(key.kind(), key.name());
              // The stamps are compared too, because a deletion whose tombstone is purged leaves no
              // cell.
              if (!present.stream().allMatch(preview::hasSeen)
                  || !liveStamps(present).equals(values)) {
                return false;
              }
              stage(writes, batch);
              return true;
            },
            writes.stream().mapToInt(Write::bytes).sum()),
        key);
  }

  /** Undoing a failed write takes a copy of the batch, which a single write does not need. */
  private static void stage(List<Write<?>> writes, WriteBatch batch) {
    Runnable all = () -> writes.forEach(write -> write.operation().stage(batch));
    if (writes.size() == 1) {
      all.run();
    } else {
      batch.together(all);
    }
  }

  private static Set<Stamp> liveStamps(List<? extends NamedCell> cells) {
    return cells.stream().filter(NamedCell::live).map(NamedCell::stamp).collect(Collectors.toSet());
  }

  /** Commits the writes that wait, and reports their outcomes. */
  void flush() {
    List<Part<?>> parts =
        steps.stream().<Part<?>>flatMap(step -> Stream.ofNullable(step.part())).toList();
    if (!parts.isEmpty()) {
      await(undoing.data().batches().write(parts));
    }
    steps.forEach(step -> report.accept(outcome(step.difference(), step.part())));
    steps.clear();
    bytes = 0;
  }

  private static Difference outcome(Difference difference, @Nullable Part<Boolean> part) {
    if (part == null) {
      return difference;
    }
    RuntimeException refusal = part.refusal().orElse(null);
    if (refusal == null) {
      return part.result() ? difference : difference.skip(Reason.CHANGED, CHANGED);
    }
    // A write with an unknown outcome must not be reported as skipped, so it ends the revert.
    if (refusal instanceof UnconfirmedException || !(refusal instanceof ParleyException)) {
      throw refusal;
    }
    return difference.skip(Reason.REFUSED, refusal.getMessage());
  }

  static void await(CompletionStage<?> write) {
    try {
      write.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
