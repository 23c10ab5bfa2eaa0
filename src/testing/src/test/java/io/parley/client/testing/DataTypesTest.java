package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.stream.EventSource;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What batches and watches derive from the descriptors, on two nodes in memory. */
class DataTypesTest {
  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));

  @Test
  void aMaximumIsWatchedByNameAndByPrefix() throws IOException {
    raise("peak", 5);
    raise("load.a", -1);
    raise("other", 1);
    EventSource watch = watch("maximum=peak&maxima=load.");
    assertEquals(List.of(event("peak", 5), event("load.a", -1)), values(watch));
    raise("peak", 4);
    assertEquals(List.of(), values(watch));
    raise("peak", 9);
    raise("load.b", 2);
    assertEquals(List.of(event("peak", 9), event("load.b", 2)), values(watch));
  }

  @Test
  void aWatchOfOtherTypesReceivesNoMaxima() throws IOException {
    raise("peak", 5);
    EventSource watch = watch("counters=p&registers=");
    assertEquals(List.of(), values(watch));
    raise("peak", 6);
    call("n1", "POST", "batch", "{\"op\":\"decrement\",\"name\":\"peak\",\"by\":2}");
    assertEquals(List.of("{\"counter\":\"peak\",\"value\":\"-2\"}"), values(watch));
  }

  @Test
  void typesShareNoCursorLetterAndNoOperation() {
    List<Character> letters = DataTypes.ALL.stream().map(DataType::cursorLetter).toList();
    assertEquals(letters.stream().distinct().toList(), letters);
    List<String> ops =
        DataTypes.ALL.stream()
            .flatMap(type -> type.batchOps().stream())
            .map(DataType.BatchOp::name)
            .toList();
    assertEquals(ops.stream().distinct().toList(), ops);
  }

  private void raise(String name, long value) throws IOException {
    call(
        "n1",
        "POST",
        "batch",
        "{\"op\":\"raise\",\"name\":\"%s\",\"value\":%d}".formatted(name, value));
  }

  private EventSource watch(String query) throws IOException {
    return call("n2", "GET", "watch?" + query, "").events();
  }

  private Reply call(String node, String method, String path, String body) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(MemoryNodes.address(node).resolve("/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    Reply reply = nodes.serve(new Call(request, body.getBytes(UTF_8)));
    assertEquals(200, reply.statusCode(), () -> new String(reply.body(), UTF_8));
    return reply;
  }

  private static String event(String name, long value) {
    return "{\"maximum\":\"%s\",\"value\":\"%d\"}".formatted(name, value);
  }

  private static List<String> values(EventSource watch) {
    return watch.next().events().stream()
        .filter(event -> event.marker() == null)
        .map(event -> event.data().get())
        .toList();
  }
}
