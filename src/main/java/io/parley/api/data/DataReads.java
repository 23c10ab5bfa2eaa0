package io.parley.api.data;

import io.parley.api.http.Names;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.WatchFilter;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads items of any data type, within the memory budget that all readers share. */
@ApplicationScoped
public class DataReads {
  /** About the longest name with the longest media type. */
  private static final long ITEM_BYTES = 1024;

  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private Service<NamedCellReader> reader;
  @Inject private PageBudget budget;

  public Response one(DataType<?> type, String name, HttpServletRequest request) {
    Names.check(name);
    return budget.page(request, 0, origins(type), () -> Json.bytes(type.show(data.get(), name)));
  }

  public Response list(
      DataType<?> type,
      @Nullable String prefix,
      @Nullable String limit,
      @Nullable String after,
      HttpServletRequest request) {
    NamedList list = NamedList.of(type, prefix, limit, after);
    return budget.page(
        request,
        list.limit() * ITEM_BYTES,
        origins(type),
        () -> {
          NamedPage<DataType.Item> page = page(type, list.prefix(), list.after(), list.limit());
          return Json.bytes(list.json(page, item -> item.json().get()));
        });
  }

  public List<WatchFilter> watch(WatchQuery query) {
    return query.filters(
        data.get(),
        (type, prefix, after, max) -> page(type, prefix, after, max).map(DataType.Item::name));
  }

  private NamedPage<DataType.Item> page(DataType<?> type, String prefix, String after, int max) {
    return type.list(reader.get(), node.state(), prefix, after, max);
  }

  /** How many origins may have a share in one item. */
  private int origins(DataType<?> type) {
    return type.kind().ofEachOrigin() ? node.state().states().size() : 0;
  }
}
