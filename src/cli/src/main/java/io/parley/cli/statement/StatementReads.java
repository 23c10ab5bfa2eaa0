package io.parley.cli.statement;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells which statements have read an entry, to find the period of an entry without a body. Such an
 * entry has no time of its own any more. But each statement has a cursor, and an <b>account</b>
 * that says how many entries it has left out as erased or lost.
 */
@NullMarked
final class StatementReads {
  /** The part of the logs that a statement was the first of its period to read. */
  private record Range(Statement statement, VersionVector after, VersionVector upTo) {}

  /** The cursor of each closed period's last statement, by the start of the period. */
  private final Map<Long, VersionVector> cursors = new HashMap<>();

  /** The ranges of the statements whose account may have erased or lost entries. */
  private final List<Range> withLosses = new ArrayList<>();

  StatementReads(Chain chain) {
    for (Statement one : chain.all()) {
      VersionVector upTo = one.summary().cursor();
      VersionVector after = cursors.getOrDefault(one.period().start(), VersionVector.EMPTY);
      cursors.put(one.period().start(), upTo);
      Fates fates = one.summary().account().total();
      if (fates.mayHave(Fate.ERASED) || fates.mayHave(Fate.LOST)) {
        withLosses.add(new Range(one, after, upTo));
      }
    }
  }

  boolean isClosed(Period period) {
    return cursors.containsKey(period.start());
  }

  boolean hasRead(Period period, EntryRef entry) {
    return entry.isCoveredBy(cursors.getOrDefault(period.start(), VersionVector.EMPTY));
  }

  /**
   * Returns the periods to which an entry without a body may belong. Each has a statement that was
   * the first of the period to read the entry, and whose account admits an entry that was erased or
   * lost as this one was. That does not prove the period, but a check of that period then reports
   * the entry.
   *
   * @param site null for any
   */
  List<Period> admitting(EntryRef entry, Gap why, @Nullable String site) {
    return withLosses.stream()
        .filter(one -> entry.isCoveredBy(one.upTo()) && !entry.isCoveredBy(one.after()))
        .map(Range::statement)
        .filter(one -> fates(one, site).count(why == Gap.ERASED ? Fate.ERASED : Fate.LOST) > 0)
        .map(Statement::period)
        .toList();
  }

  /**
   * Whether a period's statements have read an erased entry, and say that it was none of theirs.
   */
  boolean denies(Period period, EntryRef entry, String site) {
    return hasRead(period, entry)
        && withLosses.stream()
            .map(Range::statement)
            .filter(one -> one.period().start() == period.start())
            .noneMatch(one -> fates(one, site).mayHave(Fate.ERASED));
  }

  private static Fates fates(Statement statement, @Nullable String site) {
    return site == null
        ? statement.summary().account().total()
        : statement.summary().account().of(site);
  }
}
