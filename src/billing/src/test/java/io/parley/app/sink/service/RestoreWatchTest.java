package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.group.GroupLag;
import io.parley.replica.LocalRecord;
import io.parley.replica.internal.kind.Definition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RestoreWatchTest {
  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final Map<String, String> records = new HashMap<>();
  private final List<SinkStatus> sinks = new ArrayList<>();

  private RestoreWatch start(long restored) {
    return new RestoreWatch(
        new RestoreWatch.Parts(
            restored,
            key -> Optional.ofNullable(records.get(key)),
            () -> sinks.stream().map(SinkStatus::stored).toList(),
            () -> sinks,
            network::time),
        Runnable::run);
  }

  private void define(String name, SinkStatus.State state, long time) {
    sinks.add(
        new SinkStatus(
            new Definition("sink", name, "{}", time),
            null,
            null,
            state,
            null,
            new GroupLag.Lag(0, 0, false),
            0,
            null,
            null,
            0,
            null,
            null,
            List.of(),
            0,
            0));
  }

  @Test
  void theRestoredSinksThatDeliverAreNamedForADay() {
    long now = network.time();
    define("erp", SinkStatus.State.WAITING, now - 1);
    define("paused", SinkStatus.State.PAUSED, now - 1);
    define("later", SinkStatus.State.RUNNING, now + 1);
    assertEquals(List.of(), start(0).review());

    RestoreWatch watch = start(now);
    watch.tick();
    assertTrue(watch.warnings().get(0).contains("the sinks [erp] deliver"));
    network.advanceTo(now + TimeUnit.DAYS.toMicros(1));
    assertEquals(List.of(), watch.warnings());
  }

  @Test
  void anImportIsRememberedAfterARestart() {
    MemoryStore store = new MemoryStore();
    LocalNode node = network.join("a", store);
    store.afterCommit(
        changes ->
            changes.attachments().stream()
                .filter(LocalRecord.class::isInstance)
                .map(LocalRecord.class::cast)
                .forEach(record -> records.put(record.key(), record.text())));
    RestoreWatch watch = start(0);
    long before = network.time();
    node.write(
        batch -> {
          watch.imported(batch);
          return true;
        });
    assertTrue(watch.latest() >= before);
    assertEquals(watch.latest(), start(0).latest());
  }
}
