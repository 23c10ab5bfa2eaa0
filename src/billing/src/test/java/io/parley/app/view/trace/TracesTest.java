package io.parley.app.view.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.parley.app.view.Fate;
import io.parley.app.view.rows.Part;
import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TracesTest {
  private static final Origin ORIGIN = new Origin("n1", 1);
  private static final Coverage.Removal EXPIRY = Coverage.Removal.expiry(new Part(ORIGIN, "s"));

  private static Traces gone(Fate fate, long first, long last) {
    Trace.Facts facts = new Trace.Facts(fate, "2027-01", "s", null);
    return Traces.of(
        LongStream.rangeClosed(first, last)
            .mapToObj(
                version -> new Trace(Trace.Kind.UNSETTLED, new EntryRef(ORIGIN, version), facts))
            .toList(),
        List.of());
  }

  private static Traces read(long gap, long upTo) {
    return Traces.of(
        List.of(), List.of(new Coverage(EXPIRY, new Coverage.Gap(gap, 10 * gap), upTo)));
  }

  private static List<String> records(Traces traces) {
    return traces.names().stream()
        .map(name -> name + " " + HexFormat.of().formatHex(traces.encode(name)))
        .toList();
  }

  @Test
  void theStoredFormHasRangesAndStaysAsItIs() {
    Traces traces = gone(Fate.LOST, 3, 400).plus(read(2, 400));
    assertEquals(
        List.of(
            "UNSETTLED/n1~0000000000000001/0 0a554e534554544c45446e3100000000000000000100054c4f535408323032372d3031027300018e030300",
            "READ/expired/n1~0000000000000001/206 006e310000000000000000015c94d220830d8f3e02149003"),
        records(traces));
    Map<String, List<byte[]>> stored =
        traces.names().stream()
            .collect(Collectors.toMap(name -> name, name -> List.of(traces.encode(name))));
    assertEquals(records(traces), records(Traces.decode(stored)));
  }

  @Test
  void nodesThatDisagreeOnAFateCountTheEntryOnceAndKeepTheLoss() {
    Traces repeated = gone(Fate.REPEATED, 1, 600);
    Traces lost = gone(Fate.LOST, 501, 700);
    Traces both = repeated.plus(lost);
    assertEquals(records(gone(Fate.REPEATED, 1, 500).plus(lost)), records(both));
    assertEquals(records(both), records(lost.plus(repeated)));
    assertSame(both, both.plus(repeated));
  }

  @ParameterizedTest
  @CsvSource({"0,9, 9,9, 0", "4,9, 9,9, 40", "0,5, 4,9, 0", "0,3, 4,9, 40"})
  void aGapRemainsOnlyIfNoNodeHasReadIt(
      long gap, long upTo, long otherGap, long otherUpTo, long unread) {
    assertEquals(unread, read(gap, upTo).plus(read(otherGap, otherUpTo)).unreadExpired());
    assertEquals(unread, read(otherGap, otherUpTo).plus(read(gap, upTo)).unreadExpired());
  }

  @Test
  void aTraceThatIsAddedDuringACommitStaysUnpublished() {
    TraceReplica replica = new TraceReplica();
    replica.add(gone(Fate.LOST, 1, 1));
    TraceReplica.Outgoing sent = replica.outgoing(9);
    replica.add(gone(Fate.LOST, 2, 2));
    replica.published(sent);
    replica.stored(any -> true, sent.added());
    assertEquals(records(gone(Fate.LOST, 1, 2)), records(replica.all()));
    assertEquals(records(replica.all()), records(replica.unpublished()));
  }
}
