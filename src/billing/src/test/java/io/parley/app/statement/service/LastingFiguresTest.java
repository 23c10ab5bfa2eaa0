package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.http.ViewType;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.RetentionLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a view knows of gone entries outlasts a new price, and reaches a new node. */
class LastingFiguresTest extends SalesFixture {
  @BeforeEach
  void defineView() {
    define(DATED);
  }

  private void changePrice() {
    String price =
        DATED
            .replace("'sum':'/n'", "'sum':'cost'")
            .replace("'values'", "'computed':{'cost':'n * 3'},'values'");
    a.node.write(
        new ViewType(a.node.views, a.statements, EntryFilter.ALL)
            .putting(VIEW, price.replace('\'', '"'), "2027-04"));
    pass(Duration.ZERO);
  }

  private List<StatementNode> afterNewPriceAndNode() {
    changePrice();
    StatementNode b = join("b");
    pass(Duration.ZERO);
    return List.of(a, b);
  }

  @Test
  void anErasedEntryDoesNotReturnToAClosedTotal() {
    Entry erased =
        a.node.append("use.a", "acme", "1", "{'t':'2027-01-05T10:00:00Z','n':7,'mail':'x'}");
    sale("2", "2027-01-05", 5);
    close(JANUARY);
    erase(erased);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    for (StatementNode node : afterNewPriceAndNode()) {
      assertEquals("5", total(node));
      assertFalse(totals(node, "values=n").containsKey("includesErased"));
    }
  }

  @Test
  void anOpenAccountStaysKnownEvenIfThePriceFollowsTheErasureAtOnce() {
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    sale("2", "2027-02-05", 5);
    sale(a, "use.a", "bob", "3", "2027-02-05", 9);
    pass(Duration.ZERO);
    a.node.erase("bob");
    for (StatementNode node : afterNewPriceAndNode()) {
      assertEquals("unbilled 1, erased 1", node.status(FEBRUARY).account().total().toString());
    }
  }

  @Test
  void anEntryThatNoNodeHasReadIsUnknownAtAllOfThem() {
    a.node.write(a.node.views.deleting(VIEW));
    erase(sale("1", "2027-02-05", 7));
    define(DATED);
    for (StatementNode node : afterNewPriceAndNode()) {
      assertEquals("erased unknown", node.status(FEBRUARY).account().total().toString());
    }
  }

  @Test
  void theErasureOfARepeatMarksTheTotalOfItsExpiredEntry() {
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    a.limit("use.a", RetentionLimits.NONE, RetentionLimits.NONE);
    erase(sale("1", "2027-01-05", 7));
    for (StatementNode node : afterNewPriceAndNode()) {
      assertTrue(totals(node, "values=n").getBoolean("includesErased", false));
    }
  }

  @Test
  void aStatementTakesTheTracesOver() {
    erase(sale("1", "2027-01-05", 7));
    assertEquals(2, storedTraces());
    close(JANUARY);
    pass(Duration.ZERO);
    assertEquals(0, storedTraces());
    changePrice();
    assertEquals("erased 1", account(JANUARY));
    assertEquals("", account(FEBRUARY));
  }

  private long storedTraces() {
    var records = CellKinds.records();
    return a.node.store.all(records.kind()).stream()
        .filter(
            one ->
                one.name().matches("view/\\w+/(UNSETTLED|ERASED)/.*")
                    && records.value(one).length > 0)
        .count();
  }

  @Test
  void anErasureThatHasTakenNoEntryDoesNotLowerTheTotalAtItsExpiry() {
    define(DATED.replace("'period'", "'key':'/mail','period'"));
    sale("1", "2027-01-05", 7);
    sale(a, "use.a", "bob", "2", "2027-01-05", 5);
    close(JANUARY);
    pass(Duration.ZERO);
    a.node.erase("bob@example.org");
    assertEquals("12", total(a));
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("12", total(a));
  }
}
