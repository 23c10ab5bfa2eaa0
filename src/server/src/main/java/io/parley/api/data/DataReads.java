package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.Names;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.WatchFilter;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads items of any data type, within the memory budget that all readers share. */
@ApplicationScoped
public class DataReads {
  /** The bytes reserved for an item in a list: about the longest name and media type. */
  private static final long ITEM_BYTES = 1024;

  /**
   * An item whose JSON is already built. That frees the shares of its counter, so that a page over
   * several prefixes holds the shares of only one at a time.
   */
  private record Listed(String name, JsonObjectBuilder json) {
    Listed(DataType.Item item) {
      this(item.name(), item.json().get());
    }
  }

  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private Service<NamedCellReader> reader;
  @Inject private PageBudget budget;

  public Response one(DataType<?> type, String name, HttpServletRequest request) {
    RequestContext.of(request).caller().rights().requireReadName(Names.check(name));
    return budget.page(request, 0, origins(type), () -> Json.bytes(type.show(data.get(), name)));
  }

  public Response list(
      DataType<?> type,
      @Nullable String prefix,
      @Nullable String limit,
      @Nullable String after,
      HttpServletRequest request) {
    NamedList list = NamedList.of(type, prefix, limit, after);
    Rights rights = RequestContext.of(request).caller().rights();
    return budget.page(
        request,
        list.limit() * ITEM_BYTES,
        origins(type),
        () -> {
          NamedPage<Listed> page =
              NameRights.page(
                  rights,
                  list,
                  (readable, from, max) -> page(type, readable, from, max).map(Listed::new),
                  Listed::name);
          return Json.bytes(list.json(page, Listed::json));
        });
  }

  Response listRegistersWithValues(NamedList list, HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    return budget.page(
        request,
        () ->
            DataTypes.REGISTER.listWithValues(
                data.get(),
                list,
                NameRights.page(
                    rights,
                    list,
                    (readable, from, max) ->
                        page(DataTypes.REGISTER, readable, from, max).map(DataType.Item::name),
                    name -> name)));
  }

  public List<WatchFilter> watch(WatchQuery query) {
    return query.filters(
        data.get(),
        (type, prefix, after, max) -> page(type, prefix, after, max).map(DataType.Item::name),
        reader.get());
  }

  private NamedPage<DataType.Item> page(DataType<?> type, String prefix, String after, int max) {
    return type.list(reader.get(), node, prefix, after, max);
  }

  /** How many origins may have a share in one item. */
  private int origins(DataType<?> type) {
    return type.kind().ofEachOrigin() ? node.state().states().size() : 0;
  }
}
