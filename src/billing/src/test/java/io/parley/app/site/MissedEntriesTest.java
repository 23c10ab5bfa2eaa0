package io.parley.app.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.proto.Missed;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissedEntriesTest {
  private static final MissedEntries NONE = new MissedEntries(List.of());

  private static Missed lost(String stream, int hour) {
    long time = TimeUnit.HOURS.toMicros(hour);
    return Missed.newBuilder()
        .setStream(stream)
        .setOrigin("a")
        .setCount(1)
        .setFrom(time)
        .setTo(time)
        .build();
  }

  private static MissedEntries with(MissedEntries before, int firstHour, int lastHour, long now) {
    return before.with(
        IntStream.rangeClosed(firstHour, lastHour).mapToObj(hour -> lost("s", hour)).toList(),
        one -> 0L,
        now);
  }

  @Test
  void pagesThatOverlapCountEachEntryOnceAtOneNodeOrTwo() {
    MissedEntries three = with(NONE, 1, 3, 10);
    assertEquals(three, with(three, 2, 3, 20));
    assertEquals(5, with(three, 2, 5, 20).count(false));
    assertEquals(
        5, MissedEntries.of(List.of(with(NONE, 1, 5, 9).stored(), three.stored())).count(false));
  }

  @Test
  void theOldestAreJoinedWithoutLosingTheirCountOrBecomingNew() {
    MissedEntries all = with(with(NONE, 1, MissedEntries.MAX, 10), 1000, 1009, 20);
    assertEquals(MissedEntries.MAX, all.all().size());
    assertEquals(MissedEntries.MAX + 10, all.count(false));
    assertEquals(10, all.all().stream().filter(one -> one.getReported() == 20).count());
  }

  @Test
  void tooManyStreamsGiveAnUnknownCountThatConcernsAllOfThem() {
    MissedEntries all =
        NONE.with(IntStream.range(0, 300).mapToObj(i -> lost("s" + i, 1)).toList(), one -> 0L, 10);
    assertEquals(MissedEntries.MAX, all.all().size());
    assertTrue(
        all.all().stream().anyMatch(one -> one.getStream().equals("**") && one.getCount() == 0));
  }

  @Test
  void anEntryThatIsLostAtOneNodeAndErasedAtAnotherCountsOnce() {
    MissedEntries erased =
        NONE.with(List.of(lost("s", 1).toBuilder().setErased(true).build()), one -> 0L, 20);
    MissedEntries both = MissedEntries.of(List.of(with(NONE, 1, 1, 10).stored(), erased.stored()));
    assertEquals(1, both.count(false) + both.count(true));
  }
}
