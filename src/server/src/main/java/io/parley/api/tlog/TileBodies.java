package io.parley.api.tlog;

import io.parley.access.Rights;
import io.parley.api.http.MediaTypes;
import io.parley.api.log.EntryAccess;
import io.parley.api.response.Download;
import io.parley.api.text.Json;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The bodies of the selected entries of one bundle, as JSON Lines. */
public final class TileBodies {
  private static final String INCOMPLETE = "INCOMPLETE: the download failed here\n";

  private final LogEntries entries;
  private final EntryFilter filter;
  private final List<Entry> selected;

  /**
   * Fails as a request for the bundle does.
   *
   * @param streams names or patterns; none for all
   */
  public TileBodies(
      SignedLogs logs, String origin, String index, List<String> streams, Rights rights) {
    this.entries = logs.entries();
    this.filter =
        streams.isEmpty()
            ? EntryFilter.ALL
            : EntryFilter.ALL.inStreams(streams.stream().map(StreamPattern::new).toList());
    this.selected =
        logs.bundled(origin, index, rights).stream()
            .filter(header -> filter.matchesStream(header.stream()))
            .toList();
  }

  public Download download() {
    return new Download(MediaTypes.LINES, null, this::writeTo, INCOMPLETE);
  }

  private void writeTo(OutputStream out) throws IOException {
    int done = 0;
    while (done < selected.size()) {
      Entry next = selected.get(done);
      List<Entry> page = entries.withBodies(selected.subList(done, selected.size()), filter);
      if (page.isEmpty()) {
        throw SignedLogs.mismatch(next.origin());
      }
      for (Entry entry : page) {
        // The bodies are read later than the headers, so check that each is still of the same
        // entry.
        if (!entry.leaf().equals(selected.get(done++).leaf())) {
          throw SignedLogs.mismatch(next.origin());
        }
        out.write(line(entry).getBytes(StandardCharsets.US_ASCII));
      }
    }
  }

  /**
   * Builds the JSON by hand for speed, since an audit asks for millions of lines. No value needs an
   * escape.
   */
  private String line(Entry entry) {
    EntryAccess.requireVerified(entries.state(), entry);
    String start = "{\"sequence\":" + entry.sequence();
    Absence absence = entry.absence();
    if (absence != null) {
      return start + ",\"absent\":\"" + Json.label(absence.cause()) + "\"}\n";
    }
    String prefix = Base64.getEncoder().encodeToString(entry.salt());
    String payload = Base64.getEncoder().encodeToString(entry.payload());
    return start + ",\"prefix\":\"" + prefix + "\",\"payload\":\"" + payload + "\"}\n";
  }
}
