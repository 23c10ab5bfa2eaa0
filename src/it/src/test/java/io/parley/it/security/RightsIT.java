package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.SinkTargets;
import io.parley.it.support.Tokens;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a caller with rights to only some streams and names can see and change. */
@Tag(Tier.DEFAULT)
class RightsIT extends ApiTest {
  private static final String PASSWORD = "a good password";
  private static final String KEY = "Idempotency-Key";

  private final String id = "r" + UUID.randomUUID();
  private final String own = id + ".own";
  private final String hidden = id + ".hidden";

  /** Bodies are JSON with single quotes. A null caller is the administrator. */
  private Answer call(String caller, String method, String path, String body, String... more) {
    List<String> headers = new ArrayList<>(List.of(more));
    if (caller != null) {
      headers.addAll(List.of(Admin.HEADER, caller));
    }
    if (body != null) {
      headers.addAll(List.of("Content-Type", JSON));
    }
    return api.call(
        method,
        path,
        body == null ? null : bytes(body.replace('\'', '"')),
        headers.toArray(String[]::new));
  }

  private JsonObject read(String caller, String path) {
    return call(caller, "GET", path, null).is(200).json();
  }

  private Answer putUser(String body) {
    return call(null, "PUT", "/users/" + id, body);
  }

  private String createUser(String rights) {
    putUser("{'password':'%s','roles':['parley-writer'],'rights':%s}".formatted(PASSWORD, rights))
        .is(201);
    return Admin.basic(id, PASSWORD);
  }

  private void writeNames(String name) {
    call(null, "POST", "/counters/" + name + "/increments", "{'by':424242}").is(200);
    call(null, "POST", "/maxima/" + name, "{'value':424242}").is(200);
    call(null, "PUT", "/registers/" + name, "424242").is(200);
  }

