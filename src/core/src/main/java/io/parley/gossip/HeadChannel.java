package io.parley.gossip;

import io.parley.gossip.internal.head.SignedHeads;
import io.parley.gossip.internal.receive.RelayCheck;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.PrefixProof;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the writer's thread to {@link Heads}, which signs logs on a thread of its own. The
 * writer reads the published heads through it, and queues tasks for that thread. Until it is
 * connected, it does nothing.
 */
final class HeadChannel implements SignedHeads {
  /**
   * The number of proofs after which a page gets only those that its receiver cannot do without:
   * where its entries end before the log's head. Entries that reach a head can be checked against
   * its root.
   */
  private static final int USUAL_PROOFS = 16;

  private Supplier<HeadsState> state = () -> HeadsState.EMPTY;
  private @Nullable LogTiles tiles;
  private Consumer<Consumer<Heads>> tasks = task -> {};

  /** This node's own log at the last {@link #observe}. */
  private @Nullable OriginState written;

  void connect(Supplier<HeadsState> published, LogTiles logTiles, Consumer<Consumer<Heads>> queue) {
    state = published;
    tiles = logTiles;
    tasks = queue;
  }

  boolean isConnected() {
    return tiles != null;
  }

  @Override
  public HeadsState state() {
    return state.get();
  }

  void submit(Consumer<Heads> task) {
    tasks.accept(task);
  }

  @Override
  public void receive(HeadMessage message) {
    submit(heads -> heads.receive(message));
  }

  @Override
  public void report(Evidence evidence) {
    submit(heads -> heads.report(evidence));
  }

  /** Notes how much this node has written itself. Call it whenever the state may have changed. */
  void observe(ReplicaState now) {
    OriginState before = written;
    if (before != null && !before.origin().equals(now.current())) {
      OriginState left = now.of(before.origin());
      // The incarnation has ended. Sign the shorter log: it may have been truncated since, and any
      // entries beyond the observed ones came from a peer (I18).
      submit(heads -> heads.ended(left.log().size() < before.log().size() ? left : before));
    }
    written = now.of(now.current());
  }

  @Override
  public List<PrefixProof> prove(List<Delta> deltas) {
    List<PrefixProof> proofs = new ArrayList<>();
    for (Delta delta : deltas) {
      Head head = state().log(delta.origin()).latestByWriter().orElse(null);
      List<Entry> entries = head == null ? List.of() : RelayCheck.entries(delta, 0);
      if (head == null
          || tiles == null
          || entries.isEmpty()
          || entries.get(0).sequence() >= head.size()) {
        continue;
      }
      long size = Math.min(head.size(), entries.get(0).sequence() + entries.size());
      if (proofs.size() < (size < head.size() ? HeadMessage.MAX_ITEMS : USUAL_PROOFS)) {
        try {
          Optional.of(PrefixProof.of(head, size, tiles))
              .filter(PrefixProof::isValid)
              .ifPresent(proofs::add);
        } catch (StoreException e) {
          // The receiver asks another peer if it needs the proof.
        }
      }
    }
    return proofs;
  }
}
