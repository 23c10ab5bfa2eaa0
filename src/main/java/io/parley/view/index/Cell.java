package io.parley.view.index;

import io.parley.view.Measure;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sums of the entries that agree in one window of a {@link Grain}, and in all that it has. */
public record Cell(
    String stream,
    @Nullable String site,
    @Nullable String key,
    List<List<String>> fields,
    Sums sums) {

  /** The cell to which a row belongs, still without sums. */
  static Cell of(Grain grain, ViewRow row, List<Measure> measures) {
    return new Cell(
        row.stream(),
        row.site(),
        grain.hasKey ? row.reading().key() : null,
        grain.hasFields ? row.reading().fields() : List.of(),
        new Sums(measures));
  }

  static Cell decode(byte[] bytes, List<Measure> measures) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    return new Cell(in.name(), in.text(), in.text(), in.lists(), Sums.read(in, measures));
  }

  byte[] encode() {
    return sums.write(dimensions()).toBytes();
  }

  private Bytes.Writer dimensions() {
    return new Bytes.Writer().text(stream).text(site).text(key).lists(fields);
  }

  /** Its key within its window. The texts are hashed, because PostgreSQL limits a key's length. */
  Key id() {
    return Keys.hash(key).plus(dimensions().toHash(Keys.LONG_HASH));
  }
}
