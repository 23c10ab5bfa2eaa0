package io.parley.archive;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.replica.CopiesCell;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.StreamPattern;
import io.parley.retention.ArchiveProgress;
import io.parley.retention.OldestEntries;
import io.parley.tlog.Tile;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Uploads the bodies that a stream's policy moves to the archive, and verifies those that a peer
 * has archived. A node drops its own copy of a body only after this check.
 *
 * <p>It works on whole blocks of 256 entries. For each body object it compares the archive's
 * content with the local entries, and writes the object if a body is missing or must be removed.
 * Every node does the same with conditional writes, so no leader is needed.
 */
final class BodyUpload {
  private static final long PAGE_BYTES = 1 << 20;

  /** With {@link #MAX_BLOCKS} and {@link Run#ENTRIES}, this limits one run's work on one part. */
  private static final long MAX_BYTES = 128 << 20;

  private static final int MAX_BLOCKS = 256;

  private final Uploads uploads;
  private final ArchiveReader node;
  private final HeaderUpload headers;
  private final UploadPlanner planner;

  BodyUpload(Uploads uploads, ArchiveReader node, HeaderUpload headers) {
    this.uploads = uploads;
    this.node = node;
    this.headers = headers;
    this.planner = new UploadPlanner(node.store);
  }

  void run(Run run) {
    SortedMap<Part, Long> due = new TreeMap<>();
    run.each(run.input.policies(), policy -> due.putAll(planner.plan(run, policy)));
    // What a peer has archived is due here too, so that this node verifies it and can drop its
    // copy.
    run.tallies.forEach((part, tally) -> due.merge(part, tally.upTo(), Math::max));
    run.each(
        due.entrySet(),
        one -> upload(run, one.getKey(), blocks(run, one.getKey(), one.getValue())));
  }

  /**
   * Returns the next blocks in which all of a part's entries are due, and whose headers the archive
   * already has.
   */
  private List<List<EntrySummary>> blocks(Run run, Part part, long upTo) {
    ReplicaState state = run.input.state();
    OldestEntries.Source source = OldestEntries.local(node.store, state, part.stream());
    List<List<EntrySummary>> blocks = new ArrayList<>();
    long bytes = 0;
    int entries = 0;
    for (long at = run.done(part);
        at < upTo && blocks.size() < MAX_BLOCKS && entries < Run.ENTRIES && bytes < MAX_BYTES; ) {
      List<EntrySummary> next = source.read(part.origin(), at, Tile.WIDTH);
      List<EntrySummary> block =
          next.stream()
              .takeWhile(
                  one ->
                      one.header().sequence() / Tile.WIDTH
                          == next.get(0).header().sequence() / Tile.WIDTH)
              .toList();
      if (block.isEmpty()
          || WholeLogs.last(block).version() > upTo
          || !UploadPlanner.isInWholeBlock(state, block.get(0))
          || !run.requireHeader(block.get(0))) {
        break;
      }
      blocks.add(block);
      entries += block.size();
      bytes += block.stream().mapToLong(one -> one.header().size()).sum();
      at = WholeLogs.last(block).version();
    }
    return blocks;
  }

  private void upload(Run run, Part part, List<List<EntrySummary>> blocks) {
    if (blocks.isEmpty()) {
      return;
    }
    headers.check(run, part.origin());
    try (Transfers transfers = uploads.transfers()) {
      for (List<EntrySummary> block : blocks) {
        long end = WholeLogs.last(block).version();
        upload(run, transfers, part, block.get(0).version() - 1, end);
        transfers.then(
            () -> {
              noteCopies(run, block);
              Tally tally = run.tally(part);
              for (EntrySummary entry : block) {
                tally = tally.plus(entry.entry());
              }
              run.tallies.put(part, tally);
              run.record(ArchiveProgress.ofBodies(part.origin(), part.stream(), end));
            });
      }
    }
  }

  /** Uploads one block. Its small bodies share an object, and each large one has its own. */
  private void upload(Run run, Transfers transfers, Part part, long after, long upTo) {
    EntryFilter filter = EntryFilter.ALL.inStreams(List.of(new StreamPattern(part.stream())));
    List<Entry> shared = new ArrayList<>();
    for (long at = after; at < upTo; ) {
      List<Entry> page =
          node.localIndex.entries(filter, part.origin(), at, upTo, Tile.WIDTH, PAGE_BYTES);
      if (page.isEmpty()) {
        throw ArchiveException.behind(
            uploads.objects, "the log of " + part.origin() + " was cut during its upload");
      }
      for (Entry entry : page) {
        if (Layout.isShared(entry)) {
          shared.add(entry);
        } else {
          transfers.add(() -> ensure(run, List.of(entry)));
        }
      }
      at = WholeLogs.last(page).version();
    }
    if (!shared.isEmpty()) {
      transfers.add(() -> ensure(run, shared));
    }
  }

