package io.parley.client.testing;

import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ElementLists;
import io.parley.api.data.ElementType;
import io.parley.api.data.NamedList;
import io.parley.api.data.NamedReads;
import io.parley.api.data.WatchQuery;
import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.stream.CellEvents;
import io.parley.api.stream.PagedEvents;
import io.parley.api.stream.WatchFilter;
import io.parley.api.stream.WatchFormat;
import io.parley.api.text.Times;
import io.parley.node.DataServices;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.RegisterCell;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves the reads, lists and watches of counters, maxima, registers, sets and maps in the
 * in-memory cluster.
 */
final class NameRoutes {
  private NameRoutes() {}

  static Reply one(DataType<?> type, MemoryNode node, Call call) {
    return Reply.json(type.show(node.data(), call.segment(1)));
  }

  static Reply register(MemoryNode node, Call call) {
    RegisterCell cell = DataTypes.REGISTER.require(node.data(), call.segment(1));
    Reply reply =
        Reply.stored(
            cell, Objects.requireNonNull(cell.mediaType()), Objects.requireNonNull(cell.value()));
    return cell.expires() == 0
        ? reply
        : reply.with("Parley-Expires", Times.rfc3339(cell.expires()));
  }

  static Reply reads(MemoryNode node, Call call) {
    return Reply.json(
        NamedReads.of(JsonFields.parse(call.body(), NamedReads.FIELDS))
            .read(node.data(), Routes.CALLER.rights(), Optional.empty(), call.path()));
  }

  static Reply list(DataType<?> type, MemoryNode node, Call call) {
    NamedList list = query(type, call);
    NamedPage<String> page = names(node, type, list.prefix(), list.after(), list.limit());
    if (QueryFlag.of("values", call.parameter("values"))) {
      return Reply.json(DataTypes.REGISTER.listWithValues(node.data(), list, page));
    }
    return Reply.json(list.json(page, name -> type.show(node.data(), name)));
  }

  private static NamedList query(DataType<?> type, Call call) {
    return NamedList.of(
        type, call.parameter("prefix"), call.parameter("limit"), call.parameter("after"));
  }

  static Reply collections(ElementType type, MemoryNode node, Call call) {
    return Reply.json(lists(type, node).collections(query(type, call), Routes.CALLER.rights()));
  }

  static Reply elements(ElementType type, MemoryNode node, Call call) {
    return Reply.json(lists(type, node).elements(call.segment(1), query(type, call)));
  }

  private static ElementLists lists(ElementType type, MemoryNode node) {
    return new ElementLists(
        type, node.data(), (same, prefix, after, max) -> names(node, type, prefix, after, max));
  }

  static Reply element(ElementType type, MemoryNode node, Call call) {
    String name = type.cellName(call.segment(1), call.segment(3));
    return Reply.json(type.withValues(name, type.require(node.data(), name)));
  }

  static Reply watch(MemoryNode node, Call call) {
    WatchQuery query = WatchQuery.of(call.query());
    DataServices data = node.data();
    List<WatchFilter> filters =
        query.filters(data, (type, prefix, after, max) -> names(node, type, prefix, after, max));
    CellEvents events =
        new CellEvents(
            filters,
            Optional.empty(),
            query.format(),
            node::state,
            data.cells(),
            node.feed(),
            () -> {});
    return Reply.stream(
        query.format() == WatchFormat.PAGES ? new PagedEvents(events, node::isCutOff) : events);
  }

  /** The names after {@code after} that have a value, in the order of a real node's lists. */
  private static <V> NamedPage<String> names(
      MemoryNode node, DataType<V> type, String prefix, String after, int max) {
    // The built-in counters come first. The other names are in order already, so the comparator
    // serves only to find the place after which the page begins.
    List<String> first = type.ofTheLog();
    Comparator<String> order =
        Comparator.comparing((String name) -> !first.contains(name))
            .thenComparing(Comparator.naturalOrder());
    List<String> names =
        Stream.concat(first.stream(), node.store().names(type.kind()).stream())
            .distinct()
            .filter(name -> name.startsWith(prefix))
            .filter(name -> after.isEmpty() || order.compare(name, after) > 0)
            .filter(name -> type.exists(node.data(), name))
            .limit(max + 1L)
            .toList();
    return NamedPage.first(max, names, name -> name);
  }
}
