package io.parley.replica;

import java.util.function.BiFunction;

/**
 * A kind of {@link NamedCell}.
 *
 * @param tag identifies the kind in canonical bytes, on the wire and in the database; from 2, never
 *     used again
 * @param ofEachOrigin whether each origin has its own cell for a name, which only its own later
 *     cells and tombstones replace
 * @param reader builds a cell from its stamp and its fields, in the order of {@link
 *     NamedCell#write}
 */
public record CellKind<C extends NamedCell>(
    int tag, Class<C> type, boolean ofEachOrigin, BiFunction<Stamp, FieldReader, C> reader) {

  /**
   * The cell with this stamp and {@link NamedCell#content}.
   *
   * @throws IllegalArgumentException if the content is not a cell of this kind
   */
  public C read(Stamp stamp, byte[] content) {
    CanonicalReader fields = new CanonicalReader(content);
    long got = fields.number();
    if (got != tag) {
      throw new IllegalArgumentException("kind: got " + got + ", want " + tag);
    }
    C cell = reader.apply(stamp, fields);
    fields.end();
    return cell;
  }
}
