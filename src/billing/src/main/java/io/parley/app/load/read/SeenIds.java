package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The ids that one pass over an input has met, to number the rows that share an id or to find
 * repeated rows.
 */
final class SeenIds {
  /** A pipe may never end, so only about so many of its latest ids are compared. */
  private static final int PIPE_IDS = 40_000;

  private final boolean endless;
  private HashTable seen = new HashTable();

  SeenIds(boolean endless) {
    this.endless = endless;
  }

  /** The id itself the first time, and then the id with #2, #3 and so on. */
  String numbered(String id) {
    long hash = HashTable.hash(id);
    long count = seen.get(hash) + 1;
    seen.put(hash, count);
    return numbered(id, count);
  }

  static String numbered(String id, long count) {
    // An id that itself ends like "a#2" becomes "a#2#1", or it would clash with the second row that
    // has the id "a".
    return count == 1 && !id.matches("(?s).*#[0-9]+") ? id : id + "#" + count;
  }

  /**
   * The place of an earlier line with this id and content; null if the id is new.
   *
   * @param tableFile whether the input is a table in a file. It decides how an id with other
   *     content is thrown: for such a table as a fault of the file, and otherwise as a refusal. A
   *     refusal gives the command the same exit code as the node's 409 for a conflict, on which
   *     scripts rely
   */
  @Nullable String repeated(Line line, String id, boolean tableFile) {
    if (endless && seen.size() >= PIPE_IDS) {
      seen = new HashTable();
    }
    long hash = HashTable.hash(id);
    // Only 32 bits of the content's hash are kept, to share one long with the line's number.
    long content = HashTable.hash(line.members()) >>> Integer.SIZE;
    long earlier = seen.get(hash);
    if (earlier == 0) {
      // The high half is the number of the line, and the low half a hash of its content.
      seen.put(hash, line.number() << Integer.SIZE | content);
      return null;
    }
    String place = line.place().replaceFirst("[0-9]+", Long.toString(earlier >>> Integer.SIZE));
    if ((int) earlier != (int) content) {
      throw new BadLineException(
          Problem.at(
                  line.place(),
                  "%s has the id \"%s\" too, with other content. Name columns that are unique together, as in --id-field receipt,line, or add --row-ids to number such rows. A --dry-run without --id-field proposes columns"
                      .formatted(place, id))
              .settledBy(Option.ID_FIELD)
              .or("Number the rows that share an id", Option.ROW_IDS, true),
          !tableFile);
    }
    return place;
  }
}
