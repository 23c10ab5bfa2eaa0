package io.parley.api.view;

import io.parley.api.http.Paging;
import io.parley.api.http.TextBody;
import io.parley.api.log.EntryJson;
import io.parley.api.text.Json;
import io.parley.node.view.Views;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.GroupCell;
import io.parley.view.EntryReader;
import io.parley.view.Reading;
import io.parley.view.ViewDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows what a definition makes of the latest entries, on a server or in the in-memory cluster. */
public final class DryRun {
  private static final int DEFAULT_LIMIT = 20;

  /** Reads the end of the log. */
  @FunctionalInterface
  public interface Latest {
    /** At most {@code max} selected entries, newest first, with the bodies that still exist. */
    List<Entry> read(EntryFilter filter, int max);
  }

  private DryRun() {}

  /** The JSON of the response. Only administrators ask, and they may read every stream. */
  public static byte[] of(String name, byte[] body, @Nullable String limit, Latest latest) {
    GroupCell.requireName(Views.KIND, name);
    int max = Paging.limit(limit, DEFAULT_LIMIT, Paging.MAX);
    ViewDefinition view = ViewDefinition.parse(TextBody.text(body));
    EntryReader reader = new EntryReader(view);
    return EntryJson.page(
        latest.read(view.filter(), max), entry -> item(view, reader, entry), Json.object());
  }

  private static byte[] item(ViewDefinition view, EntryReader reader, Entry entry) {
    Reading reading = entry.hasBody() ? reader.read(entry).orElse(null) : null;
    if (reading == null) {
      return ViewJson.item(entry, Json.object().add("outcome", "skipped"));
    }
    String rejection = reading.rejection();
    return rejection != null
        ? ViewJson.withReason(entry, "rejected", rejection)
        : ViewJson.item(
            entry, Json.object().add("outcome", "counted").addAll(ViewJson.reading(view, reading)));
  }
}
