package io.parley.app.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.load.Attempt.End;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults that {@link LoadSimulationTest} has found. Each load also checks its dry run. */
@NullMarked
class LoadCasesTest {
  private static final LoadOptions PLAIN = LoadOptions.NONE;
  private static final LoadOptions IDS = PLAIN.with(Option.ID_FIELD, "Order ID");
  private static final LoadOptions NO_IDS = PLAIN.with(Option.ID_FIELD, "");
  private static final LoadOptions REPLACE = IDS.with(Option.REPLACE, true);
  private static final String HEADER = "Order ID,Date,Item,Total\n";
  private static final String MOVED = "Order ID,Item,Date,Total\n";
  private static final String A1 = "A1,2026-03-01,tea,1.00\n";
  private static final String A2 = "A2,2026-03-02,tea,10.00\n";
  private static final String A3 = "A3,2026-03-03,tea,100.00\n";

  private final SimulatedNode node = new SimulatedNode();
  private final Path folder;

  LoadCasesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Attempt load(String name, String text, LoadOptions options) throws IOException {
    return Attempt.of(node, Files.writeString(folder.resolve(name), text), options, step -> {});
  }

  private JsonObject undo(Attempt load) {
    return new Loader(node, SimulatedNode.STREAM)
        .undo(load.report().getString("load"), null, false);
  }

  private void assertTotal(String total) {
    assertEquals(total, Sale.total(node.counted()));
  }

  private static void assertQuiet(Attempt attempt) {
    assertEquals(List.of(), attempt.messages());
  }

  private static void assertSays(String words, Attempt attempt) {
    assertTrue(attempt.toString().contains(words), attempt::toString);
  }

