package io.parley.api.data;

import io.parley.api.http.Cursor;
import io.parley.api.http.Names;
import io.parley.api.http.Paging;
import io.parley.api.response.PageBudget;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.error.UnknownNameException;
import io.parley.persistence.query.NamedPage;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A query for a list of named items of one kind.
 *
 * @param letter tells the cursors of this list from those of others
 * @param prefix the prefix of the names
 * @param after the last name that the caller has seen; empty: none
 */
public record NamedList(char letter, String prefix, int limit, String after) {

  /** About the longest name with the longest media type. */
  private static final long ITEM_BYTES = 1024;

  /** Reads the query parameters. */
  static NamedList of(
      char letter, @Nullable String prefix, @Nullable String limit, @Nullable String after) {
    return new NamedList(
        letter,
        Names.prefix(prefix),
        Paging.limit(limit),
        after == null ? "" : Cursor.decode(letter, after));
  }

  /** Reads a page and answers with it, within the budget that all readers share. */
  <T> Response answer(
      PageBudget budget,
      ServletRequest request,
      Supplier<NamedPage<T>> read,
      Function<T, JsonObjectBuilder> json) {
    return answer(budget, request, 0, read, json);
  }

  /** The same for items that may have a part from each of these origins. */
  <T> Response answer(
      PageBudget budget,
      ServletRequest request,
      int origins,
      Supplier<NamedPage<T>> read,
      Function<T, JsonObjectBuilder> json) {
    return budget.page(
        request,
        limit * ITEM_BYTES,
        origins,
        () -> {
          NamedPage<T> page = read.get();
          return Json.bytes(
              Paging.page(
                  page.items(), page.next().map(name -> Cursor.encode(letter, name)), json));
        });
  }

  /** The error for an unknown name. */
  public static UnknownNameException unknown(String what, String name) {
    return new UnknownNameException(
        "%s: got %s, which nobody has written as far as this node knows"
            .formatted(what, Quoted.of(name)));
  }
}
