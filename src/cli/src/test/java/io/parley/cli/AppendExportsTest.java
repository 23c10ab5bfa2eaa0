package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Exports as real systems write them: overlapping, without ids, and with columns that vary. */
@NullMarked
class AppendExportsTest extends ExportsFixture {
  private static final String[] NET = {"--decimal-point", "Net Sales"};

  @Test
  void anOverlapWithoutIdsCountsOnce() throws IOException {
    defineView("Date", "Cost");
    Path[] files = {export("rolling-1.csv"), export("rolling-2.csv")};
    parley("append s --dry-run", (Object) files).expect(0, "1 new, 2 known");
    parley("append s", (Object) files).expect(0, "skipped 2");
    assertEquals("3 for 0.60", totals());
    parley("append s --row-ids", files[1]).expect(2, "option", "--undo");
    parley("append s --undo rolling-2.csv").expect(0, "Voided 1 entry");
    parley("append s --undo rolling-1.csv").expect(0, "Voided 2 entries");
    assertEquals("", parley("append s --row-ids", (Object) files).expect(0).err());
    assertEquals("3 for 0.60", totals());
  }

  @Test
  void rowIdsCountEachRealRowOnceInEitherOrderAndAnyLayout() throws IOException {
    Path early = write("a.csv", "item,n\ntea,1\ntea,1\nbun,2\n");
    Path late = write("b.csv", "N;ITEM\n3;pie\n2;bun\n1;tea\n1;tea\n1;tea\n");
    parley("append one --row-ids", early, late).expect(0, "Appended 2 entries to one; skipped 3");
    parley("append two --row-ids", late, early).expect(0, "Appended 0 entries to two; skipped 3");
    assertEquals(10, payloads().lines().count());
    parley("append one --row-ids --key berlin", write("c.csv", "item,n\nbun,2\n"))
        .expect(0, "Appended 1");
  }

  @Test
  void anOverlapIsFoundInLargeFilesAndAcrossKindsOfIds() throws IOException {
    parley("append s", write("a.csv", "n,a\n" + numbers(1, 300).replace("\n", ",x\n"))).expect(0);
    parley("append s --dry-run", write("b.csv", "n,a\n" + numbers(300, 400).replace("\n", ",x\n")))
        .expect(2, "line 2: ", "has 1 row of this file");
    parley(
            "append s --dry-run --row-ids",
            write("c.csv", "n,a\n" + numbers(100, 200).replace("\n", ",x\n")))
        .expect(2, "has 101 rows of this file", "a.csv");
    assertEquals("", parley("append s", write("d.csv", "n,a\n301,x\n")).expect(0).err());
  }

  @Test
  void aNewColumnStopsALoadBecauseItChangesRowIds() throws IOException {
    parley("append s --row-ids", write("a.csv", "item,n\ntea,1\n")).expect(0);
    Path wider = write("b.csv", "item,n,fee\ntea,1,2\nbun,3,4\n");
    parley("append s", wider).expect(6, "more or fewer columns", "--leave-out");
    parley("append s --leave-out fee", wider).expect(0, "Appended 1 entry", "skipped 1");
    parley("append t --row-ids", write("c.csv", "day,n\n2026-03-01,1\n")).expect(0);
    parley("append t", write("d.csv", "day,n,fee\n2026-03-01,1,2\n")).expect(6, "lacks 1 row");
  }

  @Test
  void equalRowsWithOneIdAreNamedAndCanBeNumbered() throws IOException {
    Object[] arguments = {NET, "--id-field", "Transaction ID,Item", export("square-1.csv")};
    parley("append s", arguments)
        .expect(
            0,
            "line 3: line 2 has the same id and content",
            "--row-ids",
            "1 repeated in the input");
    parley("append s --row-ids", arguments)
        .expect(0, "Appended 1 entry", "skipped 2 appended before");
    parley("tail --json").expect(0, "\"id\":\"T2/Tea\"", "\"id\":\"T2/Tea#2\"");
    parley("append t --row-ids", arguments).expect(0, "Appended 3 entries");
    piped("{\"i\":\"a\"}\n{\"i\":\"a\"}\n{\"i\":\"a#2\"}\n", "append u --id-field i --row-ids")
        .expect(0, "Appended 3");
  }

  @Test
  void oneSetOfOptionsServesFilesWhoseColumnsDiffer() throws IOException {
    defineView("Date", "Net Sales");
    parley(
            "append s",
            "--decimal-point",
            "Net Sales,Commission",
            export("square-1.csv"),
            export("square-2.csv"))
        .expect(0, "the file has no column \"Commission\"");
    assertEquals("4 for 15.00", totals());
  }

  @Test
  void aHeaderInCapitalsLoadsUnderTheNamesThatViewsKnow() throws IOException {
    defineView("Date", "Total");
    Path capitals = write("april.csv", "INVOICE ID,CUSTOMER,DATE,TOTAL\n7,acme,2026-04-01,$1.00\n");
    parley("append s --decimal-point Total", IDS, export("wrong.csv"), capitals)
        .expect(0, "\"TOTAL\" as \"Total\"");
    assertEquals("4 for 107.00", totals());
    parley("append t --key-field name", write("two.csv", "Name,NAME\na,1\n"))
        .expect(2, "want one of the columns");
    parley("append t --key-field Name", folder.resolve("two.csv")).expect(0, "Appended 1");
  }

