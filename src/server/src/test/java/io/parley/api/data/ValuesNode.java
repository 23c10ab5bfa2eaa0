package io.parley.api.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.batch.BatchResource;
import io.parley.gossip.GossipStatus;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedCounter;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.MaxCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** One node's data services on H2, with a clock that tests set. */
final class ValuesNode implements Writes, AutoCloseable {
  final Replica replica;
  final DataServices data;
  final NamedCellReader reader;
  long now = Replicas.NOW;
  Rights rights = Rights.ALL;

  private final Database database;

  ValuesNode(Path folder, Map<String, String> settings) {
    database = Database.h2(folder);
    JpaStore store = database.store();
    replica = Replica.open("n1", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    reader = new NamedCellReader(store);
    data =
        DataServices.of(
            Settings.read(name -> Optional.ofNullable(settings.get(name)), "n1"),
            this,
            store,
            store.index(),
            store.answers(),
            () -> now);
  }

  /** Writes batch lines, whose quotes are single ones, and returns their results. */
  List<JsonObject> batch(boolean atomic, String... lines) {
    Caller caller = new Caller("ann", Set.of(Role.WRITER), rights, () -> true);
    byte[] body = String.join("\n", lines).replace('\'', '"').getBytes(UTF_8);
    return BatchResource.write(data, caller, body, null, atomic, "/batch")
        .toCompletableFuture()
        .join()
        .get()
        .build()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }

  JsonObject line(int status, String line) {
    JsonObject result = batch(false, line).get(0);
    assertEquals(status, result.getInt("status"), result::toString);
    return result.getJsonObject("body");
  }

  NamedPage<String> names(DataType<?> type, String prefix, String after, int max) {
    if (type instanceof RegisterType) {
      return reader.registers(now, prefix, after, max).map(RegisterHead::name);
    }
    return type instanceof MaximumType
        ? reader.maxima(prefix, after, max).map(MaxCell::name)
        : reader.counters(state(), prefix, after, max).map(NamedCounter::name);
  }

  @Override
  public ReplicaState state() {
    return replica.state();
  }

  @Override
  public GossipStatus status() {
    // The services ask only for the peers, and this node has none.
    return new GossipStatus(true, null, List.of(), List.of(), Map.of(), Set.of(), null);
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return CompletableFuture.supplyAsync(
        () -> {
          WriteBatch batch = replica.begin(now);
          T result = operation.stage(batch);
          Replicas.commit(replica, batch);
          return result;
        },
        Runnable::run);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    return submit(operation, bytes);
  }

  @Override
  public void close() {
    database.close();
  }
}