  private Answer append(String caller, String stream, String... headers) {
    return call(caller, "POST", "/streams/" + stream + "/entries", "'" + stream + "'", headers);
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<String> column(JsonObject page, String field) {
    return items(page).stream().map(item -> item.getString(field)).toList();
  }

  private static Map<String, String> table(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/api", file)).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split("\t", -1))
        .collect(Collectors.toMap(row -> row[0], row -> row[1]));
  }

  @Test
  void everyRouteHasARuleForRestrictedCallersAndFollowsIt() throws Exception {
    Map<String, String> rules = table("rights.tsv");
    Map<String, String> routes = new TreeMap<>(table("roles.tsv"));
    routes.values().removeIf(Set.of(Role.ADMIN.label(), "site", "public")::contains);
    assertEquals(routes.keySet(), new TreeSet<>(rules.keySet()), "the routes in rights.tsv");

    writeNames(hidden);
    JsonObject entry =
        append(null, hidden, "Parley-Source", hidden, "Parley-Source-Sequence", "1").is(201).json();
    eventually(
        "the log has a head",
        () -> api.get("/tlog/" + entry.getString("origin") + "/checkpoint").status(),
        status -> status == 200);
    String caller = Tokens.restricted("readStreams=");
    List<String> wrong = new ArrayList<>();
    rules.forEach(
        (route, rule) -> {
          if (Arrays.stream(RightsIT.class.getDeclaredMethods())
              .noneMatch(test -> test.getName().equals(rule))) {
            Answer response = sample(caller, route, entry);
            if (!follows(rule, response)) {
              wrong.add(route + ": " + response.status() + " " + response.text());
            }
          }
        });
    assertEquals(List.of(), wrong);
  }

  /** A valid request for hidden data. */
  private Answer sample(String caller, String route, JsonObject entry) {
    String[] parts = route.split(" /api/v1", -1);
    String path =
        parts[1]
            .replace("{origin}", entry.getString("origin"))
            .replace("{sequence}", entry.get("sequence").toString().replace("\"", ""))
            .replace("{index}", "000.p%2F1")
            .replaceAll("\\{(name|stream|source)}", hidden)
            .replaceAll("\\{[a-z]+}", "0");
    if (!parts[0].startsWith("P") || path.matches("/log/(feed|removals)")) {
      return call(caller, parts[0], path, null);
    } else if (path.endsWith("/events")) {
      return call(
          caller,
          "POST",
          path,
          "{}",
          "ce-specversion",
          "1.0",
          "ce-id",
          id,
          "ce-source",
          "/a",
          "ce-type",
          "b");
    }
    return call(caller, parts[0], path, path.startsWith("/maxima") ? "{'value':1}" : "{}");
  }

  private boolean follows(String rule, Answer response) {
    boolean discreet = !response.text().contains(hidden);
    return switch (rule) {
      case "refused" ->
          fault(response, 403, "forbidden") == null
              && (discreet || response.json().getString("instance").contains(hidden));

      case "empty" -> response.status() == 200 && items(response.json()).isEmpty();
      case "open" -> List.of(200, 404).contains(response.status()) && discreet;
      default -> false;
    };
  }

  @Test
  void statementsNeedAllStreamsOfTheirView() {
    removeAbsentMembers();
    String view = "/views/" + id;
    String period = "/periods/2020-01";
    String line = period + "/statements/1";
    String other = own + "-other";
    String definition = "{'streams':['%s','%s'],'time':'/at','key':'/k','period':'month'}";
    try {
      call(null, "PUT", view, definition.formatted(own, other)).is(201);
      call(null, "POST", "/streams/" + own + "/entries", "{'at':'2020-01-05T10:00:00Z','k':'a'}")
          .is(201);
      eventually(
          "the period is closed",
          () -> call(null, "POST", view + period + "/statements", null).status(),
          status -> status == 200 || status == 201);
      String all = Tokens.restricted("readStreams=" + own + "," + other);
      String some = Tokens.restricted("readStreams=" + own);
      String none = Tokens.restricted("readStreams=");
      for (String path :
          List.of(
              "/periods",
              "/policy",
              "/thresholds",
              "/usage?key=a",
              period,
              period + "/unbilled",
              period + "/statements",
              line,
              line + "/receipt?key=a&entries=true")) {
        call(all, "GET", view + path, null).is(200);
        call(some, "GET", view + path, null).is(403);
        call(none, "GET", view + path, null).is(404);
      }
      String link = "{'views':['%s'],'keys':['a']}".formatted(id);
      call(all, "POST", "/tokens", link).is(201);
      call(some, "POST", "/tokens", link).is(403);
      assertTrue(
          !call(some, "GET", "/metrics", null).is(200).text().contains("parley_view_periods"));

      String stream = "_statements." + id;
      String wildcard = Tokens.restricted("readStreams=*." + id + "," + own);
      String entitled = Tokens.restricted("readStreams=*." + id + "," + own + "," + other);
      for (String path : List.of("/log/feed", "/log/entries", "/streams")) {
        String query = path + "?stream=*." + id;
        assertTrue(call(entitled, "GET", query, null).is(200).text().contains(stream), path);
        assertTrue(!call(wildcard, "GET", query, null).is(200).text().contains(stream), path);
      }
      call(wildcard, "GET", "/streams/" + stream, null).is(403);
      call(null, "POST", "/streams/" + stream + "/entries", "{}").is(403);
    } finally {
      call(null, "DELETE", view + "?confirm=true", null);
    }
  }

  @Test
  void aTokenHasNoMoreRightsThanItsIssuer() {
    String user = createUser("{'appendStreams':['%s']}".formatted(own));
    String request = "{'name':'till','roles':['parley-writer']%s}";
    try {
      call(user, "POST", "/tokens", request.formatted(",'rights':{'appendStreams':['**']}"))
          .is(403);
      Answer response = call(user, "POST", "/tokens", request.formatted("")).is(201);
      assertTrue(response.header("Cache-Control").contains("no-store"));
      String tokenId = response.json().getString("id");
      String token = "Bearer " + response.json().getString("token");
      append(token, own).is(201);
      append(token, hidden).is(403);
      assertEquals(
          List.of("api:till:" + id), column(read(null, "/log/feed?stream=" + own), "writer"));
      assertEquals(List.of(tokenId), column(read(user, "/tokens"), "id"));
      assertTrue(api.get("/audit").text().contains("/tokens/" + tokenId));
      assertTrue(
          api.get("/metrics").text().matches("(?s).*\nparley_tokens_issued_total\\S* [1-9].*"));
      call(Tokens.restricted("readStreams="), "DELETE", "/tokens/" + tokenId, null).is(404);

      // Rights that can match statements take another path through the guard.
      putUser("{'rights':{'readStreams':['*.a']}}").is(200);
      call(user, "POST", "/tokens", request.formatted("")).is(201);
      putUser("{'rights':null}").is(200);
      append(token, own).is(401);
    } finally {
      call(null, "DELETE", "/users/" + id, null);
    }
  }

  @Test
  void aSinkNeedsAllItsStreams() {
    String sink = "/sinks/" + id;
    String definition = "{'streams':['%s.*'],'paused':true,'webhook':{'url':'%s','secret':'%s'}}";
    String all = Tokens.restricted("readStreams=" + id + ".*");
    String some = Tokens.restricted("readStreams=" + own);
    try {
      call(
              null,
              "PUT",
              sink,
              definition.formatted(id, SinkTargets.hook().url(), SinkTargets.SECRET))
          .is(201);
      for (String path : List.of(sink, sink + "/parked")) {
        call(all, "GET", path, null).is(200);
        call(some, "GET", path, null).is(404);
      }
      for (String path : List.of("/sinks", "/metrics")) {
        assertTrue(call(all, "GET", path, null).is(200).text().contains('"' + id + '"'), path);
        assertFalse(call(some, "GET", path, null).is(200).text().contains('"' + id + '"'), path);
      }
    } finally {
      call(null, "DELETE", sink, null);
    }
  }

  @Test
  void aViewShowsOnlyReadableStreams() {
    String caller = Tokens.restricted("readStreams=" + own);
    String view = "/views/" + id;
    String other = "/views/" + hidden;
    String definition = "{'streams':[%s],'values':{'n':{'sum':'/n'}}}";
    try {
      call(null, "PUT", view, definition.formatted("'" + own + "','" + hidden + "'")).is(201);
      call(null, "PUT", other, definition.formatted("'" + hidden + "'")).is(201);
      for (String stream : List.of(own, hidden)) {
        call(null, "POST", "/streams/" + stream + "/entries", "{'n':2}").is(201);
        call(null, "POST", "/streams/" + stream + "/entries", "{'n':'two'}").is(201);
      }
      eventually("the view is filled", () -> api.get(view + "/entries").is(200));
      for (String result : List.of("/totals?by=stream&partial=true", "/entries", "/rejected")) {
        assertEquals(List.of(own), column(read(caller, view + result), "stream"), result);
        String csv = call(caller, "GET", view + result, null, "Accept", "text/csv").is(200).text();
        assertTrue(csv.contains(own) && !csv.contains(hidden), csv);
        call(caller, "GET", other + result, null).is(404);
      }
      assertEquals(List.of(), items(read(caller, view + "/entries?stream=" + hidden)));
      assertEquals(1, read(caller, view).getInt("entries"));
      call(caller, "GET", other, null).is(404);
      for (String path : List.of(view, "/views", "/metrics")) {
        String text = call(caller, "GET", path, null).is(200).text();
        assertTrue(text.contains(id) && !text.contains(hidden), path);
      }
    } finally {
      call(null, "DELETE", view + "?confirm=true", null);
      call(null, "DELETE", other, null);
    }
  }

  @Test
  void rightsAreShownAuditedAndLiftedOnlyOnRequest() {
    String user = createUser("{'readNames':['a']}");
    JsonObject rights =
        putUser("{'roles':['parley-reader']}").is(200).json().getJsonObject("rights");
    assertEquals(
        "{'readStreams':[],'appendStreams':[],'readNames':['a'],'writeNames':[]}",
        rights.toString().replace('"', '\''));
    putUser("{'roles':['parley-admin']}").is(400);
    for (String bad :
        List.of(
            "[]",
            "''",
            "{'read':[]}",
            "{'readNames':'a'}",
            "{'readNames':null}",
            "{'readNames':{}}",
            "{'readNames':[],'readNames':['*']}",
            "{'readStreams':['a*']}")) {
      putUser("{'rights':" + bad + "}").is(400);
    }
    assertEquals(rights, read(user, "").getJsonObject("caller").get("rights"));

    call(user, "GET", "/counters/" + hidden, null).is(403);
    eventually(
        "the refusal is audited",
        () -> items(read(null, "/audit")),
        events ->
            events.stream()
                .anyMatch(
                    event ->
                        event.getString("caller", "").equals(id) && event.getInt("status") == 403));

    assertFalse(putUser("{'rights':null}").is(200).json().containsKey("rights"));
    call(user, "GET", "/counters/" + hidden, null).is(404);
    call(null, "DELETE", "/users/" + id, null).is(204);
  }

  @Test
  void listsPageAcrossReadablePrefixes() {
    Stream.of("a1", "b1", "b2", "c1", "d1", "e1").forEach(name -> writeNames(id + name));
    String caller = Tokens.restricted("readNames=%1$sd,%1$sb,%1$sb2".formatted(id));
    for (String list : List.of("/counters", "/maxima", "/registers")) {
      JsonObject first = read(caller, list + "?limit=2");
      JsonObject last = read(caller, list + "?limit=2&after=" + first.getString("next"));
      assertEquals(List.of(id + "b1", id + "b2"), column(first, "name"));
      assertEquals(List.of(id + "d1"), column(last, "name"));
      assertFalse(last.containsKey("next"));
      call(caller, "GET", list + "/" + id + "b1", null).is(200);
      call(caller, "HEAD", list + "/" + id + "c1", null).is(403);
    }
    call(caller, "PUT", "/registers/" + id + "b1", "1").is(403);
  }

  @Test
  void aCallerWhoMayOnlyWriteGetsNoValue() {
    writeNames(own);
    String caller = Tokens.restricted("writeNames=" + own);
    String increments = "/counters/" + own + "/increments";
    for (int attempt = 0; attempt < 2; attempt++) {
      assertEquals(
          Set.of("name"), call(caller, "POST", increments, "{}", KEY, own).is(200).json().keySet());
    }
    assertEquals("424243", read(null, "/counters/" + own).getString("value"));
    assertEquals(
        Set.of("name"),
        call(caller, "POST", "/maxima/" + own, "{'value':1}").is(200).json().keySet());
    Answer overflow = call(caller, "POST", increments, "{'by':" + Long.MAX_VALUE + "}").is(409);
    assertFalse(overflow.text().replace(own, "").contains("424243"), overflow::text);

    call(null, "POST", increments, "{}", KEY, id).is(200);
    assertEquals(
        Set.of("name"), call(caller, "POST", increments, "{}", KEY, id).is(200).json().keySet());

    call(caller, "PUT", "/registers/" + own, "1", "If-None-Match", "*").is(403);
    call(caller, "DELETE", "/registers/" + own, null, "If-Match", "*").is(403);
    call(caller, "PUT", "/registers/" + own, "1").is(200);
  }

  @Test
  void aReadOfManyNamesChecksEachName() {
    writeNames(own);
    writeNames(hidden);
    String names = "['%s','%s','%s.unknown']".formatted(own, hidden, hidden);

    Answer response =
        call(
                Tokens.restricted("readNames=" + own),
                "POST",
                "/reads",
                "{'counters':%1$s,'maxima':%1$s,'registers':%1$s}".formatted(names))
            .is(200);

    assertEquals(
        List.of(200, 403, 403, 200, 403, 403, 200, 403, 403),
        items(response.json()).stream().map(item -> item.getInt("status")).toList());
  }

  @Test
  void aBatchChecksEachLine() {
    String caller = Tokens.restricted("appendStreams=%1$s writeNames=%1$s".formatted(own));
    String batch =
        """
        [{'op':'increment','name':'%1$s'}, {'op':'append','stream':'%1$s','text':'x'},
         {'op':'increment','name':'%2$s'}, {'op':'append','stream':'%2$s','text':'x'},
         {'op':'append','text':'x'}, {'op':'put','name':'%1$s','text':'x','ifMatch':'*'}]
        """
            .formatted(own, hidden);
    long before = entries();
    call(caller, "POST", "/batch?atomic=true", batch).is(403);
    Answer keyed =
        call(caller, "POST", "/batch?atomic=false", "[{'op':'append','text':'x'}]", KEY, own);
    assertTrue(keyed.text().contains("problem:forbidden"), keyed::text);
    assertEquals(before, entries());

    List<JsonObject> lines =
        items(call(caller, "POST", "/batch?atomic=false", batch).is(200).json());
    assertEquals(
        List.of(200, 201, 403, 403, 403, 403),
        lines.stream().map(line -> line.getInt("status")).toList());
    assertEquals(Set.of("name"), lines.get(0).getJsonObject("body").keySet());

    call(null, "POST", "/batch?atomic=false", batch, KEY, id).is(200);
    List<JsonObject> again =
        items(call(caller, "POST", "/batch?atomic=false", batch, KEY, id).is(200).json());
    assertEquals(403, again.get(2).getInt("status"));
  }

  @Test
  void theLogShowsOnlyReadableStreams() throws Exception {
    String caller = Tokens.restricted("readStreams=%s appendStreams=%s.*".formatted(own, id));
    for (String stream : List.of(hidden, own, hidden)) {
      append(caller, stream).is(201);
    }
    for (String path :
        List.of(
            "/log/feed",
            "/log/feed?stream=**",
            "/log/entries",
            "/log/entries?order=desc",
            "/log/latest")) {
      assertEquals(List.of(own), column(read(caller, path), "stream"), path);
    }
    assertEquals(List.of(own), column(read(caller, "/streams"), "name"));
    assertEquals(1, read(caller, "/log/lag").getInt("entries"));
    assertEquals(1, call(caller, "POST", "/log/lag", null).is(200).json().getInt("entries"));
    try (InputStream body = open(caller, "/log/events")) {
      assertTrue(nextEvent(reader(body)).contains(own));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aWatchShowsOnlyReadableNamesAndEndsWhenRightsChange() throws Exception {
    writeNames(hidden);
    writeNames(own);
    String user = createUser("{'readNames':['" + own + "']}");
    call(user, "GET", "/watch?counter=" + hidden, null).is(403);
    try (InputStream body = open(user, "/watch?counters=")) {
      BufferedReader events = reader(body);
      assertTrue(nextEvent(events).contains(own));
      writeNames(hidden);
      writeNames(own + "2");
      assertTrue(nextEvent(events).contains(own + "2"));

      putUser("{'rights':{}}").is(200);
      assertEquals("", nextEvent(events));
    }
    call(null, "DELETE", "/users/" + id, null).is(204);
  }

  @Test
  void aStateNeedsTheRightToReadEverything() {
    String node = "/checkpoints/" + id + "/nodes/n1";
    String readsAll = Tokens.restricted("readStreams=** readNames=*");
    call(readsAll, "GET", node + "/state", null).is(404);
    call(
            null,
            "POST",
            "/checkpoints",
            "{'id':'%s','automatic':false,'expectedNodes':['n1']}".formatted(id))
        .is(201);
    for (String part : List.of("/state", "/proofs/0", "/increment")) {
      for (String method : List.of("GET", "HEAD")) {
        call(Tokens.restricted("readStreams=**"), method, node + part, null).is(403);
        call(Tokens.restricted("readNames=*"), method, node + part, null).is(403);
        call(readsAll, method, node + part, null).is(404);
      }
    }
    call(readsAll, "PUT", node + "?logicalTime=1", "1").is(403);
    call(Tokens.restricted("readNames=* writeNames=*"), "PUT", node + "?logicalTime=1", "1")
        .is(403);
    String writer = Tokens.good(Role.WRITER);
    call(writer, "POST", "/checkpoints", "{}").is(403);
    call(writer, "DELETE", "/checkpoints/" + id, null).is(403);
    call(null, "DELETE", "/checkpoints/" + id, null).is(200);
  }

  @Test
  void aSeriesCountsAsAName() {
    String app = Tokens.restricted("readNames=%s writeNames=%s".formatted(own, own));
    String other = Tokens.restricted("readNames=%s writeNames=%s".formatted(hidden, hidden));
    String opening = "{'series':'%s','id':'%s','expectedNodes':['till']}".formatted(own, id);
    String checkpoint = "/checkpoints/" + id;
    String till = checkpoint + "/nodes/till";
    call(app, "GET", till + "/state", null).is(404);
    call(other, "POST", "/checkpoints", opening).is(403);
    call(app, "POST", "/checkpoints", opening).is(201);
    call(other, "PUT", till + "?logicalTime=1", "1").is(403);
    String root = call(app, "PUT", till + "?logicalTime=1", "1").is(201).json().getString("root");
    for (String path :
        List.of(
            checkpoint,
            till + "/state",
            till + "/proofs/0",
            till + "/increment",
            "/checkpoints?series=" + own,
            "/checkpoints/latest?series=" + own,
            "/checkpoints/policy?series=" + own)) {
      call(app, "GET", path, null).is(200);
      call(other, "GET", path, null).is(403);
    }
    assertTrue(column(read(app, "/checkpoints?series=*"), "id").contains(id));
    assertFalse(column(read(other, "/checkpoints?series=*"), "id").contains(id));

    String blind = Tokens.restricted("writeNames=" + own);
    assertFalse(call(blind, "POST", "/checkpoints", opening).is(200).text().contains(root));
    assertFalse(call(blind, "PUT", till + "?logicalTime=1", "2").is(409).text().contains(root));
    call(app, "PATCH", "/checkpoints/policy?series=" + own, "{'retain':1}").is(403);
    call(other, "DELETE", checkpoint, null).is(403);
    assertEquals(
        "removed", call(app, "DELETE", checkpoint, null).is(200).json().getString("ended"));
  }

  @Test
  void aTenantNeitherDisturbsAnotherProducerNorKeepsWhatItCreated() {
    String caller =
        Tokens.restricted(
            "readStreams=%s appendStreams=%s readNames=%s writeNames=%s"
                .formatted(own, own, id, id));
    String[] headers = {
      "Parley-Source", id, "Parley-Source-Sequence", "1", KEY, id, "Parley-Key", id
    };
    append(caller, own, headers).is(201);
    assertEquals("0", read(null, "/sources/" + id + "?stream=" + hidden).getString("highWater"));
    append(null, hidden, headers).is(201);
    append(caller, own, "Parley-Source", id, "Parley-Source-Sequence", "2", "Parley-Key", id)
        .is(201);
    assertEquals("1", read(null, "/sources/" + id).getString("highWater"));
    assertEquals("2", read(caller, "/sources/" + id).getString("highWater"));

    String group = "{'streams':['" + own + "']}";
    call(caller, "PUT", "/groups/" + own, group).is(201);
    call(caller, "DELETE", "/groups/" + own, null).is(204);
    call(null, "PUT", "/groups/" + own, group).is(201);
    call(caller, "DELETE", "/groups/" + own, null).is(403);
    call(null, "DELETE", "/groups/" + own, null).is(204);

    call(null, "DELETE", "/streams/" + own, null).is(409);
    call(null, "POST", "/log/erasures", "{'key':'" + id + "','reason':'Left'}").is(200);
    call(caller, "DELETE", "/streams/" + own, null).is(403);
    call(null, "DELETE", "/streams/" + own, null).is(200);
    call(null, "GET", "/streams/" + own, null).is(404);
  }

  private InputStream open(String caller, String path) throws Exception {
    HttpResponse<InputStream> response = api.stream(path, Admin.HEADER, caller);
    assertEquals(200, response.statusCode());
    return response.body();
  }

  private static BufferedReader reader(InputStream body) {
    return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
  }

  /** The next item's data, or an empty string at the end of the stream. */
  private static String nextEvent(BufferedReader events) throws Exception {
    return CompletableFuture.supplyAsync(
            () ->
                events
                    .lines()
                    .filter(line -> line.matches("data: ?\\{\".*"))
                    .findFirst()
                    .orElse(""))
        .get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  @Tag(Tier.FULL)
  void anAuditorProvesAnEntryButNeverSeesItsBody() {
    putUser("{'password':'%s','roles':['parley-auditor']}".formatted(PASSWORD)).is(201);
    String auditor = Admin.basic(id, PASSWORD);
    JsonObject entry = append(null, hidden, "Parley-Key", "k").is(201).json();
    String path = "/log/entries/" + entry.getString("origin") + "/" + entry.get("sequence");
    Answer receipt =
        eventually(
            "the entry is signed",
            () -> call(auditor, "GET", path + "/receipt", null),
            response -> response.status() != 503);
    Policy policy =
        Policy.parse(call(auditor, "GET", "/tlog/policy?quorum=none", null).is(200).text());
    ProvedEntry proved = Receipt.parse(receipt.is(200).text()).verify(policy);
    assertEquals(hidden, proved.leaf().stream());
    assertNull(proved.payload());
    assertNull(proved.key());

    call(auditor, "GET", path + "/receipt?payload=true", null).is(403);
    eventually(
        "the refusal is audited",
        () -> items(read(null, "/audit")),
        events -> events.stream().anyMatch(event -> event.getString("caller", "").equals(id)));
    call(auditor, "GET", path, null).is(403);
    // The route table takes this for a receipt, and JAX-RS for a payload.
    call(auditor, "GET", path + "%2Freceipt", null).is(400);
  }
}
