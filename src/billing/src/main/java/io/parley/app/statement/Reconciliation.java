package io.parley.app.statement;

import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.PeriodState;
import io.parley.app.view.index.Rechecks;
import io.parley.app.view.index.Ruling;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Key;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes a view's rows follow its final statements, so that totals, searches and tables count what
 * was billed. Suppose that during a split n1 and n2 each accept sale 17, for 10 and for 12, and
 * that n2 bills the 12. By the log's order alone, the 10 would count if it was appended first, and
 * a retry would count once both had expired.
 *
 * <p>To <b>pin</b> a row is to give it the status that {@link Billing} finds, which the log's order
 * then no longer changes. Each step does the first of these that is due, and records its progress
 * in the index:
 *
 * <ol>
 *   <li>It <b>settles</b> the next final statement: it pins the rows that this has read, and their
 *       rivals.
 *   <li>It compares the {@link Rechecks} that removals have left. A correction that has lost its
 *       credit becomes a conflict; see {@link CorrectionRulings}.
 *   <li>It compares the rows that are new since the last step.
 * </ol>
 *
 * <p>If a statement has billed an entry that is gone, the entry's rivals can be in any period, so
 * all rows count as new again. If a settled statement turns out superseded, its pins cannot be
 * undone, and the view is rebuilt. A view with no rivals and no gone entries needs no scan at all.
 * For one thread.
 */
public final class Reconciliation {
  /** One step compares so many versions of each log. */
  private static final long STEP_VERSIONS = 65_536;

  /** A statement is settled in parts of so many versions, whose identities are held in memory. */
  private static final long SETTLED_VERSIONS = 262_144;

  private static final int PINS_AT_ONCE = 1024;

  private final History history;

  /** The final statements. */
  private final Chain chain;

  private final PeriodRows rows;
  private final VersionVector upTo;
  private final Predicate<Statement> hasIdentityList;
  private final Consumer<Ruling> target;
  private final CorrectionRulings corrections;

  /**
   * The rechecks that were due at construction. Later ones follow from removals that {@link
   * #history} does not know, so they are left to the next instance.
   */
  private final Rechecks.Due rechecks;

  /** Whether the corrections are too many for a step, and are left to {@link #recheckDeferred}. */
  private final boolean defersCorrections;

  /** Whether {@link #recheck} has run. {@link #rechecks} stays as it is, and would be due again. */
  private boolean rechecked;

  /**
   * @param history of the final statements only
   * @param issued also has the provisional ones
   * @param upTo how far the rows have read the log
   * @param hasIdentityList whether a statement still has its list of identities
   * @param target commits a ruling, or throws
   */
  public Reconciliation(
      History history,
      Chain issued,
      PeriodRows rows,
      VersionVector upTo,
      Predicate<Statement> hasIdentityList,
      Consumer<Ruling> target) {
    this.history = history;
    this.chain = history.chain();
    this.rows = rows;
    this.upTo = upTo;
    this.hasIdentityList = hasIdentityList;
    this.target = target;
    this.rechecks = rows.rechecks();
    this.defersCorrections = !history.lacking().isEmpty() && rows.hasManyCorrections();
    this.corrections = new CorrectionRulings(history, issued, rows, this::hasIdentityLists, target);
  }

  /** Takes the first step that is due, and returns whether there is more to do. */
  public boolean step() {
    PeriodState state = rows.state();
    for (Statement statement : chain.all()) {
      long serial = statement.summary().serial();
      // The rows were settled with a statement that a rival has since replaced.
      if (serial == state.serial() && !statement.id().equals(state.statement())) {
        target.accept(new Ruling.Rebuild());
      } else if (serial > state.serial()) {
        boolean reached = upTo.covers(statement.summary().cursor());
        if (reached) {
          settle(statement, state);
        }
        return reached;
      }
    }

    return isLatest(state)
        && (recheck() || (!state.compared().covers(upTo) && compare(state.compared())));
  }

