package io.parley.app.statement;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Measure;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.Sums;
import io.parley.app.view.query.Slice;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes the part of a statement that a restricted reader may see. A {@link Slice} selects some
 * keys or sites. Call {@link #add} with every line in which the slice may have a part, and then
 * {@link #summary}.
 */
public final class StatementSlice {
  private final Summary whole;
  private final Slice slice;
  private final List<Measure> measures;
  private final Sums billed;
  private final Sums credits;
  private long entries;
  private long credited;
  private long keys;
  private long linesSeen;
  private List<@Nullable String> lastValues = List.of();

  /** Whether a line has no groups, so that it can be neither divided nor added to another. */
  private boolean ungrouped;

  public StatementSlice(Summary whole, Slice slice) {
    this.whole = whole;
    this.slice = slice;
    this.measures = whole.heading().definition().values();
    this.billed = new Sums(measures);
    this.credits = new Sums(measures);
  }

  /** The part of a line that is in a slice, if any. The part of some sites has no unique values. */
  public static Optional<Line> part(Line line, Slice slice, List<Measure> measures) {
    if (!slice.hasKey(line.key())) {
      return Optional.empty();
    }
    if (slice.sites().isEmpty()) {
      return Optional.of(line);
    }
    List<Cell> groups = line.groups().stream().filter(one -> slice.hasSite(one.site())).toList();
    List<Cell> credits = line.credits().stream().filter(one -> slice.hasSite(one.site())).toList();
    if (groups.isEmpty() && credits.isEmpty()) {
      return Optional.empty();
    }
    Sums billed = new Sums(measures);
    Sums credited = new Sums(measures);
    groups.forEach(one -> billed.add(one.sums()));
    credits.forEach(one -> credited.add(one.sums()));
    return Optional.of(
        new Line(
            line.key(),
            billed.count(),
            Sums.net(measures, billed, credited),
            line.detail(),
            groups,
            credited.count(),
            credits));
  }

  public void add(Line line) {
    linesSeen++;
    ungrouped |= slice.hasKey(line.key()) && line.detail() == Line.Detail.NONE;
    part(line, slice, measures)
        .ifPresent(
            part -> {
              keys++;
              entries += part.entries();
              credited += part.credited();
              lastValues = part.values();
              part.groups().forEach(one -> billed.add(one.sums()));
              part.credits().forEach(one -> credits.add(one.sums()));
            });
  }

  /**
   * A summary with the slice's figures, which names no user, site or log; empty if the slice has no
   * part.
   */
  public Optional<Summary> summary() {
    boolean lacking = lacksLines();
    if (keys == 0 && !lacking) {
      return Optional.empty();
    }
    var figures =
        new Summary.Figures(entries, keys, 0, 0, whole.place().opened(), values(), credited);
    return Optional.of(
        new Summary(
            whole.heading(),
            whole.place(),
            whole.serial(),
            null,
            List.of(),
            null,
            figures,
            Account.EMPTY,
            whole.forced(),
            List.of(),
            whole.partial() || lacking,
            null));
  }

  private List<@Nullable String> values() {
    // A single line keeps its own values, which include the unique counts that sums lack.
    if (keys == 1) {
      return lastValues;
    }
    return ungrouped && slice.sites().isEmpty()
        ? Collections.<@Nullable String>nCopies(measures.size(), null)
        : Sums.net(measures, billed, credits);
  }

  /** Whether entries of the sites may be in lines that were erased, or that have no groups. */
  private boolean lacksLines() {
    if (slice.sites().isEmpty()) {
      return false;
    }
    if (!slice.keys().isEmpty()) {
      return ungrouped;
    }
    // If the account knows how many entries the sites had, compare with that. Otherwise any line
    // that is gone or has no groups may have held some.
    Fates fates = slice.sites().stream().map(whole.account()::of).reduce(Fates.NONE, Fates::plus);
    return fates.isKnown(Fate.BILLED)
        ? fates.count(Fate.BILLED) != entries - credited
        : ungrouped || linesSeen < whole.figures().keys();
  }
}
