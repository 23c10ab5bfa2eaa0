package io.parley.api.local;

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
import io.parley.api.stream.WatchFormat;
import io.parley.api.text.Times;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.RegisterCell;
import java.util.Objects;
import java.util.Optional;

/** Serves the reads, lists and watches of counters, maxima, registers, sets and maps. */
final class NameRoutes {
  private NameRoutes() {}

  static Reply one(DataType<?> type, RouteNode node, Call call) {
    return Reply.json(type.show(node.data(), call.segment(1)));
  }

  static Reply register(RouteNode node, Call call) {
    RegisterCell cell = DataTypes.REGISTER.require(node.data(), call.segment(1));
    Reply reply =
        Reply.stored(
            cell, Objects.requireNonNull(cell.mediaType()), Objects.requireNonNull(cell.value()));
    return cell.expires() == 0
        ? reply
        : reply.with("Parley-Expires", Times.rfc3339(cell.expires()));
  }

  static Reply reads(RouteNode node, Call call) {
    return Reply.json(
        NamedReads.of(JsonFields.parse(call.body(), NamedReads.FIELDS))
            .read(node.data(), Routes.CALLER.rights(), Optional.empty(), call.path()));
  }

  static Reply list(DataType<?> type, RouteNode node, Call call) {
    NamedList list = query(type, call);
    NamedPage<DataType.Item> page = node.items(type, list.prefix(), list.after(), list.limit());
    if (QueryFlag.of("values", call.parameter("values"))) {
      return Reply.json(
          DataTypes.REGISTER.listWithValues(node.data(), list, page.map(DataType.Item::name)));
    }
    return Reply.json(list.json(page, item -> item.json().get()));
  }

  private static NamedList query(DataType<?> type, Call call) {
    return NamedList.of(
        type, call.parameter("prefix"), call.parameter("limit"), call.parameter("after"));
  }

  static Reply collections(ElementType type, RouteNode node, Call call) {
    return Reply.json(lists(type, node).collections(query(type, call), Routes.CALLER.rights()));
  }

  static Reply elements(ElementType type, RouteNode node, Call call) {
    return Reply.json(lists(type, node).elements(call.segment(1), query(type, call)));
  }

  static Reply size(ElementType type, RouteNode node, Call call) {
    return Reply.json(type.size(call.segment(1), node::count));
  }

  private static ElementLists lists(ElementType type, RouteNode node) {
    return new ElementLists(type, node.data(), node::names);
  }

  static Reply element(ElementType type, RouteNode node, Call call) {
    String name = type.cellName(call.segment(1), call.segment(3));
    return Reply.json(type.withValues(name, type.require(node.data(), name)));
  }

  static Reply watch(RouteNode node, Call call) {
    WatchQuery query = WatchQuery.of(call.query());
    CellEvents events = node.watch(query);
    return Reply.stream(
        query.format() == WatchFormat.PAGES ? new PagedEvents(events, node::isCutOff) : events);
  }
}
