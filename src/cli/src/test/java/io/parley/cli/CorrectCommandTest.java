package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A till's export has 91.00 where it should have 19.00. */
@NullMarked
class CorrectCommandTest extends CommandFixture {
  private static final String BILL =
      """
      {"streams":["s"], "time":"/Date", "period":"month", "values":{"total":{"sum":"/Total"}}%s}""";

  @BeforeEach
  void loadTheWrongFile() throws IOException {
    load(
        """
        100-01,acme,2020-03-02,10.00
        100-02,acme,2020-03-03,91.00
        100-03,birch,2020-03-04,5.00
        """);
    piped(BILL.formatted(""), "views define bill").expect(0);
  }

  private void load(String rows) throws IOException {
    parley(
            "append s --key-field Customer --id-field",
            "Invoice ID",
            Files.writeString(
                Files.createTempFile(folder, "till", ".csv"),
                "Invoice ID,Customer,Date,Total\n" + rows))
        .expect(0);
  }

  /** The lines of the output, with one space between the cells. */
  private List<String> lines(String command) {
    return parley(command)
        .expect(0)
        .out()
        .lines()
        .map(row -> row.strip().replaceAll(" +", " "))
        .toList();
  }

  private List<String> totals() {
    return lines("totals bill --by key").stream().skip(1).toList();
  }

  private List<String> statement(String arguments) {
    return lines("statement bill " + arguments).stream().skip(1).toList();
  }

  private Fields found(String filter) {
    return Fields.parse(parley("search bill --json --filter", filter).expect(0).out())
        .orElseThrow();
  }

  @Test
  void aCorrectionAfterTheClosingIsCredited() {
    parley("close bill 2020-03").expect(0);
    parley("correct s --id 100-02 --set Total=19.00 --reason typo")
        .expect(0, "Replaced the event 100-02");
    parley("periods bill").expect(0, "2 (1 to credit)");
    parley("statement bill 2020-03").expect(0, "no statement has 2 entries (1 to credit)");
    parley("close bill 2020-03")
        .expect(0, "the next statement credits 1 entry", "1 entry, 1 credited, 1 key");

    assertEquals(List.of("KEY TOTAL", "acme 101.00", "birch 5.00"), statement("2020-03 1"));
    assertEquals(List.of("KEY TOTAL BILLED CREDITED", "acme -72.00 1 1"), statement("2020-03 2"));
    assertEquals(List.of("acme 29.00", "birch 5.00"), totals());
    assertEquals(
        List.of(
            "PERIOD RECEIVED BILLED UNBILLED REPEATED REJECTED CONFLICTS VOIDED ERASED LOST",
            "2020-03 4 3 0 0 0 0 1 0 0"),
        lines("periods bill --account"));
    assertEquals("", parley("periods bill").expect(0).err());
    assertTrue(lines("views show bill").contains("voided 1"));
  }

  @Test
  void contentThatAViewCannotReadIsRefused() {
    String command = "correct s --id 100-02 --reason typo --set Date=";
    parley(command + "3.3.2020 --dry-run").expect(6, "The view bill cannot read", "year first");
    parley(command + "3.3.2020").expect(2, "The view bill cannot read", "Nothing was changed");
    assertEquals(List.of("acme 101.00", "birch 5.00"), totals());
    assertEquals("", parley(command + "2020-03-05").expect(0).err());
  }

  @Test
  void aVoidAloneMakesANegativeAccountAndNoWarning() {
    parley("close bill 2020-03").expect(0);
    parley("correct s --id 100-03 --void --reason test").expect(0, "Voided the event 100-03");
    parley("correct s --id 100-03 --void --reason test").expect(0, "already is void");
    parley("close bill 2020-03").expect(0, "0 entries, 1 credited");

    assertEquals("2020-03 0 -1 0 0 0 0 1 0 0", statement("2020-03 2 --account").get(1));
    assertFalse(parley("statement bill 2020-03 2").expect(0, "-5.00").err().contains("account"));
    parley("correct s --id 100-03 --set Total=1 --reason r").expect(6, "the event is voided");
    piped("{\"Date\":\"2020-03-04\",\"Total\":6.50}", "correct s --id 100-03 --reason real")
        .expect(0, "which was voided before (test)");
    assertEquals(List.of("acme 101.00", "birch 6.50"), totals());
  }

  @Test
  void aFieldIsAddedAfterTheClosingAndMarchIsBilledOnce() throws IOException {
    parley("close bill 2020-03").expect(0);
    load("100-04,acme,2020-04-01,7.00\n");
    String changed = BILL.formatted(", \"fields\":{\"invoice\":\"/Invoice ID\"}");
    piped(changed, "views define bill").expect(6, "from");
    piped(changed, "views define bill --from 2020-03").expect(6, "2020-03");
    piped(changed, "views define bill --from 2020-04 --dry-run").expect(0, "INVOICE", "100-04");
    assertFalse(parley("views show bill").expect(0).out().contains("Before"));
    piped(changed, "views define bill --from 2020-04")
        .expect(0, "Changed the view bill from 2020-04 on");
    piped(changed, "views define bill --from 2020-04").expect(0, "unchanged");

    parley("close bill 2020-03").expect(0, "Nothing is new since statement 1");
    parley("close bill 2020-04").expect(0, "1 entry");
    assertEquals(List.of("KEY TOTAL", "acme 101.00", "birch 5.00"), statement("2020-03"));
    assertEquals(
        List.of("KEY INVOICE TOTAL", "acme 100-04 7.00"), statement("2020-04 --by invoice"));
    parley("views show bill").expect(0, "Before 2020-04:");
    assertTrue(Fields.parse(parley("views show bill --definition").expect(0).out()).isPresent());
  }

