package io.parley.gossip.internal.send;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.PageMessage;
import java.util.List;

/** Makes and recognises an <b>offer</b>: an empty page that only says that its sender has more. */
public final class PageOffers {
  private PageOffers() {}

  public static PageMessage from(Origin sender) {
    return new PageMessage(sender, VersionVector.EMPTY, List.of(), true);
  }

  public static boolean isOffer(PageMessage page) {
    return page.more() && page.deltas().isEmpty();
  }
}
