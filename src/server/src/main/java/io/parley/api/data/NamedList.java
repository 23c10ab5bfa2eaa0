package io.parley.api.data;

import io.parley.api.http.Cursor;
import io.parley.api.http.Names;
import io.parley.api.http.Paging;
import io.parley.api.text.Quoted;
import io.parley.node.error.UnknownNameException;
import io.parley.persistence.query.NamedPage;
import jakarta.json.JsonObjectBuilder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A query for a list of named items of one kind.
 *
 * @param letter tells the cursors of this list from those of others
 * @param prefix the prefix of the names
 * @param after the last name that the caller has seen; empty: none
 */
public record NamedList(char letter, String prefix, int limit, String after) {

  /** Reads the query parameters. */
  public static NamedList of(
      DataType<?> type, @Nullable String prefix, @Nullable String limit, @Nullable String after) {
    char letter = type.cursorLetter();
    return new NamedList(
        letter,
        Names.prefix(prefix),
        Paging.limit(limit),
        after == null ? "" : Cursor.decode(letter, after));
  }

  /** The response that shows a page of this list. */
  public <T> JsonObjectBuilder json(NamedPage<T> page, Function<T, JsonObjectBuilder> item) {
    return Paging.page(page.items(), page.next().map(name -> Cursor.encode(letter, name)), item);
  }

  /** The error for an unknown name. */
  public static UnknownNameException unknown(String what, String name) {
    return new UnknownNameException(
        "%s: got %s, which nobody has written as far as this node knows, or which was deleted"
            .formatted(what, Quoted.of(name)));
  }
}
