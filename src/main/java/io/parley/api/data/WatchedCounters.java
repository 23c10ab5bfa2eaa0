package io.parley.api.data;

import io.parley.api.stream.Watchable;
import io.parley.api.text.Json;
import io.parley.node.Node;
import io.parley.persistence.query.NamedCounter;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Counters as watchers see them. */
public record WatchedCounters(Node node) implements Watchable {
  @Override
  public CellKind<?> kind() {
    return CounterCell.KIND;
  }

  @Override
  public NamedPage<String> names(String prefix, String after, int max) {
    return node.cellReader().counters(node.state(), prefix, after, max).map(NamedCounter::name);
  }

  @Override
  public List<String> ofTheLog() {
    return List.of(Counters.ACTIVITY, Counters.EVENTS);
  }

  @Override
  public Optional<String> json(String name) {
    return node.counters()
        .value(name)
        .map(value -> Json.object().add("counter", name).add("value", value.toString()))
        .map(json -> new String(Json.bytes(json), StandardCharsets.UTF_8));
  }
}
