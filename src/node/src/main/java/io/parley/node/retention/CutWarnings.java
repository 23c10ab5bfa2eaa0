package io.parley.node.retention;

import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Hold;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns of streams that make the database grow for ever. A log's headers can be deleted
 * (<b>cut</b>) only from its start, so one stream that never expires keeps the headers of all later
 * entries.
 */
public final class CutWarnings {
  /** A user may mean to keep a stream, so it is named only once the logs hold this many headers. */
  private static final long MANY_HEADERS = 100_000;

  private CutWarnings() {}

  /**
   * Returns a warning for each stream that blocks the cut and has no limit that would ever end
   * that. A stream of statements is named however few headers there are. The store is read only
   * while a stream blocks the cut.
   */
  public static List<String> of(
      CleanerStatus cleaner, ReplicaState state, PolicyService policies, boolean hasArchive) {
    long headers =
        state.origins().values().stream()
            .mapToLong(one -> one.log().size() - one.pruning().firstSequence())
            .sum();
    try {
      return cleaner.holds().stream()
          .filter(hold -> hold.kind() == Hold.Kind.STREAM)
          .map(Hold::name)
          .distinct()
          .filter(stream -> StatementStreams.includes(stream) || headers >= MANY_HEADERS)
          .filter(stream -> staysForEver(policies.around(stream).rule(stream)))
          .map(stream -> warning(stream, hasArchive))
          .toList();
    } catch (StoreException e) {
      // The status must still be served, because it reports the store's failure.
      return List.of();
    }
  }

  private static boolean staysForEver(@Nullable PolicyRule<RetentionLimits> rule) {
    return rule == null
        || Stream.of(rule.retention(), rule.hardLimit(), rule.archive())
            .allMatch(RetentionLimits.NONE::equals);
  }

  private static String warning(String stream, boolean hasArchive) {
    return "retention: the database keeps growing, because stream \"%s\" stays in it for ever, and with it the headers of all later entries. %s: parley streams set %s --archive 1d"
        .formatted(
            stream,
            hasArchive ? "Run" : "Give all nodes the same parley.archive.url, and run",
            stream);
  }
}
