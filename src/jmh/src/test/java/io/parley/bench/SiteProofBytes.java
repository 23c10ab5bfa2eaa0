package io.parley.bench;

import io.parley.app.site.Proofs;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Item;
import io.parley.app.site.proto.Page;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import java.util.List;

/** Counts the bytes that a site's proof adds to an entry, in a page and in its stored copy. */
final class SiteProofBytes {
  private static final int LOG = 100_000;

  /** About as many as fill a page. */
  private static final int PAGE = 2000;

  private SiteProofBytes() {}

  static List<Row> measure() {
    SalesLog log = new SalesLog("sales.berlin", 1);
    for (int i = 0; i < LOG; i++) {
      log.sell();
    }
    Page backlog = log.proved(LOG / 2, LOG / 2 + PAGE);
    Page newest = log.proved(LOG - 1, LOG);
    return List.of(
        wire("an entry of a backlog", backlog),
        wire("the newest entry alone", newest),
        stored("an entry of a backlog", backlog),
        stored("the newest entry", newest));
  }

  private static Row wire(String what, Page page) {
    Page.Builder bare = page.toBuilder().clearHeads();
    for (Item.Builder item : bare.getItemsBuilderList()) {
      item.clearHead().clearShared().clearPath();
    }
    return row(
        "Bytes in a page, with and without the proof: " + what,
        Wire.encode(page).length,
        Wire.encode(bare.build()).length,
        page.getItemsCount());
  }

  private static Row stored(String what, Page page) {
    long copies = 0;
    long originals = 0;
    for (Original original : Proofs.verify(page)) {
      Entry entry = original.entry();
      originals += bodyBytes(entry);
      copies +=
          bodyBytes(
              SiteCopy.of(original, "berlin", 0)
                  .at(entry.stamp(), entry.sequence(), new byte[Entry.SALT_BYTES]));
    }
    return row(
        "Bytes of a stored body, the copy beside its original: " + what,
        (double) copies,
        (double) originals,
        page.getItemsCount());
  }

  private static int bodyBytes(Entry entry) {
    return entry.salt().length + entry.payload().length;
  }

  private static Row row(String line, double with, double without, int entries) {
    return Row.toCompare(
        line + ", in a log of " + Row.number(LOG),
        "%s B (+%s)".formatted(Row.number(with / entries), Row.number((with - without) / entries)),
        Row.number(without / entries) + " B",
        Row.number(with / without));
  }
}
