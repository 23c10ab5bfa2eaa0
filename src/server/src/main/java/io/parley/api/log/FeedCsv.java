package io.parley.api.log;

import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.node.state.FeedService;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.internal.Provenance;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The feed as CSV. The last row of each page has the cursor that continues after it. An HTTP header
 * cannot carry the final cursor, because that is known only once all pages have been read.
 *
 * @param end the log's end when the download began. The page that reaches it is the last, so that
 *     the download ends even while entries keep arriving
 * @param max the entries of one page
 */
record FeedCsv(
    FeedService feed, VersionVector after, VersionVector end, EntryFilter filter, int max)
    implements CsvRequest.Table {
  private static final List<String> COLUMNS =
      Stream.of(
              List.of("timestamp", "stream", "key", "writer", "id", "source", "sourceSequence"),
              List.of("origin", "sequence", "copyOf", "conflict", "absent", "mediaType"),
              CsvWriter.PAYLOAD,
              List.of("from.site", "from.origin", "from.sequence", "from.timestamp", "next"))
          .flatMap(List::stream)
          .toList();

  @Override
  public void writeTo(CsvWriter csv) throws IOException {
    csv.header(COLUMNS);
    VersionVector cursor = after;
    Feed page;
    do {
      page = FeedPages.read(feed, cursor, filter, max);
      cursor = page.next();
      int left = page.entries().size();
      for (Entry entry : page.entries()) {
        left--;
        cells(csv, entry, page.isConflict(entry));
        from(csv, entry.attributes().from());
        csv.literal(left == 0 ? FeedCursor.encode(cursor) : null);
        csv.endRow();
      }
      csv.flush();
    } while (page.more() && !cursor.covers(end));
  }

  private static void from(CsvWriter csv, @Nullable Provenance from) throws IOException {
    csv.text(from == null ? null : from.site());
    csv.text(from == null ? null : from.origin().toString());
    csv.number(from == null ? null : Long.toString(from.sequence()));
    csv.literal(from == null ? null : Times.rfc3339(from.timestamp()));
  }

  private static void cells(CsvWriter csv, Entry entry, boolean conflict) throws IOException {
    EntryAttributes attributes = entry.attributes();
    Identity identity = attributes.identity();
    Absence absence = entry.absence();
    csv.literal(Times.rfc3339(entry.timestamp()));
    csv.text(entry.stream());
    csv.text(attributes.key());
    csv.text(attributes.writer());
    csv.text(identity == null ? null : identity.id());
    csv.text(identity == null ? null : identity.source());
    csv.text(
        identity == null || identity.sequence() <= 0 ? null : Long.toString(identity.sequence()));
    csv.text(entry.origin().toString());
    csv.number(Long.toString(entry.sequence()));
    csv.text(attributes.copyOf());
    csv.literal(conflict ? "true" : null);
    csv.literal(absence == null ? null : Json.label(absence.cause()));
    csv.text(entry.mediaType());
    csv.payload(entry);
  }
}
