package io.parley.client.testing;

import io.parley.api.DataApi;
import io.parley.api.http.Cursor;
import io.parley.api.http.Names;
import io.parley.api.http.Paging;
import io.parley.api.stream.Watchable;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.MaxCell;
import io.parley.replica.RegisterCell;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Reads, lists and watches of counters, maxima and registers. */
final class NameRoutes {
  private NameRoutes() {}

  static Reply counter(MemoryNode node, Call call) {
    return Reply.json(counterJson(node, Names.check(call.segment(1))));
  }

  static Reply counters(MemoryNode node, Call call) {
    return list(node, call, CounterCell.KIND, name -> counterJson(node, name));
  }

  private static JsonObjectBuilder counterJson(MemoryNode node, String name) {
    return DataApi.counter(
        name, node.counters().read(name).orElseThrow(() -> DataApi.unknown("counter", name)));
  }

  static Reply maximum(MemoryNode node, Call call) {
    return Reply.json(maximumJson(node, Names.check(call.segment(1))));
  }

  static Reply maxima(MemoryNode node, Call call) {
    return list(node, call, MaxCell.KIND, name -> maximumJson(node, name));
  }

  private static JsonObjectBuilder maximumJson(MemoryNode node, String name) {
    return DataApi.maximum(
        node.cells().only(MaxCell.KIND, name).orElseThrow(() -> DataApi.unknown("maximum", name)));
  }

  static Reply register(MemoryNode node, Call call) {
    String name = Names.check(call.segment(1));
    RegisterCell cell = node.register(name).orElseThrow(() -> DataApi.unknown("register", name));
    return Reply.stored(
        cell, Objects.requireNonNull(cell.mediaType()), Objects.requireNonNull(cell.value()));
  }

  static Reply registers(MemoryNode node, Call call) {
    return list(
        node, call, RegisterCell.KIND, name -> DataApi.register(node.register(name).orElseThrow()));
  }

  private static Reply list(
      MemoryNode node, Call call, CellKind<?> kind, Function<String, JsonObjectBuilder> json) {
    char letter = call.segment(0).charAt(0);
    String after = call.parameter("after");
    NamedPage<String> page =
        node.names(
            kind,
            Names.prefix(call.parameter("prefix")),
            after == null ? "" : Cursor.decode(letter, after),
            Paging.limit(call.parameter("limit")));
    return Reply.json(
        Paging.page(page.items(), page.next().map(name -> Cursor.encode(letter, name)), json));
  }

  static Reply watch(MemoryNode node, Call call) {
    return Reply.stream(DataApi.watch(node, call.query(), real -> new ListedInMemory(node, real)));
  }

  private record ListedInMemory(MemoryNode node, Watchable real) implements Watchable {
    @Override
    public NamedPage<String> names(String prefix, String after, int max) {
      return node.names(kind(), prefix, after, max);
    }

    @Override
    public CellKind<?> kind() {
      return real.kind();
    }

    @Override
    public List<String> ofTheLog() {
      return real.ofTheLog();
    }

    @Override
    public Optional<String> json(String name) {
      return real.json(name);
    }
  }
}
