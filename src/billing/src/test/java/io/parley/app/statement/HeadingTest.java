package io.parley.app.statement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement that a node with other rules for the zone has made. */
class HeadingTest {
  /** Today's rules give Tokyo +09:00. */
  private static final String OPENING =
      """
      {"type":"opening","view":"v","period":"2027-01-05","number":1,\
      "start":"2027-01-05T00:00:00+10:00","end":"2027-01-06T00:00:00+10:00",\
      "definition":{"streams":["a"],"time":"/t","zone":"Asia/Tokyo","period":"day",\
      "fields":{},"values":{"count":{"count":true}}%s}}""";

  private static Heading parse(String more) {
    return Records.read(OPENING.formatted(more).getBytes(UTF_8), Heading::parse);
  }

  private final Heading heading = parse("");
  private final ViewDefinition view = heading.definition();

  private String periodOf(String time) {
    return view.periodAt(view.readBound("time", time)).name();
  }

  @Test
  void aClosedPeriodKeepsItsSignedBoundsAndItsNeighboursJoinThem() {
    assertEquals(OPENING.formatted(""), heading.opening().build().toString());
    assertEquals(heading.period(), view.periodNamed("2027-01-05"));
    assertEquals(heading.period().start(), view.periodNamed("2027-01-04").end());
    assertEquals(heading.period().end(), view.periodNamed("2027-01-06").start());
    assertEquals(heading.period().end(), view.end(Window.DAY, heading.period().start()));
  }

  @ParameterizedTest
  @CsvSource({
    "2027-01-04T13:59:59Z, 2027-01-04",
    "2027-01-04T14:00:00Z, 2027-01-05",
    "2027-01-05T14:00:00Z, 2027-01-06",
    "2027-01-04 23:30, 2027-01-04",
    "2027-01-05, 2027-01-05",
    "2027-01-05 23:30, 2027-01-05",
    "2027-01-06 00:30, 2027-01-06"
  })
  void anInstantFollowsTheBoundsAndALocalTimeItsDate(String time, String period) {
    assertEquals(period, periodOf(time));
  }

  @Test
  void unknownRulesNameALaterRelease() {
    assertTrue(
        assertThrows(IllegalArgumentException.class, () -> parse(",\"rules of a later release\":5"))
            .getMessage()
            .contains("later release"));
  }

  private static String stored(String members, int rules) {
    return OPENING
        .formatted("")
        .replace("\"start\"", members + "\"start\"")
        .replace("{\"streams\"", "{\"rules of a later release\":" + rules + ",\"streams\"");
  }

  @Test
  void aStoredStatementKeepsTheRulesThatItNames() {
    assertEquals(Heading.FIRST_RULES, heading.rules());
    String opening = stored("\"reading\":2,\"viewRules\":3,", 2);
    Heading reuse = Records.read(opening.getBytes(UTF_8), Heading::parse);
    assertEquals(Heading.REUSE_RULES, reuse.rules());
    assertEquals(ViewDefinition.LENIENT_RULES, reuse.reading());
    assertEquals(ViewDefinition.CANONICAL_RULES, reuse.definition().rules());
    assertEquals(opening, reuse.opening().build().toString());
  }

  @Test
  void aStoredSummaryThatNamesRulesFiveHasThoseOfItsOpening() {
    byte[] summary = stored("\"openingRules\":2,", 5).getBytes(UTF_8);
    assertEquals(stored("", 2), Records.read(summary, Heading::parse).opening().build().toString());
  }
}
