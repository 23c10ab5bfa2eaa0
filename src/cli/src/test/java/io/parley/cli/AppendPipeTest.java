package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipes and growing files, whose rows the stream already has without their ids. */
@NullMarked
class AppendPipeTest extends ExportsFixture {
  private static final String ROWS = "Order,Date,Amount\nA1,2026-03-01,1\nA2,2026-03-02,10\n";
  private static final String MORE = ROWS + "A3,2026-03-03,100\n";
  private static final String LINE = "{\"Order\":\"A1\",\"Date\":\"2026-03-01\",\"Amount\":1}\n";

  @BeforeEach
  void defineTheView() {
    defineView("Date", "Amount");
  }

  private void loadWithoutIds(boolean pipe) throws IOException {
    Run run = pipe ? piped(ROWS, "append s --csv") : parley("append s", write("a.csv", ROWS));
    assertEquals("", run.expect(0).err());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEqualRowStopsAPipeWithoutIds(boolean pipe) throws IOException {
    loadWithoutIds(pipe);
    piped(MORE, "append s --csv").expect(6, "line 2", "save the input as a file");
    assertEquals("2 for 11", totals());
    parley("append s --overlap same", write("b.csv", MORE)).expect(0);
    assertEquals("3 for 111", totals());
    piped(MORE, "append s --csv --overlap separate").expect(0);
    assertEquals("6 for 222", totals());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void idsThatTheStreamGetsLaterHoldForAPipe(boolean pipe) throws IOException {
    loadWithoutIds(pipe);
    parley("append s --remember --id-field Order --key-field Order").expect(0);
    piped(MORE, "append s --csv").expect(0, "Appended 1");
    String changed = MORE.replace(",10\n", ",20\n");
    piped(changed, "append s --csv").expect(6, "--replace");
    assertEquals("3 for 111", totals());
    for (int run = 0; run < 2; run++) {
      piped(changed, "append s --csv --replace").expect(0);
      assertEquals("3 for 121", totals());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasedRowDoesNotComeBack(boolean pipe) throws IOException {
    String rows = "Date,Who,Amount\n2020-10-01,Lu,1\n2020-10-02,Lu,2\n2020-10-05,Eli,4\n";
    String command = "append s --csv --key-field Who";
    (pipe ? piped(rows, command) : parley(command, write("a.csv", rows))).expect(0);
    parley("erase --yes --key Eli --reason asked").expect(0);
    String again = "Date,Who,Amount\n2020-10-05,Eli,4\n";
    piped(again, command).expect(6, "may be one of them");
    parley(command, write("b.csv", again)).expect(6, "may be one of them");
    assertEquals("2 for 3", totals());
    piped(again.replace("2020", "2090"), command).expect(0);
    piped(again, command + " --removed-rows restore").expect(0);
    assertEquals("4 for 11", totals());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasedRowOfAPipeStaysOutOfAStreamWithFiles(boolean hasOtherRow) throws IOException {
    String header = "Date,Who,Amount\n";
    String command = "append s --csv --key-field Who";
    parley(command, write("a.csv", header + "2020-09-01,Lu,1\n")).expect(0);
    String erased = header + "2020-10-05,Eli,4\n";
    piped(erased + (hasOtherRow ? "2020-10-06,Lu,0\n" : ""), command).expect(0);
    parley("erase --yes --key Eli --reason asked").expect(0);
    piped(erased, command).expect(6, "may be one of them");
    Path file = write("b.csv", erased);
    parley(command, file).expect(6, "may be one of them");
    parley(command + " --removed-rows skip-all", file).expect(0, "left out 1 erased");
    assertEquals(hasOtherRow ? "2 for 1" : "1 for 1", totals());
  }

  @ParameterizedTest
  @CsvSource({"'',1", "'',30", "--id-field=Order,1", "--id-field=Order,30"})
  void anErasedRowStaysOutOnceItsEntryIsCut(String ids, int days) throws IOException {
    String command = ("append t --csv --key-field Who " + ids).strip();
    String header = "Order,Date,Who,Amount\n";
    String erased = "A2,2020-10-02,Eli,4\n";
    parley("streams set ** --retention 1h").expect(0);
    parley(command, write("a.csv", header + "A1,2020-10-01,Lu,1\n" + erased)).expect(0);
    parley("erase --yes --key Eli --reason asked").expect(0);
    piped("1\n".repeat(600), "append filler").expect(0);
    cluster.advance(Duration.ofDays(days));
    assertEquals("", parley("tail t").out());
    String again = header + erased + "A3,2020-10-03,Lu,2\n";
    piped(again, command).expect(6);
    Path file = write("b.csv", again);
    parley(command, file).expect(6, "may be one of them");
    parley(command + " --removed-rows skip-all", file).expect(0, "Appended 1", "left out 1");
    parley(command, write("c.csv", header + "A4,2020-10-04,Lu,8\n")).expect(0);
    assertFalse(parley("tail t --raw").expect(0).out().contains("Eli"));
  }

  @Test
  void jsonWithoutTimesIsNotStoredTwice() throws IOException {
    String orders = "{\"item\":\"tea\"}\n{\"item\":\"soap\"}\n";
    piped(orders, "append t").expect(0);
    piped(orders, "append t").expect(6, "line 1", "--overlap separate");
    String newestFirst = "{\"item\":\"comb\"}\n{\"item\":\"towel\"}\n" + orders;
    piped(newestFirst, "append t --batch 2").expect(6, "line 3");
    Path file = write("orders.ndjson", newestFirst + "{\"item\":\"mug\"}\n");
    parley("append t --overlap same", file).expect(0, "Appended 1");
    piped(orders, "append t --overlap separate").expect(0, "Appended 2");
  }

  @Test
  void erasedJsonWithoutTimesDoesNotComeBack() {
    String orders = "{\"who\":\"Eli\",\"n\":1}\n{\"who\":\"Eli\",\"n\":2}\n";
    piped(orders, "append t --key-field who").expect(0);
    parley("erase --yes --key Eli --reason asked").expect(0);
    piped(orders, "append t --key-field who").expect(6, "may be one of them");
  }

  @Test
  void aNewSourceIsComparedWithTheFileOfItsTime() throws IOException {
    loadWithoutIds(false);
    String named = "append s --csv --source nightly";
    piped(MORE, named).expect(6, "line 2", "load that without --source");
    piped("Order,Date,Amount\nA2,2026-03-02,20\n", named).expect(6, "--replace");
    Path log = write("log.csv", "Order,Date,Amount\nA2,2026-03-02,10\nA3,2026-03-03,100\n");
    parley("append s --growing", log).expect(6, "add --overlap same");
    assertEquals("2 for 11", totals());
    parley("append s --growing --overlap same", log).expect(0, "Appended 1");
    assertEquals("3 for 111", totals());
  }

  @Test
  void aNewSourceThatHasStoppedHalfwayStopsAgain() throws IOException {
    loadWithoutIds(false);
    String rows = "Order,Date,Amount\nA3,2026-03-03,100\nA2,2026-03-02,10\n";
    for (int run = 0; run < 2; run++) {
      piped(rows, "append s --csv --source nightly --batch 1").expect(6, "line 3");
      assertEquals("3 for 111", totals());
    }
  }

  @Test
  void aNewSourceBringsNoErasedRowBack() throws IOException {
    parley("append s --key-field Order", write("a.csv", ROWS)).expect(0);
    parley("erase --yes --key A2 --reason asked").expect(0);
    String erased = "Order,Date,Amount\nA2,2026-03-02,10\n";
    piped(erased, "append s --csv --source nightly").expect(6, "may be one of them");
    parley("append s --growing", write("log.csv", erased)).expect(6, "may be one of them");
    assertEquals("1 for 1", totals());
  }

  @Test
  void sourcesThatAreLaterThanAllFilesOrContinueNeedNoAnswer() throws IOException {
    loadWithoutIds(false);
    String later = "Order,Date,Amount\nA3,2026-03-03,100\n";
    piped(later, "append s --csv --source till-1").expect(0);
    parley("append s --growing", write("log.csv", later)).expect(0);
    piped(later, "append s --csv --source till-2").expect(0);
    piped(later + "A2,2026-03-02,10\n", "append s --csv --source till-1").expect(0);
    assertEquals("6 for 321", totals());
  }

  @Test
  void aGrowingFileMaySupersedeTheFileOfItsTime() throws IOException {
    loadWithoutIds(false);
    Path log = write("log.csv", MORE.replace(",1\n", ",2\n"));
    parley("append s --growing --supersede a.csv", log).expect(0);
    assertEquals("3 for 112", totals());
  }

  private static String order(String number, String who, int total) {
    return "{\"order\":\"%s\",\"who\":\"%s\",\"total\":%d}\n".formatted(number, who, total);
  }

  @ParameterizedTest
  @ValueSource(strings = {"append t", "append t --source nightly"})
  void aLineWithoutATimeIsComparedWithAFileWithoutTimes(String command) throws IOException {
    String eli = order("A1", "Eli", 10);
    String bob = order("A2", "Bob", 35);
    parley("append t --key-field who", write("orders.ndjson", eli + bob)).expect(0);
    String restated = order("A2", "Bob", 36);
    piped(bob, command).expect(6, "equal row");
    piped(restated, command).expect(6, "--replace");
    piped(restated.repeat(3), command).expect(6, "--replace");
    piped(order("A3", "Lu", 1) + restated + order("A4", "Lu", 2), command).expect(6, "--replace");
    parley("erase --yes --key Eli --reason asked").expect(0);
    piped(eli, command).expect(6, "may be one of them");
    assertFalse(parley("tail t --raw").expect(0).out().contains("Eli"));
  }

  @Test
  void liveLinesBesideAFileAreNotComparedWithEachOther() throws IOException {
    parley("append t --key-field who", write("orders.ndjson", order("A1", "Eli", 10))).expect(0);
    for (int total : new int[] {1, 1, 2}) {
      piped(order("A2", "Bob", total), "append t").expect(0, "Appended 1");
    }
    parley("erase --yes --key Bob --reason asked").expect(0);
    piped(order("A3", "Lu", 1), "append t").expect(0, "Appended 1");
    piped(order("A3", "Lu", 1), "append t --source till").expect(0, "Appended 1");
  }

  @Test
  void heartbeatsNeedNoAnswer() {
    String beat = "{\"up\":true}\n";
    for (int lines : new int[] {1, 3, 1, 3}) {
      piped(beat.repeat(lines), "append t").expect(0, "Appended " + lines);
    }
    piped(beat + "{\"up\":false}\n", "append t --source monitor").expect(0, "Appended 2");
  }

  @Test
  void rowIdsFindRowsWithoutIds() throws IOException {
    loadWithoutIds(false);
    for (int run = 0; run < 2; run++) {
      piped(ROWS + "A2,2026-03-02,10\n", "append s --csv --row-ids").expect(0);
      assertEquals("3 for 21", totals());
    }
  }

  @Test
  void aGrowingFileFindsARowThatAnotherFileHasStoredWithoutItsId() throws IOException {
    String log = "Order,Date,Amount\nA0,2026-02-01,1000\n";
    parley("append s --growing --id-field Order", write("log.csv", log)).expect(0);
    parley("append s --id-field", "", write("a.csv", ROWS)).expect(0);
    parley("append s --growing", write("log.csv", log + "A2,2026-03-02,10\n")).expect(0);
    assertEquals("3 for 1011", totals());
  }

  @Test
  void aSingleLineIsComparedWithFilesButNotWithLiveEvents() throws IOException {
    piped(LINE.replace("A1", "A0"), "append s").expect(0);
    piped(LINE.replace("A1", "A0"), "append s").expect(0);
    parley("append s", write("a.jsonl", LINE)).expect(0);
    piped(LINE, "append s").expect(6, "--overlap separate");
    assertEquals("3 for 3", totals());
  }

  @Test
  void equalRowsOfOnePipeAllCount() {
    piped(LINE.repeat(5), "append s --batch 2").expect(0);
    assertEquals("5 for 5", totals());
  }
}
