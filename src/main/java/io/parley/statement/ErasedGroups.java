package io.parley.statement;

import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.view.index.Cell;
import io.parley.view.index.PeriodRows;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.index.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the groups of a statement's lines whose entries were erased after they had been billed. */
public final class ErasedGroups {
  private final Erasures erasures;
  private final long opened;

  /** By {@link Trace#group}. */
  private final Map<Integer, Long> counts = new HashMap<>();

  /** The same, without the groups of the lines that were seen. */
  private final Map<Integer, Long> outside;

  /**
   * Whether entries may have been erased that have left no trace here, and that no key explains.
   */
  private final boolean untraced;

  /** The sites of whose entries the same holds. */
  private final Set<String> untracedSites = new HashSet<>();

  public ErasedGroups(Statement statement, Chain chain, PeriodRows rows, Erasures erasures) {
    Summary summary = statement.summary();
    this.erasures = erasures;
    this.opened = summary.place().opened();
    VersionVector after = chain.cursorBefore(statement);
    VersionVector upTo = summary.cursor();
    rows.forEachErased(
        statement.period(),
        chunk ->
            chunk.stream()
                .filter(
                    one ->
                        one.erased() >= opened
                            && one.ref().isCoveredBy(upTo)
                            && !one.ref().isCoveredBy(after))
                .forEach(one -> counts.merge(one.group(), 1L, Long::sum)));
    this.outside = new HashMap<>(counts);
    boolean ownKeys = summary.heading().definition().key() == null;
    boolean unread =
        Math.max(rows.state().unreadErased(), rows.state().unreadExpired())
            >= summary.figures().earliest();
    List<ErasureCell> later =
        unread
            ? erasures.all().stream().filter(one -> one.absence().time() >= opened).toList()
            : List.of();
    this.untraced =
        later.stream().anyMatch(one -> one.scope() == null && (one.entry() != null || !ownKeys));
    for (ErasureCell one : later) {
      Provenance.Scope scope = one.scope();
      if (scope != null
          && scope.to() > summary.figures().earliest()
          && (scope.ofEntry() || !ownKeys || scope.to() < opened)) {
        untracedSites.add(scope.site());
      }
    }
  }

  /** Whether all entries of a group were erased. */
  public boolean hasAll(Cell group) {
    String key = group.key();
    return (key != null && erasures.coversKey(key, group.stream(), group.site(), opened))
        || count(group) >= group.sums().count();
  }

  /** Whether the group's figures may include an erased entry. */
  public boolean mayHaveSome(Line line, Cell group) {
    return untraced
        || untracedSites.contains(group.site())
        || (line.detail() == Line.Detail.FIELDS ? count(group) > 0 : !counts.isEmpty());
  }

  /** Takes note of a line that still exists. */
  public void see(Line line) {
    if (counts.isEmpty()) {
      return;
    }
    if (line.detail() == Line.Detail.FIELDS) {
      line.groups().forEach(group -> outside.remove(Trace.groupOf(group)));
    } else {
      // Any erased entry may be one of this line.
      outside.clear();
    }
  }

  /** How many billed entries were certainly erased and are in none of the lines seen. */
  public long outsideLines() {
    return outside.values().stream().mapToLong(Long::longValue).sum();
  }

  private long count(Cell group) {
    return counts.isEmpty() ? 0 : counts.getOrDefault(Trace.groupOf(group), 0L);
  }
}
