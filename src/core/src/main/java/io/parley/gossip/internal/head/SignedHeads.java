package io.parley.gossip.internal.head;

import io.parley.gossip.HeadMessage;
import io.parley.gossip.Heads;
import io.parley.head.Evidence;
import io.parley.head.HeadsState;
import io.parley.head.PrefixProof;
import io.parley.replica.Delta;
import java.util.List;

/**
 * Port: what the writer's thread needs of {@link Heads}, which runs on a thread of its own. No
 * method waits for that thread.
 */
public interface SignedHeads {
  /** The heads that were published last. */
  HeadsState state();

  /** Proves the entries of a page, as far as their writers' heads cover them. */
  List<PrefixProof> prove(List<Delta> deltas);

  /** Queues a peer's message. */
  void receive(HeadMessage message);

  /** Queues evidence that a log contradicts a signed head. */
  void report(Evidence evidence);
}
