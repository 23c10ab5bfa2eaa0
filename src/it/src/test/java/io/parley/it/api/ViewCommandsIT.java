package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.Run;
import io.parley.cli.remote.Fields;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.text.Utf8;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for views, groups and receipts, against a real node. */
@NullMarked
@Tag(Tier.DEFAULT)
class ViewCommandsIT extends ApiTest {
  /** In Berlin, the second sale is in February. */
  private static final String SALES =
      """
      {"at":"2020-01-15T10:00:00Z","who":"ann","shop":"a & b","amount":0.1}
      {"at":"2020-01-31T23:30:00Z","who":"ann","shop":"c","amount":"12.25"}
      {"at":"2020-01-20T10:00:00Z","who":"ann","shop":"a & b","amount":0.2}
      {"at":"2020-01-21T10:00:00Z","who":"bob","shop":"c","amount":"many"}
      """;

  private final String name = "cli" + UUID.randomUUID();
  @TempDir Path folder;

  private Run parley(Object... arguments) {
    return piped("", arguments);
  }

  private Run piped(String input, Object... arguments) {
    return Run.reading(
        new ByteArrayInputStream(input.getBytes(UTF_8)),
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD_FILE",
            Admin.file().toString()),
        false,
        arguments);
  }

  /** The cells of a table without its headings. */
  private static List<List<String>> rows(Run run) {
    return run.expect(0).out().lines().skip(1).map(row -> List.of(row.split(" {2,}", -1))).toList();
  }

  @Test
  void aViewIsTriedDefinedQueriedAndDeleted() throws IOException {
    String definition =
        """
        {"streams":["%s"], "time":"/at", "zone":"Europe/Berlin", "key":"/who",
         "fields":{"shop":"/shop"}, "values":{"sales":{"count":true}, "total":{"sum":"/amount"}}}
        """
            .formatted(name);
    Path file =
        Files.writeString(folder.resolve("view.json"), Utf8.BOM + definition.replace("\n", "\r\n"));
    piped(SALES, "append", name).expect(0);
    parley("views", "define", name, file, "--dry-run").expect(0, "3 counted, 1 rejected", "12.25");
    parley("views", "show", name).expect(6, name);
    piped(definition.replace("Europe/Berlin", "Mars"), "views", "define", name).expect(2, "zone");
    parley("views", "define", name, file).expect(0, "Created");
    try {
      totalsAndTheirCsv();
      formulasOverTotals();
      searchAndReceipt();
      parley("views", "rejected", name).expect(0, "rejected", "amount", "many");
      parley("views").expect(0, name);
      String shown = parley("views", "show", name, "--definition").expect(0).out();
      piped(shown, "views", "define", name).expect(0, "unchanged");
    } finally {
      parley("views", "delete", name).expect(0, "Deleted");
    }
    parley("totals", name).expect(6, name);
  }

  private void formulasOverTotals() {
    parley("views", "formula", name, "each=total / sales").expect(2, "within round", "^");
    parley("views", "formula", name, "each=round(total / sales, 2)", "--label", "Per sale")
        .expect(0, "Stored");
    Object[] totals = {
      "totals",
      name,
      "--partial",
      "--by",
      "shop",
      "--derive",
      "twice=2 * each",
      "--derive",
      "all=total(sales)"
    };
    assertEquals(
        List.of(List.of("a & b", "2", "0.3", "0.15", "0.30", "3")),
        rows(parley(totals, "--having", "twice < 1").expect(0, "PER SALE")));
    parley(totals, "--csv").expect(0, "shop,sales,total,twice,all", "c,1,12.25,24.50,3");
    parley("views", "formula", name, "each", "--delete").expect(0, "Deleted");
    parley(totals).expect(2, "unknown name", "^");
  }

  private void totalsAndTheirCsv() throws IOException {
    parley("totals", name).expect(6, "1 entry that the view cannot read", "--partial");
    Object[] totals = {"totals", name, "--partial", "--window", "month", "--by", "key,shop"};
    assertEquals(
        List.of(
            List.of("2020-01", "ann", "a & b", "2", "0.3"),
            List.of("2020-02", "ann", "c", "1", "12.25")),
        rows(parley(totals).expect(0, "1 rejected entry")));
    parley("totals", name, "--by", "site", "--missing", "site", "--partial").expect(0, "SITE");
    parley("totals", name, "--site", "berlin").expect(0);
    parley("search", name, "--site", "berlin").expect(0);
    parley("totals", name, "--by", "colour").expect(2, "colour", "shop");

    Object[] top = {
      "totals", name, "--partial", "--by", "shop", "--sort", "-total", "--csv", "--raw"
    };
    assertEquals("shop,sales,total\r\nc,1,12.25\r\n", parley(top, "-n", 1).expect(0).out());
    assertEquals(
        "shop,sales,total\r\na & b,1,0.2\r\n",
        parley(top, "--filter", "shop like 'a%' and total > 0.1").expect(0).out());
    parley(top, "--filter", "total >").expect(2, "total >\n", "^");
    parley(top, "--field", "shop=a*").expect(0, "like");

    Path saved = folder.resolve("totals.csv");
    Object[] csv = {totals, "--csv", "--separator", "semicolon"};
    String printed = parley(csv).expect(0, "12,25").out();
    parley(csv, "-o", saved).expect(0);
    assertEquals(printed, Files.readString(saved));
    String path =
        "/views/" + name + "/totals?window=month&by=key,shop&separator=semicolon&partial=true";
    assertEquals(api.call("GET", path, null, "Accept", "text/csv").is(200).text(), printed);
  }

  private void searchAndReceipt() throws IOException {
    List<List<String>> found = rows(parley("search", name, "--field", "shop=a & b"));
    assertEquals(
        List.of("2020-01-20T11:00:00+01:00", "2020-01-15T11:00:00+01:00"),
        found.stream().map(row -> row.get(0)).toList());
    assertEquals(2, rows(parley("search", name, "--key", "ann", "--to", "2020-02-01")).size());
    assertEquals(0, rows(parley("search", name, "--from", "7d")).size());
    assertEquals(3, rows(parley("search", name, "--to", "7d")).size());
    parley("search", name, "--csv").expect(0, "a & b");

    Path policy =
        Files.writeString(folder.resolve("policy"), api.get("/tlog/policy").is(200).text());
    Path receipt = folder.resolve("sale.tlog-proof");
    parley("receipt", found.get(0).get(1), "-o", receipt).expect(0);
    parley("verify", receipt, "--policy", policy).expect(0, "\"amount\":0.2");
    String newest = parley("search", name, "-n", 1, "--json").expect(0).out();
    Files.writeString(receipt, piped(newest, "receipt", "-").expect(0).out());
    parley("verify", receipt, "--policy", policy).expect(0, "12.25");
  }

  @Test
  void aParkedEntryIsListedReplayedAndDiscarded() {
    String group = "/groups/" + name;
    piped(SALES, "append", name).expect(0);
    put(group, Fields.of("streams", List.of(name), "partitions", 1, "maxTries", 1, "lease", "1h"));
    try {
      put(group + "/members/w1", Fields.of());
      JsonObject page = api.post(group + "/members/w1/poll", JSON, "{}").is(200).json();
      String ref = page.getJsonArray("items").getJsonObject(0).getString("ref");
      Fields failure = Fields.of("epoch", page.getString("epoch"), "ref", ref, "error", "no mail");
      api.post(group + "/members/w1/failures", JSON, failure.toString()).is(200);

      parley("groups").expect(0, name);
      parley("groups", "show", name).expect(0, "w1 at n1");
      String entry = rows(parley("groups", "parked", name).expect(0, "no mail")).get(0).get(0);
      parley("groups", "replay", name, entry).expect(0, "1 entry");
      parley("groups", "parked", name).expect(0, "pending");
      parley("groups", "discard", name, "--all", "--yes").expect(0, "Discarded 1 entry");
      assertEquals(List.of(), rows(parley("groups", "parked", name)));
    } finally {
      api.call("DELETE", group, null).is(204);
    }
  }

  @Test
  void aMonthIsClosedAndItsCustomersFileVerifies() throws IOException {
    String definition =
        """
        {"streams":["%s"], "time":"/at", "zone":"Europe/Berlin", "key":"/who", "period":"month",
         "fields":{"shop":"/shop"}, "values":{"total":{"sum":"/amount"}}}
        """
            .formatted(name);
    piped(SALES, "append", name).expect(0);
    piped(definition, "views", "define", name).expect(0);
    try {
      parley("close", name, "2020-01").expect(6, "cannot read", "--partial");
      parley("close", name, "2020-01", "--partial")
          .expect(0, "statement 1 of 2020-01", "2 entries, 1 key");
      parley("periods", name).expect(0, "2020-01", "2020-02", "closed");
      parley("statement", name, "2020-01", "--csv", "--by", "shop").expect(0, "ann,a & b,0.3");

      Path file = folder.resolve("ann.json");
      Path policy =
          Files.writeString(folder.resolve("policy"), api.get("/tlog/policy").is(200).text());
      parley("statement", name, "2020-01", "--key", "ann", "--receipt", file, "--entries")
          .expect(0);
      parley("verify", file, "--policy", policy).expect(0, "total = 0.3", "added up   yes");
    } finally {
      parley("views", "delete", name, "--yes").expect(0);
    }
  }

  private void put(String path, Fields body) {
    ApiClient.Answer answer = api.call("PUT", path, bytes(body.toString()), "Content-Type", JSON);
    assertEquals(2, answer.status() / 100, answer.text());
  }
}
