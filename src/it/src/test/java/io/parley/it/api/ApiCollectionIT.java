package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.EventStream;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sets and maps at one node. */
@NullMarked
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiCollectionIT extends ApiTest {
  private static final String KEY = "Idempotency-Key";
  private static final String REPLACES = "Parley-Replaces";
  private static final String EXPIRES = "Parley-Expires";
  private static final String VALUES = "Parley-Values";

  private final String name = "c" + UUID.randomUUID();
  private final String set = "/sets/" + name;
  private final String map = "/maps/" + name;
  private final String entry = map + "/entries/k";

  private Answer put(String path, String text, String... headers) {
    String[] all =
        Stream.concat(Stream.of("Content-Type", "text/plain"), Stream.of(headers))
            .toArray(String[]::new);
    return api.call("PUT", path, bytes(text), all);
  }

  private Answer add(String path, String... headers) {
    return api.call("PUT", path, null, headers);
  }

  private Answer remove(String path, String... headers) {
    return api.call("DELETE", path, null, headers);
  }

  /** The JSON has single quotes, and @ stands for this test's name. */
  private Answer post(String path, String json, String... headers) {
    return api.post(path, JSON, json.replace('\'', '"').replace("@", name), headers);
  }

  private static String stamp(Answer written) {
    return written.is(200).json().getString("stamp");
  }

  private static List<JsonObject> items(Answer page) {
    return page.is(200).json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<Integer> statuses(Answer batch) {
    return items(batch).stream().map(item -> item.getInt("status")).toList();
  }

  /** One field of all pages of a list. The path has a query. */
  private List<String> listed(String path, String field, String... headers) {
    List<String> all = new ArrayList<>();
    for (String after = ""; ; ) {
      Answer page = api.get(path + after, headers);
      items(page).forEach(item -> all.add(item.getString(field)));
      if (!page.json().containsKey("next")) {
        return all;
      }
      after = "&after=" + page.json().getString("next");
    }
  }

  private List<String> texts(String path) {
    JsonObject values = api.get(path + "/values").is(200).json();
    List<String> texts = new ArrayList<>(List.of(values.getString("text")));
    if (values.containsKey("rivals")) {
      values.getJsonArray("rivals").forEach(one -> texts.add(one.asJsonObject().getString("text")));
    }
    return texts;
  }

  /** Two callers who have read the same version each replace it. */
  private void contest(String path) {
    String read = stamp(put(path, "read"));
    put(path, "first", REPLACES, read).is(200);
    assertEquals("2", put(path, "second", REPLACES, read).is(200).header(VALUES));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static void assertRefused(Answer response, int status, String type, String cause) {
    assertNull(fault(response, status, type));
    assertTrue(response.json().getString("detail").contains(cause), response::text);
  }

  @Test
  void aRemovalThatNamesAVersionLeavesALaterAdd() {
    String ann = set + "/members/ann";
    assertRefused(api.get(ann), 404, "unknown-name", "ann");
    assertEquals(0, remove(ann).is(200).json().getInt("removed"));
    Answer first = add(ann, "If-None-Match", "*");
    assertEquals('"' + stamp(first) + '"', first.header("ETag"));
    add(ann, "If-None-Match", "*").is(412);
    String second = stamp(add(ann));
    assertEquals(second, api.get(ann).is(200).json().getString("version"));

    JsonObject late = remove(ann, REPLACES, stamp(first)).is(200).json();
    assertEquals(List.of(0, 1), List.of(late.getInt("removed"), late.getInt("values")));
    assertEquals(List.of("ann"), listed(set + "?limit=1", "member"));
    assertEquals("0", remove(ann, REPLACES, second).is(200).header(VALUES));
    api.get(ann).is(404);
    assertEquals(List.of(), listed(set + "?limit=1", "member"));
    assertEquals(List.of(), listed("/sets?prefix=" + name, "name"));
  }

  @Test
  void aWriteHasTheTagOfAReadOrNone() {
    Answer first = put(entry, "first");
    assertEquals(api.get(entry).header("ETag"), first.header("ETag"));
    put(entry, "second").is(200);
    Answer rival = put(entry, "third", REPLACES, stamp(first)).is(200);
    assertEquals("2", rival.header(VALUES));
    assertNull(rival.header("ETag"));
  }

  @Test
  void aMapKeepsRivalsUntilAWriteHasSeenThem() {
    contest(entry);
    Answer latest = api.get(entry).is(200);
    assertEquals(List.of("second", "2"), List.of(latest.text(), latest.header(VALUES)));
    assertEquals("nosniff", latest.header("X-Content-Type-Options"));
    assertTrue(latest.header("Content-Security-Policy").startsWith("sandbox"));
    assertEquals(List.of("second", "first"), texts(entry));
    assertEquals(List.of("k"), listed("/conflicts?prefix=" + name, "key"));
    eventually(
        "the metric has the conflict",
        () -> api.get("/metrics").text(),
        text -> text.matches("(?s).*\nparley_map_conflicts\\S* [1-9].*"));
    String version = latest.header("ETag");
    assertConditionsHold(entry, version);

    put(entry, "x", "If-Match", version.replaceFirst("\\+[^\"]*", "")).is(412);
    assertEquals(
        "1", put(entry, "both", "If-Match", version, REPLACES, version).is(200).header(VALUES));
    assertEquals(List.of("both"), texts(entry));
    assertEquals(List.of(), listed("/conflicts?prefix=" + name, "key"));
    remove(entry, "If-Match", version).is(412);
    contest(entry);
    assertEquals(2, remove(entry).is(200).json().getInt("removed"));
    api.get(entry + "/values").is(404);
  }

  @Test
  void writesOfAnOldVersionCannotPileUp() {
    String read = stamp(put(entry, "read"));
    for (int i = 0; i < 16; i++) {
      put(entry, "v" + i, REPLACES, read).is(200);
    }
    assertRefused(put(entry, "more", REPLACES, read), 409, "merge-conflict", "16 values");
    assertEquals(16, texts(entry).size());
    assertEquals("1", put(entry, "one").is(200).header(VALUES));
  }

  @Test
  void aRetryWritesNothingAndGetsTheFirstResponse() {
    String[] claim = {KEY, name, "If-None-Match", "*"};
    Answer first = put(entry, "first", claim).is(200);
    Answer removed = remove(entry, KEY, name + "-removal").is(200);
    put(entry, "later").is(200);
    assertEquals(first.json(), put(entry, "first", claim).is(200).json());
    assertEquals(removed.json(), remove(entry, KEY, name + "-removal").is(200).json());
    assertEquals(List.of("later"), texts(entry));
    assertRefused(put(entry, "other", claim), 409, "merge-conflict", name);
    put(map + "/entries/other", "first", claim).is(409);
    add(set + "/members/k", claim).is(409);
  }

  @Test
  void anExpiryTakesOnlyItsOwnValue() throws Exception {
    String read = stamp(put(entry, "read"));
    put(entry, "stays", REPLACES, read).is(200);
    put(entry, "past", REPLACES, read, EXPIRES, "2020-01-01T00:00:00Z").is(200);
    assertEquals(List.of("stays"), texts(entry));
    String expires = put(entry, "later", EXPIRES, "1h").is(200).header(EXPIRES);
    assertNotNull(expires);
    assertEquals(expires, api.get(entry).is(200).header(EXPIRES));

    String ann = set + "/members/ann";
    add(ann).is(200);
    try (EventStream events = server.client().stream("/watch?set=" + name)) {
      assertEquals("ann", events.next().data().getString("member"));
      add(ann, EXPIRES, "PT0.2S").is(200);
      JsonObject event;
      do {
        event = events.next().data();
      } while (!event.containsKey("deleted"));
      assertTrue(event.getBoolean("expired", false), event::toString);
    }
    api.get(ann).is(404);
    assertEquals(List.of(), listed("/sets?prefix=" + name, "name"));
    add(ann, "If-None-Match", "*").is(200);
  }

  @Test
  void batchesWriteAndReadsReadThem() {
    String lines =
        """
        [{'op':'add','name':'@','member':'a','expires':'1h'},
         {'op':'add','name':'@','member':'b'},
         {'op':'remove','name':'@','member':'b'},
         {'op':'putEntry','name':'@','entry':'k','text':'one','key':'@-line'},
         {'op':'putEntry','name':'@','entry':'k','text':'two','ifNoneMatch':'*'},
         {'op':'removeEntry','name':'@','entry':'none'},
         {'op':'append','text':'beside'},
         {'op':'resetCounter','name':'@'}]
        """;
    assertEquals(412, post("/batch?atomic=true", lines).status());
    assertEquals(List.of(), listed(set + "?limit=9", "member"));
    Answer written = post("/batch?atomic=false", lines, "Parley-Nodes", "1");
    assertEquals(List.of(200, 200, 200, 200, 412, 200, 201, 200), statuses(written));
    assertEquals(List.of("a"), listed(set + "?limit=9", "member"));

    String version = items(written).get(3).getJsonObject("body").getString("stamp");
    String line =
        "{'op':'putEntry','name':'@','entry':'k','text':'%s','replaces':'" + version + "'}";
    String rivals = "[" + line.formatted("a") + "," + line.formatted("b") + "]";
    Answer first = post("/batch?atomic=true", rivals, KEY, name).is(200);
    assertEquals(first.json(), post("/batch?atomic=true", rivals, KEY, name).is(200).json());
    assertEquals(List.of("b", "a"), texts(entry));

    Answer read =
        post(
            "/reads",
            "{'maps':[{'name':'@','key':'k'}],'sets':[{'name':'@','member':'a'},{'name':'@','member':'b'}]}");
    assertEquals(List.of(200, 404, 200), statuses(read));
    JsonObject values = items(read).get(2).getJsonObject("body");
    assertEquals("Yg==", values.getString("base64"));
    assertEquals("YQ==", values.getJsonArray("rivals").getJsonObject(0).getString("base64"));
  }

  @Test
  void aWatchFollowsOneCollectionAndNotThoseThatBeginLikeIt() throws Exception {
    put(map + ".b/entries/k", "other").is(200);
    contest(entry);
    String position;
    try (EventStream one = server.client().stream("/watch?map=" + name);
        EventStream all = server.client().stream("/watch?maps=" + name + ".&sets=" + name)) {
      JsonObject first = one.next().data();
      assertEquals(List.of(name, "k"), List.of(first.getString("map"), first.getString("key")));
      assertEquals("first", first.getJsonArray("rivals").getJsonObject(0).getString("text"));
      assertEquals("other", all.next().data().getString("text"));
      put(map + ".b/entries/k", "changed").is(200);
      assertEquals("changed", all.next().data().getString("text"));
      add(set + "/members/ann").is(200);
      assertEquals("ann", all.next().data().getString("member"));

      remove(entry, REPLACES, first.getString("stamp")).is(200);
      EventStream.Event rest = one.next();
      JsonObject left = rest.data();
      assertEquals(List.of("first", 1), List.of(left.getString("text"), left.getInt("values")));
      position = Objects.requireNonNull(rest.id());
      remove(entry).is(200);
      assertTrue(one.next().data().getBoolean("deleted"));
    }
    try (EventStream resumed =
        server.client().stream("/watch?map=" + name + "&after=" + position)) {
      assertTrue(resumed.next().data().getBoolean("deleted"));
    }
  }

  @Test
  void listsArePagedAndKeepCollectionsApart() {
    List<String> names =
        Stream.of("", " ", ".ada", ".ada.lovelace", "/é").map(name::concat).toList();
    List<String> keys = List.of("%", "a", "a b", "a+b", "a/b", "a;b", "values", "😀");
    for (String one : names) {
      someAtOnce(keys, key -> add("/sets/" + encoded(one) + "/members/" + encoded(key)).is(200));
      contest("/maps/" + encoded(one) + "/entries/values");
    }
    for (int limit : new int[] {1, 3, 100}) {
      String query = "?limit=" + limit + "&prefix=";
      assertEquals(names, listed("/sets" + query + name, "name"));
      assertEquals(names.subList(2, 4), listed("/maps" + query + name + ".ada", "name"));
      assertEquals(names, listed("/conflicts" + query + name, "map"));
      assertEquals(keys, listed(set + ".ada" + query, "member"));
      assertEquals(keys.subList(1, 6), listed(set + query + "a", "member"));
    }
    keys.forEach(key -> remove(set + ".ada/members/" + encoded(key)).is(200));
    assertEquals(List.of(names.get(3)), listed("/sets?limit=1&prefix=" + name + ".", "name"));
    assertEquals(keys, listed(set + ".ada.lovelace?limit=9", "member"));
  }

  @Test
  void largeValuesEndAPageEarly() {
    List<String> keys = List.of("a", "b", "c", "d", "e", "f");
    keys.forEach(key -> put(map + "/entries/" + key, "x".repeat(250_000)).is(200));
    assertTrue(items(api.get(map)).size() < keys.size());
    assertEquals(keys, listed(map + "?limit=100", "key"));
    assertEquals(List.of(413), statuses(post("/reads", "{'maps':[{'name':'@','key':'a'}]}")));
    keys.forEach(key -> remove(map + "/entries/" + key).is(200));
  }

  @Test
  void rightsGoByTheNameOfTheCollection() throws Exception {
    contest(map + ".hidden/entries/k");
    contest(map + ".own/entries/k");
    contest(entry);
    String[] own = {
      Admin.HEADER, Tokens.restricted("readNames=%1$s.own writeNames=%1$s.own".formatted(name))
    };
    assertEquals(List.of(name + ".own"), listed("/maps?limit=1", "name", own));
    assertEquals(List.of(name + ".own"), listed("/conflicts?limit=1", "map", own));
    api.get(map + ".own/entries/k", own).is(200);
    api.get(entry, own).is(403);
    put(map + "/entries/.own", "x", own).is(403);
    assertEquals(
        List.of(200, 403),
        statuses(
            post("/reads", "{'maps':[{'name':'@.own','key':'k'},{'name':'@','key':'k'}]}", own)));
    assertEquals(
        List.of(200, 403),
        statuses(
            post(
                "/batch?atomic=false",
                "[{'op':'add','name':'@.own','member':'a'},{'op':'add','name':'@','member':'a'}]",
                own)));
    api.get("/watch?map=" + name, own).is(403);
    try (var events =
        new BufferedReader(
            new InputStreamReader(
                api.stream("/watch?maps=&synced=true", own).body(), StandardCharsets.UTF_8))) {
      List<String> data =
          events
              .lines()
              .takeWhile(line -> !line.contains("synced"))
              .filter(line -> line.contains("\"map\""))
              .toList();
      assertEquals(1, data.size(), data::toString);
      assertTrue(data.get(0).contains(name + ".own"), data::toString);
    }

    String writer = Tokens.restricted("writeNames=" + name);
    Answer blind = put(entry, "x", Admin.HEADER, writer, "Parley-Nodes", "1").is(200);
    assertEquals(
        Set.of("map", "key", "stamp", "origin", "timestamp", "mediaType", "size"),
        blind.json().keySet());
    assertNull(blind.header(VALUES));
    put(entry, "x", Admin.HEADER, writer, "If-None-Match", "*").is(403);
    assertEquals(Set.of("map", "key"), remove(entry, Admin.HEADER, writer).is(200).json().keySet());
  }

  @Test
  void badInputIsRefusedWithItsCause() {
    String invalid = "invalid-request";
    String read = stamp(put(entry, "kept"));
    assertRefused(put(entry, "x", REPLACES, "yesterday"), 400, invalid, REPLACES);
    assertRefused(put(entry, "x", REPLACES, read + "+"), 400, invalid, REPLACES);
    assertRefused(put(entry, "x", REPLACES, read, REPLACES, read), 400, invalid, REPLACES);
    assertRefused(put(entry, "x", REPLACES, read + "000"), 503, "replication", "not yet received");
    assertRefused(put(entry, "x", EXPIRES, "soon"), 400, invalid, EXPIRES);
    // Payara reports a header's name in lower case.
    assertRefused(remove(entry, "parley-expires", "1h"), 400, invalid, "parley-expires");
    assertRefused(
        put("/registers/" + name, "x", "parley-replaces", read), 400, invalid, "parley-replaces");
    assertRefused(put(entry, "x".repeat(262_145)), 413, "too-large", "parley.max-value");
    assertRefused(put(map + "/entries/a%1Fb", "x"), 400, invalid, "key");
    assertRefused(put(map + "%1Fa/entries/b", "x"), 400, invalid, "name");
    assertRefused(put(map + "/entries/%FF", "x"), 400, invalid, "");
    assertRefused(add(set + "/members/" + "m".repeat(201)), 400, invalid, "member");
    put(set + "/members/m", "a value").is(415);
    assertRefused(
        api.call("PUT", set + "/members/m", bytes("{\"ttl\":1}"), "Content-Type", JSON),
        400,
        invalid,
        "ttl");
    assertRefused(
        add("/sets/" + "s".repeat(200) + "/members/" + "m".repeat(200)), 400, invalid, "together");
    assertRefused(api.get(map + "?after=nonsense"), 400, invalid, "after");
    assertRefused(api.get(map + "?prefix=%1F"), 400, invalid, "prefix");
    assertRefused(api.get(entry + "/values?unknown=1"), 400, invalid, "unknown");
    assertRefused(post("/batch", "[{'op':'add','name':'@'}]"), 400, invalid, "member");
    assertRefused(
        post("/batch", "[{'op':'add','name':'@','member':'m','text':'x'}]"), 400, invalid, "text");
    assertRefused(
        post("/batch", "[{'op':'putEntry','name':'@','key':'k','text':'x'}]"),
        400,
        invalid,
        "entry");
    assertRefused(post("/reads", "{'maps':['@']}"), 400, invalid, "maps");
    assertRefused(post("/reads", "{'sets':[{'name':'@'}]}"), 400, invalid, "member");
    remove(map).is(405);
    assertEquals(List.of("kept"), texts(entry));
    assertEquals(List.of(), listed(set + "?limit=9", "member"));
  }
}
