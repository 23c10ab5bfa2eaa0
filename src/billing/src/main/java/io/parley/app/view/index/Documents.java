package io.parley.app.view.index;

import io.parley.app.view.Reading;
import io.parley.app.view.Texts;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.Document;
import io.parley.app.view.columns.Kind;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.replica.ErasureCell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns {@link ViewRow}s into Lucene documents and back. An instance caches shared terms for one
 * step. A document's content is one byte for the pinned status, followed by the row.
 */
final class Documents {
  private static final Status[] STATUSES = Status.values();

  /** What all rows of a part and a site share. */
  private record Shared(Key origin, Key source, Key part) {}

  private record Place(Part part, @Nullable String site) {}

  private final ViewDefinition view;
  private final Map<Place, Shared> shared = new HashMap<>();
  private final Map<String, Key> keys = new HashMap<>();

  Documents(ViewDefinition view) {
    this.view = view;
  }

  /**
   * @param pinned the status that a statement has given the row; null if none has
   * @param words see {@link Document#words}; null without any
   * @param expires false for a row that no expiry may remove. It lacks the term by which expiries
   *     find their rows
   */
  @SuppressWarnings("EnumOrdinal") // Another order needs a new Keys.FORMAT.
  Document of(ViewRow row, @Nullable Status pinned, @Nullable String words, boolean expires) {
    boolean counted = row.status() == Status.COUNTED;
    Reading reading = row.reading();
    Document document =
        new Document(
            Keys.row(row.stamp()),
            counted ? Kind.COUNTED : Kind.UNCOUNTED,
            reading.time(),
            row.write(new Bytes.Writer(256).natural(pinned == null ? 0 : pinned.ordinal() + 1))
                .toBytes());
    Shared its = shared.computeIfAbsent(new Place(row.part(), row.site()), Documents::sharedOf);
    if (expires) {
      document.term(its.part());
    }
    document.row(row.stamp(), its.origin(), its.source());
    if (row.identity() != null || row.revision() != null) {
      document.identity(Keys.bits(row.event()));
    }
    addTerms(document, row);
    if (counted) {
      document.reading(reading, view.values());
    }
    if (words != null) {
      document.words(words, counted);
    }
    return document;
  }

  private static Shared sharedOf(Place place) {
    return new Shared(
        new Bytes.Writer().origin(place.part().origin()).toKey(),
        Document.source(place.part().stream(), place.site()),
        Keys.part(place.part()));
  }

  private void addTerms(Document document, ViewRow row) {
    addKey(document, row.entryKey());
    if (!Objects.equals(row.entryKey(), row.reading().key())) {
      addKey(document, row.reading().key());
    }
    String site = row.site();
    if (site != null) {
      document.term(Keys.site(site));
    }
    List<List<String>> fields = row.reading().fields();
    for (int i = 0; i < fields.size(); i++) {
      for (String value : fields.get(i)) {
        document.term(Keys.field(i, value));
        if (Texts.isShortened(value)) {
          document.term(Keys.shortened(i));
        }
      }
    }
    if (row.status().isListed()) {
      document.term(Keys.LISTED);
    }
    if (row.correction() != null || !row.voidedBy().isEmpty()) {
      document.term(Keys.REVISED);
    }
  }

  private void addKey(Document document, @Nullable String key) {
    if (key != null) {
      document.term(keys.computeIfAbsent(key, first -> Keys.keyed(ErasureCell.hashOf(first))));
    }
  }

  static ViewRow row(byte[] content) {
    Bytes.Reader in = new Bytes.Reader(content);
    // Skip the pinned status.
    in.count();
    return ViewRow.read(in);
  }

  static List<ViewRow> rows(List<byte[]> contents) {
    return contents.stream().map(Documents::row).toList();
  }

  /**
   * Reads the content's first byte, which is 0 without a pinned status, or else its ordinal plus
   * one.
   */
  static @Nullable Status pinned(byte[] content) {
    return content[0] == 0 ? null : STATUSES[content[0] - 1];
  }
}
