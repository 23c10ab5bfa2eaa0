package io.parley.api.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.parley.access.Rights;
import io.parley.api.log.LocalWrites;
import io.parley.app.sink.service.Sinks;
import io.parley.group.Group;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.error.MergeConflictException;
import io.parley.node.group.PartitionStates;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.Staging;
import io.parley.replica.Replicas;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What the routes of groups allow for the group of a sink. */
@NullMarked
class SinkGroupsTest {
  private static final String GROUP = Sinks.groupOf("hook");

  private final LocalNetwork network = new LocalNetwork(Replicas.NOW, 1);
  private final MemoryStore store = new MemoryStore();
  private final LocalNode node = network.join("a", store);
  private final DataServices data =
      DataServices.of(
          Settings.read(name -> Optional.empty(), "a"),
          new LocalWrites(node),
          store,
          store.index(),
          Staging.NO_KEYS,
          network::time);

  private GroupRequest request(String group, String body) {
    return new GroupRequest(data, Rights.ALL, group, GroupFields.body(body.getBytes(UTF_8)), null);
  }

  private static int status(CompletionStage<GroupResponse> write) {
    return write.toCompletableFuture().join().status();
  }

  private void defineSink(@Nullable String json) {
    node.write(batch -> DefinitionService.record(batch, Sinks.KIND, "hook", json));
  }

  private static void assertRefused(Executable call) {
    Throwable thrown = assertThrows(RuntimeException.class, call);
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    assertTrue(
        assertInstanceOf(MergeConflictException.class, cause).getMessage().endsWith("/sinks/hook"));
  }

  @Test
  void itIsProtectedWhileTheSinkExists() {
    GroupRequest empty = request(GROUP, "{}");
    assertEquals(201, status(GroupWrites.put(empty)));
    Group readEarlier = empty.group();
    defineSink("{}");

    assertRefused(() -> status(GroupWrites.put(empty)));
    assertRefused(() -> status(GroupWrites.delete(empty)));
    assertRefused(() -> status(GroupWrites.unassign(empty, "0")));
    assertRefused(() -> status(MemberWrites.renew(empty, "w")));
    assertRefused(() -> status(MemberWrites.acknowledge(empty, "w")));
    assertRefused(() -> status(empty.run(readEarlier, 0, batch -> {})));
    assertEquals(200, status(GroupWrites.rewind(request(GROUP, "{\"start\":\"now\"}"))));
    assertEquals(200, status(GroupWrites.discard(request(GROUP, "{\"all\":true}"))));

    defineSink(null);
    assertEquals(200, status(MemberWrites.renew(empty, "w")));
  }

  @Test
  void otherGroupsWithThePrefixWorkAndKeepTheirMetrics() {
    List<String> others = List.of("sink.", "sink.-x", "sink.hook.b");
    assertEquals(201, status(GroupWrites.put(request(GROUP, "{}"))));
    defineSink("{}");
    for (String name : others) {
      assertEquals(201, status(GroupWrites.put(request(name, "{}"))));
      assertEquals(200, status(MemberWrites.renew(request(name, "{}"), "w")));
    }

    MeterRegistry metrics = new SimpleMeterRegistry();
    GroupMetrics.register(metrics, data, Rights.ALL);
    List<String> reported =
        metrics.get("parley.group.parked").gauges().stream()
            .map(gauge -> gauge.getId().getTag("group"))
            .toList();
    assertTrue(reported.containsAll(others), reported::toString);
    assertFalse(reported.contains(GROUP));
  }

  @Test
  void anotherNameCostsNoQuery() {
    store.failReads(true);
    assertFalse(data.groups().isOfSink("mailer"));
  }

  @Test
  void itHasNoSavepoints() {
    assertEquals(201, status(GroupWrites.put(request(GROUP, "{}"))));
    defineSink("{}");
    PartitionStates states =
        new PartitionStates(
            data.settings(),
            data.limits().bytes(),
            data.groups(),
            data.batches(),
            node::state,
            null,
            network::time);
    SavepointRequest request = new SavepointRequest(data, states, "", Rights.ALL, GROUP);

    assertRefused(request::save);
    assertRefused(() -> request.load(InputStream.nullInputStream(), null, null));
  }
}
