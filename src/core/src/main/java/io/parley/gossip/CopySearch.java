package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.repair.RepairResponder;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.NewEntry;
import io.parley.replica.RepairStore;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out whether one side of a fork has already been written again, so that resolving the fork
 * neither doubles nor loses its entries.
 *
 * <p>Suppose that n1 was started from an old backup, so that its log has two different
 * continuations after entry 80. Each is a <b>side</b>. One side is kept, and n1 appends the other's
 * entries again under a new incarnation. These are the <b>copies</b>. A node that is about to write
 * the copies must know that none exist yet, and a node that only gives the side up must know that
 * they do. The caller passes the side's last entry as the <b>original</b>.
 *
 * <p>The search looks in the other logs of the original's node. It reads each log backwards, one
 * block in each {@link #step}. A copy is younger than its original, so it leaves a log at the first
 * block with an entry that is not. A copy whose body is gone can only be recognised by its header.
 * It then counts only if another entry of the same side has a copy too.
 */
final class CopySearch {
  private final RepairStore rows;
  private final Entry original;
  private final NewEntry copy;

  /** For each log, the sequence before which its entries are still to be read. */
  private final NavigableMap<Origin, Long> unread = new TreeMap<>();

  private boolean found;

  /** Whether an entry without a body has the header that the copy would have. */
  private boolean headerMatched;

  /** Whether another entry of the original's side has a copy. */
  private boolean sideCopied;

  CopySearch(ReplicaState state, RepairStore rows, Entry original) {
    this.rows = rows;
    this.original = original;
    this.copy = NewEntry.copyOf(original, true);
    state
        .states()
        .forEach(
            (origin, of) -> {
              if (origin.node().equals(original.origin().node())
                  && !origin.equals(original.origin())
                  && of.log().size() > of.pruning().firstSequence()) {
                unread.put(origin, of.log().size());
              }
            });
  }

  /**
   * Whether the original has a copy. A matching header alone proves too little, because it leaves
   * out the payload's digest. It counts only together with the copy of another entry of the same
   * side.
   */
  boolean found() {
    return found || (headerMatched && sideCopied);
  }

  /** Returns whether the search has ended. */
  boolean step() {
    if (found() || unread.isEmpty()) {
      return true;
    }
    Map.Entry<Origin, Long> log = unread.firstEntry();
    long blockStart = (log.getValue() - 1) / RepairStore.BLOCK * RepairStore.BLOCK;
    boolean reachedOlder = false;
    for (long next = blockStart; next < log.getValue(); ) {
      List<Optional<Entry>> page = rows.entries(log.getKey(), next, RepairResponder.BYTES);
      for (Entry entry : page.stream().flatMap(Optional::stream).toList()) {
        reachedOlder |= entry.timestamp() <= original.timestamp();
        found |= entry.attributes().equals(copy.attributes()) && copy.hasContentOf(entry);
        headerMatched |= !entry.hasBody() && hasHeaderOfCopy(entry);
        sideCopied = sideCopied || CopyNote.in(entry).filter(this::isOfThisSide).isPresent();
      }
      // An empty page must not stop the loop from advancing.
      next += Math.max(1, page.size());
    }
    if (reachedOlder || blockStart <= rows.firstToCheck(log.getKey())) {
      unread.remove(log.getKey());
    } else {
      unread.put(log.getKey(), blockStart);
    }
    return false;
  }

  /**
   * Whether a later entry has the original's header, apart from the sequence and the digest, which
   * a copy does not share with its original.
   */
  private boolean hasHeaderOfCopy(Entry entry) {
    EntryHeader its = entry.header();
    return entry.timestamp() > original.timestamp()
        && original
            .header()
            .equals(
                new EntryHeader(
                    original.sequence(),
                    its.mediaType(),
                    its.size(),
                    original.digest(),
                    its.stream(),
                    its.partition(),
                    its.identity()));
  }

  /**
   * Whether a copy's note names an entry of this side. Both sides use the same sequences, so the
   * timestamp decides.
   */
  private boolean isOfThisSide(CopyNote note) {
    return note.origin().equals(original.origin())
        && rows.entries(note.origin(), note.sequence(), 1).stream()
            .flatMap(Optional::stream)
            .anyMatch(entry -> entry.timestamp() == note.timestamp());
  }
}
