package io.parley.gossip;

import io.parley.archive.ObjectStore;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks what the archivers of an {@link ArchiveWorld} say about erasures. */
record ErasureChecker(
    List<ArchiveMachine> machines,
    ArchiveChecker checker,
    Supplier<Map<String, ObjectStore.Stored>> objects) {

  private List<ErasureCell> erasures() {
    return machines.get(0).disk.store.all(ErasureCell.KIND);
  }

  private boolean isApplied(ErasureCell erasure) {
    return machines.stream().allMatch(machine -> machine.archiver.hasApplied(erasure));
  }

  /** Once all machines have applied an erasure, the archive has none of its bodies. */
  void check() {
    for (ErasureCell erasure : erasures().stream().filter(this::isApplied).toList()) {
      checker.written().stream()
          .filter(erasure::covers)
          .forEach(
              entry ->
                  Violation.unless(
                      !isArchived(entry), "%s counts as applied, but not to %s", erasure, entry));
    }
  }

  private boolean isArchived(Entry entry) {
    ObjectStore.Stored stored = objects.get().get(Layout.body(entry));
    try {
      BodyObject.Item item =
          stored == null ? null : BodyObject.decode(stored.bytes()).get(entry.sequence());
      return item != null && item.body() != null;
    } catch (IllegalArgumentException e) {
      // A corrupted upload, which is written again.
      return false;
    }
  }

  Optional<String> unfinished() {
    return erasures().stream()
        .filter(one -> !isApplied(one))
        .findFirst()
        .map(one -> "open: " + one);
  }
}
