package io.parley.app.statement;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Measure;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.query.Slice;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.VersionVector;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out what a billing period's next statement would bill and credit. Closings, previews,
 * totals and the hold on retention all use this class, so they agree. A statement's <b>cursor</b>
 * is the position in the log up to which it has read, and a {@link Trace} is what the view keeps of
 * a row that has expired or was erased.
 *
 * <p>The statement covers what lies between the period's previous cursor and its own. A pass has
 * three parts:
 *
 * <ol>
 *   <li>The traces in that range give the counts of the entries that are gone.
 *   <li>{@link Billing} judges each row in that range, with its copies. The rows that count are
 *       billed.
 *   <li>A row that an earlier statement has read, and that a correction in the range has voided,
 *       moves to the voided ones. If it was billed, it is credited.
 * </ol>
 *
 * <p>The view goes on changing during a pass. If a row turns into a trace, it could be counted
 * twice or not at all, so those counts become unknown. If the winning copy of an event is removed,
 * its rival could be billed as well, so the pass fails and is repeated.
 *
 * <p>In a supplement, {@code unique} counts only new values, so {@link #tally} also reads the rows
 * that were billed before. For one thread.
 */
public final class Unbilled {
  /** Gets each row that the statement bills, leaves out, or is the first to see voided. */
  @FunctionalInterface
  public interface Observer {
    Observer NONE = (row, status) -> {};

    void accept(ViewRow row, Status status);
  }

  /**
   * What a pass has found.
   *
   * @param repeats the rows that repeat an entry of another period's statement, which is gone
   * @param credits the billed rows that corrections have voided since
   */
  public record Found(Account account, long repeats, long credits) {}

  /** The lines are made as they are consumed. */
  public record Pass(Tally tally, Stream<Line> lines, Found found) {}

  private final History history;
  private final PeriodRows rows;
  private final Period period;
  private final Slice slice;
  private final VersionVector previousCursor;
  private final VersionVector upTo;
  private final History.Chunks chunks;
  private final Billing billing;

  /**
   * Reads only the rows of a slice. Its account still has all entries that are gone.
   *
   * @param upTo the cursor of the next statement
   */
  public Unbilled(
      History history, PeriodRows rows, Period period, VersionVector upTo, Slice slice) {
    this.slice = slice;
    this.history = history;
    this.rows = rows;
    this.period = period;
    this.previousCursor = history.chain().cursor(period);
    this.upTo = upTo;
    this.chunks = slice.isAll() ? History.after(rows, period, previousCursor) : this::readSlice;
    this.billing = history.billing(rows, chunks, upTo);
  }

  private void readSlice(Consumer<List<ViewRow>> action) {
    Consumer<List<ViewRow>> unread =
        chunk ->
            action.accept(
                chunk.stream()
                    .filter(row -> isInSlice(row) && !row.ref().isCoveredBy(previousCursor))
                    .toList());
    // A closed period usually has fewer late rows than one site has rows.
    if (slice.keys().isEmpty() && previousCursor.size() > 0) {
      rows.forEachAfter(period, previousCursor, unread);
    } else {
      rows.forEachIn(period, slice, unread);
    }
  }

  private boolean isInSlice(ViewRow row) {
    return slice.has(row.reading().key(), row.site());
  }

  /** Passes on the rows that the statement bills and credits, and accounts for all others. */
  public Found forEach(Consumer<ViewRow> bills, Consumer<ViewRow> credits) {
    return forEach(bills, credits, Observer.NONE);
  }

  public Found forEach(Consumer<ViewRow> bills, Consumer<ViewRow> credits, Observer observer) {
    Account goneBefore = goneEntries();
    Account.Builder account = new Account.Builder().add(goneBefore);
    Scan scan = new Scan(account, bills, observer);
    chunks.forEach(scan::add);
    long[] credited = {0};
    history.forEachVoided(
        rows,
        period,
        upTo,
        (row, before) -> {
          if (!isInSlice(row)) {
            return;
          }
          if (before != Status.DUPLICATE) {
            observer.accept(row, Status.VOIDED);
            // The row leaves the count under which an earlier statement has recorded it.
            Fate was = before == Status.COUNTED ? Fate.BILLED : before.fate();
            account.add(row.site(), Fates.of(was, -1).plus(Fates.of(Fate.VOIDED, 1)));
          }
          if (before == Status.COUNTED) {
            credited[0]++;
            credits.accept(row);
          }
        });
    Account goneAfter = goneEntries();
    if (!goneAfter.equals(goneBefore)) {
      // A row was removed during the scan, so these counts are unknown.
      account.addAnywhere(Fates.unknown(Fate.REPEATED, Fate.REJECTED, Fate.CONFLICT, Fate.ERASED));
      if (goneAfter.total().count(Fate.LOST) != goneBefore.total().count(Fate.LOST)) {
        account.addAnywhere(Fates.unknown(Fate.LOST));
      }
    }
    return new Found(account.build(), scan.repeats, credited[0]);
  }

  /**
   * Counts the period's entries between the two cursors that have only a trace left, and the
   * replacements there whose credit is lost.
   */
  private Account goneEntries() {
    Account.Builder account = new Account.Builder();
    Traces all = rows.traces();
    Stream.of(Trace.Kind.UNSETTLED, Trace.Kind.CREDIT)
        .flatMap(kind -> all.matching(kind, facts -> facts.period().equals(period.name())))
        .filter(trace -> trace.ref().isCoveredBy(upTo) && !trace.ref().isCoveredBy(previousCursor))
        .forEach(trace -> account.add(trace.facts().site(), Fates.of(trace.facts().fate(), 1)));
    return account.build();
  }

  private final class Scan {
    private final Account.Builder account;
    private final Consumer<ViewRow> bills;
    private final Observer observer;

    /** The identities of the counted rows that have copies. */
    private final IdentitySet counted = new IdentitySet();

    /** The same identities, each combined with its number of copies when it was counted. */
    private final IdentitySet countedWithCopies = new IdentitySet();

    private long repeats;

    Scan(Account.Builder account, Consumer<ViewRow> bills, Observer observer) {
      this.bills = bills;
      this.account = account;
      this.observer = observer;
    }

    void add(List<ViewRow> chunk) {
      Map<Key, List<ViewRow>> all = rows.copies(chunk);
      for (ViewRow row : chunk) {
        if (billing.isNew(row)) {
          List<ViewRow> copies = all.getOrDefault(row.identity(), List.of());
          Billing.Verdict verdict = billing.judge(row, copies);
          Status status = verdict.status();
          if (status != Status.CORRECTION) {
            account.add(row.site(), Fates.of(status.fate(), 1));
          }
          repeats += verdict.elsewhere() ? 1 : 0;
          if (status == Status.COUNTED) {
            requireSameCopies(row, copies);
            bills.accept(row);
          }
          if (status == Status.COUNTED || status == Status.VOIDED || status.isListed()) {
            observer.accept(row, status);
          }
        }
      }
    }

    /**
     * Fails if the copies of an identity have changed during the scan. If a copy is erased after it
     * was counted, its rival would look like the first and be billed too.
     */
    private void requireSameCopies(ViewRow row, List<ViewRow> copies) {
      Key identity = row.identity();
      if (identity == null || (!row.copied() && !counted.has(identity))) {
        return;
      }
      long covered = copies.stream().filter(copy -> copy.ref().isCoveredBy(upTo)).count();
      // Adding the number of copies to the hash lets a set stand in for a map. A reused id may
      // count several times, but always with the same number of copies.
      Key withCopies =
          new Key(
              ByteBuffer.allocate(Long.BYTES)
                  .putLong(IdentitySet.hash(identity) + covered)
                  .array());
      if (counted.has(identity) && !countedWithCopies.has(withCopies)) {
        throw new RowsChangedException(
            "Entries of %s were removed while it was read; try again".formatted(period.name()));
      }
      counted.add(identity);
      countedWithCopies.add(withCopies);
    }
  }

  /**
   * Makes one pass.
   *
   * @param observer gets the rows of all keys
   */
  public Pass tally(@Nullable String after, int maxKeys, Observer observer) {
    ViewDefinition view = history.view().at(period);
    List<Statement> earlier = history.chain().of(period);
    Tally tally = new Tally(view, after, maxKeys);
    Found found = forEach(tally::add, tally::credit, observer);
    if (earlier.isEmpty()
        || view.values().stream().noneMatch(value -> value.kind() == Measure.Kind.UNIQUE)) {
      return new Pass(tally, tally.lines(key -> 0), found);
    }
    // A supplement counts only new unique values, so the rows billed before are read too.
    long[] billedRows = {0};
    Billing revisedBilling =
        history.billing(rows, action -> rows.forEachRevised(period, action), upTo);
    rows.forEachIn(
        period,
        slice,
        chunk ->
            chunk.stream()
                .filter(
                    row -> row.ref().isCoveredBy(previousCursor) && wasBilled(row, revisedBilling))
                .forEach(
                    row -> {
                      billedRows[0]++;
                      tally.addEarlier(row);
                    }));
    // If no billed row is gone, no key lacks any, and its earlier lines need not be read.
    boolean hasAllBilledRows =
        billedRows[0]
            == earlier.stream()
                .mapToLong(statement -> statement.summary().figures().entries())
                .sum();
    return new Pass(
        tally,
        tally.lines(
            key ->
                hasAllBilledRows
                    ? 0
                    : earlier.stream()
                        .mapToLong(statement -> history.source().entriesOf(statement, key))
                        .sum()),
        found);
  }

  /**
   * Whether an earlier statement has billed a row. The status of a voided row no longer shows that,
   * so such a row is judged as of the statement that has read it.
   */
  private boolean wasBilled(ViewRow row, Billing revisedBilling) {
    if (row.status() != Status.VOIDED) {
      return row.status() == Status.COUNTED;
    }
    List<ViewRow> copies = rows.copies(List.of(row)).getOrDefault(row.identity(), List.of());
    return revisedBilling.statusWhenRead(row, copies) == Status.COUNTED;
  }
}
