package io.parley.app.correction.http;

import io.parley.access.Caller;
import io.parley.api.http.Paging;
import io.parley.api.log.EntryJson;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Json;
import io.parley.app.view.EntryReader;
import io.parley.crdt.VersionVector;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogSieve;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A page of corrections, newest first, on a server or in the in-memory cluster. */
public final class CorrectionList {
  private CorrectionList() {}

  /**
   * The filter of a request. A pattern is narrowed to the streams that the caller may read, but a
   * single stream that the caller may not read is refused.
   */
  public static EntryFilter filter(
      Caller caller,
      String stream,
      @Nullable String key,
      @Nullable String from,
      @Nullable String to) {
    if (!Patterns.hasWildcard(stream)) {
      caller.rights().requireReadStream(StreamPattern.requireName(stream));
    }
    return new FilterQuery(List.of(stream), key, from, to).readableBy(caller);
  }

  /**
   * The JSON of a page. {@code limit} and {@code after} are the unparsed query parameters.
   *
   * @param newest reads the entries that the filter selects, newest first
   */
  public static byte[] page(
      WholeLog log,
      EntryFilter filter,
      LogSieve.Source newest,
      @Nullable String limit,
      @Nullable String after) {
    LogPage page =
        LogSieve.page(
            newest,
            Optional.ofNullable(after).map(EntryJson::position),
            Paging.limit(limit),
            EventLog.PAGE_BYTES,
            entry -> Corrections.isCorrection(entry.mediaType(), entry.attributes().writer()));
    // The second argument says whether the archive has selected entries, which the list leaves out.
    return EntryJson.list(
        log.resolve(page, EventLog.PAGE_BYTES),
        log.counts().after(VersionVector.EMPTY, filter).entries() > 0,
        entry ->
            EntryJson.ofEvent(
                entry,
                EntryReader.event(entry).orElse(entry),
                Json.object(),
                UnaryOperator.identity()));
  }
}
