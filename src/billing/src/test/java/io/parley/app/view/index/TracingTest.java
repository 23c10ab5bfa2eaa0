package io.parley.app.view.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.rows.Part;
import io.parley.app.view.trace.Coverage;
import io.parley.app.view.trace.Coverage.Gap;
import io.parley.app.view.trace.Coverage.Removal;
import io.parley.app.view.trace.TraceReplica;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.Origin;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A build never claims an entry that it has not read, in whatever order it reports. */
class TracingTest {
  private static final Origin LOG = new Origin("a", 1);
  private static final Part PART = new Part(LOG, "s");
  private static final Gap UNREAD = new Gap(40, 4000);

  private final TraceReplica replica = new TraceReplica();
  private final Tracing tracing = new Tracing("space", replica);

  @Test
  void anErasureDoesNotClaimAnUnreadEntryWhoseExpiryIsUnfinished() {
    tracing.expiredUnread(PART, UNREAD);
    tracing.erasedRead(new Origin("b", 1), 10, 6000);
    tracing.share();

    tracing.erasedRead(LOG, 100, 7000);
    tracing.share();
    assertFalse(replica.all().covers(new Removal(true, 7000, LOG), 40));
    assertTrue(replica.all().covers(new Removal(true, 7000, LOG), 41));
  }

  /** A body that is lost at all nodes has no expiry, whose report could bring the gap later. */
  @Test
  void anUnreadEntryIsReportedWithoutAnExpiry() {
    tracing.expiredUnread(PART, UNREAD);
    assertEquals(UNREAD.timestamp(), tracing.share().unreadExpired());
  }

  @Test
  void aNodeThatHasReadTheEntryClosesItsGap() {
    tracing.expiredUnread(PART, UNREAD);
    tracing.share();
    replica.add(Traces.of(List.of(), List.of(new Coverage(Removal.expiry(PART), Gap.NONE, 40))));

    tracing.erasedRead(LOG, 100, 7000);
    tracing.share();
    assertEquals(0, replica.all().unreadExpired());
    assertEquals(0, replica.all().unreadErased());
  }
}
