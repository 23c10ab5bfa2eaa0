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
 * @param words the words that each row must have; null for any
 * @param filter the formula that each row must pass; null for none. It may be given only for a scan
 *     of counted rows
 */
public record Match(
    List<Key> terms, List<List<Key>> choices, @Nullable Words words, @Nullable Filter filter) {
  public static Match of(List<Key> terms) {
    return new Match(terms, List.of(), null, null);
  }
}
