package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.Register;
import io.parley.app.site.proto.RegisterState;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.proto.UpResponse;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.JsonText;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Headquarters over HTTP, with the test as its site. Bodies are JSON with single quotes. */
@NullMarked
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class SiteApiIT extends ApiTest {
  private static final String RULES =
      "{'up':{'streams':['sales.{site}']},'down':{'registers':['{site}/']}}";
  private static final String KEY = "Idempotency-Key";
  private static final byte[] EMPTY_UP = SiteRequests.up(Report.getDefaultInstance());

  private final String id = "s" + UUID.randomUUID();
  private final String site = "/sites/" + id;
  private final String template = "/site-templates/" + id;

  @AfterEach
  void deleteTheSite() {
    api.call("DELETE", site, null);
    api.call("DELETE", template, null);
  }

  private Answer send(String method, String path, String body, String... headers) {
    List<String> all = new ArrayList<>(List.of(headers));
    all.addAll(List.of("Content-Type", JSON));
    return api.call(method, path, bytes(body.replace('\'', '"')), all.toArray(String[]::new));
  }

  private Answer post(String action, String... headers) {
    return api.call("POST", site + action, null, headers);
  }

  private JsonObject status() {
    return api.get(site).is(200).json();
  }

  private Answer link(String exchange, String authorization, byte[] body) {
    return api.call(
        "POST",
        "/link/" + exchange,
        body,
        Admin.HEADER,
        authorization,
        "Content-Type",
        Wire.MEDIA_TYPE);
  }

  private SiteRequests enrolled(Answer withToken) {
    SiteRequests shop = new SiteRequests(withToken.json().getString("token"));
    link("enrol", shop.token(), shop.enrol()).is(200);
    return shop;
  }

  private SiteRequests enrolled() {
    return enrolled(send("PUT", site, RULES).is(201));
  }

  @Test
  void sendingDownAStreamWithAHardLimitMustBeConfirmed() {
    send("PATCH", "/streams/" + id, "{'hardLimit':{'entries':100}}").is(200);
    String down = "{'down':{'streams':['{site}']}}";
    send("PUT", template, RULES).is(201);
    String refusal = send("PUT", site, down).is(409).json().getString("type");
    assertEquals("urn:parley:problem:confirmation-required", refusal);
    send("PUT", site + "?confirm=true", down).is(201);
    send("PUT", site, "{'template':'%s'}".formatted(id)).is(200);
    assertEquals(refusal, send("PUT", template, down).is(409).json().getString("type"));
    send("PUT", template + "?confirm=true", down).is(200);
    send("PATCH", "/streams/" + id, "{'hardLimit':null}").is(200);
  }

  /** A request for which headquarters has nothing new, also none of the other tests' erasures. */
  private DownRequest caughtUp(SiteRequests shop) {
    DownRequest.Builder request =
        DownRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setKnowsCorrections(true)
            .setRegisters(RegisterState.getDefaultInstance());
    eventually(
        "nothing comes down",
        () -> {
          DownRequest sent = request.build();
          DownResponse response = decoded(link("down", shop.credential(), Wire.encode(sent)));
          request.setRules(response.getRules()).setWanted(response.getWanted());
          if (response.hasErasures()) {
            request.getProgressBuilder().setErased(response.getErasures().getMark());
          }
          assertEquals(sent, request.build());
          assertFalse(response.getBehind());
        });
    return request.build();
  }

  private CompletableFuture<Answer> poll(SiteRequests shop) {
    byte[] body = Wire.encode(caughtUp(shop).toBuilder().setWait(true).build());
    return CompletableFuture.supplyAsync(() -> link("down", shop.credential(), body));
  }

  private static DownResponse decoded(Answer response) {
    return Wire.decode(DownResponse.parser(), response.is(200).body(), Wire.MAX_BYTES);
  }

  private static JsonObject json(String text) {
    return JsonText.object(text.replace('\'', '"'));
  }

  private static void assertRefused(Answer response, int status, String type, String text) {
    assertNull(fault(response, status, type));
    assertTrue(response.json().getString("detail").contains(text), response::text);
  }

  private static void assertUnauthenticated(Answer response, String text) {
    assertRefused(response, 401, "unauthenticated", text);
    assertEquals(Secret.SCHEME, response.header("WWW-Authenticate"));
  }

  @Test
  void aTokenIsShownOnceAndWorksOnce() {
    Answer created = send("PUT", site, RULES, KEY, id).is(201);
    assertTrue(created.header("Cache-Control").contains("no-store"));
    assertEquals("invited", created.json().getString("state"));
    assertFalse(send("PUT", site, RULES, KEY, id).is(201).json().containsKey("token"));
    assertFalse(send("PUT", site, RULES).is(200).json().containsKey("token"));
    assertEquals(
        Set.of("name", "definition", "defined", "rules", "state", "received", "erasures"),
        status().keySet());

    SiteRequests shop = enrolled(created);
    link("enrol", shop.token(), shop.enrol()).is(200);
    SiteRequests second = new SiteRequests(created.json().getString("token"));
    assertRefused(
        link("enrol", second.token(), second.enrol()), 401, "unauthenticated", "has been used");
    assertUnauthenticated(link("up", shop.token(), EMPTY_UP), "does not know");
    assertUnauthenticated(link("enrol", shop.credential(), shop.enrol()), "does not know");

    SiteRequests replacement = enrolled(post("/token", KEY, id + "-token").is(200));
    assertFalse(post("/token", KEY, id + "-token").is(200).json().containsKey("token"));
    assertUnauthenticated(link("up", shop.credential(), EMPTY_UP), "does not know");
    link("up", replacement.credential(), EMPTY_UP).is(200);
  }

  @Test
  void aSiteReportsItsLagAndItsPollEndsWithARegister() {
    SiteRequests shop = enrolled();
    byte[] body = SiteRequests.up(Report.newBuilder().setWaiting(7).setOldest(1).build());
    UpResponse up =
        Wire.decode(
            UpResponse.parser(),
            link("up", shop.credential(), body).is(200).body(),
            Wire.MAX_BYTES);
    assertEquals(List.of("sales." + id), up.getRules().getUpList());
    JsonObject status = status();
    assertEquals("connected", status.getString("state"));
    assertEquals("n1", status.getString("node"));
    assertEquals(7, status.getJsonObject("lag").getInt("entries"));
    assertTrue(api.get("/sites").is(200).text().contains(id));
    String series = "parley_site_lag_entries{site=\"%s\"} 7".formatted(id);
    assertTrue(api.get("/metrics").is(200).text().contains(series));

    CompletableFuture<Answer> poll = poll(shop);
    send("PUT", "/registers/" + id + "-other", "1").is(200);
    send("PUT", "/registers/" + id + "%2Ftea", "2").is(200);
    List<Register> items = decoded(poll.join()).getRegisters().getItemsList();
    assertEquals(List.of(id + "/tea"), items.stream().map(Register::getName).toList());
    assertEquals("2", items.get(0).getValue().toStringUtf8());
  }

  @Test
  void aRevocationEndsAPollAndTheKeysOutlastTheSite() {
    SiteRequests shop = enrolled();
    CompletableFuture<Answer> poll = poll(shop);
    assertEquals("revoked", post("/revoke").is(200).json().getString("state"));
    assertRefused(poll.join(), 401, "unauthenticated", "revoked");
    assertUnauthenticated(link("up", shop.credential(), EMPTY_UP), "revoked");

    SiteRequests replacement = enrolled(post("/token").is(200));
    api.call("DELETE", site, null).is(204);
    api.get(site).is(404);
    assertUnauthenticated(link("up", replacement.credential(), EMPTY_UP), "deleted");
    String[] auditor = {Admin.HEADER, Tokens.good(Role.AUDITOR)};
    assertEquals(
        List.of(shop.key(), replacement.key()),
        api.get(site + "/keys", auditor)
            .is(200)
            .json()
            .getJsonArray("items")
            .getValuesAs((JsonObject key) -> key.getString("key")));
    assertEquals(
        List.of("log " + shop.key(), "log " + replacement.key(), "quorum none"),
        api.get(site + "/policy", auditor)
            .is(200)
            .text()
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList());
  }

  @Test
  void onlyAForkedSiteIsResynced() {
    SiteRequests shop = enrolled();
    assertRefused(post("/resync"), 409, "merge-conflict", "not forked");
    Page.Builder page =
        Page.newBuilder()
            .setBase(Position.NONE.hash())
            .addPatterns("sales." + id)
            .addForked("n1~0000000000000001");
    UpRequest request =
        UpRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setReport(Report.newBuilder().setHasManifests(true))
            .setPage(page)
            .build();
    link("up", shop.credential(), Wire.encode(request)).is(200);
    JsonObject forked = status();
    assertEquals("forked", forked.getString("state"));
    assertEquals("site-forked", forked.getJsonObject("error").getString("type"));
    JsonObject resynced = post("/resync").is(200).json();
    assertEquals("connected", resynced.getString("state"));
    assertFalse(resynced.containsKey("error"));
  }

  @Test
  void onlyTheEntryThatIsRefusedIsSetAside() {
    SiteRequests shop = enrolled();
    String entry = "{'origin':'n1~0000000000000001','sequence':7}";
    assertRefused(send("POST", site + "/set-aside", "{}"), 400, "invalid-request", "origin");
    assertRefused(send("POST", site + "/set-aside", entry), 409, "merge-conflict", "no entry");
    Report.Builder report = Report.newBuilder();
    report
        .getFailureBuilder()
        .setType("too-large")
        .setMessage("Entry n1~0000000000000001/7 of stream \"s\" is refused: too large");
    link("up", shop.credential(), SiteRequests.up(report.build())).is(200);
    assertEquals(json(entry), status().getJsonObject("error").get("entry"));
    send("POST", site + "/set-aside", entry).is(200);
    UpResponse up =
        Wire.decode(
            UpResponse.parser(),
            link("up", shop.credential(), EMPTY_UP).is(200).body(),
            Wire.MAX_BYTES);
    assertEquals(7, up.getProgress().getAside(0).getSequence());
  }

  @Test
  void theStatusNamesASiteUntilItConfirmsAnErasure() {
    SiteRequests shop = enrolled();
    send("POST", "/streams/sales." + id + "/entries", "{}", "Parley-Key", id).is(201);
    send("POST", "/log/erasures", "{'key':'%s','reason':'Left'}".formatted(id)).is(200);
    eventually("the site is named", () -> confirmations().contains(id), named -> named);
    assertTrue(status().getJsonObject("erasures").containsKey("since"));
    for (String path : List.of("/status", "/metrics")) {
      String text =
          api.get(path, Admin.HEADER, Tokens.restricted("readStreams=other")).is(200).text();
      assertFalse(text.contains(id), path);
    }

    eventually(
        "the site has confirmed it",
        () -> {
          Report report =
              Report.newBuilder().setErased(caughtUp(shop).getProgress().getErased()).build();
          link("up", shop.credential(), SiteRequests.up(report)).is(200);
          assertFalse(confirmations().contains(id));
        });
    assertEquals(json("{'unconfirmed':0,'spared':0}"), status().get("erasures"));
  }

  private String confirmations() {
    return api.get("/status")
        .is(200)
        .json()
        .getJsonObject("erasures")
        .getJsonObject("sites")
        .toString();
  }

  @Test
  void aTemplateChangesItsSitesAndStaysWhileItIsUsed() {
    String definition = "{'template':'%s'}".formatted(id);
    assertRefused(send("PUT", site, definition), 400, "invalid-request", "template");
    assertEquals(0, send("PUT", template, RULES).is(201).json().getInt("sites"));
    assertEquals(json(definition), send("PUT", site, definition).is(201).json().get("definition"));
    String changed = "{'up':{'streams':['till.{site}']},'quota':{'bytesPerDay':5}}";
    assertEquals(1, send("PUT", template, changed).is(200).json().getInt("sites"));
    String rules =
        "{'up':{'streams':['till.%s']},'down':{'streams':[],'registers':[]},'quota':{'bytesPerDay':5}}";
    assertEquals(json(rules.formatted(id)), status().get("rules"));
    assertTrue(api.get("/site-templates").is(200).text().contains(id));

    assertRefused(api.call("DELETE", template, null), 409, "merge-conflict", id);
    api.call("DELETE", site, null).is(204);
    api.call("DELETE", template, null).is(204);
    api.get(template).is(404);
  }

  @Test
  void badInputIsRefusedWithItsCause() {
    assertRefused(send("PUT", "/sites/hq", RULES), 400, "invalid-request", "site: got");
    assertRefused(send("PUT", site, "{}"), 400, "invalid-request", "nothing to send");
    assertRefused(
        send("PUT", site, "{'up':{'streams':['a b']}}"), 400, "invalid-request", "up.streams");
    assertRefused(send("PUT", template, "{'template':'a'}"), 400, "invalid-request", "template");
    for (String action : List.of("/token", "/revoke", "/resync")) {
      assertRefused(post(action), 404, "unknown-name", id);
    }
    for (String part : List.of("", "/keys", "/policy")) {
      assertRefused(api.get(site + part), 404, "unknown-name", id);
    }
    assertRefused(link("up", enrolled().credential(), bytes("?")), 400, "invalid-request", "body");
  }

  /** The other tests reach the sites' routes, which are below the same path. */
  @Test
  void aNodeThatIsNoSiteHasNoLink() {
    assertRefused(api.get("/link"), 404, "unknown-name", "parley.link.url");
    for (String path : List.of("/link/pause", "/link/resume")) {
      assertRefused(api.call("POST", path, null), 404, "unknown-name", "parley.link.url");
    }
    assertFalse(api.get("/metrics").is(200).text().contains("parley_link_"));
    assertTrue(api.get("/status").json().get("features").toString().contains("\"sites\""));
  }

  @Test
  void aSiteOpensOnlyItsOwnRoutesAndAUserNoneOfThem() throws IOException {
    SiteRequests shop = enrolled();
    List<String> ofSites = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/api/roles.tsv"))) {
      if (line.startsWith("#") || line.endsWith("\tpublic")) {
        continue;
      }
      String[] row = line.split(" /api/v1|\t", -1);
      if (row[2].equals("site")) {
        ofSites.add(row[1].substring("/link/".length()));
      } else {
        String path = row[1].replaceAll("\\{[a-z]+}", id);
        assertNull(
            fault(
                api.call(row[0], path, null, Admin.HEADER, shop.credential()),
                401,
                "unauthenticated"),
            line);
      }
    }
    assertEquals(List.of("enrol", "up", "down"), ofSites);
    for (String exchange : ofSites) {
      for (String user : List.of(Admin.authorization(), Tokens.good(Role.ADMIN))) {
        assertUnauthenticated(link(exchange, user, EMPTY_UP), Secret.SCHEME);
      }
    }
    link("up", shop.credential(), EMPTY_UP).is(200);
  }
}
