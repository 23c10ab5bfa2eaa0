package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node makes of the entries of {@code parley-kafka.jar}. */
class RollUpsTest extends SalesFixture {
  @BeforeEach
  void appendARollUpOfAnHour() {
    define(
        "{'streams':'use.*','time':'/last','key':'/key','period':'month',"
            + "'values':{'n':{'sum':'/values/n','optional':true}}}");
    a.node.append(
        "use.a",
        "acme",
        "1",
        "{'key':'acme','start':'2027-01-05T10:00:00Z','end':'2027-01-05T11:00:00Z',"
            + "'last':'2027-01-05T10:20:00Z','events':2,'values':{'n':'42'},'offsets':{}}");
    pass(Duration.ZERO);
  }

  @Test
  void aStatementCountsThePlaceholdersOfItsPeriod() {
    String placeholder = "{'key':{'deadLetter':'in/0/%s'},'last':'2027-0%1$s-05T10:00:00Z'}";
    a.node.append("use.a", null, "january", placeholder.formatted(1));
    a.node.append("use.a", null, "february", placeholder.formatted(2));
    var figures = close(JANUARY).figures();
    assertEquals(1, figures.rejected());
    assertEquals("42", figures.values().get(0));
  }

  @ParameterizedTest
  @CsvSource({
    "window=minute, true",
    "from=2027-01-05T10:10:00Z, true",
    "from=2027-01-05T10:00:00Z&to=2027-01-05T10:10:00Z, true",
    "window=hour, false",
    "from=2027-01-05T10:00:00Z&to=2027-01-05T11:00:00Z, false",
    "window=month, false"
  })
  void totalsThatDivideARollUpGetAWarning(String query, boolean warns) {
    JsonObject totals = totals(a, query);
    assertEquals(
        warns,
        String.valueOf(totals.get("warnings")).contains("roll-ups by the hour"),
        totals::toString);
  }
}
