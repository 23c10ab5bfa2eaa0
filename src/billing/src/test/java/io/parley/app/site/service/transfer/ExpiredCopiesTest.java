package io.parley.app.site.service.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.Written;
import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.Provenance;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The span in which the cut copy of a sale has arrived. Berlin wrote the sale at minute 30. */
class ExpiredCopiesTest {
  private static final long MINUTE = 60_000_000;
  private static final long NOW = 100 * MINUTE;

  /** The copy of another sale with the same id. */
  private static Entry copy(long written, long arrived) {
    Provenance from =
        new Provenance(
            "berlin", new Origin("b", 1), 0, written * MINUTE, written * MINUTE, 0, new byte[1]);
    return new NewEntry(
            "sales",
            "a/b",
            new byte[1],
            new EntryAttributes("k", Identity.of("1"), "site:berlin", null, null, from))
        .at(new Stamp(new Origin("hq", 1), 1, arrived * MINUTE), 0, new byte[Entry.SALT_BYTES]);
  }

  private static List<Long> span(long nextUse, Entry... copies) {
    EntryErasure erasure =
        EntryErasure.newBuilder()
            .setHasIdentity(true)
            .setWritten(Written.newBuilder().setTime(30 * MINUTE).setNext(nextUse * MINUTE))
            .build();
    Source berlin = new Source("berlin", List.of("sales"), 0, 0, true, false);
    Provenance.Scope scope = new ExpiredCopies(berlin, erasure, List.of(copies)).scope(NOW);
    return List.of(scope.from(), scope.to());
  }

  @Test
  void theOrderOfTheOtherCopiesDoesNotMatter() {
    Entry expired = copy(10, 50).without(new Absence(Absence.Cause.EXPIRED, 0, null));
    Entry earlier = copy(20, 51);
    Entry later = copy(60, 70);
    List<Long> expected = List.of(earlier.timestamp() + 1, later.timestamp());
    assertEquals(expected, span(0, later, earlier, expired));
    assertEquals(expected, span(0, expired, earlier, later));
  }

  @Test
  void theNextUseOfTheIdIsNoBoundIfAnEarlierSaleHasArrivedAfterIt() {
    Entry earlier = copy(20, 51);
    assertEquals(List.of(earlier.timestamp() + 1, NOW), span(40, earlier));
  }
}
