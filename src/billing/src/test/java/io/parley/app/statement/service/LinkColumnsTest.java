package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Disclosure;
import io.parley.access.ForbiddenException;
import io.parley.app.statement.Statement;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.Slice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link that shows the total and the item must not reveal the cost or the note. */
@NullMarked
class LinkColumnsTest extends SalesFixture {
  // The hidden columns come first, so that a wrong position shows them.
  private static final String SALES =
      """
      {'streams':['use.*'],'time':'/t','period':'month','fields':{'note':'/note','item':'/item'},
       'values':{'cost':{'sum':'/cost'},'total':{'sum':'/total'}}}
      """;

  private final LinkReads all = LinkReads.of(a, "bob", "");
  private final LinkReads bob = all.showing(Disclosure.FIELDS, "total", "item");

  @BeforeEach
  void billJanuary() {
    define(SALES);
    for (String month : List.of(JANUARY, FEBRUARY)) {
      String sale = "{'t':'%s-05','item':'tea','note':'slow payer','cost':7319.5,'total':12}";
      a.node.append("use.a", "bob", null, sale.formatted(month).replace('\'', '"'));
    }
    pass(Duration.ZERO);
    close(JANUARY);
  }

  private static boolean reveals(String text) {
    return text.matches("(?s).*(cost|7319\\.5|note|slow payer).*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "views",
        "totals",
        "totals?by=key,item&window=month&sort=-total",
        "totals?by=x",
        "totals?values=x",
        "totals?sort=x",
        "totals?filter=cots > 0",
        "totals?filter=noet = 'x'",
        "totals?derive=x=cots",
        "totals.csv?by=item",
        "entries",
        "entries?sort=x",
        "entries.csv",
        "periods",
        "period/2027-01",
        "statements/2027-01",
        "statement/2027-01/1",
        "statement/2027-01/1?by=item",
        "statement/2027-01/1?by=x",
        "csv/2027-01/1",
        "csv/2027-01/1?by=item",
        "unbilled/2027-02",
        "unbilled.csv/2027-02?by=item"
      })
  void noResponseHasAHiddenColumn(String request) {
    assertTrue(reveals(all.text(request)), all.text(request));
    assertFalse(reveals(bob.text(request)), bob.text(request));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "totals?values=cost",
        "totals?sort=cost",
        "totals?by=note",
        "totals?missing=note",
        "totals?field.note=x",
        "totals?filter=cost > 0",
        "totals?filter=note like 's%'",
        "totals?derive=x=total(cost)",
        "totals?derive=x=note",
        "totals?by=key&having=cost > 0",
        "entries?sort=cost",
        "entries?field.note=x",
        "statement/2027-01/1?by=note",
        "unbilled/2027-02?by=note"
      })
  void aHiddenColumnIsLikeOneThatTheViewLacks(String request) {
    String refusal = bob.text(request);
    assertTrue(refusal.startsWith("400"), refusal);
    assertEquals(
        bob.text(request.replaceAll("cost|note", "wxyz")),
        refusal.replace("cost", "wxyz").replace("note", "wxyz"));
  }

  @Test
  void theChosenColumnsHaveTheirOwnFigures() {
    assertEquals("{item:tea} {total:24}", bob.items("totals?by=item", "fields", "values"));
    assertEquals("{item:tea} {total:12}", bob.items("entries?to=2027-02-01", "fields", "values"));
    assertEquals("{total:12} true", bob.items("statements/2027-01", "values", "narrowed"));
    for (String lines : List.of("statement/2027-01/1", "unbilled/2027-02")) {
      assertEquals("{total:12}", bob.items(lines, "values"));
      assertEquals("{item:tea} {total:12}", bob.items(lines + "?by=item", "fields", "values"));
    }
    assertTrue(bob.text("csv/2027-01/1?by=item").matches("(?s).*item,total\r\n.*bob,tea,12\r\n"));
    assertTrue(bob.text("entries.csv").matches("(?s).*site,item,total,origin.*,,tea,12,.*"));
    expire("use.a");
    assertEquals("{total:12}", bob.items("totals?to=2027-02-01", "values"));
  }

  @Test
  void aLinkWhoseColumnsAreGoneShowsNoOthers() {
    assertEquals("{}", all.showing(Disclosure.TOTALS, "earlier").items("totals", "values"));
  }

  @Test
  void onlyALinkWithAllColumnsGetsTheSignedLine() {
    assertThrows(ForbiddenException.class, () -> signedLine("total", "item", "note"));
    assertThrows(ForbiddenException.class, () -> signedLine("total", "item", "cost"));
    assertTrue(signedLine("total", "item", "note", "cost").isPresent());
  }

  private Optional<?> signedLine(String... columns) {
    VisibleBooks books =
        a.books().within(new Slice(Set.of("bob"), Set.of(), new Columns(Set.of(columns))));
    Statement statement = books.statement(books.definition().periodNamed(JANUARY), 1);
    return books.signedLine(statement, "bob");
  }
}
