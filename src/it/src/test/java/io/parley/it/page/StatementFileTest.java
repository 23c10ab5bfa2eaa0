package io.parley.it.page;

import static io.parley.it.page.SampleStatement.call;
import static io.parley.it.page.VerifyFileDialog.RESULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.api.http.ContentCodings;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.Entry;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A customer without a login gives the page good and bad statement files. */
@NullMarked
class StatementFileTest {
  private static final String VERIFIED = "Verified with your trusted keys";
  private static final String NOON = "\"2027-01-15T12:00:00Z\"";

  private static final String READ_TIMES =
      """
      const [texts, zone] = arguments;
      return import('/page/statement/time.js').then(({parseEventTime, zoneOf}) => texts.map(text => {
        try {
          return `${text}: ${parseEventTime('time', text, zoneOf(zone))}`;
        } catch {
          return `${text}: rejected`;
        }
      }));
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();
  private final VerifyFileDialog dialog = new VerifyFileDialog(page);
  private final SampleStatement sample = new SampleStatement();
  private final Path folder;

  StatementFileTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    // Berlin's January begins an hour before that of UTC.
    sample.bill(call("\"2026-12-31T23:00:00Z\"", "9007199254740993.25"));
    sample.bill(call("\"2027-01-31 23:59:59.9999999\"", "1.0E+1"));
    sample.bill(call("\"2027-01-31T22:59:59.999999Z\"", "-0.50"));
    sample.bill(
        call("1800000000123", "\" -.5 \"").replace("}", ",\"model\":[1.0,\"1.0\",1,true]}"));
  }

  @BeforeEach
  void openTheDialog() {
    dialog.open(node, SampleReceipts.NODE_KEY.toString());
  }

  @AfterEach
  void stop() {
    node.close();
    // The login form asks this, before any file is chosen.
    node.requests.remove("GET /api/v1/sign-on");
    assertEquals(List.of(), node.requests);
  }

  @Test
  void theEntriesAddUpAsAtTheServer() throws IOException {
    JsonObject file = sample.file(1, sample.billed);
    check(
        file,
        VERIFIED,
        "Adding up its 4 entries again gives the same totals.",
        "9007199254741002.25");
    assertEquals(List.of(), page.accessibilityViolations());
    check(file.getJsonObject("receipts").getString("line"), VERIFIED, "_statements.usage");
    byte[] gzip = ContentCodings.gzip(file.toString().getBytes(StandardCharsets.UTF_8));
    dialog.check(Files.write(folder.resolve("acme.json.gz"), gzip), VERIFIED, "its 4 entries");
  }

  @Test
  void whatWasNotCheckedIsSaid() throws IOException {
    JsonObject file = sample.file(1, sample.billed);
    check(Json.createPointer("/entryReceipts").remove(file), VERIFIED, "were not added up again");
    check(
        Json.createPointer("/entryReceipts/0").remove(file),
        "Partly verified",
        "lacks 1 of the line’s 4");
    assertFalse(page.text(RESULT).contains("same totals"));
    String unsealed = Json.createPointer("/receipts/seal").remove(file).toString();
    check(unsealed, "“final” for status, but without a seal");
    check(unsealed.replace("\"final\"", "\"provisional\""), "but provisional");
    check(sample.file(2, sample.billed), "Partly verified", "Not checked: models");
    sample.bill(call("\"Fri, 15 Jan 2027 12:00:00 GMT\"", "1"));
    check(sample.file(1, sample.billed), "Partly verified", "time of 1 entry", "latest for last");
  }

  @Test
  void aChangedFileNamesTheMember() throws IOException {
    JsonObject file = sample.file(1, sample.billed);
    String text = file.toString();
    check(
        text.replace("1002.25", "1002.26"),
        "gives “9007199254741002.26” for values.tokens, but the signed statement has “9007199254741002.25”");
    check(text.replace("\"entries\":4", "\"entries\":5"), "gives 5 for entries");
    check(text.replace("{\"calls\"", "{\"fee\":\"1\",\"calls\""), "for values.fee");
    check(text.replace("{\"format\"", "{\"key\":\"other\",\"format\""), "“key” twice");
    check(text.replace("{\"format\"", "{\"paid\":true,\"format\""), "the member “paid”");
    check(text.substring(0, text.length() - 1), "not JSON");
    check(text.replaceFirst("index 0", "index 1"), "entryReceipts[0]: The inclusion path");
    check(sample.file(1, sample.billed, "mallory"), "receipts.opening: writer: got “mallory”");
    JsonObject rival = sample.file(1, sample.billed).getJsonObject("receipts");
    for (String part : List.of("line", "seal")) {
      check(
          Json.createPointer("/receipts/" + part).replace(file, rival.getJsonString(part)),
          "receipts." + part + ": statement: got");
    }
  }

  @Test
  void anEntryThatDoesNotBelongIsRefused() throws IOException {
    String good = call(NOON, "1");
    checkWith(other(good), "The entries give “9007199254741003.75” for values.tokens");
    checkWith(sample.billed.get(0), "the same entry as in entryReceipts[0]");
    checkWith(sample.append("usage.eu", "ada", "id-0", good), "the same identity");
    checkWith(sample.append("usage.eu.test", "ada", null, good), "stream: got “usage.eu.test”");
    checkWith(other(good.replace("call", "ping")), "where at /type: got “ping”");
    checkWith(other(good.replace("acme", "bolt")), "key: got “bolt”, want “acme”");
    checkWith(other(call("\"2027-01-31T23:00:00Z\"", "1")), "want one in the period 2027-01");
    checkWith(other(call(NOON, "\"1,5\"")), "values.tokens at /n: got “1,5”");
    List<Entry> more = new ArrayList<>(sample.billed);
    more.add(other(good));
    check(sample.file(1, more), "got 5 entries, want at most the 4");
  }

  @Test
  void anIdCountsOnceForEachEventUnderTheSecondRules() throws IOException {
    sample.billed.add(sample.append("usage.eu", "ada", "id-0", call(NOON, "1")));
    sample.rules = 2;
    check(sample.file(1, sample.billed), VERIFIED, "its 5 entries again gives the same totals");
    String sameTime = call("\"2027-01-01T00:00:00+01:00\"", "1");
    checkWith(sample.append("usage.eu", "ada", "id-0", sameTime), "the same identity");
    sample.rules = 5;
    check(sample.file(1, sample.billed), "Not checked", "a later release");
  }

  @Test
  void timesAreReadAsAtTheServer() {
    List<String> texts =
        List.of(
            """
            2027-01-05|2027/1/5 9:30|20270105T093000,5+0530|2027-01-05t09:30:60.1234567z|\
            2027-01-05 09:30:00 -03 UTC|2027-01-05T09:30+01:00[Europe/Paris]|0099-01-01T00:00Z|\
            2027-03-28T02:30|2027-03-28T03:00|2027-10-31T02:30|2027-10-31T03:00|2027-03-14|\
            2027-11-07|2027-02-30|2027-01-05T24:00|1800000000|1800000000.1234567|1.8e12|\
            1800000000123456|1800000000123456789|202701310930|299999999|01/02/2027|soon\
            """
                .split("\\|", -1));
    for (String zone : List.of("Europe/Berlin", "America/Havana", "UTC", "GMT-03:30")) {
      assertEquals(
          texts.stream().map(text -> text + ": " + atTheServer(text, zone)).toList(),
          page.browser().executeScript(READ_TIMES, texts, zone),
          zone);
    }
  }

  private static String atTheServer(String time, String zone) {
    try {
      return Long.toString(
          ViewDefinition.parse("{\"streams\":\"a\",\"zone\":\"" + zone + "\"}")
              .readBound("time", time));
    } catch (InvalidInputException e) {
      return "rejected";
    }
  }

  private Entry other(String payload) {
    return sample.append("usage.eu", "ada", null, payload);
  }

  /** With this entry in place of the last. */
  private void checkWith(Entry entry, String cause) throws IOException {
    List<Entry> entries = new ArrayList<>(sample.billed);
    entries.set(entries.size() - 1, entry);
    check(sample.file(1, entries), cause, "Verification failed");
  }

  private void check(Object file, String... texts) throws IOException {
    Path path = Files.writeString(Files.createTempFile(folder, "", ".json"), file.toString());
    dialog.check(path, texts);
  }
}
