package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.scan.PageCut;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Decides how much of a peer's page a batch may take, and changes nothing. {@link DeltaCheck}
 * checks each delta.
 *
 * <p>A page is taken only in part for three reasons: it has timestamps that are too far ahead (I5),
 * it has more of another node's writes than its sender can prove (I12), or it replaces more bytes
 * than one transaction may. The part has one <b>end</b> for all origins, which is the last
 * timestamp taken. So no cell is taken without its causes (I10). The end falls between commits
 * where it can (I13).
 *
 * <p>For example, n2 sends its own entry with the timestamp 110, and a commit of n3 with the
 * timestamps 100 and 101. It may bring n3's writes only up to the first of those. The end would be
 * 100, but that divides the commit, so it is 99. n2's own entry is left out too, because n2 may
 * have seen the commit when it wrote the entry.
 */
final class PageCheck {

  /** The accepted part of each delta, and the outcome for the page. */
  record Taken(List<DeltaCheck.Accepted> accepted, WriteBatch.Applied applied) {}

  private final WriteSet writeSet;
  private final Origin current;
  private final long latest;

  /**
   * @param writeSet the state to check against
   * @param current the origin of this node's own writes
   * @param latest the greatest timestamp that is accepted (I5)
   */
  PageCheck(WriteSet writeSet, Origin current, long latest) {

    this.writeSet = writeSet;
    this.current = current;
    this.latest = latest;
  }

  /** Checks a page as {@link WriteBatch#apply} describes. */
  Taken check(List<Delta> deltas, Set<Origin> forked, ToLongFunction<Origin> max)
      throws RefusedException {
    List<Delta> wanted = wanted(deltas, forked);
    // First find the end. The clock bounds it, and so does the first new cell that the sender may
    // not bring.
    long end = latest;
    Cell tooFarAhead = null;
    Set<Origin> unproved = new TreeSet<>();
    for (Delta delta : wanted) {
      long allowed = max.applyAsLong(delta.origin());
      if (delta.to() > allowed) {
        unproved.add(delta.origin());
        // Versions that are here already need no proof, so they do not end the part.
        end = Math.min(end, endBefore(delta, Math.max(allowed, version(delta.origin()))));
      }
      Cell last = delta.cells().isEmpty() ? null : delta.cells().get(delta.cells().size() - 1);
      if (last != null && last.timestamp() > latest && last.version() > version(delta.origin())) {
        tooFarAhead = last;
      }
    }
    boolean partial = tooFarAhead != null || !unproved.isEmpty();
    end = partial ? betweenCommits(wanted, end) : end;
    List<DeltaCheck.Accepted> accepted = acceptUpTo(wanted, end, partial);
    // Only the accepted cells show how many bytes they replace. If that is too many, the page is
    // checked again with an earlier end.
    long overflowAt = overflowAt(accepted);
    boolean overflows = overflowAt != Long.MAX_VALUE && overflowAt <= end;
    if (overflows) {
      accepted = acceptBeforeOverflow(wanted, overflowAt);
    }
    checkOrigins(accepted);
    return new Taken(
        accepted, new WriteBatch.Applied(advances(accepted), tooFarAhead, unproved, overflows));
  }

  /**
   * Accepts the whole commits before a timestamp. If there are none although the batch has replaced
   * nothing yet, a single commit is too large, such as one that deletes many large registers. It is
   * then divided, or replication would never get past it.
   */
  private List<DeltaCheck.Accepted> acceptBeforeOverflow(List<Delta> wanted, long overflowAt)
      throws RefusedException {
    List<DeltaCheck.Accepted> wholeCommits =
        acceptUpTo(wanted, betweenCommits(wanted, overflowAt - 1), true);
    return !advances(wholeCommits) && writeSet.replacedBytes() == 0
        ? acceptUpTo(wanted, overflowAt - 1, true)
        : wholeCommits;
  }

  private boolean advances(List<DeltaCheck.Accepted> accepted) {
    return accepted.stream().anyMatch(one -> one.state().version() > version(one.state().origin()));
  }

  /** The latest end up to {@code limit} that divides no commit (I13). */
  private static long betweenCommits(List<Delta> deltas, long limit) {
    // Maps a cell's timestamp to that of the next cell of its commit. The end must not be between
    // them.
    NavigableMap<Long, Long> continued = new TreeMap<>();
    for (Delta delta : deltas) {
      for (int i = 1; i < delta.cells().size(); i++) {
        Cell cell = delta.cells().get(i - 1);
        Cell next = delta.cells().get(i);
        if (cell.timestamp() <= limit && PageCut.sameCommit(cell, next)) {
          continued.merge(cell.timestamp(), next.timestamp(), Math::max);
        }
      }
    }
    // Go backwards, because moving the end before one commit may put it inside another origin's.
    long end = limit;
    for (Map.Entry<Long, Long> step : continued.descendingMap().entrySet()) {
      if (step.getValue() > end) {
        end = step.getKey() - 1;
      }
    }
    return end;
  }

