package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.VectorWeight;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.PageEnd;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries the next cells that the receiver lacks. It has the missing cells of all origins up to one
 * timestamp, so no cell arrives before those that its writer had seen (I10).
 *
 * @param have what the receiver had when it asked. The page omits those cells, so it applies only
 *     if the receiver still has them all. The receiver may have lost its database since.
 * @param basis the root of the receiver's digest if it asked with a {@link BriefMessage}. It stands
 *     in for {@code have}
 * @param end whether the receiver can commit this page alone, or must hold it in memory until a
 *     later page completes its batches
 * @param more whether the sender has still more; the receiver asks for it when this page is stored
 *     or held
 */
public record PageMessage(
    Origin sender,
    VersionVector have,
    @Nullable Hash basis,
    List<Delta> deltas,
    boolean more,
    PageEnd end)
    implements Message {
  /** A page that can be committed alone. */
  public PageMessage(
      Origin sender, VersionVector have, @Nullable Hash basis, List<Delta> deltas, boolean more) {
    this(sender, have, basis, deltas, more, PageEnd.CLEAN);
  }

  /** A page for a receiver that asked with its full digest. */
  public PageMessage(Origin sender, VersionVector have, List<Delta> deltas, boolean more) {
    this(sender, have, null, deltas, more);
  }

  /** Refuses nulls. */
  public PageMessage {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(have, "have");
    Objects.requireNonNull(end, "end");
    deltas = List.copyOf(deltas);
  }

  @Override
  public long weight() {
    return deltas.stream().mapToLong(Delta::weight).sum() + VectorWeight.of(have);
  }
}
