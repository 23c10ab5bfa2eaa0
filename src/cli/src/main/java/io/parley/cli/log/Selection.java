package io.parley.cli.log;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The filter with which {@code parley tail} reads the feed. A cursor moves past the entries that
 * the filter excludes, so a saved cursor is valid only for the same selection.
 *
 * @param streams names or patterns; none for all
 * @param key empty for all
 * @param user whose rights apply; empty with a token
 */
record Selection(List<String> streams, String key, String user, @Nullable Instant from) {
  Selection {
    streams = streams.stream().distinct().sorted().toList();
  }

  static Selection parse(String text) {
    Fields json =
        Fields.parse(text)
            .filter(fields -> fields.has("streams"))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "not the filter of a cursor; restore the file, or delete it to continue from the cursor with the present options"));
    return new Selection(
        json.texts("streams"),
        json.text("key"),
        json.text("user"),
        json.text("from").isEmpty() ? null : Instant.parse(json.text("from")));
  }

  Fields json() {
    return Fields.of(
        "streams", streams, "key", key, "user", user, "from", from == null ? "" : from.toString());
  }

  Selection since(@Nullable Instant time) {
    return new Selection(streams, key, user, time);
  }

  boolean hasFilterOf(Selection other) {
    return streams.equals(other.streams) && key.equals(other.key);
  }

  String describeFilter() {
    return (streams.isEmpty() ? "all streams" : String.join(" ", streams))
        + (key.isEmpty() ? "" : " with --key " + key);
  }

  /** Each parameter starts with an ampersand. */
  String query() {
    StringBuilder query = new StringBuilder();
    streams.forEach(stream -> query.append("&stream=").append(Api.encode(stream)));
    if (!key.isEmpty()) {
      query.append("&key=").append(Api.encode(key));
    }
    if (from != null) {
      query.append("&from=").append(Api.encode(from.toString()));
    }
    return query.toString();
  }
}
