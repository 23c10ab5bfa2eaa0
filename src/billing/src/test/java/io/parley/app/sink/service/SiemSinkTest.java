package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.api.text.Json;
import io.parley.app.sink.webhook.Poster;
import io.parley.local.LocalNetwork;
import io.parley.outbound.HttpCalls;
import io.parley.outbound.HttpProxy;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the formats of Splunk and Elasticsearch against mocks that follow their documentation. */
class SiemSinkTest {
  private static final String SINK = "siem";

  private record Reply(int status, String body) {}

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final HttpCalls http = new HttpCalls(Thread::new, null, HttpProxy.SYSTEM);
  private final List<JsonObject> indexed = new CopyOnWriteArrayList<>();
  private final Set<String> ids = ConcurrentHashMap.newKeySet();

  /** The payloads that get a 429 once. */
  private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

  private volatile Function<List<JsonObject>, Reply> mock;
  private volatile String mediaType;
  @TempDir private Path secrets;
  private HttpServer server;
  private SinkNode node;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    URI local = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    Poster poster =
        (_, headers, body, timeout, maxBytes) -> http.post(local, headers, body, timeout, maxBytes);
    node = new SinkNode("a", network, secrets, poster, null);
    network.settle();
  }

  @AfterEach
  void stop() throws IOException {
    http.close();
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    mediaType = exchange.getRequestHeaders().getFirst("Content-Type");
    Reply reply =
        body.endsWith("\n")
            ? mock.apply(body.lines().map(SiemSinkTest::parse).toList())
            : new Reply(400, "{'error':{'type':'illegal_argument_exception'}}");
    byte[] bytes = reply.body().replace('\'', '"').getBytes(UTF_8);
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(reply.status(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private static JsonObject parse(String line) {
    try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(line))) {
      return reader.readObject();
    }
  }

  /** Indexes the events up to the first one with a negative payload. */
  private Reply splunk(List<JsonObject> events) {
    for (int i = 0; i < events.size(); i++) {
      JsonObject event = events.get(i);
      if (!Set.of("time", "event").equals(event.keySet())
          || event.getJsonObject("event").getInt("json", 0) < 0) {
        return new Reply(400, "{'text':'Invalid','code':6,'invalid-event-number':" + i + "}");
      }
      indexed.add(event.getJsonObject("event"));
      long micros =
          event.getJsonNumber("time").bigDecimalValue().movePointRight(6).longValueExact();
      assertEquals(
          Instant.parse(event.getJsonObject("event").getString("timestamp")),
          Instant.EPOCH.plusNanos(micros * 1000));
    }
    return new Reply(200, "{'text':'Success','code':0}");
  }

  /** A data stream whose mapping refuses negative payloads. */
  private Reply elastic(List<JsonObject> lines) {
    StringJoiner items = new StringJoiner(",");
    for (int i = 0; i < lines.size(); i += 2) {
      String id = lines.get(i).getJsonObject("create").getString("_id");
      items.add(
          "{'create':{'_index':'audit','_id':'%s',%s}}"
              .formatted(id, create(id, lines.get(i + 1))));
    }
    boolean errors = items.toString().contains("'error'");
    return new Reply(200, "{'took':3,'errors':%s,'items':[%s]}".formatted(errors, items));
  }

  private String create(String id, JsonObject document) {
    String error = "'status':%d,'error':{'type':'%s_exception','reason':'value %s'}";
    int payload = document.getInt("json", 0);
    if (busy.remove(payload)) {
      return error.formatted(429, "es_rejected_execution", payload);
    }
    if (payload < 0 || !document.containsKey("@timestamp")) {
      return error.formatted(400, "document_parsing", payload);
    }
    if (!ids.add(id)) {
      return error.formatted(409, "version_conflict_engine", payload);
    }
    indexed.add(document);
    return "'status':201,'result':'created'";
  }

  private void deliver(String format, int batch, int... payloads) {
    for (int payload : payloads) {
      node.node.append("use", "k", null, "\n" + payload + "\n");
    }
    node.put(
        SINK,
        "{'streams':['use'],'park':true,'webhook':{'url':'%s','format':'%s','batch':%d}}"
            .formatted(SinkNode.URL, format, batch));
    run(2);
  }

  private void run(int seconds) {
    SinkNode.run(network, seconds, List.of(node));
  }

  private List<Integer> payloads() {
    return indexed.stream().map(one -> one.getInt("json")).toList();
  }

  private SinkStatus sink() {
    return node.sinks.status(SINK);
  }

  @ParameterizedTest
  @CsvSource({"splunk,1", "splunk,100", "elastic,1", "elastic,100"})
  void eachGoodEntryIsIndexedOnceAndEachBadOneParked(String format, int batch) {
    boolean splunk = format.equals("splunk");
    mock = splunk ? this::splunk : this::elastic;
    deliver(format, batch, 1, 2, 3, -4, 5, 6, -7, 8);
    run(2);
    assertEquals(List.of(1, 2, 3, 5, 6, 8), payloads());
    assertEquals(splunk ? "application/json" : "application/x-ndjson", mediaType);
    assertEquals(2, sink().parked());
    String error = node.parked(SINK).get(0).error();
    assertTrue(error.contains(splunk ? "Invalid" : "document_parsing_exception) value -4"), error);
    assertTrue(node.sinks.test(SINK).join().ok());
  }

  @Test
  void elasticGetsABusyEntryAgainAndARewindDoublesNothing() {
    mock = this::elastic;
    busy.add(150);
    deliver("elastic", 1000, IntStream.range(0, 200).toArray());
    run(4);
    assertTrue(sink().failure().message().endsWith("429 (es_rejected_execution_exception)"));
    assertEquals(150, payloads().get(199));

    node.rewind(SINK);
    run(4);
    assertEquals(200, indexed.size());
    assertEquals(
        List.of(SinkStatus.State.RUNNING, 0L, 0),
        List.of(sink().state(), sink().lag().entries(), sink().parked()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          splunk | 400 | {'text':'Incorrect index','code':7,'invalid-event-number':1} | may not write to the index
          splunk | 400 | {'text':'Data channel is missing','code':10} | acknowledgment
          splunk | 403 | {'text':'Invalid token','code':4} | 403
          elastic | 200 | <html>Log in</html> | must end with /_bulk
          elastic | 200 | {'errors':true,'items':[]} | lacks a result
          elastic | 400 | {'error':{'type':'action_request_validation_exception'}} | must name the index
          elastic | 200 | {'errors':true,'items':[{'create':{'status':403,'error':{'type':'security_exception'}}}]} | 403 (security_exception)
          elastic | 200 | {'errors':true,'items':[{'create':{'status':400,'error':{'type':'index_closed_exception'}}}]} | index_closed
          """)
  void aFaultOfTheSetupParksNothing(String format, int status, String body, String cause) {
    mock = lines -> new Reply(status, body);
    deliver(format, 100, 1);
    run(2);
    assertTrue(sink().failure().message().contains(cause), sink().toString());
    assertEquals(List.of(1L, 0), List.of(sink().lag().entries(), sink().parked()));
    assertFalse(node.sinks.test(SINK).join().ok());
  }
}