  /**
   * Whether the rows are settled with exactly this chain. Another thread may have settled a newer
   * one, and this instance must then leave the rows alone.
   */
  private boolean isLatest(PeriodState state) {
    return chain.last().map(one -> one.summary().serial()).orElse(0L) == state.serial();
  }

  /**
   * Rechecks the corrections if they were too many for a step. Other threads may take steps
   * meanwhile, because whatever outdates its verdicts also asks for another recheck.
   */
  public void recheckDeferred() {
    if (defersCorrections && rechecks.corrections() && isLatest(rows.state())) {
      pin(rows::forEachRevised, null);
      target.accept(new Ruling.Rechecked(rechecks));
    }
  }

  /**
   * Judges again the rows that removals have put in doubt, and returns whether any were due. These
   * are the rows whose rival was removed, and all corrections if a billed entry may be gone.
   */
  private boolean recheck() {
    var due =
        new Rechecks.Due(
            rechecks.corrections() && !defersCorrections, rechecks.copies(), rechecks.serial());
    if (rechecked || due.isEmpty()) {
      return false;
    }
    if (!chain.all().isEmpty()) {
      List<ViewRow> survivors = rows.rowsOf(rechecks.copies());
      pin(action -> action.accept(survivors), null);
      if (due.corrections() && !history.lacking().isEmpty()) {
        pin(rows::forEachRevised, null);
      }
    }
    target.accept(new Ruling.Rechecked(due));
    rechecked = true;
    return true;
  }

  /** Pins the rows that a final statement has decided, and records that the rows follow it. */
  private void settle(Statement statement, PeriodState state) {
    Period period = statement.period();
    VersionVector cursor = statement.summary().cursor();
    // The rows beyond the statement's cursor will be compared again, because they may be rivals of
    // entries that it has billed.
    VersionVector compared = state.compared().minimum(cursor);
    // The rows can differ from the statement only if one has a rival, if a billed entry may be
    // gone, or if the statement has left out an entry for a rival that may be gone since.
    if (rows.hasRivals() || history.lacking().contains(statement) || statement.hasLeftOutRivals()) {
      if (pinPeriod(statement) < statement.summary().figures().entries()) {
        // A billed entry is gone, and its rivals may be anywhere.
        compared = VersionVector.EMPTY;
      }
    }
    if (statement.summary().figures().credited() > 0 && rows.hasConflicts() && !defersCorrections) {
      // A correction may have been held back while its credit was provisional.
      pin(rows::forEachRevised, null);
    }

    target.accept(
        new Ruling.Settle(statement.id(), statement.summary().serial(), period, cursor, compared));
  }

  /**
   * Pins the period's rows beyond the previous statement, and counts those that this one billed.
   */
  private long pinPeriod(Statement statement) {
    long billed = 0;
    for (VersionVector at = chain.cursorBefore(statement); !at.covers(upTo); ) {
      VersionVector from = at;
      VersionVector end = towards(from, upTo, SETTLED_VERSIONS);
      billed +=
          pin(action -> rows.forEachBetween(statement.period(), from, end, action), statement);
      at = end;
    }
    return billed;
  }

  /**
   * Advances each origin of {@code from} by at most so many versions, but not beyond {@code to}.
   */
  private static VersionVector towards(VersionVector from, VersionVector to, long versions) {
    Map<Origin, Long> step = new HashMap<>();
    to.above(from)
        .forEach((origin, end) -> step.put(origin, Math.min(end, from.get(origin) + versions)));
    return from.merge(VersionVector.of(step));
  }

  /**
   * Compares the next new rows with the statements. Without rivals or gone entries nothing can
   * differ, so it skips to the end. It always returns true, so that the caller takes another step.
   */
  private boolean compare(VersionVector from) {
    VersionVector next = upTo;
    if (!chain.all().isEmpty() && (rows.hasRivals() || !history.lacking().isEmpty())) {
      VersionVector end = towards(from, upTo, STEP_VERSIONS);
      pin(action -> rows.forEachBetween(from, end, action), null);
      next = end;
    }
    target.accept(new Ruling.Compared(from, from.merge(next)));
    return true;
  }

