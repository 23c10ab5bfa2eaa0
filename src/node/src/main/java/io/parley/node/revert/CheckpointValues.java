package io.parley.node.revert;

import io.parley.access.Rights;
import io.parley.checkpoint.Checkpoint;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.checkpoint.StoredStates;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.StaleStateException;
import io.parley.node.state.CellService;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.HeaderCell;
import io.parley.replica.NamedCell;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads, compares and reverts the values in automatic checkpoints. Each call reads a whole snapshot
 * in bounded memory, and blocks until it is done. Thread-safe.
 */
public final class CheckpointValues {
  /**
   * Who asks, and who is told how far the work is.
   *
   * @param progress gets the share that is done, very often
   */
  public record Caller(String name, Rights rights, DoubleConsumer progress) {}

  /**
   * What is asked for.
   *
   * @param node whose snapshot is read; null: this node's, if the checkpoint has it
   */
  public record Query(String checkpoint, @Nullable String node, NameFilter filter) {}

  /**
   * The parts of a node that it works with.
   *
   * @param purged names the items whose tombstones above a version are purged, if the node can tell
   * @param majority waits for a majority as {@link CounterLock} needs it
   */
  public record Parts(
      Function<String, Checkpoint> checkpoints,
      StoredStates states,
      Writes writer,
      ValueServices data,
      BiFunction<CellKind<?>, VersionVector, Optional<List<String>>> purged,
      BooleanSupplier majority,
      LongSupplier time) {}

  private final Parts parts;
  private final CellService cells;
  private final CounterLock lock;
  private final AtomicBoolean reverting = new AtomicBoolean();
  private final AtomicLong reverted = new AtomicLong();

  public CheckpointValues(Parts parts) {
    this.parts = parts;
    this.cells = parts.data().cells();
    this.lock = new CounterLock(parts.writer(), cells, parts.majority());
  }

  /** Deletes the temporary files that a crash has left. */
  public void start() {
    SortFolder.deleteLeftovers();
  }

  /** Returns a new watch over the reverts that a crash has interrupted. */
  public InterruptedReverts interrupted(Executor executor) {
    return new InterruptedReverts(parts.writer(), lock, () -> !reverting.get(), executor);
  }

  /** How many items this node has reverted since it started. */
  public long reverted() {
    return reverted.get();
  }

  /** Gives the readable items by name, and returns the header of the snapshot that has them. */
  public HeaderCell values(Query query, Caller caller, BiConsumer<Item, List<Content>> action) {
    SavedReplica saved = saved(query.checkpoint(), query.node(), ownNode());
    // Reading a side is one step of the progress, and the pass over the sorted cells is the last.
    Progress progress = new Progress(caller.progress(), 2);
    try (SortedCells sorted = sorted(query.filter(), caller, progress)) {
      saved.read(cell -> sorted.add(cell, false), progress);
      sorted.forEach(
          group -> {
            List<Content> values = contents(group.item(), group.before(), saved);
            if (!values.isEmpty()) {
              action.accept(group.item(), values);
            }
          });
    }
    return saved.header();
  }

  /** Gives the items that differ in another checkpoint, and returns the first one's header. */
  public HeaderCell compare(Query query, String other, Caller caller, Consumer<Difference> action) {
    SavedReplica first = saved(query.checkpoint(), query.node(), ownNode());
    SavedReplica second = saved(other, query.node(), first.header().node());
    Progress progress = new Progress(caller.progress(), 3);
    try (SortedCells sorted = sorted(query.filter(), caller, progress)) {
      first.read(cell -> sorted.add(cell, false), progress);
      second.read(cell -> sorted.add(cell, true), progress);
      sorted.forEach(
          group -> {
            List<Content> before = contents(group.item(), group.before(), first);
            List<Content> after = contents(group.item(), group.after(), second);
            if (Difference.exists(group.item().type(), before, after)) {
              action.accept(new Difference(group.item(), before, after, null));
            }
          });
    }
    return first.header();
  }

  /** Gives the items that differ now, and says which of them a revert would leave alone. */
  public Preview preview(Query query, Caller caller, Consumer<Difference> action) {
    SavedReplica saved = saved(query.checkpoint(), query.node(), ownNode());
    HeaderCell header = saved.header();
    VersionVector seen = cells.visibleState().version();
    Progress progress = new Progress(caller.progress(), 3);
    Undoing undoing = undoing(caller);
    try (SortedCells sorted = sorted(query.filter(), caller, progress)) {
      saved.read(cell -> sorted.add(cell, false), progress);
      addPresent(sorted, progress);
      differences(sorted, saved, (difference, from) -> action.accept(undoing.judged(difference)));
    }
    return new Preview(
        ownNode(), caller.name(), header.node(), header.root(), query.filter(), seen);
  }

