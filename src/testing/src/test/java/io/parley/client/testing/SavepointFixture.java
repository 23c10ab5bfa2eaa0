package io.parley.client.testing;

import static io.parley.client.testing.ProcessorsContract.BLOBS;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.client.AppendOptions;
import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.ConsumerGroup;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Two nodes with the group "g" of a processor that sums the stream "usage" by key. */
abstract class SavepointFixture {
  static final Duration DAY = Duration.ofDays(1);

  final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));
  final Parley parley = connect(nodes, "n1");
  final Parley second = connect(nodes, "n2");
  final ConsumerGroup group = parley.group("g");

  @AfterEach
  void close() {
    parley.close();
    second.close();
    nodes.close();
  }

  static Parley connect(MemoryNodes cluster, String node) {
    return Parley.at(MemoryNodes.address(node))
        .login("test", "test")
        .httpClient(cluster.http())
        .connect();
  }

  static Reply call(
      MemoryNodes cluster, String node, String route, byte[] body, String... headers) {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address(node).resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return assertDoesNotThrow(() -> cluster.serve(new Call(request.build(), body)));
  }

  Reply call(String route, String json) {
    return call(nodes, "n1", route, json.replace('\'', '"').getBytes(UTF_8));
  }

  static JsonObject json(int status, Reply reply) {
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text)).readObject();
  }

  static void assertRefused(int status, String detail, Reply reply) {
    String got = json(status, reply).getString("detail");
    assertTrue(got.contains(detail), got);
  }

  byte[] save() {
    Reply reply = call("GET groups/g/savepoint", "");
    assertEquals(200, reply.statusCode(), () -> new String(reply.body(), UTF_8));
    return reply.body();
  }

  Reply load(byte[] file, String... headers) {
    return loadInto("g", file, headers);
  }

  Reply loadInto(String name, byte[] file, String... headers) {
    return call(nodes, "n1", "POST groups/" + name + "/savepoint", file, headers);
  }

  String epoch() {
    return json(200, call("GET groups/g", "")).getString("epoch");
  }

  void append(int count, long amount, String... keys) {
    AtomicBatch batch = parley.batch();
    for (int i = 0; i < count; i++) {
      batch.append(
          parley.stream("usage"),
          "{\"n\":" + amount + "}",
          Codec.json(),
          AppendOptions.DEFAULT.withKey(keys[i % keys.length]));
    }
    batch.commit();
  }

  static void sum(Entry entry, Partition partition) {
    long amount = Long.parseLong(entry.as(Codec.json()).replaceAll("\\D", ""));
    partition.state(TOTALS).merge(entry.key().orElseThrow(), amount, Long::sum);
  }

  static void sumTwice(Entry entry, Partition partition) {
    sum(entry, partition);
    sum(entry, partition);
  }

  static void sumExceptBob(Entry entry, Partition partition) {
    if (entry.key().orElseThrow().equals("bob")) {
      throw new IllegalStateException("no price for bob");
    }
    sum(entry, partition);
  }

  static ProcessorBuilder builder(Parley client, String name) {
    return client
        .processor(name)
        .streams("usage")
        .partitions(4)
        .maxTries(1)
        .keep(1)
        .checkpointInterval(DAY)
        .states(TOTALS, BLOBS);
  }

  static void run(Parley client, String name, Processor.Handler handler) {
    try (Processor processor = builder(client, name).start(handler)) {
      processor.awaitCaughtUp(WAIT);
    }
  }

  void run(Processor.Handler handler) {
    run(parley, "g", handler);
  }
}
