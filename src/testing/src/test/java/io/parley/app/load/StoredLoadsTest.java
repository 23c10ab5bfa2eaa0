package io.parley.app.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stream has recorded loads, whose entries differ from what their files give now. */
@NullMarked
class StoredLoadsTest {
  private static final Path SMALL = Path.of("src/test/resources/exports/small");
  private static final LoadOptions PLAIN = LoadOptions.NONE;
  private static final LoadOptions SKIP = PLAIN.with(Option.SUMMARY_ROWS, "skip");

  private final SimulatedNode node = new SimulatedNode();

  static Stream<Arguments> workbooks() {
    LoadOptions comma = PLAIN.with(Option.DECIMAL_COMMA, List.of("price"));
    return Stream.of(false, true)
        .flatMap(
            ids ->
                Stream.of(
                    Arguments.of("conditional-format.xlsx", PLAIN, ids),
                    Arguments.of("merged.xlsx", PLAIN, ids),
                    Arguments.of("mixed-comma.xlsx", comma, ids),
                    Arguments.of("durations.xlsx", PLAIN, ids)));
  }

  private void restore(String name, boolean ids) throws IOException {
    Path recorded = SMALL.resolveSibling("loaded").resolve(name + (ids ? ".ids" : "") + ".ndjson");
    var _ = node.batch(Files.readString(recorded));
  }

  /** Returns the number of new rows. */
  private long load(Path file, String name, LoadOptions options) throws IOException {
    Report report = new Report(Report.Listener.NONE);
    try (Input input = Input.open(file, name, options, Limits.NONE)) {
      new Loader(node, SimulatedNode.STREAM).load(input, report);
    }
    return JsonText.number(report.json(), "new");
  }

  private Problem question(Path file, String name, LoadOptions options) {
    int before = node.backup();
    LoadException stop = assertThrows(LoadException.class, () -> load(file, name, options));
    assertEquals(before, node.backup(), "writes");
    return stop.problems().get(0);
  }

  @ParameterizedTest
  @MethodSource("workbooks")
  void aRepeatedWorkbookStopsUntilItSupersedesItsLoad(String name, LoadOptions given, boolean ids)
      throws IOException {
    restore(name, ids);
    Path file = SMALL.resolve(name);
    LoadOptions options = given.with(Option.ROW_IDS, ids);
    for (LoadOptions asked : List.of(options, options.with(Option.OVERLAP, "same"))) {
      assertTrue(question(file, "renamed.xlsx", asked).message().contains("--supersede"));
    }
    LoadOptions answer = options.with(question(file, name, options).choices().get(0).options());
    assertEquals("s:" + name, answer.text(Option.SUPERSEDE));
    load(file, name, answer);
    assertEquals(0, load(file, name, options));
    assertEquals(0, load(file, "renamed.xlsx", options));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWorkbookWhoseLastSubtotalWasStoredAddsNoRow(boolean ids) throws IOException {
    restore("subtotals.xlsx", ids);
    for (String name : List.of("subtotals.xlsx", "renamed.xlsx")) {
      assertEquals(0, load(SMALL.resolve("subtotals.xlsx"), name, SKIP.with(Option.ROW_IDS, ids)));
    }
  }

  @Test
  void aTextTableWhoseSubtotalsWereStoredStops() throws IOException {
    restore("subtotals.csv", false);
    for (String name : List.of("subtotals.csv", "renamed.csv")) {
      String message = question(SMALL.resolve("subtotals.csv"), name, SKIP).message();
      assertTrue(message.contains("Nothing was appended"), message);
    }
  }

  @Test
  void itsRowsAreKnownIfTheyHaveIds() throws IOException {
    restore("subtotals.csv", true);
    LoadOptions options = SKIP.with(Option.ROW_IDS, true);
    assertEquals(0, load(SMALL.resolve("subtotals.csv"), "renamed.csv", options));
  }

  @ParameterizedTest
  @ValueSource(strings = {"merged.xlsx", "durations.xlsx"})
  void aWorkbookOfALaterTimeNeedsNoAnswer(String stored, @TempDir Path folder) throws IOException {
    restore(stored, false);
    Path later = SheetFile.write(folder.resolve("t"), "id;day~z;2031-01-01", "0", false);
    assertEquals(1, load(later, stored, PLAIN));
  }

  @Test
  void anotherWorkbookIsAskedAboutOnce(@TempDir Path folder) throws IOException {
    restore("durations.xlsx", false);
    Path undated = SheetFile.write(folder.resolve("t"), "id;n~z;1", "0", false);
    Problem question = question(undated, "t.xlsx", PLAIN);
    assertEquals(1, load(undated, "t.xlsx", PLAIN.with(question.choices().get(1).options())));
    assertEquals(0, load(undated, "t.xlsx", PLAIN));
  }
}
