package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uploads files to a node. The command's tests cover the reader, which the two share. */
@NullMarked
@Tag(Tier.DEFAULT)
class ApiLoadIT extends ApiTest {
  private static final String IDS = "{\"idField\":\"id\"}";
  private static final String SALES = "id,price\n1,2.50\n2,4.00\n";

  private final String stream = "loaded-" + System.nanoTime();
  private final String loads = "/streams/" + stream + "/loads";

  @Test
  void aFileIsTriedLoadedReplacedAndUndone() {
    JsonObject tried = upload(bytes(SALES), IDS, "&dryRun=true").is(200).json();
    assertEquals(List.of(2, 0, 0), counts(tried));
    assertEquals("number", tried.getJsonArray("columns").getJsonObject(1).getString("kind"));
    api.get("/streams/" + stream).is(404);

    List<String> lines =
        upload(bytes(SALES), IDS, "&progress=true").is(200).text().lines().toList();
    assertEquals("{\"progress\":2}", lines.get(lines.size() - 2));
    assertTrue(lines.get(lines.size() - 1).contains("\"new\":2"), lines.toString());
    String first =
        api.get(loads).is(200).json().getJsonArray("items").getJsonObject(0).getString("load");
    assertEquals(List.of(0, 2, 0), counts(upload(bytes(SALES), IDS, "").is(200).json()));

    byte[] corrected = bytes(SALES.replace("4.00", "0.40"));
    JsonObject asked = upload(corrected, IDS, "&dryRun=true").is(200).json();
    assertEquals("replace", asked.getJsonArray("problems").getJsonObject(0).getString("option"));
    String replacing = "{\"idField\":\"id\",\"replace\":true}";
    assertEquals(List.of(0, 1, 1), counts(upload(corrected, replacing, "").is(200).json()));
    assertEquals(IDS, api.get(loads).is(200).json().get("options").toString());

    Answer undone = api.post(loads + "/undo", JSON, "{\"load\":\"" + first + "\"}");
    // The corrected file has both rows too, so they count until that is undone as well.
    assertEquals(2, undone.is(200).json().getInt("kept"));
    Answer last = api.post(loads + "/undo", JSON, "{\"load\":\"sales.csv\"}");
    assertEquals(2, last.is(200).json().getInt("voided"));
    api.post(loads + "/undo", JSON, "{\"load\":\"unknown.csv\"}").is(409);
  }

  @Test
  void aStreamsColumnsAreSetLaterAndHoldForTheNextFile() {
    upload(bytes("id,who,mail,price\n7,Ann,a@example.org,2.50\n"), "{}", "").is(200);
    String columns = "{\"keyField\":\"who\",\"idField\":\"id\",\"leaveOut\":[\"mail\"]}";
    api.call("PATCH", loads + "/columns", bytes("{\"sheet\":\"a\"}"), "Content-Type", JSON).is(400);
    JsonObject set =
        api.call("PATCH", loads + "/columns", bytes(columns), "Content-Type", JSON).is(200).json();
    assertEquals(set, api.get(loads).is(200).json().get("columns"));

    byte[] next = bytes("id,who,mail,price\n9,Bob,b@example.org,4.00\n");
    JsonObject entry =
        upload(next, "{}", "&dryRun=true").is(200).json().getJsonArray("entries").getJsonObject(0);
    assertEquals(List.of("9", "Bob"), List.of(entry.getString("id"), entry.getString("key")));
    assertEquals("{\"id\":\"9\",\"who\":\"Bob\",\"price\":\"4.00\"}", entry.getString("json"));
  }

