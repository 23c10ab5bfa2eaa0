package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.Problems;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.app.Applications;
import io.parley.app.MemoryApplications;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.Staging;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** The node "a" with its services. JSON in arguments has single quotes. */
final class RetainingNode {
  final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  final MemoryStore store = new MemoryStore();
  final LocalNode local = network.join("a", store);
  final DataServices data =
      DataServices.of(
          Settings.read(
              name -> Optional.of("1048576").filter(_ -> name.equals("parley.max-bytes")), "a"),
          new LocalWrites(local),
          store,
          store.index(),
          Staging.NO_KEYS,
          network::time);

  /** Each entry has the key "ann" and two bytes. */
  static List<Entry> append(LocalNode node, String stream, int count) {
    NewEntry entry =
        new NewEntry(stream, "text/plain", bytes("hi"), new EntryAttributes("ann", null, null));
    return node.write(batch -> Stream.generate(() -> batch.append(entry)).limit(count).toList());
  }

  List<Entry> append(String stream, int count) {
    return append(local, stream, count);
  }

  JsonObject patch(String stream, String json, String confirm) {
    JsonFields fields = JsonFields.parse(bytes(json), RetentionWrites.POLICY_FIELDS);
    return commit(RetentionWrites.policy(data, local.cleanerStatus(), stream, fields, confirm));
  }

  /** Sets a hard limit, and lets the cleaners finish. */
  void keepOnly(String stream, int entries) {
    patch(stream, "{'hardLimit':{'entries':" + entries + "}}", "true");
    network.clean();
  }

  JsonObject erase(long sequence, String reason) {
    return commit(
        erasures(data, new LocalWrites(local), store)
            .eraseEntry(local.state().current().toString(), "" + sequence, reason, "root")
            .write());
  }

  JsonObject eraseKey(String json) {
    return commit(
        erasures(data, new LocalWrites(local), store)
            .eraseKey(JsonFields.parse(bytes(json), ErasureWrites.KEY_FIELDS), "root")
            .write());
  }

  /** The erasures of a node without views. */
  static ErasureWrites erasures(DataServices data, Writes writer, MemoryStore store) {
    Applications apps = MemoryApplications.on(data, writer, store, () -> 0);
    return new ErasureWrites(data, apps.views(), apps.statements());
  }

  JsonObject stream(String name) {
    return StreamJson.one(data, local.cleanerStatus(), Rights.ALL, name).build();
  }

  JsonObject commit(DataWrite<?> write) {
    return write.commit(null, data).toCompletableFuture().join().get().build();
  }

  static JsonObject problem(String type, Executable request) {
    JsonObject problem =
        Problems.of(assertThrows(RuntimeException.class, request)).json("/").build();
    assertEquals("urn:parley:problem:" + type, problem.getString("type"), problem::toString);
    return problem;
  }

  static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  static JsonValue parse(byte[] json) {
    try (JsonReader reader = Json.PROVIDER.createReader(new ByteArrayInputStream(json))) {
      return reader.readValue();
    }
  }

  static JsonObject first(JsonValue page) {
    return page.asJsonObject().getJsonArray("items").getJsonObject(0);
  }
}
