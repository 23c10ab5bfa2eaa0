package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