  @Test
  void aRowWhoseColumnsHaveMovedIsKnown() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    assertQuiet(load("b.csv", MOVED + "A1,tea,2026-03-01,1.00\nA2,tea,2026-03-02,10.00\n", IDS));
    assertTotal("11.00");
  }

  @Test
  void movedColumnsDoNotOverwriteACorrection() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    load("b.csv", HEADER + "A1,2026-03-01,tea,2.00\n", REPLACE);
    Sale sale = node.counted().get(0);
    node.correct(sale, sale.costing(500));
    for (int run = 0; run < 2; run++) {
      load("c.csv", MOVED + "A1,tea,2026-03-01,2.00\n", REPLACE);
      assertTotal("5.00");
    }
  }

  @Test
  void oneOfTwoEqualRowsIsMissedWithRowIds() throws IOException {
    LoadOptions ids = PLAIN.with(Option.ROW_IDS, true);
    load("a.csv", HEADER + A2 + A2, ids);
    assertSays("lacks 1 row", load("b.csv", HEADER + A1 + A2 + A3, ids));
  }

  @Test
  void aFileThatGrowsIntoTheTimeOfAnotherIsComparedWithIt() throws IOException {
    load("old.csv", HEADER + A1 + A2, PLAIN);
    load("all.csv", HEADER + A3, PLAIN);
    load("all.csv", HEADER + A3 + A2 + A1, PLAIN);
    assertTotal("111.00");
  }

  @Test
  void theNextExportUnderTheSameNameGetsNoWarning() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    assertQuiet(load("a.csv", HEADER + A2, PLAIN));
  }

  @Test
  void aGrownFileWithIdsGetsNoWarningUnderANewName() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    assertQuiet(load("b.csv", HEADER + A1 + A2, IDS));
  }

  @Test
  void aSupersessionCanVoidTheMissingRowsOfOtherFiles() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    load("b.csv", HEADER + A2, IDS);
    LoadOptions options = IDS.with(Option.SUPERSEDE, "a.csv").with(Option.MISSING, "void");
    load("c.csv", HEADER + A3 + A1, options);
    assertTotal("101.00");
  }

  @Test
  void aLoadAsksAboutMissingRowsBeforeItStoresAny() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    assertSays("lacks 1 row", load("b.csv", HEADER + A3 + A1, PLAIN.with(Option.OVERLAP, "same")));
    assertTotal("11.00");
  }

  @Test
  void anInterruptedSupersessionByAGrownFileCanBeRepeated() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    LoadOptions options = IDS.with(Option.SUPERSEDE, "a.csv").with(Option.BATCH, 1);
    node.crashAfter(2, false);
    assertEquals(End.CRASHED, load("b.csv", HEADER + A1 + A2 + A3, options).end());
    load("b.csv", HEADER + A1 + A2 + A3, options);
    assertTotal("111.00");
  }

  @Test
  void aNameStandsForTheFileThatWasLoadedLast() throws IOException {
    load("a.csv", HEADER + A2, IDS);
    load("a.csv", HEADER + A1, IDS);
    load("a.csv", HEADER + A2 + A3, IDS);
    String right = HEADER + A2.replace("10.00", "20.00") + "A4,2026-03-04,tea,1000.00\n";
    for (int run = 0; run < 2; run++) {
      load("b.csv", right, IDS.with(Option.SUPERSEDE, "a.csv"));
      assertTotal("1021.00");
    }
  }

  @Test
  void aLoadThatALaterFileHasContinuedIsUndoneAfterThat() throws IOException {
    Attempt first = load("a.csv", HEADER + A1, IDS);
    Attempt second = load("b.csv", HEADER + A1 + A2, IDS);
    assertThrows(LoadException.class, () -> undo(first));
    undo(second);
    assertTotal("1.00");
    undo(first);
    assertTotal("0.00");
  }

  @Test
  void anUndoneRowThatCameBackWithoutItsIdCountsOnce() throws IOException {
    undo(load("a.csv", HEADER + A1, IDS));
    load("b.csv", HEADER + A2 + A1, NO_IDS);
    for (int run = 0; run < 2; run++) {
      load("c.csv", HEADER + A1 + A2 + A3, IDS);
      assertTotal("111.00");
    }
  }

  @Test
  void aGrownFileThatSupersedesAnotherDoesWhatItsDryRunSays() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    load("b.csv", MOVED + "A2,tea,2026-03-02,10.00\n", IDS);
    Attempt attempt = load("c.csv", HEADER + A1 + A2, IDS.with(Option.SUPERSEDE, "b.csv"));
    assertEquals(2, attempt.report().getInt("known"));
  }

  @Test
  void anUndoVoidsTheRowsThatAFailedRunHadBroughtBack() throws IOException {
    undo(load("a.csv", HEADER + A1, IDS));
    node.crashAfter(1, false);
    assertEquals(End.CRASHED, load("b.csv", HEADER + A2 + A1, IDS).end());
    assertTotal("1.00");
    undo(load("b.csv", HEADER + A2 + A1, IDS));
    assertTotal("0.00");
  }

  @Test
  void aRowIsMissedAfterALaterLoadOfItsFileWasUndone() throws IOException {
    load("a.csv", HEADER + A1 + A2, IDS);
    undo(load("a.csv", HEADER + A1 + A2 + A3, IDS));
    assertSays("lacks 1 row", load("b.csv", HEADER + A3 + A1, IDS));
  }

  @Test
  void aGrownFileMissesARowBetweenItsOldRowsAndItsNewOnes() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    load("b.csv", HEADER + A2 + A3, PLAIN);
    assertSays("lacks 1 row", load("a.csv", HEADER + A1 + A3, PLAIN.with(Option.OVERLAP, "same")));
  }

  @Test
  void aFilteredExportUnderTheSameNameHasAnAnswer() throws IOException {
    String a4 = "A4,2026-03-04,tea,1000.00\n";
    load("a.csv", HEADER + A1 + A2 + A3 + a4, PLAIN);
    assertSays("{\"overlap\":\"same\"}", load("a.csv", HEADER + A1 + A2 + a4, PLAIN));
    load("a.csv", HEADER + A1 + A2 + a4, PLAIN.with(Option.OVERLAP, "same"));
    assertTotal("1111.00");
  }

  @Test
  void aSupersessionMissesARowThatItsPredecessorHadSkipped() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    load("b.csv", HEADER + A1 + A2, PLAIN);
    assertSays(
        "lacks 1 row", load("c.csv", HEADER + A3 + A1, PLAIN.with(Option.SUPERSEDE, "b.csv")));
    load("c.csv", HEADER + A3 + A1, PLAIN.with(Option.MISSING, "void"));
    assertTotal("101.00");
  }

  @Test
  void aFileWithIdsThatGrowsBackwardsIsComparedWithEarlierFiles() throws IOException {
    load("old.csv", HEADER + A1, PLAIN);
    load("all.csv", HEADER + A3, IDS);
    load("all.csv", HEADER + A3 + A2 + A1, IDS);
    assertTotal("111.00");
  }

  @Test
  void aFileWithIdsThatGrowsWhereItTouchesOneWithoutIsComparedWithIt() throws IOException {
    String b2 = "B2,2026-03-02,soap,1000.00\n";
    load("old.csv", HEADER + A1 + A2, PLAIN);
    load("all.csv", HEADER + b2, IDS);
    load("all.csv", HEADER + b2 + A2, IDS);
    assertTotal("1011.00");
  }

  @Test
  void aSupersessionAsksAboutARestatedRowOfAnotherFile() throws IOException {
    String first = "Date,Item,Total\n2026-03-02T10:19:00,soap,1.00\n";
    load("a.csv", first, PLAIN);
    load("b.csv", "Date,Item,Total\n2026-03-06T10:03:00,tea,10.00\n", PLAIN);
    String between = "2026-03-03T10:00:00,a,1\n2026-03-04T10:00:00,b,2\n2026-03-05T10:00:00,c,3\n";
    String all = first + between + "2026-03-06T10:03:00,tea,20.00\n";
    assertSays("--missing void", load("c.csv", all, PLAIN.with(Option.SUPERSEDE, "a.csv")));
    assertTotal("11.00");
  }

  @Test
  void aLoadThatIsSupersededAlreadyIsNamedBeforeAnyQuestion() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    String second = HEADER + A1 + A2.replace("10.00", "20.00");
    load("b.csv", second, PLAIN.with(Option.SUPERSEDE, "a.csv"));
    String third = HEADER + A2.replace("10.00", "30.00") + A3;
    assertSays(
        "has been superseded by", load("c.csv", third, PLAIN.with(Option.SUPERSEDE, "a.csv")));
    assertTotal("21.00");
  }

  @Test
  void aRowThatHasMovedToAnotherDayIsMissed() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    String moved = HEADER + A1 + A2.replace("03-02", "03-03");
    assertSays("the same \"Order ID\"", load("b.csv", moved, PLAIN));
    load("b.csv", moved, PLAIN.with(Option.MISSING, "void"));
    assertTotal("11.00");
  }

  @Test
  void aRepeatedFileWithMovedColumnsIsNotTakenForCorrected() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    load("b.csv", MOVED + "A1,tea,2026-03-01,2.00\n", REPLACE);
    for (int run = 0; run < 2; run++) {
      assertQuiet(load("c.csv", HEADER + "A1,2026-03-01,tea,2.00\n" + A2, IDS));
    }
  }

  @Test
  void aFileThatHasLostItsLastRowSaysSo() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, IDS);
    Attempt attempt = load("a.csv", HEADER + A1 + A2, IDS);
    assertSays("lacks 1 row", attempt);
    assertSays("--supersede \"s:a.csv\"", attempt);
    load("a.csv", HEADER + A1 + A2, IDS.with(Option.SUPERSEDE, "s:a.csv"));
    assertTotal("11.00");
  }

  @Test
  void aSupersededFileIsRefusedOnlyIfItsRowsHaveChanged() throws IOException {
    load("a.csv", HEADER + A1 + A2, IDS);
    load("b.csv", HEADER + A2 + A1, IDS.with(Option.SUPERSEDE, "a.csv"));
    assertQuiet(load("a.csv", HEADER + A1 + A2, REPLACE));
    load("c.csv", HEADER + A2.replace("10.00", "20.00"), REPLACE);
    assertSays("has been superseded", load("a.csv", HEADER + A1 + A2 + A3, REPLACE));
    assertTotal("21.00");
  }

  @Test
  void aVoidedRowThatComesBackChangedIsKnownByItsNumber() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    node.correct(node.counted().get(0), null);
    String text = HEADER + A1 + A2.replace("10.00", "20.00");
    assertSays("line 3: the stream has a row with the same", load("b.csv", text, PLAIN));
    assertSays("line 3: its entry was voided", load("b.csv", text, REPLACE));
    load("b.csv", text, REPLACE.with(Option.REMOVED_ROWS, "skip"));
    assertTotal("1.00");
  }

  @Test
  void anExportThatBeginsLikeASupersededOneIsComparedWithItsSuccessor() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    load("b.csv", HEADER + A2 + A1, PLAIN.with(Option.SUPERSEDE, "a.csv"));
    assertSays("new 1 known 2", load("c.csv", HEADER + A1 + A2 + A3, PLAIN));
    load("c.csv", HEADER + A1 + A2 + A3, PLAIN.with(Option.SUPERSEDE, "c.csv"));
    assertTotal("111.00");
  }

  @Test
  void aReplacedRowTakesThePlaceOfItsCopyWithoutAnId() throws IOException {
    load("a.csv", HEADER + A1, IDS);
    String moved = A1.replace("03-01", "03-05");
    load("b.csv", HEADER + moved, NO_IDS);
    assertSays("lacks 1 row", load("c.csv", HEADER + A2 + moved, REPLACE));
    load("c.csv", HEADER + A2 + moved, REPLACE.with(Option.MISSING, "void"));
    assertTotal("11.00");
  }

  @Test
  void aFilesOwnRowsHideNoMissingRowThatEqualsThem() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    load("b.csv", HEADER + A1 + A2 + A2, PLAIN);
    load("a.csv", HEADER + A2 + A3, PLAIN.with(Option.MISSING, "void"));
    assertTotal("111.00");
  }

  @Test
  void ofTwoEqualRowsTheCorrectedOneStays() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    Sale sale = node.counted().get(0);
    node.correct(sale, sale.costing(500));
    load("b.csv", HEADER + A1 + A2 + A2, PLAIN);
    load("c.csv", HEADER + A3 + A2, PLAIN.with(Option.MISSING, "void"));
    assertTotal("106.00");
  }

  @Test
  void aRowThatIsRestatedWhereTwoFilesTouchIsMissed() throws IOException {
    String header = "Date,Item,Total\n";
    load("a.csv", header + "2026-03-01,tea,1.00\n2026-03-02,tea,10.00\n", PLAIN);
    String next = header + "2026-03-02,tea,20.00\n2026-03-03,tea,100.00\n";
    assertSays("lacks 1 row", load("b.csv", next, PLAIN));
    load("b.csv", next, PLAIN.with(Option.MISSING, "void"));
    assertTotal("121.00");
  }

  @Test
  void aFileThatEnclosesTheStreamMissesItsRows() throws IOException {
    load("a.csv", HEADER + A2, PLAIN);
    assertSays("lacks 1 row", load("b.csv", HEADER + A1 + A3, PLAIN));
  }

  @Test
  void aRowThatWasVoidedAsMissingIsNotKeptForItsOldFile() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, IDS);
    load("b.csv", HEADER + A3 + A1, IDS.with(Option.MISSING, "void"));
    undo(load("c.csv", HEADER + A2, IDS));
    assertTotal("101.00");
  }

  @Test
  void anOldFileWithOtherOptionsBringsNoVoidedRowBack() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, PLAIN);
    load("b.csv", HEADER + A3 + A1, PLAIN.with(Option.MISSING, "void"));
    LoadOptions ids = PLAIN.with(Option.ROW_IDS, true);
    assertSays("its entry was voided", load("copy.csv", HEADER + A1 + A2 + A3, ids));
    assertTotal("101.00");
    assertSays("its entry was voided", load("c.csv", HEADER + A2 + A3, PLAIN));
  }

  @Test
  void aSupersededRowIsNotTakenForAnEqualOneOfAnotherTill() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    load("till.csv", HEADER + A2, PLAIN.with(Option.OVERLAP, "separate"));
    LoadOptions options = PLAIN.with(Option.SUPERSEDE, "a.csv").with(Option.MISSING, "keep");
    load("b.csv", HEADER + A3 + A2 + A1, options);
    assertTotal("121.00");
  }

  @Test
  void aFileWithIdsThatGrowsAroundAnotherMissesItsRows() throws IOException {
    load("a.csv", HEADER + A2, IDS);
    load("b.csv", HEADER + A1, IDS);
    assertSays("lacks 1 row", load("b.csv", HEADER + A1 + A3, IDS));
  }

  @Test
  void aFileThatSharesARowIsComparedAgainWhenItGrows() throws IOException {
    load("a.csv", HEADER + A1 + A1.replace("A1", "A4"), IDS);
    String grown = HEADER + A1.replace("A1", "A4") + A2;
    load("b.csv", grown, IDS);
    assertSays("lacks 1 row", load("b.csv", grown + A3, IDS));
  }

  @Test
  void anExportThatEqualsTheBeginningOfASupersededOneCanBeCompared() throws IOException {
    String sameDay = A1.replace("A1", "A4");
    load("a.csv", HEADER + A1 + sameDay + A2, PLAIN);
    load("b.csv", HEADER + A2 + sameDay + A1, PLAIN.with(Option.SUPERSEDE, "a.csv"));
    assertSays("the rows that it lacks still count", load("c.csv", HEADER + A1, PLAIN));
    LoadOptions anew = PLAIN.with(Option.NEW_FILE, true).with(Option.OVERLAP, "same");
    assertSays("lacks 1 row", load("c.csv", HEADER + A1, anew));
    load("c.csv", HEADER + A1, anew.with(Option.MISSING, "void"));
    assertTotal("11.00");
  }

  @Test
  void anotherTillsFileThatBeginsWithAWholeFileIsAskedAbout() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    for (LoadOptions options : List.of(PLAIN, PLAIN.with(Option.OVERLAP, "separate"))) {
      assertSays("--new-file", load("till.csv", HEADER + A1 + A2, options));
      assertTotal("1.00");
    }
    for (int run = 0; run < 2; run++) {
      load("till.csv", HEADER + A1 + A2, PLAIN.with(Option.NEW_FILE, true));
      assertTotal("12.00");
    }
  }

  @Test
  void interruptedLoadsThatSkipEachOthersRowsCanBeUndone() throws IOException {
    String first = HEADER + A1 + A2 + A3;
    node.crashAfter(0, true);
    assertEquals(End.CRASHED, load("a.csv", first, PLAIN.with(Option.BATCH, 1)).end());
    Attempt other = load("b.csv", HEADER + A2 + A1, PLAIN);
    Attempt rest = load("a.csv", first, PLAIN);
    assertTotal("111.00");
    undo(rest);
    undo(other);
    new Loader(node, SimulatedNode.STREAM).undo("s:a.csv@1", null, false);
    assertTotal("0.00");
  }

  @Test
  void aVoidedRowThatComesBackIsKnownInEachVersionThatWasLoaded() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, IDS);
    for (String amount : List.of("20.00", "30.00")) {
      load(amount + ".csv", HEADER + A2.replace("10.00", amount), REPLACE);
    }
    load("b.csv", HEADER + A3 + A1, IDS.with(Option.MISSING, "void"));
    int backup = node.backup();
    for (String amount : List.of("30.00", "20.00", "10.00")) {
      String text = MOVED + "A2,tea,2026-03-02,%s\nA3,tea,2026-03-03,100.00\n".formatted(amount);
      assertSays("its entry was voided", load("c.csv", text, NO_IDS.with(Option.OVERLAP, "same")));
      node.restore(backup);
    }
  }

  @Test
  void aSupersessionAsksBeforeItVoidsACorrectionThatNoIdKeeps() throws IOException {
    LoadOptions ids = PLAIN.with(Option.ROW_IDS, true);
    load("a.jsonl", "{\"Date\":\"2026-03-01\",\"Total\":1}\n", ids);
    Sale sale = node.counted().get(0);
    node.correct(sale, sale.costing(500));
    String moved = "{\"Total\":1,\"Date\":\"2026-03-01\"}\n";
    assertSays("has corrected", load("b.jsonl", moved, ids.with(Option.SUPERSEDE, "a.jsonl")));
    assertTotal("5.00");
  }

  @Test
  void anOldFileBringsNoVoidedRowBackOnceTheStreamHasIds() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, PLAIN);
    load("b.csv", HEADER + A3 + A1, IDS.with(Option.MISSING, "void"));
    assertSays("its entry was voided", load("copy.csv", HEADER + A1 + A2 + A3, PLAIN));
    assertTotal("101.00");
  }

  @Test
  void aRefusedUndoNamesTheLoadToUndoFirst() throws IOException {
    Attempt first = load("a.csv", HEADER + A1 + A2, PLAIN);
    Attempt second = load("b.csv", HEADER + A2 + A3, PLAIN);
    assertReliesOn(second, first);
    undo(second);
    undo(first);
    load("b.csv", HEADER + A2 + A3, PLAIN);
    assertTotal("110.00");
  }

  @Test
  void filesThatHaveSkippedEachOthersRowsCanBeUndoneLatestFirst() throws IOException {
    for (LoadOptions options : List.of(PLAIN, IDS)) {
      int backup = node.backup();
      String a4 = "A4,2026-03-04,tea,1000.00\n";
      Attempt first = load("a.csv", HEADER + A1 + A2, options);
      Attempt other = load("b.csv", HEADER + A2 + A3, NO_IDS.with(Option.OVERLAP, "same"));
      Attempt grown =
          load("a.csv", HEADER + A1 + A2 + A3 + a4, options.with(Option.OVERLAP, "same"));
      assertTotal("1111.00");
      assertReliesOn(other, first);
      if (!options.hasIds()) {
        assertReliesOn(grown, other);
      }
      undo(grown);
      assertTotal("111.00");
      undo(other);
      undo(first);
      assertTotal("0.00");
      node.restore(backup);
    }
  }

  @Test
  void aFileReliesOnTheLoadThatHasTakenItsProvidersPlace() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    Attempt other = load("b.csv", HEADER + A2 + A3, PLAIN);
    assertReliesOn(other, load("a.csv", HEADER + A1 + A2, IDS.with(Option.RELOAD, true)));
  }

  @Test
  void aFileReliesOnALaterLoadOfAGrowingFileIfItHasSkippedItsRows() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    Attempt grown = load("a.csv", HEADER + A1 + A2, PLAIN);
    assertReliesOn(load("b.csv", HEADER + A2 + A3, PLAIN), grown);
  }

  @Test
  void anUncheckedLoadSkipsAsManyLinesAsTheSourceHasEntries() throws IOException {
    LoadOptions unchecked = PLAIN.with(Option.UNCHECKED, true);
    undo(load("a.csv", HEADER + A1, PLAIN));
    assertEquals(1, load("a.csv", HEADER + A1 + A2, unchecked).report().getInt("known"));
    assertTotal("10.00");
  }

  @Test
  void anUncheckedLoadRefusesAFileWhoseRowsWereSkipped() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    load("b.csv", HEADER + A2 + A3, PLAIN);
    LoadOptions unchecked = PLAIN.with(Option.UNCHECKED, true);
    assertSays("load it without --unchecked", load("b.csv", HEADER + A2 + A3, unchecked));
    assertTotal("111.00");
  }

  @Test
  void aSupersessionBringsNoErasedRowBack() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A3, NO_IDS);
    node.erase(new Sale("A3", "2026-03-03", "tea", 10_000));
    LoadOptions options = NO_IDS.with(Option.SUPERSEDE, "a.csv");
    String text = HEADER + A3 + A2 + A1;
    assertSays("skip-all", load("b.csv", text, options.with(Option.REMOVED_ROWS, "skip")));
    load("b.csv", text, options.with(Option.REMOVED_ROWS, "skip-all"));
    assertTotal("11.00");
    assertSays("may be one of them", load("c.csv", MOVED + "A3,tea,2026-03-03,100.00\n", NO_IDS));
  }

  @Test
  void aGrownFileMissesARowInTheTimeOfItsOldRows() throws IOException {
    load("a.csv", HEADER + A1 + A3, NO_IDS);
    load("b.csv", HEADER + A2, NO_IDS);
    String grown = HEADER + A1 + A3 + "A4,2026-03-04,tea,1000.00\n";
    assertSays("lacks 1 row", load("a.csv", grown, NO_IDS));
    load("a.csv", grown, NO_IDS.with(Option.MISSING, "void"));
    assertTotal("1101.00");
  }

  @Test
  void aFileThatSharesOnlyAnErasedRowMissesTheOthersOfItsDay() throws IOException {
    load("a.csv", HEADER + A1 + A2 + A2.replace("A2", "A4"), IDS);
    node.erase(new Sale("A2", "2026-03-02", "tea", 1000));
    LoadOptions skip = IDS.with(Option.REMOVED_ROWS, "skip");
    assertSays("lacks 1 row", load("b.csv", HEADER + A2, skip));
    load("b.csv", HEADER + A2, skip.with(Option.MISSING, "void"));
    assertTotal("1.00");
  }

  @Test
  void aRemovedRowOfTheUndonePartOfAGrownFileStaysOut() throws IOException {
    for (boolean erases : List.of(false, true)) {
      int backup = node.backup();
      load("a.csv", HEADER + A1, NO_IDS);
      Attempt grown = load("a.csv", HEADER + A1 + A2 + A3, NO_IDS);
      Sale row = new Sale("A3", "2026-03-03", "tea", 10_000);
      if (erases) {
        node.erase(row);
      } else {
        node.correct(row, null);
      }
      undo(grown);
      load("a.csv", HEADER + A1 + A2 + A3, NO_IDS.with(Option.REMOVED_ROWS, "skip-all"));
      assertTotal("11.00");
      node.restore(backup);
    }
  }

  @Test
  void aPipeWithIdsBringsNoErasedRowOfAnUndoneFileWithoutThemBack() throws IOException {
    LoadOptions pipe = IDS.with(Option.CSV, true);
    for (LoadOptions first : List.of(PLAIN, PLAIN.with(Option.ROW_IDS, true))) {
      Attempt undone = load("a.csv", HEADER + A1 + A2 + A3, first);
      node.erase(new Sale("A2", "2026-03-02", "tea", 1000));
      undo(undone);
      assertSays("may be one of them", Attempt.piped(node, HEADER + A2, pipe));
      load("a.csv", HEADER + A3 + A1, IDS.with(Option.REMOVED_ROWS, "restore"));
      assertSays("may be one of them", Attempt.piped(node, HEADER + A2, pipe));
      assertQuiet(Attempt.piped(node, HEADER + "A4,2026-03-04,tea,1000.00\n", pipe));
      assertTotal("1101.00");
      node.restore(0);
    }
  }

  @Test
  void aPipeWithIdsBringsNoErasedRowOfASupersededFileWithoutThemBack() throws IOException {
    load("a.csv", HEADER + A1 + A2, PLAIN);
    load("b.csv", HEADER + A1 + A2 + A3, IDS.with(Option.SUPERSEDE, "a.csv"));
    node.erase(new Sale("A2", "2026-03-02", "tea", 1000));
    assertSays("may be one of them", Attempt.piped(node, HEADER + A2, IDS.with(Option.CSV, true)));
    assertTotal("101.00");
  }

  @Test
  void aPipeWithIdsAsksOnlyIfAnErasedRowWasPipedWithoutThem() {
    LoadOptions pipe = IDS.with(Option.CSV, true);
    for (LoadOptions first : List.of(PLAIN, IDS)) {
      Attempt.piped(node, HEADER + A1 + A2, first.with(Option.CSV, true));
      node.erase(new Sale("A2", "2026-03-02", "tea", 1000));
      Attempt.piped(node, HEADER + A2, pipe);
      assertTotal("1.00");
      Attempt next = Attempt.piped(node, HEADER + A3, pipe);
      assertEquals(first.hasIds() ? End.FINISHED : End.STOPPED, next.end());
      node.restore(0);
    }
  }

  /** Writes rows such as "01 tea", which have a day of March and cost 1.00. */
  private static String till(String... rows) {
    return Stream.of(rows)
        .map(row -> "2026-03-" + row.replace(' ', ',') + ",1.00\n")
        .collect(Collectors.joining("", "Date,Item,Total\n", ""));
  }

  @Test
  void aRowWithoutAnIdThatMayHaveMovedIntoALoadedTimeIsAskedAbout() throws IOException {
    for (LoadOptions options : List.of(PLAIN, PLAIN.with(Option.ROW_IDS, true))) {
      int backup = node.backup();
      load("a.csv", till("01 comb", "02 tea", "03 soap", "04 mug", "05 soap"), options);
      String moved = till("03 soap", "04 mug", "04 tea", "05 soap");
      assertSays("only in its time", load("b.csv", moved, options));
      assertSays("only in its time", load("b.csv", moved, options.with(Option.MISSING, "void")));
      int asked = node.backup();
      load("b.csv", moved, options.with(Option.UNMATCHED_ROWS, "add"));
      assertTotal("6.00");
      node.restore(asked);
      String both = till("03 soap", "04 mug", "04 tea", "05 soap", "01 comb");
      load("c.csv", both, options.with(Option.MISSING, "void"));
      assertTotal("5.00");
      node.restore(backup);
    }
  }

  @Test
  void aMovedRowIsAskedAboutAlsoIfItIsNoErasedOne() throws IOException {
    load("a.csv", till("01 comb", "02 tea", "03 soap", "05 soap"), PLAIN);
    node.erase(new Sale("", "2026-03-01", "comb", 100));
    LoadOptions options = PLAIN.with(Option.REMOVED_ROWS, "restore");
    assertSays("only in its time", load("b.csv", till("03 soap", "04 tea", "05 soap"), options));
  }

  @Test
  void rowIdsDoNotSwallowARowThatIsToBeAnotherEvent() throws IOException {
    LoadOptions separate = PLAIN.with(Option.ROW_IDS, true).with(Option.OVERLAP, "separate");
    load("a.csv", till("01 comb", "02 tea"), separate);
    for (int run = 0; run < 2; run++) {
      assertQuiet(load("b.csv", till("01 soap"), separate));
    }
    assertSays("equals one of a.csv", load("b.csv", till("01 soap", "02 tea"), separate));
    String other = till("02 tea", "03 mug");
    Attempt asked = load("c.csv", other, separate);
    assertTotal("3.00");
    JsonObject choice = JsonText.objects(asked.messages().getFirst(), "choices").getFirst();
    assertQuiet(load("c.csv", other, separate.with(JsonText.member(choice, "options"))));
    assertTotal("5.00");
  }

  @Test
  void equalSalesOfOtherDaysRaiseNoQuestion() throws IOException {
    load("a.csv", till("01 tea", "02 soap", "03 mug"), PLAIN);
    assertQuiet(load("rolling.csv", till("02 soap", "03 mug", "03 tea", "04 tea"), PLAIN));
    assertQuiet(load("next.csv", till("08 tea", "09 tea"), PLAIN));
    assertQuiet(load("between.csv", till("05 tea", "06 soap"), PLAIN));
    assertQuiet(
        load("late.csv", till("05 tea", "05 comb", "06 soap"), PLAIN.with(Option.OVERLAP, "same")));
    assertTotal("10.00");
  }

  @Test
  void aPipeStopsReadingALongStreamAndAsks() throws IOException {
    load("a.csv", HEADER + A1, PLAIN);
    JsonObject event = JsonText.object("timestamp", "2026-06-01T00:00:00Z");
    JsonObject page = JsonText.object("items", Collections.nCopies(1000, event), "next", "more");
    AtomicInteger pages = new AtomicInteger();
    InvocationHandler endless =
        (_, method, arguments) -> {
          boolean reads = method.getName().equals("entries");
          assertTrue(!reads || pages.incrementAndGet() <= 201, "it reads past its limit");
          return reads ? page : method.invoke(node, arguments);
        };
    Target target =
        (Target)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Target.class}, endless);
    assertSays(
        "cannot be compared", Attempt.piped(target, HEADER + A1, PLAIN.with(Option.CSV, true)));
    assertEquals(201, pages.get());
    assertTotal("1.00");
  }

  private void assertReliesOn(Attempt relying, Attempt provider) {
    String message =
        String.valueOf(assertThrows(LoadException.class, () -> undo(provider)).getMessage());
    assertTrue(message.contains(".csv skipped 1 row that the stream already had"), message);
    assertTrue(message.endsWith("--undo " + relying.report().getString("load")), message);
  }
}
