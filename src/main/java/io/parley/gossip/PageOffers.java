package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.List;

/** Makes and recognises an <b>offer</b>: an empty page that only says that its sender has more. */
final class PageOffers {
  private PageOffers() {}

  static PageMessage from(Origin sender) {
    return new PageMessage(sender, VersionVector.EMPTY, List.of(), true);
  }

  static boolean isOffer(PageMessage page) {
    return page.more() && page.deltas().isEmpty();
  }
}
