package io.parley.replica.internal.fork;

import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ForkComparison;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.RepairStore;
import io.parley.replica.Store;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ForkComparison} that compares log entries. It finds the entries stored here
 * that the peer's side lacks, and calls the others <b>shared</b>.
 *
 * <p>Either node may have cut its log ({@link LogStart}), and then has only the Merkle tree of the
 * cut entries. Suppose that both logs have 1,000 entries, this node has cut 256, and the peer 512:
 *
 * <ul>
 *   <li>Entries 0 to 255 are not stored here, so nothing is decided about each. {@link #fits} only
 *       checks them as a whole. Had the peer cut no more than this node, its leaves would be added
 *       up in {@link #peerTree}, and compared with the tree of the cut here.
 *   <li>Entries 256 to 511 are stored only here. {@link #scan} adds their leaves up in {@link
 *       #ownTree}. If that gives the tree of the peer's cut, all are shared. If not, the trees do
 *       not show which entry differs, and {@link #firstNotInPeerCut} is an estimate.
 *   <li>Entries 512 to 999 are stored at both nodes, and are compared leaf by leaf. Entries after
 *       the first difference may be on both sides again ({@link ForkComparison} says why), so each
 *       of them has a bit in {@link #sharedAfterDifference}.
 * </ul>
 *
 * <p>Ask the peer for each {@link #nextEntry} and pass its answer to a {@code compare} method. Then
 * call {@link #scan} until it returns true. Only then are the results valid.
 */
public final class LogComparison {
  private static final int PAGE_ENTRIES = 4096;

  private final Store store;
  private final RepairStore rows;
  private final OriginState here;
  private final long peerSize;

  /** The sequence of the first entry that is stored here, which is the size of the cut here. */
  private final long firstStored;

  private final Frontier cutHere;

  /** The shared entries after {@link #firstDifferent}, indexed by their distance from it. */
  private final BitSet sharedAfterDifference = new BitSet();

  /**
   * The first sequence at which the leaves differ, or at which the shorter log ends. It is never
   * below {@link #firstStored}.
   */
  private long firstDifferent;

  /** The first sequence whose leaf the peer has not sent yet. */
  private long nextLeaf;

  /** Whether the peer has sent its entry at {@link #firstDifferent}, which is the last request. */
  private boolean peerEntrySeen;

  private @Nullable LogStart peerStart;

  /** The peer's tree, which grows until it has the size of the cut here. */
  private Frontier peerTree = Frontier.empty();

  /** The tree here, which grows until it has the size of the peer's cut. */
  private Frontier ownTree;

  /** The version of the last entry that {@link #scan} has added to {@link #ownTree}. */
  private long scannedVersion;

  /**
   * The first sequence below the peer's cut whose entry cannot be among those that the peer has
   * cut; {@code Long.MAX_VALUE} if there is none. The entries from there to {@link
   * #cutOnlyThereEnd} are unshared.
   */
  private long firstNotInPeerCut = Long.MAX_VALUE;

  public LogComparison(Store store, RepairStore rows, OriginState here, LogHead there) {
    this.store = store;
    this.rows = rows;
    this.here = here;
    this.peerSize = there.size();
    this.firstStored = here.pruning().firstSequence();
    this.cutHere = store.start(here.origin()).map(LogStart::frontier).orElse(Frontier.empty());
    this.ownTree = cutHere;
    this.firstDifferent = Math.max(firstStored, shorterSize());
    // Equal roots prove that the logs are equal, so no leaves are needed.
    if (here.head().equals(there)) {
      nextLeaf = shorterSize();
      peerTree = cutHere;
    }
  }

  private long shorterSize() {
    return Math.min(here.log().size(), peerSize);
  }

  private long peerCutSize() {
    return peerStart == null ? 0 : peerStart.size();
  }

  /**
   * The exclusive end of the entries that are stored here and cut at the peer, but at most {@link
   * #firstDifferent}, from which {@link #sharedAfterDifference} decides.
   */
  private long cutOnlyThereEnd() {
    return Math.min(peerCutSize(), firstDifferent);
  }

  /**
   * The sequence to ask the peer for; empty when nothing more is needed. After the leaves of all
   * blocks, it asks for the peer's first differing entry, whose version helps to locate the fork.
   */
  public OptionalLong nextEntry() {
    if (nextLeaf < shorterSize()) {
      // Ask for a block's last entry. The response has only that entry, but all the block's leaves.
      return OptionalLong.of(Math.min(nextLeaf + RepairStore.BLOCK, shorterSize()) - 1);
    }
    return firstDifferent < peerSize && firstDifferent >= peerCutSize() && !peerEntrySeen
        ? OptionalLong.of(firstDifferent)
        : OptionalLong.empty();
  }

  /** Takes the {@link #nextEntry}, and returns whether it is the first that only the peer has. */
  public boolean compare(Entry entry, List<Hash> leaves) {
    // All leaves have arrived, so this answers the last request, for the first differing entry.
    if (nextLeaf >= shorterSize()) {
      peerEntrySeen = true;
      return true;
    }
    // This block is cut here, so its leaves only add to the tree that fits() compares.
    if (nextLeaf < firstStored) {
      peerTree = peerTree.appendAll(leaves.subList(0, (int) (entry.sequence() + 1 - nextLeaf)));
      nextLeaf = entry.sequence() + 1;
      return false;
    }
    List<Hash> own = rows.leaves(here.origin(), nextLeaf);
    for (int i = 0; nextLeaf <= entry.sequence(); i++, nextLeaf++) {
      if (!own.get(i).equals(leaves.get(i))) {
        firstDifferent = Math.min(firstDifferent, nextLeaf);
      } else if (nextLeaf > firstDifferent) {
        sharedAfterDifference.set(Math.toIntExact(nextLeaf - firstDifferent));
      }
    }
    return false;
  }

  /** Takes the peer's cut in place of the {@link #nextEntry}. */
  public void compare(LogStart start) {
    peerStart = start;
    nextLeaf = Math.max(nextLeaf, start.size());
    if (start.size() <= firstStored) {
      peerTree = start.frontier();
    }
  }

  /**
   * Reads a page of the entries that are stored here and cut at the peer, and returns whether none
   * were left. If the trees at the peer's cut differ, the entries count as shared up to the first
   * one that the peer cannot have cut.
   *
   * @param expired whether an entry is before the first known difference, and an expiry covers it
   */
  public boolean scan(Predicate<Entry> expired) {
    LogStart start = peerStart;
    if (start == null || ownTree.size() >= cutOnlyThereEnd()) {
      return true;
    }
    List<EntrySummary> page =
        store.summaries(
            here.origin(),
            null,
            scannedVersion,
            here.version(),
            (int) Math.min(PAGE_ENTRIES, cutOnlyThereEnd() - ownTree.size()));
    if (page.isEmpty()) {
      throw new DamagedException(Damage.entry(here.origin(), ownTree.size()));
    }
    for (EntrySummary summary : page) {
      Entry entry = summary.entry();
      ownTree = ownTree.append(entry.leaf());
      scannedVersion = entry.version();
      // The test assumes that the trees will differ, which is known only after the last page.
      if (isLastOrLater(entry, start) || !expired.test(entry)) {
        firstNotInPeerCut = Math.min(firstNotInPeerCut, entry.sequence());
      }
    }
    // Equal trees prove that the peer has cut exactly these entries.
    if (ownTree.equals(start.frontier())) {
      firstNotInPeerCut = Long.MAX_VALUE;
    }
    return false;
  }

  /**
   * Whether the entry just added to {@link #ownTree} is not before the last entry of the peer's
   * cut, by version, timestamp or sequence.
   *
   * <p>Versions and timestamps rise within one history, so an entry that reaches the cut's cannot
   * be one of its earlier entries. An entry at the cut's last sequence is included so that
   * different trees always yield an unshared entry, even if nothing else points to one.
   */
  private boolean isLastOrLater(Entry entry, LogStart peerCut) {
    return entry.version() >= peerCut.version()
        || entry.timestamp() >= peerCut.timestamp()
        || ownTree.size() == peerCut.size();
  }

  /**
   * Whether the peer's history may contain the entries that are cut here. If the peer's tree at
   * that size is known, the trees must be equal. If the peer has cut further, all that can be
   * checked is that its cut ends with a later write.
   */
  public boolean fits(LogStart own) {
    LogStart start = peerStart;
    // The peer's tree is known if the peer has cut no further than this node, or if it had sent
    // all those leaves before it cut further during the comparison.
    if (start == null || start.size() <= firstStored || peerTree.size() == firstStored) {
      return peerTree.equals(cutHere);
    }
    return own.version() < start.version() && own.timestamp() < start.timestamp();
  }

  /** The least sequence that is not shared; the log's size if there is none. */
  public long firstUnshared() {
    return Math.min(firstNotInPeerCut, firstDifferent);
  }

  public boolean isShared(long sequence) {
    return sequence < firstDifferent
        ? sequence < firstNotInPeerCut || sequence >= cutOnlyThereEnd()
        : sharedAfterDifference.get(Math.toIntExact(sequence - firstDifferent));
  }

  /**
   * The number of unshared entries: those from the first difference on, and those below the peer's
   * cut.
   */
  public long unshared() {
    return here.log().size()
        - firstDifferent
        - sharedAfterDifference.cardinality()
        + Math.max(0, cutOnlyThereEnd() - firstNotInPeerCut);
  }
}
