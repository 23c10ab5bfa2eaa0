package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events' route is scripted here; {@code FilesIT} uses a real one. */
@NullMarked
class AppendEventsTest extends FilesFixture {
  private static final String ROUTE = "/streams/s/events";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> stored = new CopyOnWriteArrayList<>();

  @BeforeEach
  void serveEvents() {
    cluster.next(
        ROUTE, Collections.<HttpHandler>nCopies(20, this::serve).toArray(HttpHandler[]::new));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(exchange.getRequestHeaders().getFirst("Content-Type") + " " + body);
    if (body.contains("bad")) {
      problem(400, "invalid-request", "event 1: id: got bad").handle(exchange);
      return;
    }
    List<String> items = new ArrayList<>();
    for (JsonElement event : JsonParser.parseString(body).getAsJsonArray()) {
      String id = event.getAsJsonObject().get("id").getAsString();
      boolean duplicate = stored.contains(id);
      items.add("{'duplicate':" + duplicate + "}");
      if (!duplicate) {
        stored.add(id);
      }
    }
    json(201, "{'items':" + items + "}").handle(exchange);
  }

  private static String event(String id) {
    return "{\"specversion\":\"1.0\",\"source\":\"/shop\",\"id\":\"%s\",\"type\":\"sale\",\"data\":1.50}"
        .formatted(id);
  }

  private static String lines(String... ids) {
    return Stream.of(ids).map(id -> event(id) + "\n").collect(Collectors.joining());
  }

  @Test
  void linesAndArraysAreSentInBatchesAsTheyAreWritten() {
    piped(lines("a", "b", "c"), "append s --cloudevents --batch 2").expect(0, "Appended 3");
    piped("\uFEFF\n [\n" + event("c") + ",\n" + event("d") + "]", "append s --cloudevents")
        .expect(0, "Appended 1 entry", "skipped 1");
    assertEquals(
        Stream.of(event("a") + "," + event("b"), event("c"), event("c") + "," + event("d"))
            .map(events -> "application/cloudevents-batch+json [" + events + "]")
            .toList(),
        requests);
  }

  /** A node forgets an id after a week. */
  @Test
  void aFileIsNotSentAgain() throws IOException {
    parley("append s --cloudevents", write("e", lines("a", "b"))).expect(0, "Appended 2");
    stored.clear();
    Path packed = Files.write(folder.resolve("e.gz"), AppendGzipTest.gzip(lines("a", "b", "c")));
    parley("append s --cloudevents", packed).expect(0, "skipped 2");
    assertEquals(List.of("c"), stored);
  }

  @Test
  void eventsWhoseBookmarkIsLostAreRepeated() throws IOException {
    Path file = write("e", lines("a", "b"));
    cluster.next("/batch", problem(503, "replication", "busy"));
    parley("append s --cloudevents --retry 0s", file).expect(3);
    parley("append s --cloudevents", file).expect(0, "Appended 0", "skipped 2");
    parley("append s --cloudevents --unchecked", file).expect(0, "skipped 2");
    assertEquals(3, requests.size());
  }

  @Test
  void eventsThatTooFewNodesHaveAreSentAgain() throws IOException {
    Path file = write("e", lines("a"));
    cluster.next(ROUTE, json(202, "{'items':[{'duplicate':false}]}"), this::serve);
    parley("append s --cloudevents --nodes all", file).expect(7, "not confirmed");
    parley("append s --cloudevents --nodes all", file).expect(0);
    assertEquals(List.of("a"), stored);
  }

  @Test
  void aBadEventIsNamedByItsLine() {
    piped("\n\n" + lines("a", "b", "bad", "c"), "append s --cloudevents")
        .expect(2, "up to line 4", "error: line 5: id: got bad");
    piped("7\n", "append s --cloudevents").expect(2, "line 1: got 7, want a CloudEvent");
    piped("{\n}\n", "append s --cloudevents").expect(2, "jq -c");
    parley("append s --cloudevents --key k").expect(2, "partitionkey");
    assertEquals(List.of("a", "b"), stored);
  }

  @Test
  void withoutTheOptionAnEventStaysPlainJson() throws IOException {
    parley("append s", write("e", lines("a"))).expect(0, "add --cloudevents");
    parley("append s --cloudevents", folder.resolve("e")).expect(2, "differs");
    assertEquals(lines("a"), payloads());
  }
}
