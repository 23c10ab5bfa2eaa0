package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.api.stream.FeedCursor;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.Tokens;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests event streams. Runs last among the API tests, because one test undeploys the WAR. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiStreamIT extends ApiTest {
  @Test
  void eventsComeAsTheyAreWrittenAndResumeByTheirIds() throws Exception {
    String after =
        "?corrections=false&after="
            + api.get("/log/feed?corrections=false&limit=1000").is(200).json().getString("next");
    HttpResponse<InputStream> opened = api.stream("/log/events" + after);
    assertEquals(200, opened.statusCode());
    List<String> ids;
    try (BufferedReader events = reader(opened)) {
      api.post("/log/entries", LINES, "\"e1\"\n\"e2\"").is(201);
      api.post("/log/entries", "text/plain", "e3\nof two lines").is(201);
      ids =
          List.of(next(events, "\"json\":\"e1\""), next(events, "\"e2\""), next(events, "e3\\nof"));
    }
    HttpResponse<InputStream> resumed =
        api.stream("/log/events" + after, "Last-Event-ID", ids.get(1));
    try (BufferedReader events = reader(resumed)) {
      assertEquals(ids.get(2), next(events, "e3\\nof"));
    }
  }

  @Test
  void whatIsWatchedComesAsItIsAndAsItChanges() throws Exception {
    String name = RUN + "-watched";
    String watch = "/watch?counter=" + name + "&counter=" + name + "2&registers=" + name;
    api.post("/counters/" + name + "/increments", JSON, "{\"by\":2}").is(200);
    String last;
    try (BufferedReader events = reader(api.stream(watch))) {
      next(events, "{\"counter\":\"" + name + "\",\"value\":\"2\"}");
      api.post("/counters/" + name + "/increments", JSON, "{}").is(200);
      next(events, "\"value\":\"3\"");
      api.call("PUT", "/registers/" + name, bytes("a\nb"), "Content-Type", "text/plain").is(200);
      last = next(events, "\"text\":\"a\\nb\"");
    }
    api.call("DELETE", "/registers/" + name, null).is(200);
    try (BufferedReader events = reader(api.stream(watch, "Last-Event-ID", last))) {
      next(events, "\"deleted\":true");
      api.post("/counters/" + name + "2/increments", JSON, "{}").is(200);
      next(events, "\"value\":\"1\"");
    }
    api.call("HEAD", watch, null).is(200);
  }

  @Test
  void maximaAreWatchedByNameAndByPrefix() throws Exception {
    String name = RUN + "-peak";
    String watch = "/watch?maximum=" + name + "&maxima=" + name + ".";
    api.post("/maxima/" + name + ".a", JSON, "{\"value\":2}").is(200);
    try (BufferedReader events = reader(api.stream(watch))) {
      next(events, "{\"maximum\":\"" + name + ".a\",\"value\":\"2\"}");
      api.post("/maxima/" + name, JSON, "{\"value\":9}").is(200);
      next(events, "{\"maximum\":\"" + name + "\",\"value\":\"9\"}");
    }
    api.call("HEAD", watch, null).is(200);
  }

  @Test
  void aWatchMarksTheEndOfItsValuesAndResetsAfterLostWrites() throws Exception {
    String watch = "/watch?registers=" + RUN + "-none";
    try (BufferedReader events = reader(api.stream(watch))) {
      assertEquals(List.of("event: synced", "id"), fields(events));
    }
    String lost = FeedCursor.encode(VersionVector.EMPTY.with(new Origin("n1", 1), 7));
    try (BufferedReader events =
        reader(api.stream(watch + "&synced=true", "Last-Event-ID", lost))) {
      assertEquals(List.of("event: reset", "id", "data: {\"reset\":true}"), fields(events));
      assertEquals(List.of("event: synced", "id", "data: {\"synced\":true}"), fields(events));
    }
    api.get(watch + "&synced=yes").is(400);
  }

  @Test
  void pagesMarkConsistentPoints() throws Exception {
    String name = RUN + "-paged";
    String watch = "/watch?counters=" + name + "&pages=true";
    String line = "{\"op\":\"increment\",\"name\":\"" + name + "%s\"}\n";
    String item = "{\"counter\":\"" + name + "%s\",\"value\":\"1\"}";
    try (BufferedReader events = reader(api.stream(watch))) {
      assertEquals(
          List.of("event: page", "id", "data: {\"items\":[],\"consistent\":true,\"cutOff\":false}"),
          fields(events));
      api.post("/batch?atomic=true", LINES, line.formatted("a") + line.formatted("b")).is(200);
      String page = fields(events).get(2);
      assertTrue(page.contains(item.formatted("a")) && page.contains(item.formatted("b")), page);
      assertTrue(page.contains("\"consistent\":true"), page);
    }
    api.call("HEAD", watch, null).is(200);
    api.get("/watch?counters=" + name + "&pages=yes").is(400);
  }

  /** The lines of the next named event, without the id's value. */
  private static List<String> fields(BufferedReader events) throws Exception {
    return CompletableFuture.supplyAsync(
            () ->
                events
                    .lines()
                    .dropWhile(line -> !line.startsWith("event:"))
                    .takeWhile(line -> !line.isEmpty())
                    .map(line -> line.startsWith("id:") ? "id" : line)
                    .toList())
        .get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }

  private static BufferedReader reader(HttpResponse<InputStream> response) {
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  /** Reads the next event, which holds {@code text}, and returns its id. */
  private static String next(BufferedReader events, String text) throws Exception {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                String id = null;
                for (String line = events.readLine(); line != null; line = events.readLine()) {
                  if (line.startsWith("id:")) {
                    id = line.substring(3).strip();
                  } else if (line.startsWith("data:")) {
                    assertTrue(line.contains(text), line);
                    return id;
                  }
                }
                throw new AssertionError("the stream ended before " + text);
              } catch (IOException e) {
                throw new AssertionError(e);
              }
            })
        .get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void streamsAreBoundedAndThoseThatClientsCloseMakeRoomAtOnce() throws Exception {
    String after =
        "?corrections=false&after="
            + api.get("/log/feed?corrections=false&limit=1000").is(200).json().getString("next");
    List<HttpResponse<InputStream>> open = new ArrayList<>();
    Answer refused = null;
    for (int i = 0; i <= 64 && refused == null; i++) {
      HttpResponse<InputStream> one = api.stream("/log/events" + after);
      if (one.statusCode() == 200) {
        open.add(one);
      } else {
        refused = new Answer(one.statusCode(), one.headers().map(), one.body().readAllBytes());
      }
    }
    assertNotNull(refused);
    assertNull(fault(refused, 503, "replication"));
    assertEquals("1", refused.header("Retry-After"));
    HttpResponse<InputStream> others =
        api.stream("/log/events" + after, Admin.HEADER, Tokens.good(Role.READER));
    assertEquals(200, others.statusCode(), "there is room for others");
    others.body().close();
    // Streams outnumber the server's threads, so a stream must not hold a thread.
    api.get("/stats").is(200);
    List<Integer> statuses = new ArrayList<>();
    for (HttpResponse<InputStream> closed : open) {
      closed.body().close();
    }
    for (int i = 0; i < open.size(); i++) {
      HttpResponse<InputStream> next = api.stream("/log/events" + after);
      statuses.add(next.statusCode());
      open.set(i, next);
    }
    // The client closes its sockets in the background, so a few places may come back late.
    assertTrue(Collections.frequency(statuses, 200) >= 0.9 * open.size(), statuses::toString);
    for (HttpResponse<InputStream> one : open) {
      one.body().close();
    }
    assertEquals(201, api.post("/log/entries", "text/plain", "wake").status());
  }

  @Test
  @Order(Integer.MAX_VALUE)
  @Tag(Tier.FULL)
  void undeployingEndsTheStreams() throws Exception {
    HttpResponse<InputStream> open = api.stream("/log/events?corrections=false");
    server.deployments().undeploy("parley.war");
    CompletableFuture<Long> end =
        CompletableFuture.supplyAsync(
            () -> {
              try (InputStream in = open.body()) {
                return in.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                return -1L;
              }
            });
    end.get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }
}
