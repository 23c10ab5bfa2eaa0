package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.RetentionLimits;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Appends that a hard limit of 10 bytes and 3 entries would drop at once. */
@NullMarked
class HardLimitTest {
  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));

  private JsonObject call(int status, String node, String route, String body, String... headers) {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address(node).resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    Reply reply =
        assertDoesNotThrow(
            () -> nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8))));
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text)).readObject();
  }

  private static String line(int bytes, String more) {
    return "{'op':'append','text':'%s'%s}\n".formatted("x".repeat(bytes), more);
  }

  private List<Integer> statuses(String route, String lines, String... headers) {
    return call(200, "n1", route, lines, headers)
        .getJsonArray("items")
        .getValuesAs(item -> item.asJsonObject().getInt("status"));
  }

  @BeforeEach
  void limitAtAnotherNode() {
    assertEquals(List.of(201), statuses("POST batch?atomic=false", line(11, ",'id':'old'")));
    call(200, "n2", "PATCH streams/default?confirm=true", "{'hardLimit':{'bytes':10,'entries':3}}");
  }

  @Test
  void eachLineIsJudgedAlone() {
    String lines = line(10, "") + line(11, "") + line(10, "");
    assertEquals(List.of(201, 413, 201), statuses("POST batch?atomic=false", lines));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertEquals(
          List.of(201, 413, 201),
          statuses("POST batch?atomic=false", lines, "Idempotency-Key", "a"));
      assertEquals(
          List.of(201, 201),
          statuses("POST batch?atomic=false", line(6, "").repeat(2), "Idempotency-Key", "b"));
    }
    call(409, "n1", "POST batch?atomic=false", line(1, ""), "Idempotency-Key", "a");
  }

  @Test
  void aBatchIsAtomicUnlessItSaysOtherwise() {
    String lines = "{'op':'increment','name':'c'}\n" + line(11, "");
    call(413, "n1", "POST batch", lines);
    call(413, "n1", "POST batch", lines, "Idempotency-Key", "a");
    call(404, "n1", "GET counters/c", "");
  }

  @Test
  void anAtomicBatchMustFitAsAWhole() {
    String atomic = "POST batch?atomic=true";
    String count = "{'op':'increment','name':'c'}\n";
    assertEquals(
        "The batch has 12 bytes for stream \"default\", whose hardLimit of 10 bytes would drop them at once. Split it, or raise the limit.",
        call(413, "n1", atomic, count + line(6, "").repeat(2)).getString("detail"));
    call(404, "n1", "GET counters/c", "");
    call(413, "n1", atomic, line(1, "").repeat(4));
    call(413, "n1", atomic, line(1, "").repeat(4), "Idempotency-Key", "a");
    call(413, "n1", atomic, count + line(1, "").repeat(4), "Idempotency-Key", "a");
    assertEquals(
        List.of(201, 201, 201),
        statuses(atomic, line(5, "").repeat(2) + line(99, ",'stream':'s'")));
  }

  @Test
  void duplicatesDoNotCount() {
    assertEquals(List.of(200), statuses("POST batch?atomic=false", line(11, ",'id':'old'")));
    assertEquals(
        List.of(201, 200), statuses("POST batch?atomic=true", line(6, ",'id':'a'").repeat(2)));
  }

  @Test
  void theClientReportsTheRefusalAndEarlierEntriesStay() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Parley parley = cluster.client("n1");
      parley.retention("s").hardLimit(RetentionLimits.ofBytes(1000));
      parley.stream("s").append("tea", Codec.text());
      RefusedException refusal =
          assertThrows(
              RefusedException.class,
              () -> parley.stream("s").append("x".repeat(2002), Codec.text()));
      assertEquals(413, refusal.status());
      assertEquals("tea", parley.stream("s").latest(5).entries().get(0).as(Codec.text()));
    }
  }
}
