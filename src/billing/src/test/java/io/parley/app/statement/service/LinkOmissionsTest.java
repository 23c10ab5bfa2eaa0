package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link's totals are partial if an entry that they leave out could be its customer's. */
@NullMarked
class LinkOmissionsTest extends SalesFixture {
  private static final String SALES =
      "{'streams':'use.*','time':'/t','key':'/who','period':'month','values':{'n':{'sum':'/n'}}}";
  private static final String UNKNOWN_KEY =
      "{'rejected':0,'conflicts':0,'expired':false,'unknownKey':true}".replace('\'', '"');

  private final LinkReads ann = LinkReads.of(a, "ann", "");

  @BeforeEach
  void sellToAnn() {
    define(SALES);
    sell("1", "{'t':'2027-01-05','who':'ann','n':7}");
  }

  private Entry sell(@Nullable String id, String json) {
    return a.node.append("use.a", null, id, json.replace('\'', '"'));
  }

  private static String omitted(LinkReads link) {
    return String.valueOf(link.json("totals?partial=true").get("omitted"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'t':'2027-01-06','who':'ann','n':",
        "{'t':'2027-01-06','who':['ann','bob'],'n':1}",
        "{'t':'2027-01-06','n':'x'}"
      })
  void anEntryWithoutAReadableKeyMarksTheTotalsUntilItIsCorrected(String json) {
    Entry rejected = sell(null, json);
    assertTrue(ann.text("totals").startsWith("409 These totals may lack"), ann.text("totals"));
    assertTrue(ann.text("unbilled/2027-01").startsWith("409 The statement of 2027-01 may lack"));
    assertEquals("7", ann.items("totals?partial=true", "values/n"));
    assertEquals(UNKNOWN_KEY, omitted(ann));

    a.node.correct(Correction.of(rejected, IdWindow.EMPTY), rejected, null, null);
    assertEquals("7", ann.items("totals", "values/n"));
  }

  @Test
  void aViewWithoutPeriodsMarksThemToo() {
    define(SALES.replace("'period':'month',", ""));
    sell(null, "no JSON");
    assertEquals(UNKNOWN_KEY, omitted(ann));
  }

  @Test
  void otherKeysTimesAndSitesLeaveThemWhole() {
    sell(null, "{'t':'2027-01-06','who':'bob','n':'x'}");
    sell(null, "{'t':'2027-01-06','n':1}");
    assertEquals("7", ann.items("totals", "values/n"));

    sell(null, "{'t':'2027-02-06','n':'x'}");
    assertEquals("7", ann.items("totals?to=2027-02-01", "values/n"));
    assertFalse(LinkReads.of(a, "ann", "york").json("totals").containsKey("partial"));
  }

  @Test
  void aConflictMarksTheTotalsOfBothItsCustomers() {
    sell("1", "{'t':'2027-01-05','who':'bob','n':7}");
    assertEquals(UNKNOWN_KEY, omitted(ann));
    assertTrue(LinkReads.of(a, "bob", "").text("totals").contains("1 entry in conflict"));
    assertFalse(LinkReads.of(a, "cyrus", "").json("totals").containsKey("partial"));
  }
}