  /** Makes one body object agree with these entries, which must all belong to that object. */
  private void ensure(Run run, List<Entry> entries) {
    String key = Layout.body(entries.get(0));
    uploads.rewrite(
        entries.get(0).origin(),
        key,
        present -> {
          // Damage must be reported if this node has already dropped one of the bodies, because it
          // could not write the object again.
          SortedMap<Long, BodyObject.Item> items =
              present != null && entries.stream().anyMatch(Entry::isArchived)
                  ? CheckedObjects.items(uploads.objects, key, present)
                  : intact(present);
          boolean changed = false;
          for (Entry entry : entries) {
            Entry stored =
                Optional.ofNullable(items.get(entry.sequence()))
                    .flatMap(item -> item.complete(entry))
                    .orElse(null);
            Entry wanted = wanted(entry, stored);
            if (stored == null || stored.hasBody() != wanted.hasBody()) {
              // A removal is written only for a lost body, or for an erasure that every peer has;
              // see StableCells.
              if (!wanted.hasBody()
                  && !CheckedObjects.isLost(wanted)
                  && !node.records.isErasedForGood(wanted, run::isStable)) {
                throw ArchiveException.behind(
                    uploads.objects, key + " waits for all peers to have an erasure or expiry");
              }
              items.put(entry.sequence(), BodyObject.Item.of(wanted));
              changed = true;
            }
          }
          return changed ? BodyObject.encode(items.values()) : null;
        });
  }

  /**
   * Decodes an object. A missing or damaged object counts as empty, so that it is written again
   * from this node's bodies.
   */
  private static SortedMap<Long, BodyObject.Item> intact(byte @Nullable [] present) {
    try {
      return present == null ? new TreeMap<>() : BodyObject.decode(present);
    } catch (IllegalArgumentException e) {
      return new TreeMap<>();
    }
  }

  /**
   * Returns the entry as the archive should have it. A body that a peer has removed from the
   * archive is never put back. Nor is the archive's mark of a removal believed without a matching
   * record at this node.
   */
  private Entry wanted(Entry local, @Nullable Entry stored) {
    // The archive's item decides, unless it says that the body is lost and this node has it.
    if (stored != null && !(local.hasBody() && CheckedObjects.isLost(stored))) {
      return node.records
          .removed(local.hasBody() ? local : stored)
          .orElseGet(() -> CheckedObjects.requireKept(uploads.objects, stored));
    }
    // A body is marked as lost in the archive only if this node can no longer get it.
    boolean lost =
        CheckedObjects.isLost(local)
            && !node.logs.published().of(local.origin()).pruning().isUnverified(local);
    return node.records
        .removed(local)
        .or(() -> Optional.of(local).filter(one -> one.hasBody() || lost))
        .orElseThrow(
            () ->
                ArchiveException.behind(
                    uploads.objects,
                    Layout.body(local)
                        + " lacks the body of entry "
                        + local.sequence()
                        + ", and so does this node"));
  }

  /**
   * Records which entries of a block have the same identity as another entry, so that duplicates
   * can be recognised after the log is cut. Every peer has the block, so all its duplicates have
   * arrived. Both entries of a pair get a note, because either may be cut first.
   */
  private void noteCopies(Run run, List<EntrySummary> block) {
    SortedMap<String, Set<CopiesCell.Copy>> notes = new TreeMap<>();
    BiConsumer<LogIndex.Location, LogIndex.Location> note =
        (one, other) ->
            notes
                .computeIfAbsent(
                    CopiesCell.nameOf(one.origin(), one.sequence()), name -> new LinkedHashSet<>())
                .add(new CopiesCell.Copy(one.sequence(), other));
    new Deduplicator(node.localIndex)
        .copies(
            block.stream().map(EntrySummary::entry).toList(),
            (own, other) -> {
              note.accept(own, other);
              note.accept(other, own);
            });
    notes.forEach(
        (name, copies) -> {
          node.store
              .named(CopiesCell.KIND, name)
              .forEach(known -> known.copies().forEach(copies::remove));
          List<CopiesCell.Copy> added = List.copyOf(copies);
          for (int i = 0; i < added.size(); i += CopiesCell.MAX_COPIES) {
            List<CopiesCell.Copy> some =
                added.subList(i, Math.min(added.size(), i + CopiesCell.MAX_COPIES));
            run.cells.add(stamp -> new CopiesCell(stamp, name, some));
          }
        });
  }
}
