package io.parley.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import org.junit.jupiter.api.Test;

class WindowTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static long at(String time) {
    return EventTime.micros(Instant.parse(time));
  }

  private static long hoursOfDay(String time) {
    long length = Window.DAY.end(at(time), BERLIN) - Window.DAY.start(at(time), BERLIN);
    return Duration.ofNanos(1000 * length).toHours();
  }

  @Test
  void aDayFollowsTheClocks() {
    assertEquals(23, hoursOfDay("2027-03-28T12:00:00Z"));
    assertEquals(25, hoursOfDay("2027-10-31T12:00:00Z"));
  }

  @Test
  void aMonthBeginsAtLocalMidnight() {
    long start = Window.MONTH.start(at("2027-01-31T23:30:00Z"), BERLIN);
    assertEquals("2027-02-01T00:00:00+01:00", EventTime.format(start, BERLIN));
  }

  @Test
  void anHourFollowsAnOffsetWithMinutes() {
    ZoneId zone = ZoneId.of("Asia/Kathmandu");
    long start = Window.HOUR.start(at("2027-01-01T00:00:00Z"), zone);
    assertEquals("2027-01-01T05:00:00+05:45", EventTime.format(start, zone));
  }

  @Test
  void windowsLeaveNoGapAtAnyChangeOfAnyZone() {
    for (String id : ZoneId.getAvailableZoneIds()) {
      ZoneId zone = ZoneId.of(id);
      for (ZoneOffsetTransition change : zone.getRules().getTransitions()) {
        for (long seconds : new long[] {-1, 0, 1800}) {
          for (Window window : Window.values()) {
            assertCovered(window, (change.toEpochSecond() + seconds) * 1_000_000, zone);
          }
        }
      }
    }
  }

  private static void assertCovered(Window window, long time, ZoneId zone) {
    long start = window.start(time, zone);
    long end = window.end(time, zone);
    assertTrue(
        start <= time
            && time < end
            && window.start(end - 1, zone) == start
            && window.start(end, zone) == end
            && window.end(start, zone) == end,
        () -> window + " at " + EventTime.instant(time) + " in " + zone);
  }
}
