package io.parley.app.view;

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
    long length =
        ViewCalendar.of(BERLIN).end(Window.DAY, at(time))
            - ViewCalendar.of(BERLIN).start(Window.DAY, at(time));
    return Duration.ofNanos(1000 * length).toHours();
  }

  @Test
  void aDayFollowsTheClocks() {
    assertEquals(23, hoursOfDay("2027-03-28T12:00:00Z"));
    assertEquals(25, hoursOfDay("2027-10-31T12:00:00Z"));
  }

  @Test
  void aMonthBeginsAtLocalMidnight() {
    long start = ViewCalendar.of(BERLIN).start(Window.MONTH, at("2027-01-31T23:30:00Z"));
    assertEquals("2027-02-01T00:00:00+01:00", EventTime.format(start, BERLIN));
  }

  @Test
  void anHourFollowsAnOffsetWithMinutes() {
    ZoneId zone = ZoneId.of("Asia/Kathmandu");
    long start = ViewCalendar.of(zone).start(Window.HOUR, at("2027-01-01T00:00:00Z"));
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
    long start = ViewCalendar.of(zone).start(window, time);
    long end = ViewCalendar.of(zone).end(window, time);
    assertTrue(
        start <= time
            && time < end
            && ViewCalendar.of(zone).start(window, end - 1) == start
            && ViewCalendar.of(zone).start(window, end) == end
            && ViewCalendar.of(zone).end(window, start) == end,
        () -> window + " at " + EventTime.instant(time) + " in " + zone);
  }
}
