package io.parley.app.sink.service;

import io.parley.app.sink.Doubt;
import io.parley.app.sink.SinkDefinition;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reports erasures as incomplete while a sink's table may have kept a row that they were meant to
 * delete.
 *
 * <p>A site's erasure names an entry by its id. If the entry has expired here and the id was
 * reused, the table cannot tell which row is meant, and raises an {@link Doubt.Cause#AMBIGUITY}
 * doubt. This class lists the table among the {@link IncompleteSearches} while that doubt is open.
 * A correction can raise the same doubt, and the doubt does not say what has raised it, so any
 * erasure of a site's entry in the sink's streams counts. For one thread at a time.
 */
final class AmbiguousErasures {
  private static final IncompleteSearches.Cause CAUSE = IncompleteSearches.Cause.TABLE;

  private final Sinks.Parts parts;
  private final String sink;

  /** The doubt and the time of the last erasure that the list has followed. */
  private List<?> followed = List.of();

  AmbiguousErasures(Sinks.Parts parts, String sink) {
    this.parts = parts;
    this.sink = sink;
  }

  /**
   * Lists the table as incompletely searched, or takes it off the list, as the doubt requires. Call
   * it before the erasures count as applied to the table, so that none is reported as complete in
   * between.
   */
  void follow(Doubt doubt, @Nullable SinkDefinition definition) {
    List<?> now = List.of(doubt, parts.views().removals().erasures().latest);
    if (definition == null || now.equals(followed)) {
      return;
    }
    OptionalLong due = doubt.settled() ? OptionalLong.empty() : lastErasure(definition);
    OptionalLong listed =
        IncompleteSearches.stored(parts.store()).stream()
            .filter(one -> one.is(CAUSE, sink))
            .mapToLong(IncompleteSearches.Item::time)
            .max();
    if (!due.equals(listed)) {
      parts.commit(
          batch -> {
            IncompleteSearches.remove(batch, CAUSE, sink);
            due.ifPresent(time -> IncompleteSearches.add(batch, time, CAUSE, sink));
          });
    }
    followed = now;
  }

  /**
   * The time of the last erasure of a site's entry in the sink's streams. A record whose scope ends
   * at 0 is ignored: it covers no row here, and only carries an erasure to other sites.
   */
  private OptionalLong lastErasure(SinkDefinition definition) {
    return parts.views().removals().erasures().all().stream()
        .filter(one -> one.scope() != null && one.scope().ofEntry() && one.scope().to() > 0)
        .filter(
            one -> one.stream() != null && Patterns.anyCovers(definition.patterns(), one.stream()))
        .mapToLong(ErasureCell::timestamp)
        .max();
  }
}