  @Test
  void aFileIsStillRecognisedOnceTheStreamKnowsAnotherSpelling() throws IOException {
    appendAsReleased("old.csv", "'json':{'A':'x','N':'1'}");
    parley("append s", write("new.csv", "a,n\ny,2\n")).expect(0, "Appended 1");
    parley("append s", write("old.csv", "A,N\nx,1\n")).expect(0, "Appended 0");
  }

  @Test
  void recordsInAWrapperArePointedOutAndRead() throws IOException {
    Path file = export("cloudtrail.json");
    parley("append whole", file).expect(0, "Appended 1 entry", "warning", "--records Records");
    parley("append s --id-field eventID", file).expect(2, "--records Records");
    parley("append s --records Records --id-field eventID --key-field userIdentity.userName", file)
        .expect(0, "Appended 3 entries");
  }

  @Test
  void keysWithAZeroFractionArePointedOutByTheLoadAndTheErasure() throws IOException {
    Path file = export("retail.csv");
    parley("append s --key-field CustomerID", file)
        .expect(0, "the key is 501.0", "--plain-keys", "applies to 4 rows");
    parley("erase --key 501.00 --reason asked --dry-run").expect(0, "in another spelling");
    parley("erase --key 501 --reason asked").expect(6, "in another spelling");
    parley("append t --key-field CustomerID --plain-keys", file).expect(0);
    assertFalse(
        parley("erase --key 501 --stream t --reason asked")
            .expect(0, "Erased 3")
            .err()
            .contains("501.0"));
    parley("erase --key 502.0 --reason asked").expect(0, "Erased 2");
  }

  @Test
  void anAmbiguousZoneNameIsRefusedUnlessTheZoneIsNamed() throws IOException {
    Object[] arguments = {
      "--date", "at=M/d/yyyy H:mm z", write("t.csv", "at,n\n7/1/2026 0:30 BST,1\n")
    };
    parley("append s", arguments).expect(2, "which zone BST is", "--zone Europe/London");
    parley("append s --zone Europe/London", arguments).expect(0);
    assertTrue(payloads().contains("2026-07-01T00:30:00+01:00"), payloads());
  }

  @Test
  void serialDatesArePointedOutAndReadOnRequest() throws IOException {
    defineView("Date", "Total");
    Path file = write("t.csv", "Date,Total\n46083,1.00\n46084.5,2.00\n");
    parley("append t", file)
        .expect(0, "46083 may be a spreadsheet's number for 2026-03-02", "Date=serial");
    assertEquals("", parley("append s --date Date=serial", file).expect(0).err());
    assertEquals("2 for 3.00", totals());
  }

  @Test
  void aFileThatBeginsAsAnotherFoldersDoesNamesThatFile() throws IOException {
    Files.createDirectories(folder.resolve("paris"));
    Files.createDirectories(folder.resolve("berlin"));
    Path paris = write("paris/sales.jsonl", "{\"n\":1}\n");
    Path berlin = write("berlin/sales.jsonl", "{\"n\":1}\n{\"n\":2}\n");
    parley("append s", paris, berlin).expect(6, "the 1 row of " + paris, "--new-file");
    parley("append s --source berlin", berlin).expect(0, "Appended 2 entries");
  }

  @Test
  void aDryRunShowsEntriesColumnsAndAllProblemsAndStoresNothing() throws IOException {
    Path file =
        write(
            "t.csv",
            "id,day,n,who\n1,2026-03-02,2,ann\n2,31.01.2026,\"1,5\",bo\n3,01.02.2026,3,cy\n4,2026-03-04,5,\n5,x\n6,2026-03-05,,di\n");
    parley("append s --dry-run --key-field who --id-field id", file)
        .expect(
            2,
            "{\"id\":\"1\",\"day\":\"2026-03-02\",\"n\":\"2\",\"who\":\"ann\"}",
            "problem: line 3: day: got \"31.01.2026\"",
            "(and 1 more like it)",
            "problem: line 3: n: got \"1,5\"",
            "problem: line 5: the key column",
            "problem: line 6: got 2 cells",
            "2 new, 0 known, 0 changed");
    Fields report =
        Fields.parse(
                parley("append s --dry-run --json --verbatim day,n --short-rows", file)
                    .expect(0)
                    .out())
            .orElseThrow();
    assertEquals(
        List.of("id number 0", "day mixed 0", "n mixed 2", "who text 2"),
        report.objects("columns").stream()
            .map(one -> one.text("name") + " " + one.text("kind") + " " + one.text("empty"))
            .toList());
    parley("streams show s").expect(6);
    assertFalse(parley("registers").expect(0).out().contains("append/"));
  }

  @Test
  void aDryRunCountsNewKnownAndChangedRows() throws IOException {
    Path more =
        write(
            "more.csv",
            Files.readString(export("corrected.csv")) + "100-04,acme,2026-03-05,1.00\n");
    parley("append s --dry-run --replace", IDS, export("wrong.csv"), more)
        .expect(0, "3 new, 0 known", "1 new, 2 known, 1 changed");
    parley("append s", IDS, export("wrong.csv")).expect(0);
    parley("append s --dry-run", IDS, more)
        .expect(2, "1 new, 2 known, 1 changed", "line 3: ", "--replace");
    parley("append t", write("log", "1\n2\n")).expect(0);
    parley("append t --dry-run", extend("log", "3\n")).expect(0, "1 new, 2 known");
  }
}
