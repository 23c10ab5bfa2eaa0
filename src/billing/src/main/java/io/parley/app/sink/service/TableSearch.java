package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.TargetException;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.RowQuery;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches the tables of all sinks for rows that an erasure must delete although their entries have
 * expired. The log has no bodies of such entries, so only the tables can tell which of them match.
 */
record TableSearch(Sinks.Parts parts) {
  /** Empty if a table cannot be asked now. It connects only if one of the streams has expiries. */
  Optional<List<RowQuery.Found>> find(Collection<Sink> sinks, List<RowQuery> all) {
    if (sinks.stream().anyMatch(sink -> mayHaveUnnoticedRestore(sink, all))) {
      return Optional.empty();
    }
    List<RowQuery> queries =
        all.stream().filter(query -> parts.hasExpiries(List.of(query.stream()))).toList();
    if (!new MissedSearches(parts).record(queries)) {
      return Optional.empty();
    }
    Set<RowQuery.Found> found = new LinkedHashSet<>();
    for (Sink sink : sinks) {
      SinkDefinition definition = sink.setup().definition();
      List<RowQuery> own =
          queries.stream()
              .filter(
                  query ->
                      definition == null
                          || Patterns.anyCovers(definition.patterns(), query.stream()))
              .toList();
      if (own.isEmpty() || !sink.setup().mayHaveTable()) {
        continue;
      }
      // The caller must not wait for a database that the sink's own thread cannot reach.
      if (definition == null || !sink.isUpToDate()) {
        return Optional.empty();
      }

      try {
        found.addAll(sink.setup().newTable(parts).findRows(own));
        sink.searched(null);
      } catch (TargetException e) {
        sink.searched(e);
        return Optional.empty();
      }
    }
    return Optional.of(List.copyOf(found));
  }

  /**
   * Whether the search must wait until this node has checked a sink's table for a restore. A
   * restored node uses versions again, so a later expiry can make the row of a lost entry look like
   * that of an expired one. Only this search finds such a row, so it waits even if the stream has
   * no expiries yet.
   */
  private static boolean mayHaveUnnoticedRestore(Sink sink, List<RowQuery> queries) {
    SinkDefinition definition = sink.setup().definition();
    return definition != null
        && sink.awaitsComparison()
        && queries.stream()
            .anyMatch(
                query ->
                    query.site() == null
                        && Patterns.anyCovers(definition.patterns(), query.stream()));
  }
}