  /**
   * Undoes what a preview has shown, and gives the outcome for each item that still differed.
   *
   * @param begins runs before the first write. A failure before it has changed nothing
   */
  public HeaderCell revert(
      String checkpoint,
      Preview preview,
      Caller caller,
      Runnable begins,
      Consumer<Difference> action) {
    SavedReplica saved = saved(checkpoint, preview.snapshot(), ownNode());
    requireValid(preview, saved, caller);
    if (!reverting.compareAndSet(false, true)) {
      throw new MergeConflictException("Another revert is under way at this node. Wait for it.");
    }
    Progress progress = new Progress(caller.progress(), 3);
    try (SortedCells sorted = sorted(preview.filter(), caller, progress)) {
      saved.read(cell -> sorted.add(cell, false), progress);
      addPresent(sorted, progress);
      // The purged names are listed only after the present cells were read. A deletion since
      // the preview is then in this list, or was read above as a tombstone, or is noticed by
      // Revert on the writer.

      Revert revert =
          new Revert(preview, undoing(caller), purgedSince(preview), lock, counting(action));
      begins.run();
      try {
        differences(sorted, saved, revert::add);
        revert.flush();
      } finally {
        lock.release();
      }
    } finally {
      reverting.set(false);
    }
    return saved.header();
  }

  private Consumer<Difference> counting(Consumer<Difference> action) {
    return outcome -> {
      reverted.addAndGet(outcome.skipped() == null ? 1 : 0);
      action.accept(outcome);
    };
  }

  private void requireValid(Preview preview, SavedReplica saved, Caller caller) {
    if (!preview.node().equals(ownNode()) || !preview.user().equals(caller.name())) {
      throw new MergeConflictException(
          "The preview is of another node or user. Revert at the node that has made it, as the same user.");
    }
    if (!preview.root().equals(saved.header().root())) {
      throw new MergeConflictException(
          "The preview is of another checkpoint than \"%s\". Make a preview of that one."
              .formatted(saved.header().id()));
    }
    if (!cells.visibleState().version().covers(preview.seen())) {
      throw outdated();
    }
  }

  /** The items that were deleted after the preview, and whose tombstones no longer show that. */
  private Set<CellKey> purgedSince(Preview preview) {
    Set<CellKey> purged = new HashSet<>();
    for (ValueType type : ValueType.values()) {
      parts
          .purged()
          .apply(type.kind(), preview.seen())
          .orElseThrow(CheckpointValues::outdated)
          .forEach(name -> purged.add(new CellKey(type.kind(), name)));
    }
    return purged;
  }

  private static StaleStateException outdated() {
    return new StaleStateException(
        "The node can no longer tell what has changed since the preview. Make a new preview.");
  }

  /** Adds this node's cells, as one step of the progress. */
  private void addPresent(SortedCells sorted, Progress progress) {
    VersionVector versions = cells.visibleState().version();
    long total = versions.asMap().values().stream().mapToLong(Long::longValue).sum();
    long done = 0;
    for (Map.Entry<Origin, Long> origin : versions.asMap().entrySet()) {
      long end = origin.getValue();
      for (long at = 0; at < end; ) {
        List<NamedCell> page = cells.writtenBy(origin.getKey(), at, end);
        page.forEach(cell -> sorted.add(cell, true));
        at = page.isEmpty() ? end : page.get(page.size() - 1).version();
        progress.at(done + at, total);
      }
      done += end;
    }
    progress.nextStep();
  }

  /**
   * Gives each difference to the present, with the cells that the item has now. The pass over the
   * store misses a cell that is replaced meanwhile, so an item that seems to differ is read again.
   */
  private void differences(
      SortedCells sorted, SavedReplica saved, BiConsumer<Difference, List<NamedCell>> action) {
    Rereads rereads =
        new Rereads(
            cells,
            (group, present) -> {
              Difference difference = difference(group, present, saved);
              if (difference != null) {
                action.accept(difference, present);
              }
            });
    sorted.forEach(
        group -> {
          if (difference(group, group.after(), saved) != null) {
            rereads.add(group);
          }
        });
    rereads.flush();
  }

  private @Nullable Difference difference(
      SortedCells.Group group, List<NamedCell> present, SavedReplica saved) {
    Item item = group.item();
    List<Content> before = contents(item, group.before(), saved);
    List<Content> after =
        item.type().contents(present, parts.time().getAsLong(), parts.writer().state());
    return Difference.exists(item.type(), before, after)
        ? new Difference(item, before, after, null)
        : null;
  }

  private List<Content> contents(Item item, List<NamedCell> found, SavedReplica saved) {
    return item.type().contents(found, saved.header().timestamp(), parts.writer().state());
  }

  private Undoing undoing(Caller caller) {
    return new Undoing(parts.data(), caller.rights(), parts.time().getAsLong());
  }

  private static SortedCells sorted(NameFilter filter, Caller caller, Progress progress) {
    return new SortedCells(
        item -> filter.matches(item) && caller.rights().mayReadName(item.name()), progress);
  }

  private SavedReplica saved(String checkpoint, @Nullable String node, String preferred) {
    return SavedReplica.of(parts.states(), parts.checkpoints().apply(checkpoint), node, preferred);
  }

  private String ownNode() {
    return parts.writer().state().current().node();
  }
}
