package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Machine;
import io.parley.access.Role;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.api.OwnAnswers;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests access control on a real server. */
@Tag(Tier.DEFAULT)
class AccessIT extends ApiTest {
  private static final String PASSWORD = "a good password";

  /** An API call with its path parameters filled in. It has no role if only sites may make it. */
  private record Call(String method, String path, Optional<Role> least) {
    boolean isPlainRead() {
      return method.equals("GET") && !List.of("/log/events", "/watch").contains(path);
    }
  }

  private static List<Call> calls() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/api/roles.tsv")).stream()
        .filter(line -> !line.startsWith("#") && !line.endsWith("\tpublic"))
        .map(
            line -> {
              String[] parts = line.split("[ \t]", -1);
              String path =
                  parts[1]
                      .replace("/api/v1", "")
                      .replace("{origin}", "n1~0000000000000000")
                      .replace("{index}", "000")
                      .replaceAll("\\{(sequence|chunk|level)}", "0")
                      .replaceAll("\\{[a-z]+}", "nobody");
              return new Call(parts[0], path, Role.of(parts[2]));
            })
        .toList();
  }

  private String made(String name, Role role) {
    String body = "{\"password\":\"%s\",\"roles\":[\"%s\"]}".formatted(PASSWORD, role.label());
    Answer answer = api.call("PUT", "/users/" + name, bytes(body), "Content-Type", JSON);
    assertTrue(answer.status() == 201 || answer.status() == 200, answer::text);
    return Admin.basic(name, PASSWORD);
  }

  @Test
  void nobodyMakesACallThatItsRolesDoNotAllowAndWhoIsNobodyMakesNone() throws Exception {
    Map<String, String> strangers = new LinkedHashMap<>();
    strangers.put("anonymous", null);
    strangers.put("unknown scheme", "Digest username=\"admin\"");
    strangers.putAll(Tokens.bad());
    Map<String, Role> known = new LinkedHashMap<>();
    for (Role role : Role.values()) {
      known.put(Tokens.good(role), role);
    }
    int checked = checkEveryCall(known, strangers);
    assertTrue(checked > 1000, "calls that were checked: " + checked);
  }

  @Test
  @Tag(Tier.FULL)
  void aPasswordAllowsTheCallsOfItsRolesAndAWrongOneNone() throws Exception {
    Map<String, Role> known = new LinkedHashMap<>();
    for (Role role : Role.values()) {
      known.put(made(role.label().substring("parley-".length()) + "-of-all", role), role);
    }
    String wrong = Admin.basic("reader-of-all", "a wrong password");
    try {
      int checked = checkEveryCall(known, Map.of("wrong password", wrong));
      assertTrue(checked > 500, "calls that were checked: " + checked);
    } finally {
      // Another test needs the first administrator to be the last one.
      api.call("DELETE", "/users/admin-of-all", null);
    }
  }

  /** Makes every call as each caller, and returns the number of calls. */
  private int checkEveryCall(Map<String, Role> known, Map<String, String> strangers)
      throws IOException {
    List<String> wrong = new ArrayList<>();
    int checked = 0;
    for (Call call : calls()) {
      for (Map.Entry<String, Role> caller : known.entrySet()) {
        boolean may = call.least().filter(caller.getValue()::includes).isPresent();
        // An authorized caller gets a validation error, so nothing changes and no stream opens.
        String path = call.path() + (call.isPlainRead() ? "" : "?unheard-of=1");
        int status = as(caller.getKey(), call.method(), path).status();
        List<Integer> right = call.isPlainRead() ? List.of(200, 404) : List.of(400);
        if (!(may ? right : List.of(call.least().isPresent() ? 403 : 401)).contains(status)) {
          wrong.add(caller.getValue() + " " + call + ": " + status);
        }
        checked++;
      }
    }
    // Wrong passwords come in a row, so that the node soon stops hashing them.
    for (Map.Entry<String, String> stranger : strangers.entrySet()) {
      for (Call call : calls()) {
        Answer answer = as(stranger.getValue(), call.method(), call.path());
        if (!isUnauthenticated(answer)
            && !(stranger.getKey().equals("wrong password") && isUnread(answer))) {
          wrong.add(stranger.getKey() + " " + call + ": " + answer.status() + answer.text());
        }
        checked++;
      }
    }
    assertEquals(List.of(), wrong);
    return checked;
  }

  private static boolean isUnauthenticated(Answer answer) {
    return fault(answer, 401, "unauthenticated") == null
        && answer.header("WWW-Authenticate") != null;
  }

  /** After too many failures, the node stops checking passwords. */
  private static boolean isUnread(Answer answer) {
    return fault(answer, 429, "too-many-requests") == null
        && answer.text().contains("this one was not checked");
  }

  private Answer as(String authorization, String method, String path) {
    boolean hasBody = List.of("POST", "PUT", "PATCH").contains(method);
    List<String> headers = new ArrayList<>(List.of("Accept", "*/*"));
    if (hasBody) {
      headers.addAll(List.of("Content-Type", JSON));
    }
    headers.addAll(List.of(Admin.HEADER, authorization == null ? "" : authorization));
    return api.call(method, path, hasBody ? bytes("{}") : null, headers.toArray(String[]::new));
  }

  /** These files ship with the release and are the same on every node. */
  @Test
  @Tag(PayaraShortSuite.TAG)
  void thePagesFilesAreForEverybodyAndNothingBesideThemIs() throws Exception {
    for (String path : List.of("/parley/", "/parley/page/main.js", "/parley/page/uplot/LICENSE")) {
      String request = "GET " + path + " HTTP/1.1\nHost: localhost\nConnection: close\n\n";
      assertEquals(200, api.raw(request).get(0), path);
      assertEquals(421, api.raw(request.replace("localhost", "attacker.example")).get(0), path);
    }
    for (String path : List.of("/parley/page/../WEB-INF/web.xml", "/parley/page/%2e%2e/api/v1")) {
      String request = "GET " + path + " HTTP/1.1\nHost: localhost\nConnection: close\n\n";
      int status = api.raw(request).get(0);
      assertTrue(List.of(400, 401, 404).contains(status), path + ": " + status);
    }
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void whereThereIsNothingAndWhatNobodyTakesIsForNobodyEither() throws Exception {
    for (String request :
        List.of(
            "GET BASE/unheard-of",
            "GET BASE",
            "GET BASE/",
            "GET BASE/%75sers",
            "GET BASE//users",
            "GET BASE/./users",
            "GET BASE/metrics/../users",
            "POST /parley/",
            "GET /parley/error",
            "GET /parley/unheard-of",
            "HEAD BASE/stats",
            "OPTIONS BASE/stats",
            "TRACE BASE/stats",
            "PROPFIND BASE/stats",
            "get BASE/stats",
            "X BASE/stats",
            "GET /parley/api/v2",
            "POST BASE/log/entries")) {
      String anonymous = request + " HTTP/1.1\nHost: localhost\nConnection: close\n";
      int status = api.raw(anonymous + "\n").get(0);
      assertTrue(List.of(400, 401, 404, 405, 501).contains(status), request + ": " + status);
      if (!List.of("GET BASE/./users", "GET BASE/metrics/../users", "TRACE BASE/stats")
          .contains(request)) {
        assertEquals(401, status, request);
      }
      String reader = Tokens.good(Role.READER);
      String head = anonymous + Admin.HEADER + ": " + reader + "\n\n";
      if (request.contains("users")) {
        assertTrue(List.of(400, 403, 404).contains(api.raw(head).get(0)), request);
      }
    }
    assertEquals(404, api.get("/unheard-of").status());
    assertEquals(403, api.get("/unheard-of", Admin.HEADER, Tokens.good(Role.READER)).status());
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void aBodyIsNotReadBeforeItsSenderIsKnown() throws Exception {
    String head = "POST BASE/log/entries HTTP/1.1\nHost: localhost\nContent-Type: text/plain\n";
    int first = api.raw(head + "Content-Length: 9\nExpect: 100-continue\n\n").get(0);
    assertEquals(OwnAnswers.tested().firstToExpect() == 100 ? 100 : 401, first);
    // Send only as much as the server buffers before it calls the application.
    String some = "x".repeat(300 * 1024);
    assertEquals(401, api.raw(head + "Content-Length: 100000000\n\n" + some).get(0));
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void aMalformedCookieDoesNotGetAheadOfTheLogin() throws Exception {
    assertEquals(
        List.of(401), api.raw("GET BASE/stats HTTP/1.1\nHost: localhost\nCookie: $a=\n\n"));
  }

  @Test
  @Tag(Tier.FULL)
  void anUploadInChunksEndsWith401WhenItsUserIsRemoved() throws Exception {
    String head =
        """
        PUT BASE/registers/of-uma HTTP/1.1
        Host: localhost
        Authorization: %s
        Content-Type: text/plain
        Transfer-Encoding: chunked

        8
        one part
        """;
    String uma = made("uma", Role.WRITER);
    as(uma, "GET", "/stats").is(200);
    try (Socket upload = api.begin(head.formatted(uma))) {
      // Gives the upload time to pass the login.
      as(uma, "POST", "/log/entries").is(201);
      api.call("DELETE", "/users/uma", null).is(204);
      upload.getOutputStream().write(bytes("0\r\n\r\n"));
      assertEquals("HTTP/1.1 401", new String(upload.getInputStream().readNBytes(12), UTF_8));
    }
    api.get("/registers/of-uma").is(404);
  }

  @Test
  void usersAreMadeChangedAndRemovedAndAreOutAtOnce() throws Exception {
    String ann = made("ann", Role.READER);
    assertEquals(200, as(ann, "GET", "/stats").status());
    assertEquals(403, as(ann, "POST", "/log/entries").status());
    String shown = api.get("/users/ann").is(200).text();
    assertEquals("{\"name\":\"ann\",\"roles\":[\"parley-reader\"],\"scope\":\"node\"}", shown);
    assertTrue(api.get("/users?limit=1000").is(200).text().contains(shown));

    HttpResponse<InputStream> stream =
        api.stream("/log/events?corrections=false", Admin.HEADER, ann);
    assertEquals(200, stream.statusCode());
    CompletableFuture<Integer> ended =
        CompletableFuture.supplyAsync(() -> readToTheEnd(stream.body()));
    assertFalse(ended.isDone());
    change("ann", "{\"roles\":[\"parley-writer\"]}").is(200);
    ended.get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    as(ann, "POST", "/log/entries").is(201);
    change("ann", "{\"password\":\"another password\"}").is(200);
    assertEquals(401, as(ann, "GET", "/stats").status());
    as(Admin.basic("ann", "another password"), "GET", "/stats").is(200);
    api.call("DELETE", "/users/ann", null).is(204);
    assertEquals(401, as(Admin.basic("ann", "another password"), "GET", "/stats").status());
    api.call("DELETE", "/users/ann", null).is(404);
  }

  private static int readToTheEnd(InputStream in) {
    try (in) {
      return in.readAllBytes().length;
    } catch (IOException e) {
      return -1;
    }
  }

  private Answer change(String user, String body) {
    return api.call("PUT", "/users/" + user, bytes(body), "Content-Type", JSON);
  }

  @Test
  void theAuditHasWhatAdministratorsChangedAndWhoWasRefused() {
    // This stores the refusals of earlier tests, so they are not counted together with these.
    api.get("/audit?limit=1").is(200);
    made("eve", Role.READER);
    api.call("DELETE", "/users/eve", null, "If-Match", "*").is(400);
    api.call("DELETE", "/users/eve", null).is(204);
    as(Admin.basic("eve", PASSWORD), "GET", "/stats");
    as(Tokens.good(Role.READER), "POST", "/gossip/rounds").is(403);
    api.call("POST", "/gossip/rounds", null).is(200);
    // A call is audited with its status, so that may happen just after its answer.
    String audit =
        eventually(
            "the last call is audited",
            () -> api.get("/audit?limit=1000").is(200).text(),
            text -> text.contains("/gossip/rounds\",\"status\":200"));
    for (String part :
        List.of(
            "\"method\":\"PUT\",\"path\":\"/parley/api/v1/users/eve\",\"status\":201",
            "\"method\":\"DELETE\",\"path\":\"/parley/api/v1/users/eve\",\"status\":204",
            "\"method\":\"DELETE\",\"path\":\"/parley/api/v1/users/eve\",\"status\":400",
            "\"caller\":\"token:token-of-parley-reader\",\"from\":\"127.0.0.1\",\"method\":\"POST\","
                + "\"path\":\"/parley/api/v1/gossip/rounds\",\"status\":403",
            "\"caller\":\"admin\",\"from\":\"127.0.0.1\",\"method\":\"POST\","
                + "\"path\":\"/parley/api/v1/gossip/rounds\",\"status\":200",
            "\"status\":401")) {
      assertTrue(audit.contains(part), part + " in " + audit);
    }
    assertFalse(audit.contains(PASSWORD), audit);
    String next = api.get("/audit?limit=1").is(200).json().getString("next");
    assertEquals(1, api.get("/audit?limit=1&after=" + next).json().getJsonArray("items").size());
    assertEquals(400, api.get("/audit?after=x").status());
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void whatIsNoUserIsRefusedAndSomebodyStaysAdministrator() {
    for (String body :
        List.of(
            "{}",
            "{\"roles\":[\"parley-reader\"]}",
            "{\"password\":\"a good password\"}",
            "{\"password\":\"short\",\"roles\":[]}",
            "{\"password\":123456789012,\"roles\":[]}",
            "{\"password\":\"a good password\",\"roles\":[\"root\"]}",
            "{\"password\":\"a good password\",\"roles\":\"parley-reader\"}",
            "{\"password\":\"a good password\",\"roles\":[],\"x\":1}")) {
      Answer answer = change("bob", body);
      assertEquals(400, answer.status(), body);
      assertFalse(answer.text().contains("123456789012"), answer::text);
    }
    assertEquals(400, change("b:ob", "{}").status());
    assertEquals(404, api.get("/users/bob").status());
    assertEquals(409, change(Admin.NAME, "{\"roles\":[\"parley-writer\"]}").status());
    assertEquals(409, api.call("DELETE", "/users/" + Admin.NAME, null).status());
  }

  @Test
  void aStreamEndsWithTheTokenThatOpenedIt() throws Exception {
    // The server tolerates 30 seconds of clock skew.
    HttpResponse<InputStream> stream =
        eventually(
            "a token arrives before it ends",
            () ->
                api.stream(
                    "/log/events?corrections=false", Admin.HEADER, Tokens.ending(Role.READER, -20)),
            opened -> opened.statusCode() == 200);
    CompletableFuture.supplyAsync(() -> readToTheEnd(stream.body()))
        .get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  @Tag(Tier.FULL)
  void guessingIsSlowedAndWhoKnowsThePasswordIsNot() {
    String zoe = made("zoe", Role.READER);
    as(zoe, "GET", "/stats").is(200);
    Answer slowed =
        eventually(
            "guesses are slowed",
            () -> as(Admin.basic("zoe", "guess" + System.nanoTime()), "GET", "/stats"),
            answer -> answer.status() == 429);
    assertTrue(Integer.parseInt(slowed.header("Retry-After")) >= 1);
    as(zoe, "GET", "/stats").is(200);
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void whereACallComesFromIsSaidByTheTrustedProxyAlone() throws Exception {
    Machine.assumeLoopback("127.0.0.9");
    // No valid password is this long, so the node refuses it without hashing.
    String guess =
        "GET BASE/stats HTTP/1.1\nHost: localhost\nConnection: close\nX-Forwarded-For: %s\n"
            + Admin.HEADER
            + ": "
            + Admin.basic("yan", "x".repeat(600))
            + "\n\n";
    eventually(
        "guesses of one client are slowed",
        () -> api.byProxy(guess.formatted("203.0.113.1")).get(0),
        status -> status == 429);
    assertEquals(401, api.byProxy(guess.formatted("203.0.113.1, 203.0.113.2")).get(0));
    String reader = Tokens.good(Role.READER);
    String[] headers = {Admin.HEADER, reader, "X-Forwarded-For", "203.0.113.3"};
    api.call("POST", "/gossip/rounds", null, headers).is(403);
    String audit =
        eventually(
            "the audit has who was refused",
            () -> api.get("/audit?limit=1000").is(200).text(),
            all -> all.contains("\"from\":\"203.0.113.2\""));
    assertFalse(audit.contains("203.0.113.3"), audit);
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void aCallsOwnClaimToBeEncryptedIsIgnored() throws Exception {
    String index = api.get("", "X-Forwarded-Proto", "https").is(200).text();
    assertTrue(index.contains("http://") && !index.contains("https://"), index);
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void aHostThatIsNotThisServerIsToldSo() throws Exception {
    String head = "GET BASE/stats HTTP/1.1\nConnection: close\nAuthorization: %s\nHost: %s\n\n";
    for (String host : List.of("localhost", "127.0.0.1:80", "[::1]", "parley.example.org:443")) {
      assertEquals(200, api.raw(head.formatted(Admin.authorization(), host)).get(0), host);
    }
    for (String host : List.of("evil.example", "localhost.evil.example:8080", "parley")) {
      assertEquals(421, api.raw(head.formatted(Admin.authorization(), host)).get(0), host);
    }
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void aBrowserDoesNothingWithWhatIsStoredAndKeepsNothingPersonal() {
    String page = "<script>alert(1)</script>";
    api.call("PUT", "/registers/page", bytes(page), "Content-Type", "text/html").is(200);
    Answer stored = api.get("/registers/page").is(200);
    assertEquals(page, stored.text());
    for (Answer answer : List.of(stored, api.get("/unheard-of"), as("", "GET", "/stats"))) {
      assertEquals(
          "sandbox; default-src 'none'; frame-ancestors 'none'",
          answer.header("Content-Security-Policy"));
      assertEquals("nosniff", answer.header("X-Content-Type-Options"));
      assertEquals("same-origin", answer.header("Cross-Origin-Resource-Policy"));
    }
    assertEquals("no-store", api.get("/users").is(200).header("Cache-Control"));
  }

  @Test
  @Tag(PayaraShortSuite.TAG)
  void healthTellsAnOutsiderNothingAndStatusTellsWhoMayKnow() {
    String health = server.client().health().body();
    assertFalse(health.contains("problem"), health);
    Answer status = api.get("/status", Admin.HEADER, Tokens.good(Role.MONITOR)).is(200);
    assertTrue(status.json().getBoolean("ready"), status::text);
    // The node has settings for a cluster of three.
    assertTrue(status.text().contains("alone, though parley.hazelcast.members has"), status::text);
    assertNotNull(status.json().getString("origin"));
    String metrics = api.get("/metrics", Admin.HEADER, Tokens.good(Role.MONITOR)).is(200).text();
    assertTrue(metrics.contains("parley_forks 0"), metrics);
    assertFalse(new String(bytes(metrics), StandardCharsets.UTF_8).contains(PASSWORD));
  }
}
