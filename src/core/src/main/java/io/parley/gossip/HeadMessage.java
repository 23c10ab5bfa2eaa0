package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import java.util.List;

/**
 * The messages that replicate signed heads, each of which is the size and root hash of a log. Heads
 * are not cells, so that signing changes no version or digest.
 */
public sealed interface HeadMessage extends Message {

  /** The limit on heads, origins or proofs in one message. */
  int MAX_ITEMS = 128;

  /**
   * The sender's keys, and heads that the receiver has not acknowledged.
   *
   * @param session changes whenever the sender may have lost heads
   * @param number identifies this offer in the response
   * @param heads those of one log by ascending size
   */
  record Offer(Origin sender, long session, long number, PublicKeys keys, List<Head> heads)
      implements HeadMessage {
    /** Refuses another node's keys, and too many heads. */
    public Offer {
      heads = limited("heads", heads);
      if (!keys.node().equals(sender.node())) {
        throw new IllegalArgumentException(
            "keys: got those of " + keys.node() + ", want the sender's");
      }
    }

    @Override
    public long weight() {
      return 100 + heads.stream().mapToLong(head -> 8L + head.encode().length).sum();
    }
  }

  /**
   * Acknowledges an offer.
   *
   * @param accepted the logs whose offered heads the sender now has, or has cut its log beyond
   * @param conflicts prove that the sender's heads contradict offered ones
   */
  record Response(
      Origin sender, long session, long number, List<Origin> accepted, List<PrefixProof> conflicts)
      implements HeadMessage {
    /** Refuses lists that are too long. */
    public Response {
      accepted = limited("accepted", accepted);
      conflicts = limited("conflicts", conflicts);
    }

    @Override
    public long weight() {
      return 100L * (1 + accepted.size()) + bytes(conflicts);
    }
  }

  /** Precedes a page, and proves its entries. */
  record Proofs(Origin sender, List<PrefixProof> proofs) implements HeadMessage {
    /** Refuses too many proofs. */
    public Proofs {
      proofs = limited("proofs", proofs);
    }

    @Override
    public long weight() {
      return bytes(proofs);
    }
  }

  private static long bytes(List<PrefixProof> proofs) {
    return proofs.stream().mapToLong(proof -> 8L + proof.encode().length).sum();
  }

  private static <T> List<T> limited(String field, List<T> items) {
    if (items.size() > MAX_ITEMS) {
      throw new IllegalArgumentException(
          field + ": got " + items.size() + ", want at most " + MAX_ITEMS);
    }
    return List.copyOf(items);
  }
}
