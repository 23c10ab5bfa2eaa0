package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.api.problem.Confirmation;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Summary;
import io.parley.app.view.http.ViewType;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryFilter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which views get the time rules, and what their statements bill. */
class TimeRulesTest extends SalesFixture {
  private static final String PRICE =
      "case when t at time zone `Europe/Berlin` >= `2027-01-05T12:00:00` then 2 * n else n end";

  private static String view(String price, String more) {
    return "{'streams':'use.*','time':'/t','period':'month','computed':{'cost':'%s'},'values':{'n':{'sum':'cost'}}%s}"
        .formatted(price, more)
        .replace('\'', '"')
        .replace('`', '\'');
  }

  private ViewType type(@Nullable String from) {
    return new ViewType(a.node.views, a.statements, EntryFilter.ALL, from)
        .with(new Confirmation(true));
  }

  private int put(String json, @Nullable String from) {
    a.node.write(type(from).putting(VIEW, json));
    pass(Duration.ZERO);
    return a.node.views.get(VIEW).definition().rules();
  }

  private void call(String time, int minutes) {
    a.node.append("use.a", "acme", null, "{'t':'%s','n':%s}".formatted(time, minutes));
  }

  @Test
  void aNewViewComparesTimesAndItsStatementNamesThoseRules() {
    assertEquals(4, put(view(PRICE, ""), null));
    call("2027-01-05T10:30:00Z", 1);
    call("2027-01-05T11:30:00Z", 10);
    call("2027-01-05T13:00:00+01:00", 100);
    assertEquals("221", total(a));
    Heading signed = Heading.parse(close(JANUARY).heading().opening().build());
    assertEquals(4, signed.reading());
    assertEquals(4, signed.definition().rules());
  }

  @Test
  void aClosedPeriodKeepsItsFiguresWhenLaterOnesGetTheRules() {
    String afternoon =
        "case when t at time zone `Europe/Berlin` >= left(t, 10) || `T12:00` then 2 * n else n end";
    put(view(afternoon, ",'rules':3"), null);
    call("2027-01-05T11:30:00Z", 1);
    call("2027-02-05T11:30:00Z", 10);
    Summary january = close(JANUARY);
    assertEquals(3, put(view(afternoon, ""), null));
    assertEquals(3, put(view(afternoon, ",'fields':{'mail':'/mail'}"), FEBRUARY));
    assertEquals("11", total(a));
    assertEquals(4, put(view(afternoon, ",'fields':{'mail':'/mail'},'rules':4"), FEBRUARY));
    assertEquals("21", total(a));
    assertEquals(3, january.heading().reading());
    assertEquals("20", billed(FEBRUARY));
  }

  @Test
  void aViewGetsThemWithTheFirstFormulaThatTheyAffect() {
    assertEquals(3, put(view("n * 2", ""), null));
    assertEquals(4, put(view(PRICE, ""), FEBRUARY));
  }

  @Test
  void theyCannotBeginAtAPeriodIfTheyMayMoveEntries() {
    String dated =
        view("n", ",'rules':3")
            .replace("\"/t\"", "\"at\"")
            .replace("{\"cost\"", "{\"at\":\"case when t > u then t else u end\",\"cost\"");
    put(dated, null);
    assertThrows(InvalidInputException.class, () -> put(dated.replace(":3", ":4"), FEBRUARY));
  }
}
