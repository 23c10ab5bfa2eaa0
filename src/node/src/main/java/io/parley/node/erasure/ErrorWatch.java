package io.parley.node.erasure;

import io.parley.node.writer.Writes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.Store;
import io.parley.replica.internal.kind.KindTraits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The step of an erasure that removes those error texts of consumer groups that {@link
 * ErasedErrors} has missed: errors of archived entries, and errors that arrive later from another
 * node or an import.
 *
 * <p>Suppose that the erasure of ann is finished. An import then brings a group's checkpoint with
 * an error that quotes ann's entry. {@link #recheck} finds the error, replaces it, and sends the
 * erasure through all steps again, so that the database's files are wiped once more.
 *
 * <p>A scan of the store would miss that error if the next checkpoint had replaced it, although its
 * bytes are still in those files. So every committed cell of a partition is passed to {@link
 * #stored}. Its errors wait in {@link #unchecked}, and those of erased entries move on to {@link
 * #found}, where they stay until their removal has committed.
 */
final class ErrorWatch extends ErasureStep {
  /** The size at which {@link #notErased} is emptied. It is only a cache. */
  private static final int MAX_KEPT = 100_000;

  /** The most errors that one commit removes. */
  private static final int AT_ONCE = 256;

  /** The bytes that the removal of one error counts for in the writer's queue. */
  private static final int QUEUE_BYTES = 100;

  private record Failure(String partition, EntryRef ref) {}

  private final Store store;
  private final Writes writer;
  private final ErasedErrors errors;

  /** The stored errors whose entries have yet to be compared with the erasures. */
  private final Set<Failure> unchecked = ConcurrentHashMap.newKeySet();

  /** The entries that no erasure of {@link #scanned} covers. */
  private final Set<EntryRef> notErased = new HashSet<>();

  /** The errors of erased entries, until their removal has committed. */
  private final List<Failure> found = new ArrayList<>();

  /** For each item of {@link #found}, the erasure that covers its entry. */
  private final List<ErasureCell> causes = new ArrayList<>();

  /** The ledger at the last scan of all stored errors. */
  private ErasureLedger scanned = ErasureLedger.EMPTY;

  /** The last write that removes {@link #found}. Its result is true once it has committed. */
  private CompletableFuture<Boolean> removal = CompletableFuture.completedFuture(false);

  /** What {@link #advance} reports: all erasures if the last search found nothing, or else 0. */
  private int cleanErasures;

  ErrorWatch(Store store, Writes writer, ErasedErrors errors) {
    super(
        Stage.DERIVED,
        "groups",
        "The errors of parked entries may still quote the entries.",
        false);
    this.store = store;
    this.writer = writer;
    this.errors = errors;
  }

  /** Queues the errors of a committed cell for a check. Any thread may call it. */
  void stored(PartitionCell cell) {
    cell.checkpoints().stream()
        .flatMap(checkpoint -> checkpoint.failed().stream())
        .filter(failed -> !failed.error().equals(KindTraits.REDACTED))
        .forEach(failed -> unchecked.add(new Failure(cell.name(), failed.ref())));
  }

  @Override
  int recheck(ErasureLedger ledger) {
    cleanErasures = 0;
    if (ledger.size() == 0) {
      // Nothing is erased, so the queue would only grow. The first erasure scans the store anyway.
      unchecked.clear();
      return 0;
    }
    // A new erasure may cover any entry, so all stored errors are checked again.
    if (!ledger.equals(scanned)) {
      store.all(PartitionCell.KIND).forEach(this::stored);
      notErased.clear();
      scanned = ledger;
    }
    // While a removal is still being committed, nothing is searched, and no erasure passes.
    boolean clean = removal.isDone() && searchAndRemove();
    cleanErasures = clean ? ledger.size() : 0;
    // The earliest erasure whose data was found, and all later ones, must take the steps again.
    return causes.stream().mapToInt(ledger::before).min().orElse(ledger.size());
  }

  /** Checks the queued errors, and begins their removal. Returns whether none is to be removed. */
  private boolean searchAndRemove() {
    // If the last removal has failed, its errors stay in the list, and are removed with the next.
    if (removal.exceptionally(failure -> false).join()) {
      found.clear();
      causes.clear();
    }
    try {
      search();
      return found.isEmpty();
    } finally {
      // Remove what was found even if the search has failed halfway.
      removal = remove(List.copyOf(found));
    }
  }

  /** Empties {@link #unchecked}, unless {@link #found} fills up for one commit first. */
  private void search() {
    if (notErased.size() > MAX_KEPT) {
      notErased.clear();
    }
    for (Failure failure : List.copyOf(unchecked)) {
      if (found.size() == AT_ONCE) {
        return;
      }
      Optional<ErasureCell> cause =
          notErased.contains(failure.ref()) ? Optional.empty() : errors.erasure(failure.ref());
      unchecked.remove(failure);
      if (cause.isPresent()) {
        found.add(failure);
        causes.add(cause.get());
      } else {
        notErased.add(failure.ref());
      }
    }
  }

  private CompletableFuture<Boolean> remove(List<Failure> failures) {
    if (failures.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    List<EntryRef> refs = failures.stream().map(Failure::ref).toList();
    return writer.submit(
        batch -> {
          failures.stream()
              .map(Failure::partition)
              .distinct()
              .forEach(partition -> ErasedErrors.remove(batch, partition, refs));
          return true;
        },
        QUEUE_BYTES * failures.size());
  }

  @Override
  int advance(ErasureLedger ledger, int done, int ready) {
    return Math.max(done, cleanErasures);
  }
}