  @Test
  void aDryRunNamesTheStreamThatHasTheFilesColumns() {
    String options = "{\"leaveOut\":[\"mail\"],\"date\":[\"day=d.M.y\"]}";
    upload(bytes("day,mail,price,%s\n1.3.2026,a,2,x\n".formatted(stream)), options, "").is(200);
    String other = "/streams/other-" + stream + "/loads?file=a.csv&dryRun=true&alike=true";
    byte[] alike = bytes("%s;PRICE;day;mail\ny;2,5;2.3.2026;b\n".formatted(stream));
    assertEquals(
        "[\"" + stream + "\"]",
        api.call("POST", other, alike).is(200).json().get("alike").toString());
    byte[] unlike = bytes("%s,hours\ny,2\n".formatted(stream));
    assertEquals(List.of(), api.call("POST", other, unlike).is(200).json().getJsonArray("alike"));
  }

  @Test
  void anOverlappingFileAsksOnceAndShowsItsTotals() {
    upload(bytes("day,price\n2026-03-01,2.50\n2026-03-02,4.00\n"), "{}", "").is(200);
    byte[] next = bytes("day,price\n2026-03-02,4.00\n2026-03-03,1.00\n");
    JsonObject question =
        upload(next, "{}", "&dryRun=true").is(200).json().getJsonArray("problems").getJsonObject(0);
    assertEquals("overlap-unclear", question.getString("code"));
    upload(next, "{}", "").is(409);
    String answer = question.getJsonArray("choices").getJsonObject(0).get("options").toString();
    JsonObject loaded = upload(next, answer, "").is(200).json();
    assertEquals(List.of(1, 1, 0), counts(loaded));
    assertEquals(
        "[{\"column\":\"price\",\"before\":\"6.50\",\"after\":\"7.50\"}]",
        loaded.get("totals").toString());
  }

  @Test
  void aBadFileIsRefusedAndStoresNothing() throws IOException {
    upload(bytes(SALES + "3,1,1\n"), IDS, "").is(400);
    upload(bytes(SALES), "{\"colour\":true}", "").is(400);
    api.post(loads, "text/csv", SALES).is(400);

    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      byte[] mebibyte = bytes("1,2\n".repeat(1 << 18));
      for (int i = 0; i < 101; i++) {
        out.write(mebibyte);
      }
    }
    for (String query : List.of("", "&dryRun=true")) {
      String detail = upload(packed.toByteArray(), "{}", query).is(413).json().getString("detail");
      assertTrue(detail.contains("decompressed"), detail);
    }
    api.get("/streams/" + stream).is(404);
  }

  @Test
  void aDryRunAsksWhichSheetOfAWorkbookToRead() throws IOException {
    byte[] workbook;
    try (InputStream in = getClass().getResourceAsStream("/exports/sheets-1904.xlsx")) {
      workbook = in.readAllBytes();
    }
    JsonObject asked = upload(workbook, "{}", "&dryRun=true").is(200).json();
    JsonObject problem = asked.getJsonArray("problems").getJsonObject(0);
    String answer = problem.getJsonArray("choices").getJsonObject(0).get("options").toString();
    assertEquals("{\"sheet\":\"March\"}", answer);
    assertTrue(upload(workbook, answer, "&dryRun=true").is(200).json().getInt("rows") > 0);
  }

  @Test
  void aLoadHasOnlyTheCallersRights() {
    String rights = "appendStreams=" + stream;
    String[] withoutNames = {Admin.HEADER, Tokens.restricted(rights)};
    String detail = upload(bytes(SALES), IDS, "", withoutNames).is(403).json().getString("detail");
    assertTrue(detail.contains("append/" + stream + "/"), detail);
    api.get("/streams/" + stream).is(404);
    api.post(loads + "/undo", JSON, "{\"load\":\"sales.csv\"}", withoutNames).is(403);
  }

  private Answer upload(byte[] file, String options, String query, String... headers) {
    String path = loads + "?file=sales.csv&options=" + URLEncoder.encode(options, UTF_8) + query;
    return api.call("POST", path, file, headers);
  }

  private static List<Integer> counts(JsonObject report) {
    return Stream.of("new", "known", "changed").map(report::getInt).toList();
  }
}