  private long version(Origin origin) {
    return writeSet.state(origin).version();
  }

  /** The deltas that bring new versions. */
  private List<Delta> wanted(List<Delta> deltas, Set<Origin> forked) throws RefusedException {
    List<Delta> wanted = new ArrayList<>();
    Set<Origin> once = new HashSet<>();
    for (Delta delta : deltas) {
      if (!once.add(delta.origin())) {
        throw new RefusedException(
            Refusal.INVALID,
            delta.origin(),
            "deltas: got two of " + delta.origin() + ", want one for each origin");
      }
      if (delta.to() > version(delta.origin()) && !forked.contains(delta.origin())) {
        wanted.add(delta);
      }
    }
    return wanted;
  }

  /**
   * Checks each delta, and accepts its cells up to the timestamp {@code end}.
   *
   * @param partial whether cells may be left out, so that an origin advances only to its last
   *     accepted cell, and not to the delta's last version
   */
  private List<DeltaCheck.Accepted> acceptUpTo(List<Delta> wanted, long end, boolean partial)
      throws RefusedException {
    DeltaCheck check = new DeltaCheck(end, partial, writeSet);
    List<DeltaCheck.Accepted> accepted = new ArrayList<>();
    for (Delta delta : wanted) {
      accepted.add(check.check(writeSet.state(delta.origin()), delta));
    }
    return accepted;
  }

  /**
   * The timestamp of the first cell after this batch exceeds its limit of replaced bytes; {@code
   * Long.MAX_VALUE} if there is none. The page's own size says nothing about that, because a
   * deletion of a few bytes may replace the largest value.
   */
  private long overflowAt(List<DeltaCheck.Accepted> accepted) {
    List<NamedCell> replacing =
        accepted.stream()
            .flatMap(one -> one.cells().stream())
            .filter(NamedCell.class::isInstance)
            .map(NamedCell.class::cast)
            .filter(NamedCell::replacesLargeValues)
            .collect(Collectors.toCollection(ArrayList::new));
    long replaced = writeSet.replacedBytes();
    // This upper bound spares most pages the lookups below.
    long possible =
        Math.min(replacing.size() * (long) Limits.MAX_VALUE_BYTES, writeSet.usage().bytes());
    if (replaced + possible <= Limits.MAX_REPLACED_BYTES) {
      return Long.MAX_VALUE;
    }
    replacing.sort(Comparator.comparingLong(Cell::timestamp));
    Set<CellKey> names = new HashSet<>();
    long last = -1;
    for (NamedCell cell : replacing) {
      // Take all cells of one timestamp or none. Otherwise a page could repeat without progress.
      if (replaced > Limits.MAX_REPLACED_BYTES && cell.timestamp() > last) {
        return cell.timestamp();
      }
      last = cell.timestamp();
      if (names.add(CellKey.of(cell))) {
        for (NamedCell rival : writeSet.named(cell.kind(), cell.name())) {
          replaced += rival.weight();
        }
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * The end that leaves out the cells above a version; {@code Long.MAX_VALUE} if there are none.
   */
  private static long endBefore(Delta delta, long version) {
    return delta.cells().stream()
        .filter(cell -> cell.version() > version)
        .mapToLong(cell -> cell.timestamp() - 1)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** Refuses the page if its new origins would exceed the bound on origins. */
  private void checkOrigins(List<DeltaCheck.Accepted> accepted) throws RefusedException {
    List<Origin> added =
        accepted.stream()
            .map(one -> one.state().origin())
            .filter(origin -> version(origin) == 0 && !origin.equals(current))
            .toList();
    if (added.isEmpty()) {
      return;
    }
    int held = writeSet.origins().size();
    int max = Limits.MAX_ORIGINS;
    // One place is reserved for this node's own origin if it has not written yet. Peers could
    // otherwise fill all places, and leave it unable to write.
    if (held + (version(current) == 0 ? 1 : 0) + added.size() > max) {
      Origin last = added.get(added.size() - 1);
      throw new RefusedException(
          Refusal.TOO_MANY_ORIGINS,
          last,
          "origins: got " + last + " beside " + max + ", want no more");
    }
  }
}
