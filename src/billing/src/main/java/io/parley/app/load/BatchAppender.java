package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes the request that appends the new rows of one batch of a {@link BatchSender}, together with
 * the source's bookmark, and repeats it if the response is lost.
 *
 * @param resumption null if the input has no source, and so no bookmark
 * @param events whether the rows are CloudEvents
 */
record BatchAppender(Target target, @Nullable Resumption resumption, boolean events) {
  /**
   * Appends the rows, moves the bookmark to {@code end}, and sets the standing of each row that the
   * node reports as erased or as a duplicate.
   *
   * @param rows may be empty, if only the bookmark has to move
   * @param last whether the input ends with these rows
   */
  void append(List<Row> rows, Bookmark end, boolean last) {
    String entries =
        rows.stream().map(row -> row.request).collect(Collectors.joining(events ? "," : ""));
    String bookmark = resumption == null ? "" : resumption.save(end, rows, last);
    AtomicInteger attempts = new AtomicInteger();
    JsonObject reply =
        target.retrying(
            () -> {
              // Suppose that the node has committed rows 1 to 1000, and its response is lost. By
              // the time of the retry, it may have deleted those entries and forgotten their
              // identities, and would store them twice. The bookmark stays, so a retry asks that.
              if (attempts.getAndIncrement() > 0 && resumption != null && resumption.has(end)) {
                // Only the bookmark is written again, as a write whose replication can be awaited.
                var _ = target.write(bookmark);
                return JsonValue.EMPTY_JSON_OBJECT;
              }
              return events && !rows.isEmpty()
                  ? postEvents(entries, rows, bookmark)
                  : target.write(entries + bookmark);
            });
    List<JsonObject> items = JsonText.objects(reply, "items");
    List<JsonObject> results = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      JsonObject item = i < items.size() ? items.get(i) : JsonValue.EMPTY_JSON_OBJECT;
      JsonObject result = events ? item : JsonText.member(item, "body");
      if (result.getBoolean("erased", false)) {
        rows.get(i).standing = Standing.ERASED;
      } else if (result.getBoolean("duplicate", false) && attempts.get() == 1) {
        // Only a first attempt proves this. On a retry, the duplicate may be this run's own entry.
        rows.get(i).standing = Standing.KNOWN;
      } else if (rows.get(i).differsFromOriginal && resumption != null) {
        // The node has accepted other content under a stored id, so it had forgotten that id.
        resumption.load().reused++;
      }
      results.add(result);
    }
    if (resumption != null) {
      resumption.saved(end, rows, results, last);
    }
  }

  /**
   * Events have a route of their own, so their bookmark follows them. If it is lost, they are sent
   * again and their ids make them duplicates.
   */
  private JsonObject postEvents(String array, List<Row> rows, String bookmark) {
    JsonObject reply = target.events("[" + array + "]");
    if (resumption != null) {
      // If fewer nodes have the events than the user asked for, the load is recorded for an undo,
      // but the bookmark stays where it was, so that the next run sends them again.
      var _ = target.write(target.isReplicated() ? bookmark : resumption.saveInPlace(rows));
    }
    return reply;
  }
}