  /**
   * Pins some rows and their rivals to the statuses that statements have decided.
   *
   * @param settling null unless the rows are those of this statement
   * @return how many of these rows that statement has billed; 0 without a statement
   */
  private long pin(History.Chunks chunks, @Nullable Statement settling) {
    Billing billing = history.billing(rows, chunks, upTo);
    Map<EntryRef, ViewRow> pins = new LinkedHashMap<>();
    long[] billed = {0};
    chunks.forEach(
        chunk -> {
          Map<Key, List<ViewRow>> all = rows.copies(chunk);
          if (!history.lacking().isEmpty()) {
            rows.prefetchVersions(chunk);
          }
          for (ViewRow row : chunk) {
            List<ViewRow> namesakes = all.getOrDefault(row.identity(), List.of());
            boolean readByThisStatement = settling != null && billing.isReadBy(settling, row);
            addCorrectionPin(billing, row, pins);
            // A counted row that is alone with its identity was compared when its own statement
            // was settled.
            if (!row.copied()
                && row.status() == Status.COUNTED
                && !readByThisStatement
                && billing.isRead(row)) {
              continue;
            }
            if (readByThisStatement && billing.statusWhenRead(row, namesakes) == Status.COUNTED) {
              billed[0]++;
            }
            addPinsWithRivals(billing, row, namesakes, pins);
            if (pins.size() >= PINS_AT_ONCE) {
              flush(pins);
            }
          }
          corrections.reportLostCredits(billing, chunk);
        });
    flush(pins);
    return billed[0];
  }

  /** Adds a pin if the row is a correction whose status or period has to change. */
  private void addCorrectionPin(Billing billing, ViewRow row, Map<EntryRef, ViewRow> pins) {
    if (row.correction() != null && row.ref().isCoveredBy(upTo)) {
      ViewRow ruled = corrections.ruleOn(billing, row);
      if (ruled.status() != row.status() || ruled.reading().time() != row.reading().time()) {
        pins.put(row.ref(), ruled);
      }
    }
  }

  /**
   * Adds the pins for a row and for the other rows with its identity. Another row is skipped if
   * both count. They are then separate events under a reused id, and judging all rows for each of
   * them would be costly for an id that is reused daily.
   */
  private void addPinsWithRivals(
      Billing billing, ViewRow row, List<ViewRow> namesakes, Map<EntryRef, ViewRow> pins) {
    addPin(billing, row, namesakes, pins);
    namesakes.stream()
        .filter(other -> other.status() != Status.COUNTED || row.status() != Status.COUNTED)
        .forEach(other -> addPin(billing, other, namesakes, pins));
  }

  /** Adds a pin if statements have decided a row's status, unless the row counts and stays so. */
  private void addPin(
      Billing billing, ViewRow row, List<ViewRow> namesakes, Map<EntryRef, ViewRow> pins) {
    if (row.ref().isCoveredBy(upTo) && !pins.containsKey(row.ref())) {
      Billing.Verdict verdict = billing.judgeCopies(row, namesakes);
      boolean counts = verdict.status() == Status.COUNTED && row.status() == Status.COUNTED;
      if (verdict.fixed() && !counts && row.identity() != null && hasIdentityLists(row)) {
        pins.put(row.ref(), row.with(verdict.status(), row.copied()));
      }
    }
  }

  /**
   * Whether all statements of a row's period still have their lists. Without them, a billed row
   * would seem not to be billed.
   */
  private boolean hasIdentityLists(ViewRow row) {
    return chain.of(history.view().periodAt(row.reading().time())).stream()
        .allMatch(hasIdentityList);
  }

  private void flush(Map<EntryRef, ViewRow> pins) {
    if (!pins.isEmpty()) {
      target.accept(new Ruling.Pin(List.copyOf(pins.values())));
      pins.clear();
    }
  }
}
