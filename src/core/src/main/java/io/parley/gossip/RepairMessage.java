package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.VectorWeight;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import io.parley.replica.RepairStore;
import java.util.List;

/**
 * The messages with which a node reads cells from a peer by position, as to repair damaged rows or
 * to compare the sides of a fork. A page cannot do that, because it brings only new versions.
 */
public sealed interface RepairMessage extends Message {

  /**
   * Asks for some of an origin's entries, or some of its named cells.
   *
   * @param from the sequence of the first entry, or the version after which the named cells begin
   */
  record Request(Origin sender, Origin origin, boolean entries, long from)
      implements RepairMessage {
    /** Refuses a position that is out of range. */
    public Request {
      if (from < 0 || from > Limits.MAX_VERSION) {
        throw new IllegalArgumentException(
            "from: got " + from + ", want 0 to " + Limits.MAX_VERSION);
      }
    }

    @Override
    public long weight() {
      return Delta.OVERHEAD_BYTES;
    }
  }

  /**
   * Copies of consecutive entries.
   *
   * @param leaves the leaf hashes of the block that holds them
   */
  record Entries(Origin sender, Delta delta, List<Hash> leaves) implements RepairMessage {
    /** Refuses anything but entries, and more leaves than a block has. */
    public Entries {
      leaves = List.copyOf(leaves);
      if (delta.cells().isEmpty() || !delta.cells().stream().allMatch(Entry.class::isInstance)) {
        throw new IllegalArgumentException("cells: got none or a named one, want entries");
      }
      if (leaves.size() > RepairStore.BLOCK) {
        throw new IllegalArgumentException(
            "leaves: got " + leaves.size() + ", want at most " + RepairStore.BLOCK);
      }
    }

    List<Entry> copies() {
      return delta.cells().stream().map(Entry.class::cast).toList();
    }

    @Override
    public long weight() {
      return delta.weight() + leaves.size() * (Hash.SIZE + 2L);
    }
  }

  /**
   * Copies of all named cells that the sender has in a range of versions. An empty range with a
   * {@link Delta#start} says that the requested entries are cut. In that case, {@code has} holds
   * the requested sequence plus one, and {@code hash} covers the origin's starts before that entry.
   *
   * @param has the sender's versions of recently written origins, which replaced the other cells
   * @param hash of all named cells of that origin at the sender
   */
  record Cells(Origin sender, Delta delta, VersionVector has, Hash hash) implements RepairMessage {
    @Override
    public long weight() {
      return delta.weight() + VectorWeight.of(has) + Hash.SIZE;
    }
  }
}
