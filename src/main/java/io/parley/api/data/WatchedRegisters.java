package io.parley.api.data;

import io.parley.api.stream.Payloads;
import io.parley.api.stream.Watchable;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.Node;
import io.parley.node.state.Precondition;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.CellKind;
import io.parley.replica.RegisterCell;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Registers as watchers see them: with their values, and deletions too. */
public record WatchedRegisters(Node node) implements Watchable {
  @Override
  public CellKind<?> kind() {
    return RegisterCell.KIND;
  }

  @Override
  public NamedPage<String> names(String prefix, String after, int max) {
    return node.cellReader().registers(prefix, after, max).map(RegisterHead::name);
  }

  @Override
  public List<String> ofTheLog() {
    return List.of();
  }

  @Override
  public Optional<String> json(String name) {
    return node.registers().read(name).map(cell -> new String(json(cell), StandardCharsets.UTF_8));
  }

  private static byte[] json(RegisterCell cell) {
    JsonObjectBuilder head =
        Json.object()
            .add("register", cell.name())
            .add("stamp", Precondition.stamp(cell))
            .add("origin", cell.origin().toString())
            .add("timestamp", Times.rfc3339(cell.timestamp()));
    byte[] value = cell.value();
    String mediaType = cell.mediaType();
    return value == null || mediaType == null
        ? Json.bytes(head.add("deleted", true))
        : Payloads.object(head.add("mediaType", mediaType), mediaType, value);
  }
}