  @Test
  void setChangesTheCurrentPayloadAndKeepsTheRest() {
    parley("correct s --id 100-02 --set Date=2020-03-05 --reason date").expect(0);
    assertEquals("91.00", found("total > 90").object("json").text("Total"));
    parley("correct s --id 100-02 --set Total=95.10 --set /Note=7.50 --reason sum").expect(0);
    Fields event = found("total > 90");
    assertEquals(
        "{\"Invoice ID\":\"100-02\",\"Customer\":\"acme\",\"Date\":\"2020-03-05\",\"Total\":\"95.10\",\"Note\":7.50}",
        event.object("json").toString());
    parley("correct s --set Total=95.10 --reason again --entry", EntryName.textOf(event))
        .expect(0, "already has this content");
    parley("correct s --id 100-02 --set Total=96 --reason sum").expect(0);
    assertTrue(found("total > 90").toString().contains("\"Note\":7.50}"));
    parley("search bill")
        .expect(
            0,
            "(replaces " + EntryName.textOf(event.object("correction").object("corrects")),
            ": sum) {");
  }

  @Test
  void theBillMovesWithTheCustomerOrTheKey() {
    parley("correct s --id 100-02 --set Customer=birch --reason r").expect(0);
    assertEquals(List.of("acme 10.00", "birch 96.00"), totals());
    parley("correct s --id 100-01 --keep-payload --key cedar --reason r").expect(0);
    assertEquals(List.of("birch 96.00", "cedar 10.00"), totals());
    parley("correct s --id 100-01 --set Customer=dale --reason r").expect(6, "--key");
  }

  @Test
  void aRejectedEntryIsSettledFromAFile() throws IOException {
    load("100-09,birch,2020-03-09,n/a\n");
    String entry =
        EntryName.textOf(Fields.parse(parley("views rejected bill --json").out()).orElseThrow());
    parley(
            "correct s --reason r --entry",
            entry,
            file("{\n  \"Date\": \"2020-03-09\",\n  \"Total\": 2.500\n}\n"))
        .expect(0, "Replaced the event " + entry);
    assertEquals(List.of("acme 101.00", "birch 7.500"), totals());
    assertEquals("", parley("views rejected bill --json").expect(0).out());
  }

  @Test
  void theListAndTailShowWhoChangedWhat() {
    parley("correct s --id 100-02 --set Total=19.00 --reason typo").expect(0);
    parley("correct s --id 100-03 --void --reason test").expect(0);

    List<String> rows = lines("correct * --list");
    assertEquals(3, rows.size());
    assertTrue(rows.get(1).matches(".* s birch n1~\\S+ \\S+ test \\(void\\)"), rows.get(1));
    assertTrue(rows.get(2).matches(".* s acme n1~\\S+ \\S+ typo \\{.*:\"19.00\"}"), rows.get(2));
    assertEquals(1, lines("correct s --list --json -n 1").size());
    assertEquals(List.of(rows.get(0), rows.get(2)), lines("correct s --list --key acme"));
    for (String tail : List.of("tail s", "tail s --from-beginning")) {
      assertEquals(3, lines(tail).size());
      List<String> all = lines(tail + " --corrections");
      assertTrue(
          all.get(3).matches(".* acme \\(replaces .*: typo\\) \\{.*:\"19.00\"}"), all.get(3));
      assertTrue(all.get(4).matches(".* birch \\(voids .*: test\\)"), all.get(4));
    }
  }

  @Test
  void mistakesAndDryRunsChangeNothing() {
    String event = "correct s --id 100-02 --reason r";
    parley(event + " --void --dry-run").expect(0, "Would void the event 100-02");
    parley(event + " --set Total=1 --dry-run").expect(0, "Would replace");
    parley(event).expect(2, "--void, --set");
    parley(event + " --void --set Total=1").expect(2, "only one of");
    parley(event + " --set Total").expect(2, "NAME=VALUE");
    parley(event + " --set total=1").expect(2, "no member \"total\"", "Total");
    parley(event + " --set Total=19,00").expect(2, "want a number");
    parley(event + " --set /a/b=1").expect(2, "no place for /a/b");
    piped("{\"Total\":", event).expect(2, "--text");
    parley("correct s --id 100-02 --void").expect(2, "--reason");
    parley("correct s --void --reason r").expect(2, "--id or --entry");
    parley("correct s --entry 7 --void --reason r").expect(2, "ORIGIN/SEQUENCE");
    parley("correct s --list --id 100-02").expect(2, "--list takes only");
    parley("correct s --id 999 --void --reason r").expect(6, "finds no event");
    parley("correct s --id 999 --set Total=1 --reason r").expect(6, "finds no event");
    assertEquals(List.of("acme 101.00", "birch 5.00"), totals());
  }

  @Test
  void theCommandSaysThatItMeansAVoid() {
    assertEquals("", parley("correct s --id 100-03 --void --reason r").expect(0).err());
    assertEquals("", parley("correct s --id 100-02 --set Total=1 --reason r").expect(0).err());
    piped("null", "correct s --id 100-01 --reason r").expect(2, "null or empty");
  }
}
