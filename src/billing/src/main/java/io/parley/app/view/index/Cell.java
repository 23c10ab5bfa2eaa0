package io.parley.app.view.index;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sums of the entries that agree in their stream, site, key and fields. */
public record Cell(
    String stream,
    @Nullable String site,
    @Nullable String key,
    List<List<String>> fields,
    Sums sums) {

  /** A short hash, by which a trace names a cell with the key and all fields. */
  public int traceId() {
    // The id's first eight bytes depend only on the key, and would be equal for all its
    // cells. So the four after them are taken.
    return ByteBuffer.wrap(id().bytes()).getInt(Long.BYTES);
  }

  /** A hash of the stream, site, key and fields. */
  Key id() {
    // Trailing empty fields are left out. A row is padded with those that later definitions have
    // added, and must still match its cell in a statement of an earlier definition.
    int count = fields.size();
    while (count > 0 && fields.get(count - 1).isEmpty()) {
      count--;
    }
    return Keys.hash(key)
        .plus(
            new Bytes.Writer()
                .text(stream)
                .text(site)
                .text(key)
                .lists(fields.subList(0, count))
                .toHash(Keys.LONG_HASH));
  }
}
