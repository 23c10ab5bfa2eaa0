package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.gossip.FailoverLine.Applied;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.lane.Copy;
import io.parley.replica.internal.lane.Item;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A line or an atomic group, as one node handles it in one attempt. */
final class FailoverItem implements Item {

  final List<FailoverLine> lines;

  /** For each line, the copy that the response names. Empty unless the item has succeeded. */
  final List<Applied> results = new ArrayList<>();

  private final int attempt;

  /** The line at which the node refuses the item, as for a limit or a right; -1 for none. */
  private final int refusedLine;

  private boolean recalled;

  FailoverItem(List<FailoverLine> lines, int attempt, int refusedLine) {
    this.lines = lines;
    this.attempt = attempt;
    this.refusedLine = refusedLine;
  }

  boolean isRecalled() {
    return recalled;
  }

  @Override
  public int lines() {
    return lines.size();
  }

  @Override
  public List<Change> changes() {
    return lines.stream().map(FailoverLine::change).toList();
  }

  @Override
  public boolean apply(WriteBatch batch) {
    try {
      batch.together(
          () -> {
            for (FailoverLine line : lines) {
              if (results.size() == refusedLine) {
                throw new UnsupportedOperationException();
              }
              results.add(line.stage(batch, attempt));
            }
          });
    } catch (UnsupportedOperationException refused) {
      results.clear();
    }
    return !results.isEmpty();
  }

  @Override
  public int cells(int line) {
    return results.get(line).cells();
  }

  @Override
  public void recall(WriteBatch batch, List<Copy> copies) {
    recalled = true;
    for (int i = 0; i < lines.size(); i++) {
      Copy copy = copies.get(i);
      FailoverLine line = lines.get(i);
      Applied real =
          line.copies.stream()
              .filter(one -> one.origin().equals(copy.origin()) && one.first() == copy.version())
              .filter(one -> one.cells() == copy.cells())
              // Two copies without cells can lie at the same version.
              .max(Comparator.comparingInt(Applied::attempt))
              .orElseThrow(() -> new Violation("I32 a mark names " + copy + " for " + line));
      Violation.unless(
          line.op != FailoverLine.Op.APPEND || batch.lanes().entry(copy).isPresent(),
          "I32 a node has the mark without the entry of %s",
          line);
      results.add(real);
    }
  }

  @Override
  public void refuse(String reason) {}

  /** Takes the copies from the lines again, because they were never committed. */
  void abandoned() {
    for (int i = 0; i < results.size() && !recalled; i++) {
      lines.get(i).copies.remove(results.get(i));
    }
  }

  /** Tells the lines of their new copies. */
  void staged(VersionVector versions) {
    for (int i = 0; i < results.size() && !recalled; i++) {
      results.set(i, results.get(i).in(versions));
      lines.get(i).copies.add(results.get(i));
    }
  }
}
