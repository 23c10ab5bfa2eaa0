package io.parley.app.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodTest {
  private static ViewDefinition view(String members) {
    return ViewDefinition.parse(
        ("{'streams':'s','zone':'Europe/London'," + members + "}").replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'period':'week'                                  | 2027-01-01       | 2026-W53   | 2026-12-28T00:00:00Z | 2027-01-04T00:00:00Z
          'period':'week','periodStart':{'day':'Sunday'}   | 2026-03-02       | 2026-W09   | 2026-03-01T00:00:00Z | 2026-03-08T00:00:00Z
          'period':'quarter'                               | 2026-03-31 23:59 | 2026-Q1    | 2026-01-01T00:00:00Z | 2026-04-01T00:00:00+01:00
          'period':'quarter','periodStart':{'day':6}       | 2026-01-05       | 2025-Q4    | 2025-10-06T00:00:00+01:00 | 2026-01-06T00:00:00Z
          'period':'month','periodStart':{'day':15}        | 2026-03-14       | 2026-02    | 2026-02-15T00:00:00Z | 2026-03-15T00:00:00Z
          'period':'month','periodStart':{'day':31}        | 2026-03-01       | 2026-02    | 2026-02-28T00:00:00Z | 2026-03-31T00:00:00+01:00
          'period':'day','periodStart':{'time':'04:00'}    | 2026-03-02 03:59 | 2026-03-01 | 2026-03-01T04:00:00Z | 2026-03-02T04:00:00Z
          'period':'day','periodStart':{'time':'04:00'}    | 2026-03-02       | 2026-03-02 | 2026-03-02T04:00:00Z | 2026-03-03T04:00:00Z
          'period':'day','periodStart':{'time':'01:30'}    | 2026-03-29 12:00 | 2026-03-29 | 2026-03-29T02:30:00+01:00 | 2026-03-30T01:30:00+01:00
          """)
  void aPeriodIsNamedAfterItsStart(
      String members, String time, String name, String start, String end) {
    ViewDefinition view = view(members);
    Period period = view.periodAt(view.readBound("from", time));
    assertEquals(name, period.name());
    assertEquals(new ClosedBounds.Bounds(start, end), view.bounds(period));
    assertEquals(period, view.periodNamed(name));
    assertEquals(view, ViewDefinition.parse(view.stored()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'period':'day','periodStart':{'day':2}          | periodStart.day
          'period':'week','periodStart':{'day':8}         | periodStart.day
          'period':'month','periodStart':{'day':'monday'} | periodStart.day
          'period':'month','periodStart':{'day':32}       | periodStart.day
          'periodStart':{'time':'24:00'}                  | periodStart.time
          'since':'2026-03'                               | since
          'period':'week','since':'2027-W53'              | since
          'period':'quarter','since':'2026-Q5'            | since
          """)
  void aWrongStartIsNamed(String members, String field) {
    assertTrue(
        assertThrows(InvalidInputException.class, () -> view(members))
            .getMessage()
            .startsWith(field + ": "));
  }

  @Test
  void periodsWithAnyStartLeaveNoGapWhereClocksChange() {
    for (String id :
        List.of(
            "Europe/London",
            "Pacific/Apia",
            "America/St_Johns",
            "America/Sao_Paulo",
            "Australia/Lord_Howe")) {
      ZoneId zone = ZoneId.of(id);
      for (String time : List.of("00:01", "01:30", "02:15", "23:30")) {
        ViewCalendar calendar =
            new ViewCalendar(zone, new PeriodStart(30, DayOfWeek.SUNDAY, LocalTime.parse(time)));
        for (ZoneOffsetTransition change : zone.getRules().getTransitions()) {
          for (Window unit : List.of(Window.DAY, Window.WEEK, Window.MONTH, Window.QUARTER)) {
            long at = change.toEpochSecond() * 1_000_000;
            Period period = Period.at(at, unit, calendar);
            assertTrue(period.has(at), () -> id + " " + change);
            assertEquals(period, Period.at(period.end() - 1, unit, calendar));
            assertEquals(period.end(), Period.at(period.end(), unit, calendar).start());
            assertEquals(period, Period.parse("period", period.name(), unit, calendar));
          }
        }
      }
    }
  }
}
