package io.parley.api.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.replica.EntryFilter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterQueryTest {
  private static EntryFilter parse(String name, String... values) {
    return FilterQuery.of(Map.of(name, List.of(values))).parse();
  }

  private static String refusal(FilterQuery query) {
    Problem problem = Problems.of(assertThrows(RuntimeException.class, query::parse));
    assertEquals(400, problem.status());
    return problem.detail();
  }

  @Test
  void anEmptyQuerySelectsEverything() {
    assertEquals(EntryFilter.ALL, FilterQuery.of(Map.of()).parse());
  }

  @Test
  void aStreamMayMatchAnyOfThePatterns() {
    EntryFilter filter = parse("stream", "orders.*", "audit");
    assertTrue(filter.matchesStream("orders.berlin"));
    assertTrue(filter.matchesStream("audit"));
    assertFalse(filter.matchesStream("orders"));
  }

  @ParameterizedTest
  @CsvSource({
    "1970-01-01T00:00:01Z, 1000000",
    "1970-01-01t00:00:01.5z, 1500000",
    "1970-01-01T02:00:01+02:00, 1000000",
    "1969-12-31T23:30:01-00:30, 1000000",
    "1970-01-01T00:00:00.000001001Z, 2",
    "0001-01-01T00:00:00Z, 0",
    "9999-12-31T23:59:59Z, 253402300799000000"
  })
  void timesBecomeMicroseconds(String time, long micros) {
    assertEquals(micros, parse("from", time).from());
    assertEquals(micros, parse("to", time).to());
  }

  @ParameterizedTest
  @CsvSource({
    "from, yesterday, RFC 3339",
    "from, 2026-03-01, RFC 3339",
    "from, 2026-03-01T08:00:00, RFC 3339",
    "to, 2026-02-30T08:00:00Z, RFC 3339",
    "to, 2026-03-01T08:00:00+25:00, RFC 3339",
    "to, +999999999-03-01T08:00:00Z, RFC 3339",
    "to, 2026-03-01T08:00:00 02:00, %2B",
    "stream, orders..berlin, tokens",
    "stream, **.berlin, final **"
  })
  void aBadValueIsNamed(String name, String value, String hint) {
    String detail = refusal(FilterQuery.of(Map.of(name, List.of(value))));
    assertTrue(detail.startsWith(name + ": got") && detail.contains(value), detail);
    assertTrue(detail.contains(hint), detail);
  }

  @Test
  void aRangeMayBeEmptyButNotReversed() {
    String early = "2026-03-01T09:00:00+02:00";
    EntryFilter empty = new FilterQuery(List.of(), null, early, early).parse();
    assertEquals(empty.from(), empty.to());
    String detail = refusal(new FilterQuery(List.of(), null, "2026-03-01T08:00:00Z", early));
    assertTrue(detail.contains("not after to"), detail);
  }
}
