package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Calls every route of {@code openapi.yaml} with a customer's link, and looks for another customer.
 * With a narrow link, it also looks for payloads and formulas.
 */
@Tag(Tier.DEFAULT)
class LinkScopeIT extends ApiTest {
  private static final String OTHER = "zebracorp";
  private static final String OTHERS_AMOUNT = "73519.0461";

  /** It is in the customer's own payloads, ids and reasons, and in each version of the formulas. */
  private static final String PRIVATE = "sellersfee";

  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/_-]{12,}");
  private static final List<String> METHODS =
      List.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");
  private static final String VIEW = "/views/{view}";
  private static final String PERIOD = VIEW + "/periods/{period}";
  private static final String STATEMENT = PERIOD + "/statements/{number}";

  /** A link may read these, and an administrator finds the other customer in each. */
  private static final Set<String> NARROWED =
      Set.of(
          "/views",
          VIEW,
          VIEW + "/totals",
          VIEW + "/entries",
          VIEW + "/usage",
          VIEW + "/periods",
          PERIOD,
          PERIOD + "/unbilled",
          PERIOD + "/statements",
          STATEMENT,
          STATEMENT + "/receipt");

  /** A link may read these too. */
  private static final Set<String> NEUTRAL = Set.of("", "/", VIEW + "/policy");

  /** Samples of the closed routes in which an administrator finds the other customer. */
  private static final Set<String> REVEALING =
      Set.of(
          VIEW + "/rejected",
          VIEW + "/thresholds",
          "/log/entries/{origin}/{sequence}",
          "/streams/{stream}/corrections");

  private static final List<String> QUERIES =
      List.of(
          "",
          "key=@",
          "key=acme&key=@",
          "key=@&entries=true",
          "entries=true",
          "site=@",
          "missing=key",
          "by=key,item,stream,site",
          "by=key&limit=1",
          "by=key&sort=-n&limit=1",
          "limit=1",
          "field.item=@",
          "q=@",
          "q=@*",
          "filter=key%3D'@'",
          "filter=key%3D'@'+or+n%3E0&by=key",
          "filter=item*2%3E0",
          "after=@",
          "totalsOnly=false",
          "totalsOnly=true",
          "q=sellers*",
          "filter=sellersfe%3E0",
          "filter=n%3E0",
          "by=sellersfe",
          "values=margin",
          "derive=x%3Dmargi",
          "derive=x%3Dtotal(top)&by=key",
          "having=key%3E0&by=key",
          "sort=-n",
          "period=2020-01",
          "period=2020-01&key=@");

  private final String id = "l" + UUID.randomUUID();
  private final String view = "/views/" + id;
  private final List<String> wrong = new ArrayList<>();
  private JsonObject othersEntry;
  private String link;
  private List<String> secrets = List.of(OTHER, OTHERS_AMOUNT);

  private Answer send(String method, String path, String json) {
    return api.call(
        method,
        path,
        bytes(json.replace('\'', '"').replace("@", OTHER).replace("#", PRIVATE)),
        "Content-Type",
        JSON);
  }

  private static String sale(String key, String amount) {
    return "{'at':'2020-01-05T10:00:00Z','k':'%s','item':'%s','n':%s,'note':'%s'}"
        .formatted(key, key.equals(OTHER) ? OTHER : "7", amount, PRIVATE);
  }

  private JsonObject append(String key, String amount) {
    return api.post(
            "/streams/" + id + "/entries",
            JSON,
            sale(key, amount).replace('\'', '"'),
            "Parley-Key",
            key,
            "Parley-Id",
            PRIVATE + UUID.randomUUID())
        .is(201)
        .json();
  }

  private void move(JsonObject entry, String entryKey, String key) {
    send(
            "POST",
            "/streams/" + id + "/corrections",
            "{'origin':%s,'sequence':%s,'reason':'mixed up with @ at #','key':'%s','json':%s}"
                .formatted(entry.get("origin"), entry.get("sequence"), entryKey, sale(key, "2")))
        .is(201);
  }

  @BeforeEach
  void billTwoCustomers() {
    String definition =
        "{'streams':['%s'],'time':'/at','key':'/k','period':'month','fields':{'item':'/item'},'text':['/item','/note'],'computed':{'#':'n * coalesce(#rate, 1)'},%s'values':{'n':{'sum':'#'},'top':{'max':'/n'}}}";
    send("PUT", view, definition.formatted(id, "")).is(201);
    append("acme", "1");
    JsonObject billed = append("acme", "2");
    othersEntry = append(OTHER, OTHERS_AMOUNT);
    append(OTHER, "'unreadable'");
    append("acme", "'" + PRIVATE + "'");
    // With a key after the other customer's, a cursor holds that customer.
    append("zulu", "1");
    move(append(OTHER, "2"), OTHER, "acme");
    eventually("the view is filled", () -> api.get(view + "/periods").is(200));
    removeAbsentMembers();
    api.call("POST", view + "/periods/2020-01/statements?force=true&partial=true", null).is(201);
    move(billed, "acme", OTHER);
    append("zulu", "1");
    send("PUT", view + "?from=2020-02", definition.formatted(id, "'where':{'/k':['acme','@']},"))
        .is(200);
    eventually("the view is filled", () -> api.get(view + "/periods").is(200));
    send("PUT", view + "/thresholds/" + OTHER, "{'value':'n','at':'1000000','key':'@'}").is(201);
    send(
            "PUT",
            view + "/formulas/margin",
            "{'formula':'n * %s','label':'@'}".formatted(OTHERS_AMOUNT))
        .is(204);
    send("PUT", view + "/thresholds/all", "{'value':'n','at':'2000000'}").is(201);
  }

  private void issueLink(String choices) {
    String body = "{'views':['%s'],'keys':['acme']%s}".formatted(id, choices);
    link = "Bearer " + send("POST", "/tokens", body).is(201).json().getString("token");
  }

  @AfterEach
  void deleteTheView() {
    List.of("/thresholds/" + OTHER, "/thresholds/all", "/thresholds/peak", "?confirm=true")
        .forEach(part -> api.call("DELETE", view + part, null));
  }

  @Test
  void noResponseShowsAnotherCustomer() throws IOException {
    issueLink(",'shows':'everything'");
    Map<String, Set<String>> routes = routes();
    assertTrue(routes.keySet().containsAll(NARROWED));
    routes.forEach(
        (route, methods) -> {
          boolean open = NARROWED.contains(route) || NEUTRAL.contains(route);
          for (String method : METHODS) {
            if (open && method.equals("GET")) {
              read(route);
            } else if (open || methods.contains(method.toLowerCase(Locale.ROOT))) {
              expectRefusal(method, route);
            }
          }
        });
    assertEquals(List.of(), wrong);
    REVEALING.forEach(route -> assertTrue(reveals(api.get(path(route)).is(200)), route));

    assertEquals("\"3\"", own(VIEW + "/totals").getValue("/items/0/values/n").toString());
    assertEquals("\"5\"", own(STATEMENT).getValue("/values/n").toString());
    assertEquals(2, own(STATEMENT + "/receipt?entries=true").getJsonArray("entryReceipts").size());
    // Only the base64 of a correction's receipt names the other customer there.
    Answer file = api.get(path(STATEMENT) + "/receipt?key=acme&entries=true").is(200);
    assertTrue(reveals(file) && !file.text().contains(OTHER));
  }

  @Test
  void noResponseToANarrowLinkShowsAPayloadOrAFormula() {
    secrets = List.of(OTHER, OTHERS_AMOUNT, PRIVATE);
    issueLink(",'shows':'everything'");
    for (String route : List.of(VIEW + "/entries", STATEMENT + "/receipt")) {
      assertTrue(reveals(own(route).toString()), route);
    }
    for (String kind : List.of("totals", "fields")) {
      issueLink(",'shows':'%s','values':['n','top'],'fields':['item']".formatted(kind));
      // The other test shows that a link opens no further route.
      for (String route : Stream.concat(NARROWED.stream(), NEUTRAL.stream()).toList()) {
        QUERIES.forEach(query -> readAsLink(withQuery(route, query)));
        boolean closed = kind.equals("totals") && route.endsWith("/entries");
        readAsLink(path(route), "*/*").is(closed ? 403 : 200);
      }
      for (String route :
          List.of(
              VIEW + "/totals?q=7", VIEW + "/entries?q=7", STATEMENT + "/receipt?entries=true")) {
        readAsLink(path(route), "*/*").is(403);
      }
      readAsLink(path(VIEW + "/totals?filter=n%3E1"), "*/*").is(kind.equals("totals") ? 403 : 200);
      readAsLink(path(VIEW + "/entries"), "text/csv").is(kind.equals("totals") ? 403 : 200);
      readAsLink(path(VIEW + "/totals?values=margin"), "*/*").is(400);
      assertEquals("5", own(STATEMENT + "/receipt").getJsonObject("values").getString("n"));
    }
    assertEquals(List.of(), wrong);
    assertEquals("\"7\"", own(VIEW + "/entries").getValue("/items/0/fields/item").toString());
    assertFalse(reveals(api.get(path(STATEMENT) + "/receipt?key=acme&totalsOnly=true").is(200)));
  }

  @Test
  void aLinkShowsOnlyTheFirstValueUnlessItNamesOthers() {
    send("PUT", view + "/thresholds/peak", "{'value':'top','at':'3000000'}").is(201);
    secrets = List.of(OTHER, PRIVATE, "\"top\":", ",top", "\"item\":", ",item", "3000000");
    for (String choices : List.of("", ",'shows':'fields'")) {
      issueLink(choices);
      for (String route : NARROWED) {
        QUERIES.forEach(query -> readAsLink(withQuery(route, query)));
      }
      readAsLink(path(STATEMENT + "/receipt"), "*/*").is(403);
      readAsLink(path(VIEW + "/entries"), "*/*").is(choices.isEmpty() ? 403 : 200);
      assertEquals("{\"n\":\"5\"}", own(STATEMENT).get("values").toString());
    }
    assertEquals(List.of(), wrong);
  }

  private String withQuery(String route, String query) {
    String path = path(route);
    return query.isEmpty()
        ? path
        : path + (path.contains("?") ? "&" : "?") + query.replace("@", OTHER);
  }

  private JsonObject own(String route) {
    return api.get(path(route), Admin.HEADER, link).is(200).json();
  }

  private static Map<String, Set<String>> routes() throws IOException {
    Map<String, Map<String, Map<String, Object>>> description =
        new Yaml()
            .load(Files.readString(Path.of("src/server/src/main/resources/META-INF/openapi.yaml")));
    Map<String, Set<String>> routes = new TreeMap<>();
    description
        .get("paths")
        .forEach((path, item) -> routes.put(path.replace("/api/v1", ""), item.keySet()));
    return routes;
  }

  /** Both customers have rejected entries, so their figures are partial. */
  private String path(String route) {
    return route
        .replaceFirst("/(totals|usage|unbilled)$", "$0?partial=true")
        .replaceFirst("/totals\\?(?!partial)", "$0partial=true&")
        .replace("{period}", "2020-01")
        .replace("{origin}", othersEntry.getString("origin"))
        .replace("{sequence}", othersEntry.get("sequence").toString())
        .replaceAll("\\{(view|stream)}", id)
        .replaceAll("\\{\\w+}", "1");
  }

  /** An append without a query bypasses JAX-RS, so each route is called with one and without. */
  private void expectRefusal(String method, String route) {
    for (String query : List.of("", "key=@")) {
      Answer response = api.call(method, withQuery(route, query), null, Admin.HEADER, link);
      // The routes of sites take no bearer token, and those of the sign-on ignore it.
      boolean refused =
          response.status() == 403
              || (response.status() == 401 && route.startsWith("/link/"))
              || route.startsWith("/sign-on");
      if (!refused || reveals(response)) {
        wrong.add(
            method + " " + route + "?" + query + ": " + response.status() + " " + response.text());
      }
    }
  }

  /** Makes each call as the administrator too, and tries the cursors of those responses. */
  private void read(String route) {
    api.get(path(route), Admin.HEADER, link).is(200);
    boolean found = false;
    for (String query : QUERIES) {
      String first = withQuery(route, query);
      for (String path = first; path != null; ) {
        Answer whole = api.get(path);
        found |= whole.status() == 200 && reveals(whole);
        readAsLink(path);
        boolean more =
            whole.status() == 200 && query.contains("limit") && whole.json().containsKey("next");
        path = more ? first + "&after=" + whole.json().getString("next") : null;
      }
    }
    assertTrue(found || NEUTRAL.contains(route), "the administrator finds the marker in " + route);
  }

  private void readAsLink(String path) {
    if (readAsLink(path, "*/*").status() == 200) {
      readAsLink(path, "text/csv");
    }
  }

  private Answer readAsLink(String path, String mediaType) {
    Answer response = api.get(path, Admin.HEADER, link, "Accept", mediaType);
    if (reveals(response) || !Set.of(200, 400, 403, 406).contains(response.status())) {
      wrong.add(path + ": " + response.status() + " " + response.text());
    }
    return response;
  }

  private boolean reveals(Answer response) {
    return reveals(response.headers() + " " + response.text());
  }

  /** Decodes what looks like base64 at each alignment, and again within the result. */
  private boolean reveals(String text) {
    return secrets.stream().anyMatch(text::contains)
        || BASE64
            .matcher(text)
            .results()
            .flatMap(run -> IntStream.range(0, 4).mapToObj(run.group()::substring))
            .anyMatch(run -> reveals(decoded(run)));
  }

  private static String decoded(String run) {
    String whole = run.length() % 4 == 1 ? run + "A" : run;
    return new String(
        Base64.getDecoder().decode(whole.replace('-', '+').replace('_', '/')),
        StandardCharsets.ISO_8859_1);
  }
}
