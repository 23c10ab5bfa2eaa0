package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views and CSV over HTTP. Bodies are JSON with single quotes. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiViewsIT extends ApiTest {
  private static final String[] CSV = {"Accept", "text/csv"};

  private final String id = "v" + UUID.randomUUID();
  private final String view = "/views/" + id;
  private final String definition =
      """
      {'streams':['%s'],'time':'/at','zone':'Europe/Berlin','key':'/customer',
       'fields':{'model':'/model'},'values':{'calls':{'count':true},'tokens':{'sum':'/tokens'}}}"""
          .formatted(id);

  private Answer put(String path, String body, String... headers) {
    return api.call(
        "PUT",
        path,
        bytes(body.replace('\'', '"')),
        Stream.concat(Stream.of("Content-Type", JSON), Stream.of(headers)).toArray(String[]::new));
  }

  private Answer append(String lines) {
    return api.post("/streams/" + id + "/entries", LINES, lines.replace('\'', '"')).is(201);
  }

  private void appendCalls() {
    append(
        """
        {'at':'2027-03-31T21:30:00Z','customer':'007','model':'x','tokens':1.25}
        {'at':'2027-03-31T22:30:00Z','customer':'007','model':'=y','tokens':'2.50'}
        {'at':'2027-04-02T08:00:00Z','customer':'007','model':'=y','tokens':3}
        {'at':'soon','customer':'007','tokens':1}
        """);
  }

  private void define() {
    put(view, definition).is(201);
    eventually("the view is filled", () -> api.get(view + "/entries").is(200));
  }

  private static List<String> column(Answer page, String pointer) {
    return page.is(200).json().getJsonArray("items").getValuesAs(JsonObject.class).stream()
        .map(item -> item.getValue(pointer).toString().replace("\"", ""))
        .toList();
  }

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", view + "?confirm=true", null);
  }

  @Test
  void aViewIsTriedDefinedAuditedAndDeleted() {
    assertTrue(api.get("/status").json().get("features").toString().contains("\"views\""));
    appendCalls();
    assertEquals(
        List.of("rejected", "counted"),
        column(put(view + "?dryRun=true&limit=2", definition), "/outcome"));
    assertNull(fault(api.get(view), 404, "unknown-name"));
    Answer created = put(view, definition, "Parley-Nodes", "1", "Idempotency-Key", id).is(201);
    assertEquals("n1", created.header("Parley-Nodes"));
    assertEquals(id, created.json().getString("name"));
    put(view, definition, "Idempotency-Key", id).is(201);
    assertEquals(
        created.json().get("defined"), put(view, definition).is(200).json().get("defined"));
    JsonObject ready =
        eventually(
            "the view is filled",
            () -> api.get(view).json(),
            json -> json.getString("state").equals("ready"));
    assertEquals(List.of(3, 1), List.of(ready.getInt("entries"), ready.getInt("rejected")));
    assertTrue(column(api.get("/views"), "/name").contains(id));
    assertTrue(api.get("/metrics").text().contains("parley_view_entries{view=\"" + id + "\"} 3"));
    api.call("DELETE", view, null).is(204);
    assertNull(fault(api.call("DELETE", view, null), 404, "unknown-name"));
    eventually("the audit", () -> api.get("/audit").text(), text -> text.contains(view));
  }

  @Test
  void aTotalLeadsToItsEntriesAndShowsTheLatestWrite() {
    define();
    appendCalls();
    assertNull(fault(api.get(view + "/totals"), 409, "incomplete"));
    assertNull(fault(api.get(view + "/totals", CSV), 409, "incomplete"));
    Answer totals = api.get(view + "/totals?window=month&by=key,model&partial=true");
    assertTrue(totals.json().getBoolean("partial"));
    assertEquals(List.of("1.25", "5.50"), column(totals, "/values/tokens"));
    assertEquals("no-store", totals.header("Cache-Control"));
    String start = column(totals, "/start").get(1).replace("+", "%2B");
    String search = view + "/entries?key=007&field.model=%3Dy&limit=1&from=" + start;
    Answer first = api.get(search, "Parley-Cursor", totals.header("Parley-Cursor"));
    assertEquals(List.of("3"), column(first, "/json/tokens"));
    Answer second = api.get(search + "&after=" + first.json().getString("next"));
    assertEquals(List.of("2027-04-01T00:30:00+02:00"), column(second, "/eventTime"));
    assertFalse(second.json().getBoolean("more"));
    assertTrue(column(api.get(view + "/rejected"), "/reason").get(0).contains("soon"));
  }

  @Test
  void wrongRequestsNameTheirCause() {
    define();
    for (String path :
        List.of(
            "/totals?windows=day",
            "/totals?window=decade",
            "/totals?field.other=x",
            "/totals?field.model=x&field.model=y",
            "/totals?separator=tab",
            "/entries?by=key",
            "/rejected?field.model=x")) {
      Answer refused = api.get(view + path);
      assertNull(fault(refused, 400, "invalid-request"), path);
      assertTrue(refused.json().getString("detail").contains(path.split("[?=]", -1)[1]), path);
    }
    for (String path :
        List.of("/entries?partial=true", "/entries?after=x", "/totals?separator=x")) {
      assertNull(fault(api.get(view + path, CSV), 400, "invalid-request"), path);
    }
    assertNull(fault(api.get(view + "/totals", "Accept", "text/html"), 406, "not-acceptable"));
    assertNull(fault(put(view, "{'streams':['a'],'zone':'Berlin'}"), 400, "invalid-request"));
    assertNull(fault(put(view + "?limit=1", definition), 400, "invalid-request"));
  }

  @Test
  void csvHasAllPages() {
    appendCalls();
    define();
    Answer totals =
        api.get(view + "/totals?window=month&by=key&limit=1&separator=semicolon&partial=true", CSV);
    assertEquals(
        """
        \uFEFFstart;end;key;calls;tokens\r
        2027-03-01T00:00:00+01:00;2027-04-01T00:00:00+02:00;'007;1;"1,25"\r
        2027-04-01T00:00:00+02:00;2027-05-01T00:00:00+02:00;'007;2;"5,50"\r
        """,
        totals.is(200).text());
    assertEquals(
        "text/csv;charset=utf-8",
        totals.header("Content-Type").toLowerCase(Locale.ROOT).replace(" ", ""));
    assertTrue(totals.header("Content-Disposition").contains(id + "-totals.csv"));
    assertEquals(4, api.get(view + "/entries?limit=1", CSV).is(200).text().lines().count());
    assertEquals(2, api.get(view + "/rejected", CSV).is(200).text().lines().count());
    assertEquals("", api.call("HEAD", view + "/entries", null, CSV).is(200).text());
    assertEquals(
        List.of("3"),
        column(api.get(view + "/totals?partial=true", "Accept", "*/*"), "/values/calls"));
  }

  @Test
  void theFeedsCsvSaysHowToContinue() {
    appendCalls();
    String feed = "/log/feed?limit=3&stream=" + id;
    String csv = api.get(feed, CSV).is(200).text();
    assertEquals(5, csv.lines().count());
    String next = csv.substring(csv.lastIndexOf(',') + 1).strip();
    append("{'later':1}");
    String rest = api.get(feed + "&after=" + next, CSV).is(200).text();
    assertEquals(2, rest.lines().count());
    assertTrue(rest.contains("\"{\"\"later\"\":1}\""), rest);
    assertEquals(rest, api.post(feed, "text/plain", next, CSV).is(200).text());
  }

  /** The file is larger than the buffers of a connection, so it cannot end before the failure. */
  @Test
  @Tag(Tier.FULL)
  void aFailureInTheMiddleOfAFileBreaksTheConnection() throws Exception {
    String line = "{'at':'2027-01-01','tokens':1,'pad':'" + "x".repeat(200_000) + "'}\n";
    for (int i = 0; i < 6; i++) {
      append(line.repeat(20));
    }
    define();
    HttpResponse<InputStream> response = api.stream(view + "/entries", CSV);
    try (InputStream body = response.body()) {
      assertEquals(200, response.statusCode());
      api.call("DELETE", view, null).is(204);
      api.get(view).is(404);
      assertThrows(IOException.class, () -> body.transferTo(OutputStream.nullOutputStream()));
    }
  }

  @Test
  void aProcessorsStateIsReadAsJsonAndCsv() {
    String group = "/groups/" + id;
    String state = group + "/states/totals";
    try {
      put(group, "{'streams':['%s'],'partitions':3,'lease':'1h'}".formatted(id)).is(201);
      put(group + "/members/a", "{'holding':[]}").is(200);
      checkpoint(group + "/partitions/0", "PKV1\4\3" + "007" + "1.5");
      checkpoint(group + "/partitions/2", "PKV1\0\2\2k-3");
      assertEquals(List.of("1.5", "-3"), column(api.get(state), "/value"));
      assertEquals(List.of("MS41", "LTM="), column(api.get(state + "?codec=bytes"), "/value"));
      assertEquals(
          "\uFEFFkey;value;partition;format\r\n'007;\"1,5\";0;1\r\nk;-3;2;1\r\n",
          api.get(state + "?separator=semicolon", CSV).is(200).text());
      assertNull(fault(api.get(state + "?codec=longs"), 400, "invalid-request"));
      assertNull(fault(api.get(group + "/states/other"), 404, "unknown-name"));
      api.get(state, Admin.HEADER, Tokens.restricted("readNames=" + id)).is(403);
    } finally {
      api.call("DELETE", group, null);
    }
  }

  private void checkpoint(String partition, String state) {
    JsonObject start = api.get(partition + "/restore").is(200).json();
    JsonObject stored =
        api.post(partition + "/states", "application/octet-stream", state).is(200).json();
    String body =
        "{'epoch':'%s','member':'a','cursor':'%s','states':[{'name':'totals','size':%d,'root':'%s'}]}"
            .formatted(
                start.getString("epoch"),
                start.getString("cursor"),
                state.length(),
                stored.getString("root"));
    api.post(partition + "/checkpoints", JSON, body.replace('\'', '"')).is(200);
  }
}
