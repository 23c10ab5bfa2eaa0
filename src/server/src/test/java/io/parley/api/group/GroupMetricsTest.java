package io.parley.api.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.parley.access.Rights;
import io.parley.group.Groups;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.group.PolledNode;
import io.parley.node.state.Staging;
import io.parley.replica.Replicas;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
  private final PolledNode node = new PolledNode();
  private final DataServices data =
      DataServices.of(
          Settings.read(name -> Optional.empty(), "a"),
          node,
          node.replica.store(),
          node.index,
          Staging.NO_KEYS,
          () -> Replicas.NOW + 5_000_000);

  private MeterRegistry scrape(Rights rights) {
    MeterRegistry registry = new SimpleMeterRegistry();
    GroupMetrics.register(registry, data, rights);
    return registry;
  }

  @Test
  void everyGroupIsThereButOnlyThePartitionsOfThoseThatLagMost() {
    node.append(2);
    for (String name : List.of("a", "b", "c", "d", "e")) {
      node.commit(
          batch ->
              Groups.put(
                  batch, name, new Groups.Options(List.of("none"), 256, 0, null, null, null)));
    }

    MeterRegistry metrics = scrape(Rights.ALL);

    assertEquals(6, metrics.get("parley.group.lag.seconds").gauges().size());
    assertEquals(4 + 3 * 256, metrics.get("parley.group.partition.lag.entries").gauges().size());
    assertEquals(
        5,
        metrics
            .get("parley.group.partition.lag.seconds")
            .tags("group", "g", "partition", "2")
            .gauge()
            .value(),
        0.01);
  }

  @Test
  void groupsAreLeftOutWithoutRightsOrADatabase() {
    assertEquals(
        List.of(),
        scrape(new Rights(List.of(new StreamPattern("other")), List.of(), List.of(""), List.of()))
            .getMeters());
    ((MemoryStore) node.replica.store()).failReads(true);
    assertEquals(List.of(), scrape(Rights.ALL).getMeters());
  }
}
