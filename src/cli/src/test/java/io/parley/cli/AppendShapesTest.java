package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.load.SheetFile;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that is loaded again in another shape must not count twice. */
@NullMarked
class AppendShapesTest extends ExportsFixture {
  private static final Path SMALL = Path.of("src/test/resources/exports/small");
  private static final Path ORDERS = SMALL.resolve("orders.json");

  @ParameterizedTest
  @ValueSource(strings = {"--finished", "--row-ids", "--id-field=id"})
  void theLinesOfOrdersTakeThePlaceOfTheOrders(String ids) {
    defineView("at", "quantity");
    String append = "append s --records orders " + ids;
    parley(append, "--dry-run", ORDERS).expect(0, "--lines lines");
    assertEquals("", parley(append, ORDERS).expect(0, "Appended 3").err());
    append += " --lines lines --key-field sku";
    parley(append, ORDERS).expect(6);
    parley(append, ORDERS, "--supersede=orders.json").expect(0);
    parley(append, ORDERS).expect(0, "Appended 0");
    assertEquals("1 for 5", totals("--key", "comb"));
    assertEquals("2 for 3", totals("--key", "soap"));
    assertEquals("2 for 2", totals("--key", "towel"));
    assertEquals("5 for 10", totals());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--finished", "--row-ids", "--id-field=id"})
  void ordersDoNotCountBesideTheirLines(String ids) {
    String append = "append s --records orders " + ids;
    parley(append, "--lines=lines", ORDERS).expect(0, "Appended 5");
    parley(append, "--lines=lines", ORDERS).expect(0, "Appended 0");
    parley(append, ORDERS).expect(6);
    assertEquals(5, payloads().lines().count());
  }

  @Test
  void linesKeepTheirIdsWhenAMemberIsLeftOutLater() throws IOException {
    String append = "append s --lines l --id-field id";
    String order = "{\"id\":\"%s\",%s\"l\":[{\"n\":1},{\"n\":2}]}\n";
    String first = order.formatted("A", "");
    parley(append, write("a", first)).expect(0, "Appended 2");
    parley(append, "--leave-out=mail", write("b", first + order.formatted("B", "\"mail\":\"x\",")))
        .expect(0, "Appended 2");
  }

  @Test
  void oneArrayDoesNotCountBesideAllOfThem() {
    Path file = SMALL.resolve("by-project.json");
    parley("append s --records projects.blog", file).expect(0, "left out");
    parley("append s --records projects/*", file).expect(6, "count twice");
    parley("append t --records projects/*", file).expect(0, "Appended 5");
    parley("append t --records projects/*", file).expect(0, "Appended 0");
    parley("append t --records projects.blog", file).expect(6, "count twice");
  }

  @Test
  void leavingOutHiddenRowsAfterwardsDoublesNothing() throws IOException {
    defineView("d", "n");
    String rows = "d;n~!2020-03-01;100~2020-03-02;1~2020-03-03;10";
    Path book = SheetFile.write(folder.resolve("t.xlsx"), rows, "0", false);
    parley("append s", book).expect(2, "line 2 is hidden");
    parley("append s --hidden-rows keep", book).expect(0, "Appended 3");
    parley("append s --hidden-rows skip", book).expect(6, "with its hidden rows");
    parley("append s --hidden-rows skip --supersede t.xlsx", book).expect(0);
    parley("append s --hidden-rows skip", book).expect(0, "Appended 0");
    parley("append s --hidden-rows keep", book).expect(6, "without its hidden rows");
    assertEquals("2 for 11", totals());
  }
}
