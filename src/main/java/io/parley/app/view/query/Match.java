package io.parley.app.view.query;

import io.parley.app.view.rows.Key;
import io.parley.app.view.words.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which rows of an index a scan reads.
 *
 * @param terms each row has all of them
 * @param choices each row has a term of each of these lists
 * @param filter is for counted rows only
 */
public record Match(
    List<Key> terms, List<List<Key>> choices, @Nullable Words words, @Nullable Filter filter) {
  public static Match of(List<Key> terms) {
    return new Match(terms, List.of(), null, null);
  }
}
