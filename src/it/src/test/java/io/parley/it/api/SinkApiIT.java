package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.JsonText;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sinks over HTTP. Bodies are JSON with single quotes. */
@NullMarked
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class SinkApiIT extends ApiTest {
  private final String id = "k" + UUID.randomUUID();
  private final String sink = "/sinks/" + id;
  private final String group = "/groups/sink." + id;
  private final Receiver.Hook hook = SinkTargets.hook();

  @AfterEach
  void deleteTheSink() {
    api.call("DELETE", sink + "?confirm=true", null);
  }

  private Answer send(String method, String path, String body) {
    return api.call(method, path, bytes(body.replace('\'', '"')), "Content-Type", JSON);
  }

  private Answer post(String action) {
    return api.call("POST", sink + action, null);
  }

  private String webhook(boolean paused) {
    return "{'streams':['%s'],'paused':%s,'park':true,'webhook':{'url':'%s','secret':'%s'}}"
        .formatted(id, paused, hook.url(), SinkTargets.SECRET);
  }

  private void append(String payload) {
    send("POST", "/streams/" + id + "/entries", payload).is(201);
  }

  private JsonObject await(String what, Predicate<JsonObject> wanted) {
    return eventually(what, () -> api.get(sink).is(200).json(), wanted);
  }

  private double metric(String name) {
    String series = "parley_sink_%s{sink=\"%s\"} ".formatted(name, id);
    return api.get("/metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no metric " + series));
  }

  private static void assertRefused(Answer response, int status, String type, String text) {
    assertNull(fault(response, status, type));
    assertTrue(response.json().getString("detail").contains(text), response::text);
  }

  @Test
  void aWebhookOutlastsAnOutageAndGetsARefusedEntryOnRequest() {
    append("{'n':1}");
    hook.respondWith(503);
    JsonObject created = send("PUT", sink, webhook(false)).is(201).json();
    assertEquals("sink." + id, created.getString("group"));
    JsonObject error =
        await("it fails", one -> one.getString("state").equals("failing")).getJsonObject("error");
    assertTrue(error.getString("message").contains("503"), error::toString);
    assertEquals(
        Set.of("message", "node", "time", "since", "current", "tries", "retry"), error.keySet());
    assertEquals(1, metric("failing"));
    assertFalse(post("/test").is(200).json().getBoolean("ok"));

    hook.respondWith(422);
    post("/resume").is(200);
    await("it parks the entry", one -> one.getInt("parked") == 1);
    JsonObject parked = api.get(sink + "/parked").is(200).json();
    assertEquals(id, parked.getJsonArray("items").getJsonObject(0).getString("stream"));

    hook.respondWith(204);
    assertEquals(
        1, send("POST", sink + "/parked/replay", "{'all':true}").is(200).json().getInt("count"));
    await(
        "it has recovered",
        one -> one.getInt("parked") == 0 && !one.getJsonObject("error").getBoolean("current"));
    JsonObject delivered = JsonText.object(hook.accepted().get(0).body());
    assertEquals(1, delivered.getJsonObject("json").getInt("n"));
    eventually("the delivery is counted", () -> metric("delivered_total"), count -> count >= 1);
    assertTrue(metric("failures_total") >= 1);
  }

  @Test
  void aTableGetsTheEntriesButNotTheSample() {
    append("{'n':1}");
    append("{'n':2}");
    String definition =
        "{'streams':['%1$s'],'sql':{'dataSource':'%2$s','table':'%1$s'}}"
            .formatted(id, SinkTargets.DATA_SOURCE);
    send("PUT", sink, definition).is(201);
    await("it has caught up", one -> one.getJsonObject("lag").getInt("entries") == 0);
    JsonObject tested = post("/test").is(200).json();
    assertTrue(tested.getBoolean("ok"), tested::toString);
    assertRefused(post("/check"), 400, "invalid-request", "no view");
    assertRefused(api.call("DELETE", sink, null), 409, "confirmation-required", "later erasures");
    api.call("DELETE", sink + "?confirm=true", null).is(204);
    assertEquals(
        List.of("{\"n\":1}", "{\"n\":2}"),
        SinkTargets.column("select \"payload\" from \"%s\" order by \"sequence\"".formatted(id)));
  }

  @Test
  void aNewSinkOnAStreamWithAHardLimitMustBeConfirmed() {
    send("PATCH", "/streams/" + id, "{'hardLimit':{'entries':100}}").is(200);
    assertRefused(send("PUT", sink, webhook(true)), 409, "confirmation-required", "hard limit");
    api.get(sink).is(404);
    send("PUT", sink + "?confirm=true", webhook(true)).is(201);
    send("PUT", sink, webhook(true)).is(200);
    send("PATCH", "/streams/" + id, "{'hardLimit':null}").is(200);
  }

  /** A new sender compares the table with the log, which first commits the latest appends. */
  @Test
  void aTableIsTakenOverWhileEntriesArrive() throws IOException {
    String definition =
        "{'streams':['%1$s'],'sql':{'dataSource':'%2$s','table':'%1$s'}}"
            .formatted(id, SinkTargets.DATA_SOURCE);
    String count = "select count(*) from \"%s\"".formatted(id);
    for (int round = 1; round <= 4; round++) {
      api.call("DELETE", sink + "?confirm=true", null);
      send("PUT", sink, definition).is(201);
      someAtOnce(Collections.nCopies(300, "{}"), this::append);
      await("it has caught up", one -> one.getJsonObject("lag").getInt("entries") == 0);
      assertEquals(List.of(Integer.toString(round * 300)), SinkTargets.column(count));
    }
    // The sink would recover as soon as the appends pause, so only the log shows this.
    assertFalse(server.log().contains("non-XA"), "the node's transaction enlisted the table");
  }

  @Test
  void aViewsTableIsComparedWithItsView() {
    append("{'n':1}");
    send("PUT", "/views/" + id, "{'streams':['%s'],'values':{'n':{'sum':'/n'}}}".formatted(id))
        .is(201);
    String definition =
        "{'view':'%1$s','sql':{'dataSource':'%2$s','table':'%1$s'}}"
            .formatted(id, SinkTargets.DATA_SOURCE);
    send("PUT", sink, definition).is(201);
    await("it has caught up", one -> one.getJsonObject("lag").getInt("entries") == 0);
    JsonObject report = post("/check").is(200).json();
    assertTrue(report.getBoolean("ok"), report::toString);
    assertEquals(1, report.getInt("matching"));
    assertRefused(post("/check?deleteLost=true"), 400, "invalid-request", "repair");
    JsonObject repaired = post("/check?repair=true").is(200).json();
    assertTrue(repaired.getBoolean("ok") && !repaired.getBoolean("unverified"), repaired::toString);
    assertEquals(0, metric("unverified"));
    api.call("DELETE", sink + "?confirm=true", null).is(204);
    api.call("DELETE", "/views/" + id, null).is(204);
  }

  @Test
  void aPausedSinkIsTestedRewoundAndDeleted() {
    append("{}");
    JsonObject created = send("PUT", sink, webhook(true)).is(201).json();
    assertEquals(
        Set.of("name", "definition", "defined", "state", "group", "lag", "parked"),
        created.keySet());
    assertEquals("paused", send("PUT", sink, webhook(false)).is(200).json().getString("state"));
    assertEquals("paused", post("/pause").is(200).json().getString("state"));
    assertTrue(api.get("/sinks").is(200).text().contains(id));
    assertTrue(api.get("/status").json().get("features").toString().contains("\"sinks\""));
    assertEquals(1, metric("paused"));
    assertEquals(1, metric("lag_entries"));
    assertEquals(0, metric("overrun_timestamp_seconds"));

    assertTrue(post("/test").is(200).json().getBoolean("ok"));
    assertEquals("parley.test", JsonText.object(hook.accepted().get(0).body()).getString("stream"));
    JsonObject rewound = send("POST", sink + "/rewind", "{'start':'now'}").is(200).json();
    assertTrue(rewound.containsKey("start"), rewound::toString);
    assertEquals(0, rewound.getJsonObject("lag").getInt("entries"));
    assertEquals(
        0, send("POST", sink + "/parked/discard", "{'all':true}").is(200).json().getInt("count"));

    for (int i = 0; i < 2; i++) {
      api.call("DELETE", sink, null, "Idempotency-Key", id).is(204);
    }
    api.get(group).is(404);
    String audit =
        eventually(
            "the test is audited",
            () -> api.get("/audit").text(),
            text -> text.contains(sink + "/test"));
    assertFalse(audit.contains(URI.create(hook.url()).getPath()), audit);
  }

  @Test
  void mistakesAreNamed() {
    for (Answer unknown :
        List.of(
            api.get(sink),
            api.get(sink + "/parked"),
            api.call("DELETE", sink, null),
            post("/pause"),
            post("/resume"),
            post("/test"),
            post("/check"),
            send("POST", sink + "/rewind", "{'start':'now'}"),
            send("POST", sink + "/parked/replay", "{'all':true}"))) {
      assertRefused(unknown, 404, "unknown-name", "sink \"" + id);
    }
    String good = webhook(true);
    String invalid = "invalid-request";
    assertRefused(send("PUT", sink, "{}"), 400, invalid, "streams or view");
    assertRefused(
        send("PUT", sink, good.replace("http:", "https:")), 400, invalid, "parley.sinks.urls");
    assertRefused(
        send("PUT", sink, good.replace("'" + SinkTargets.SECRET + "'", "'absent'")),
        400,
        invalid,
        "webhook.secret");
    assertRefused(
        send("PUT", sink, "{'streams':['a'],'sql':{'dataSource':'jdbc/absent','table':'t'}}"),
        400,
        invalid,
        "parley.sinks.data-sources");

    send("PUT", sink, good).is(201);
    assertRefused(
        send("PUT", sink, good.replace(id, id + ".b")), 409, "merge-conflict", "cannot change");
    assertRefused(send("POST", sink + "/rewind", "{'start':'soon'}"), 400, invalid, "start");
    assertRefused(api.call("DELETE", sink + "?confirm=maybe", null), 400, invalid, "confirm");
  }

  @Test
  void onlyAnAdministratorSeesTheWholeWebhook() {
    send("PUT", sink, webhook(true)).is(201);
    assertEquals(
        hook.url(),
        api.get(sink).json().getJsonObject("definition").getJsonObject("webhook").getString("url"));
    String origin = "http://" + URI.create(hook.url()).getAuthority();
    String writer = Tokens.good(Role.WRITER);
    assertEquals(
        JsonText.object("{\"url\":\"%s\",\"format\":\"json\",\"batch\":1}".formatted(origin)),
        api.get(sink, Admin.HEADER, writer).json().getJsonObject("definition").get("webhook"));
    assertFalse(api.get("/sinks", Admin.HEADER, writer).is(200).text().contains(hook.url()));
  }

  @Test
  void aSinksGroupCanBeReadAndRewoundButNotConsumed() {
    send("PUT", group, "{}").is(201);
    assertRefused(send("PUT", sink, webhook(true)), 409, "merge-conflict", "consumer group");
    api.call("DELETE", group, null).is(204);

    send("PUT", sink, webhook(true)).is(201);
    for (String call :
        List.of(
            "PUT ",
            "DELETE ",
            "PUT /members/w",
            "DELETE /members/w",
            "POST /members/w/poll",
            "POST /members/w/acks",
            "POST /members/w/failures",
            "POST /checkpoints",
            "PUT /partitions/0/owner",
            "DELETE /partitions/0/owner",
            "POST /partitions/0/states",
            "POST /partitions/0/checkpoints")) {
      String[] parts = call.split(" ", -1);
      assertRefused(api.call(parts[0], group + parts[1], null), 409, "merge-conflict", sink);
    }
    api.get(group).is(200);
    send("POST", group + "/rewind", "{'start':'beginning'}").is(200);
    send("POST", group + "/parked/replay", "{'all':true}").is(200);
    send("POST", group + "/parked/discard", "{'all':true}").is(200);
  }
}
