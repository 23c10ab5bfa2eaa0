package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.api.csv.CsvWriter;
import io.parley.api.csv.Separator;
import io.parley.api.stream.FeedCursor;
import io.parley.app.view.SampleCopy;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

class FeedCsvTest {
  private final RetainingNode node = new RetainingNode();

  private List<CSVRecord> read(VersionVector after, Runnable afterEachPage) throws IOException {
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public void flush() {
            afterEachPage.run();
          }
        };
    new FeedCsv(node.data.feed(), after, node.local.state().version(), EntryFilter.ALL, 2)
        .writeTo(new CsvWriter(out, Separator.COMMA));
    try (CSVParser parser =
        CSVParser.parse(
            out.toString(UTF_8).substring(1), CSVFormat.RFC4180.builder().setHeader().get())) {
      return parser.getRecords();
    }
  }

  private static List<String> column(List<CSVRecord> rows, String name) {
    return rows.stream().map(row -> row.get(name)).toList();
  }

  @Test
  void itEndsAlthoughTheLogGrowsFasterAndItsLastRowSaysHowToContinue() throws IOException {
    node.append("a", 3);
    List<CSVRecord> first = read(VersionVector.EMPTY, () -> node.append("a", 3));
    assertEquals(List.of("0", "1", "2", "3"), column(first, "sequence"));
    List<CSVRecord> rest = read(FeedCursor.decode(first.get(3).get("next")), () -> {});
    assertEquals(List.of("4", "5", "6", "7", "8"), column(rest, "sequence"));
  }

  @Test
  void textBytesAndErasedPayloadsAreToldApart() throws IOException {
    node.append("a", 2);
    node.local.write(
        batch -> batch.append(new NewEntry("a", "a/b", new byte[] {-1}, EntryAttributes.NONE)));
    node.erase(1, "asked");
    node.network.clean();
    List<CSVRecord> rows = read(VersionVector.EMPTY, () -> {});
    assertEquals(List.of("hi", "", ""), column(rows, "payload"));
    assertEquals(List.of("", "", "/w=="), column(rows, "payload.base64"));
    assertEquals(List.of("", "erased", ""), column(rows, "absent"));
    assertEquals(List.of("ann", "", ""), column(rows, "key"));
  }

  @Test
  void theLastColumnsNameTheOriginalOfACopy() throws IOException {
    node.append("a", 1);
    node.local.write(
        batch ->
            batch.append(new NewEntry("a", "a/b", new byte[1], SampleCopy.from("berlin", null))));
    List<CSVRecord> rows = read(VersionVector.EMPTY, () -> {});
    assertEquals(List.of("", "berlin"), column(rows, "from.site"));
    assertEquals(List.of("", SampleCopy.ORIGIN.toString()), column(rows, "from.origin"));
    assertEquals(List.of("", "41"), column(rows, "from.sequence"));
    assertEquals(
        Instant.parse("2020-01-06T10:00:00Z"), Instant.parse(rows.get(1).get("from.timestamp")));
    assertEquals(rows.get(0).size() - 1, rows.get(0).getParser().getHeaderNames().indexOf("next"));
  }
}
