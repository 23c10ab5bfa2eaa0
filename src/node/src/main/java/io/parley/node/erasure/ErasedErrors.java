package io.parley.node.erasure;

import io.parley.archive.ArchiveException;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.group.internal.MovedCursors;
import io.parley.node.state.WholeLog;
import io.parley.replica.Absence;
import io.parley.replica.BodyChange;
import io.parley.replica.CellKinds;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.FailedEntry;
import io.parley.replica.Feed;
import io.parley.replica.GroupCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.Partitions;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.replica.internal.kind.KindTraits;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps erased data out of the error texts of consumer groups. A group stores the error with which
 * an entry failed, and that error may quote the entry. So it is replaced by a placeholder once the
 * entry is erased or discarded. Thread-safe.
 */
public final class ErasedErrors {
  private final Store store;
  private final WholeLog log;

  public ErasedErrors(Store store, WholeLog log) {
    this.store = store;
    this.log = log;
  }

  /**
   * Returns the error to store for an entry, or the placeholder if the entry is erased. A member
   * may have read the entry just before its erasure, and report the failure afterwards. This call
   * may read the archive.
   */
  public String toStore(EntryRef ref, String error) {
    try {
      return erasure(ref).isPresent() ? KindTraits.REDACTED : error;
    } catch (ArchiveException e) {
      // The ErrorWatch checks it again.
      return error;
    }
  }

  /** As {@link #toStore(EntryRef, String)}. It skips the failures that are stored already. */
  public List<FailedEntry> toStore(Partition partition, List<FailedEntry> parked) {
    Set<List<?>> known =
        partition.latest().parked().stream()
            .<List<?>>map(one -> List.of(one.ref(), one.tries()))
            .collect(Collectors.toSet());
    return parked.stream()
        .map(
            one ->
                known.contains(List.of(one.ref(), one.tries()))
                    ? one
                    : new FailedEntry(
                        one.ref(),
                        one.tries(),
                        toStore(one.ref(), one.error()),
                        one.time(),
                        one.parked()))
        .toList();
  }

  /**
   * Returns the latest erasure that may cover an entry. This call may read the archive.
   *
   * <p>In doubt, an erasure counts, which costs only an error's text. Without the body, that is any
   * erasure of a key that has the entry's partition, and reaches its stream and time. If even the
   * header is gone, it is any erasure of a key.
   */
  Optional<ErasureCell> erasure(EntryRef ref) {
    return log.entry(ref, EntryFilter.ALL)
        .map(this::erasures)
        .orElseGet(
            () ->
                store.all(ErasureCell.KIND).stream()
                    .filter(one -> one.entry() == null || ref.equals(one.entry())))
        .max(Comparator.comparingLong(ErasureCell::timestamp));
  }

  private Stream<ErasureCell> erasures(Entry entry) {
    return Stream.of(EntryRef.of(entry).toString(), ErasureCell.nameOf(entry.header().partition()))
        .flatMap(name -> store.named(ErasureCell.KIND, name).stream())
        .filter(one -> entry.hasBody() ? one.covers(entry) : mayCover(one, entry));
  }

  /**
   * Whether an erasure may concern an entry that has no body. An erasure with a scope is about one
   * site's copies, and a header does not name a site. So a key's erasure with a scope is taken to
   * cover every entry that could be such a copy: it has an identity, and is old enough.
   */
  private static boolean mayCover(ErasureCell erasure, Entry header) {
    Provenance.Scope scope = erasure.scope();
    return scope == null
        ? erasure.coversHeader(header)
        : !scope.ofEntry() && header.header().identity() != null && header.timestamp() < scope.to();
  }

  /** Removes the errors of the entries whose bodies this batch has erased. */
  public void removeErased(WriteBatch batch) {
    List<Entry> erased =
        batch.attached(BodyChange.class).values().stream()
            .map(BodyChange::entry)
            .filter(one -> one.absence() != null && one.absence().cause() == Absence.Cause.ERASED)
            .toList();
    List<EntryRef> refs = erased.stream().map(EntryRef::of).toList();
    try {
      for (GroupCell group : erased.isEmpty() ? List.<GroupCell>of() : store.all(GroupCell.KIND)) {
        erased.stream()
            .filter(group.definition().startingAt(0).filter()::matches)
            .map(entry -> Partitions.of(entry, group.definition().partitions()))
            .distinct()
            .forEach(number -> remove(batch, PartitionCell.name(group.name(), number), refs));
      }
    } catch (DamagedException e) {
      // The erasure must not fail for it. The ErrorWatch removes the error after the repair.
    }
  }

  /** Removes the errors of a group's discarded entries, which stay until a member drops them. */
  public static void removeDiscarded(WriteBatch batch, String group) {
    for (Partition partition : Group.get(batch, group).partitions()) {
      remove(
          batch,
          PartitionCell.name(group, partition.number()),
          partition.toDiscard().stream().map(FailedEntry::ref).toList());
    }
  }

  /**
   * Writes a partition's cells again, with a placeholder for the errors of these entries.
   *
   * <p>Any node may do this while the partition's owner goes on elsewhere, so it must not count as
   * progress. Each copy therefore keeps its original's {@link PartitionCell#seen}. It replaces the
   * original by being later, and the owner's next checkpoint, which has seen more, replaces the
   * copy.
   */
  static void remove(WriteBatch batch, String partition, Collection<EntryRef> entries) {
    if (entries.isEmpty()) {
      return;
    }
    Set<String> refs = entries.stream().map(EntryRef::toString).collect(Collectors.toSet());
    // The copies get new timestamps. So all concurrent cells are copied, the oldest first,
    // even those without such an error. Otherwise an older cell's copy would become the
    // latest.

    List<PartitionCell> cells =
        batch.named(PartitionCell.KIND, partition).stream()
            .sorted(
                Comparator.comparingLong(PartitionCell::timestamp)
                    .thenComparing(PartitionCell::origin))
            .toList();
    // Restamping gives entries new refs, and a given ref may be the old or the new one. So the
    // errors are removed both before and after the cells' refs are corrected.
    MovedRanges moved = Feed.moved(batch::named);
    List<PartitionCell> copies = redacted(MovedCursors.correct(redacted(cells, refs), moved), refs);
    if (!copies.equals(MovedCursors.correct(cells, moved))) {
      copies.forEach(copy -> batch.write(stamp -> copy.kind().read(stamp, copy.content())));
    }
  }

  private static List<PartitionCell> redacted(List<PartitionCell> cells, Set<String> refs) {
    return cells.stream()
        .map(cell -> (PartitionCell) CellKinds.traits(cell.kind()).redacted(cell, refs::contains))
        .toList();
  }
}
