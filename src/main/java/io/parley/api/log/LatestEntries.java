package io.parley.api.log;

import io.parley.api.problem.RequestException;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.error.UnknownNameException;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.replica.ReplicaState;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pages of the log, newest first. */
final class LatestEntries {
  private static final Pattern ID = Pattern.compile("([^/]+)/([0-9]{1,18})");

  private LatestEntries() {}

  /**
   * @param before an entry's id. Unlike a cursor, a reader also has it for streamed entries
   */
  static byte[] page(LogReader reader, ReplicaState state, @Nullable String before, int max) {
    Optional<LogPosition> end =
        Optional.ofNullable(before).filter(id -> !id.isEmpty()).map(id -> find(reader, state, id));
    LogPage page = reader.latest(state, end, max, PageBudget.PAGE_BYTES);
    return EntryJson.page(
        page.entries(),
        Json.object().add("feed", FeedCursor.encode(state.version())).add("more", page.more()));
  }

  private static LogPosition find(LogReader reader, ReplicaState state, String id) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      throw RequestException.invalid(
          "before: got %s, want an entry's origin, '/' and its sequence".formatted(Quoted.of(id)));
    }
    return reader
        .entry(state, Origin.parse(parts.group(1)), Long.parseLong(parts.group(2)))
        .map(LogPosition::of)
        .orElseThrow(() -> new UnknownNameException("before: this node has no entry " + id));
  }
}
