package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.view.ViewDefinition;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Draft;
import io.parley.view.rows.Key;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** What is known of the stored rows of a view. It is read again after any failure. */
final class Build {
  /** A change of any of these outdates what was read. */
  record Basis(long generation, long narrowed, int zoneRules) {}

  final Keys keys;
  final Basis basis;
  final ViewDefinition view;
  final PendingRemovals removals;
  final Map<Part, Counts> counts = new ConcurrentHashMap<>();
  volatile VersionVector cursor;
  volatile PeriodState state;
  VersionVector storedCursor;

  /**
   * @param view has the bounds that apply if the build is empty
   */
  Build(Keys keys, Basis basis, ViewDefinition view, SortedRows rows, Erasures erasures) {
    this.keys = keys;
    this.basis = basis;
    boolean allApplied =
        rows.get(keys.erasures()).filter(hash -> Arrays.equals(hash, hashOf(erasures))).isPresent();
    this.removals = new PendingRemovals(rows, keys, allApplied ? erasures : Erasures.NONE);
    for (Row row : rows.range(keys.counts(), keys.counts().end(), Integer.MAX_VALUE)) {
      counts.put(Part.read(suffix(row, keys.counts())), Counts.decode(row.content()));
    }
    Map<Origin, Long> read = new HashMap<>();
    for (Row row : rows.range(keys.cursors(), keys.cursors().end(), Integer.MAX_VALUE)) {
      read.put(suffix(row, keys.cursors()).origin(), new Bytes.Reader(row.content()).natural());
    }
    this.storedCursor = VersionVector.of(read);
    this.cursor = storedCursor;
    this.state =
        rows.get(keys.periodState())
            .map(PeriodState::decode)
            .orElse(PeriodState.initial(view.closed()));
    this.view = view.with(state.bounds());
  }

  private static Bytes.Reader suffix(Row row, Key prefix) {
    return new Bytes.Reader(row.key().without(prefix).bytes());
  }

  private static byte[] hashOf(Erasures erasures) {
    return new Bytes.Writer().fixed(erasures.hash).toBytes();
  }

  /** Adds its progress to a commit. */
  void store(Draft draft, VersionVector next, PeriodState nextState) {
    Map<Origin, Long> moved = next.above(storedCursor);
    draft.load(moved.keySet().stream().map(keys::cursor).toList());
    moved.forEach(
        (origin, version) ->
            draft.put(keys.cursor(origin), new Bytes.Writer().natural(version).toBytes()));
    if (removals.isEmpty()) {
      putChanged(draft, keys.erasures(), hashOf(removals.taken().erasures()));
    }
    if (view.period() != null) {
      putChanged(draft, keys.periodState(), nextState.encode());
    }
  }

  private static void putChanged(Draft draft, Key key, byte[] content) {
    if (!Arrays.equals(content, draft.get(key))) {
      draft.put(key, content);
    }
  }

  Counts counts(Predicate<String> streams) {
    return counts.entrySet().stream()
        .filter(part -> streams.test(part.getKey().stream()))
        .map(Map.Entry::getValue)
        .reduce(Counts.NONE, Counts::plus);
  }
}
