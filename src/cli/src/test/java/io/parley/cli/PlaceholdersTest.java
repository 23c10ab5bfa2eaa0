package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cells without a value, such as {@code --}, and the other columns that make a poor id. */
@NullMarked
class PlaceholdersTest extends ExportsFixture {
  private static final String HEADER = "Date,Type,Order number,Amount\n";
  private static final String ORDERS =
      HEADER
          + """
          2026-03-02,Order,A1,10
          2026-03-02,Fee,A1,-1.5
          2026-03-03,Order,A2,10
          2026-03-03,Fee,A2,-1.5
          """;

  private String proposal(String text) throws IOException {
    String plan = parley("append s --dry-run", write("tried.csv", text)).expect(0).out();
    Matcher proposal = Pattern.compile("--id-field \"(.*)\"").matcher(plan);
    return proposal.find() ? proposal.group(1) : "none";
  }

  @ParameterizedTest
  @ValueSource(strings = {"--", "-", "n/a", "#N/A", "—", "NULL"})
  void rowsWithoutAnOrderNumberDoNotReplaceEachOther(String none) throws IOException {
    defineView("Date", "Amount");
    String first = ORDERS + "2026-03-04,Fee,%s,-1\n".formatted(none).repeat(2);
    String next = HEADER + "2026-03-05,Order,A3,10\n2026-03-06,Fee,%s,-4\n".formatted(none);
    assertEquals("none", proposal(first));
    for (int run = 0; run < 2; run++) {
      for (Path file : new Path[] {write("a.csv", first), write("b.csv", next)}) {
        parley("append s --replace --id-field", "Order number,Type", file).expect(0);
      }
      assertEquals("8 for 21.0", totals());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--replace", "--growing"})
  void aStoredRowWhoseIdHasNoHashCountsOnce(String option) throws IOException {
    defineView("Date", "Amount");
    String append = "append s %s --id-field".formatted(option);
    parley(append, "Order number,Type", write("a.csv", ORDERS)).expect(0);
    cluster.batch(
        """
        {"op":"append","stream":"s","id":"--/Fee","json":\
        {"Date":"2026-03-04","Type":"Fee","Order number":"--","Amount":"-1"}}
        {"op":"append","stream":"s","id":"--/Fee#2","json":\
        {"Date":"2026-03-05","Type":"Fee","Order number":"--","Amount":"-2"}}
        {"op":"append","stream":"s","id":"--/Fee#3","json":\
        {"Date":"2026-03-05","Type":"Fee","Order number":"--","Amount":"-2"}}""");
    String same = ORDERS + "2026-03-04,Fee,--,-1\n" + "2026-03-05,Fee,--,-2\n".repeat(2);
    parley(append, "Order number,Type", write("a.csv", same)).expect(0);
    piped(same, "append s --csv --id-field", "Order number,Type").expect(0);
    piped(same, "append s --csv --row-ids --id-field", "Order number,Type").expect(0);
    assertEquals("7 for 12.0", totals());
    String more = same + "2026-03-05,Fee,--,-2\n2026-03-06,Fee,--,-4\n";
    parley(append, "Order number,Type", write("b.csv", more)).expect(0);
    assertEquals("9 for 6.0", totals());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Datum;Beleg;Kunde;Betrag~2026-03-02 10:00;R7;Ann;5~2026-03-03 11:00;R9;Bob;6 | Beleg
          At,Order,Item,Sum~2026-03-02 10:00,A1,Tea,5~2026-03-02 10:01,A1,Pie,6        | Order,Item
          Order,Clock,Sum~A1,10:00,5~A1,10:01,6                                        | Order
          Order,Kind,Item,Sum~A1,Food,Tea,5~A1,Food,Pie,6~A1,Tip,Tip,1                 | Order,Item
          At,Customer,Sum~2026-03-02 10:00,Ann,5~2026-03-03 11:00,Bob,6                | none
          """)
  void theProposedIdHasNoTimeAndNoNeedlessColumn(String rows, String id) throws IOException {
    assertEquals(id, proposal(rows.replace('~', '\n') + "\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--", "n/a", "N/A", "–", "null"})
  void aPlaceholderAmongDatesOrNumbersStaysAsItIs(String none) throws IOException {
    String rows =
        """
        day;type;paid;amount;fee
        Mar 1, 2026;Order;Mar 4, 2026;10;1,5
        Mar 4, 2026;Payout;%1$s;-7;%1$s
        """;
    defineView("day", "amount");
    Path file = write("a.csv", rows.formatted(none));
    parley("append s --decimal-comma fee --date", "day,paid=MMM d, yyyy", file).expect(0);
    assertEquals("2 for 3", totals());
    assertTrue(parley("tail s --raw").expect(0).out().contains("\"paid\":\"" + none + "\""));
  }

  @Test
  void anyOtherWordAmongDatesIsRefusedWithARemedy() throws IOException {
    Path file = write("a.csv", "paid,amount\n4.3.2026,10\nsoon,5\n");
    parley("append s --date paid=d.M.yyyy", file).expect(2, "soon", "empty the cell", "--verbatim");
    parley("append s --verbatim paid", file).expect(0, "Appended 2");
  }
}
