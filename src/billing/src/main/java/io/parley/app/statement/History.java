package io.parley.app.statement;

import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a view's statements have billed and credited. It combines their {@link Chain} with a reader
 * of their stored entries, and finds the view's rows that a statement has billed or credited.
 *
 * @param lacking the statements that may have billed or voided entries which are gone
 */
public record History(ViewDefinition view, Chain chain, List<Statement> lacking, Source source) {
  /** Port: reads the entries of statements. */
  public interface Source {
    /** What a statement lists of some identities. */
    List<IdentityBlock> identitiesAmong(Statement statement, IdentitySet candidates);

    /** How many entries of a {@link Tally#keyOf key} a statement has billed. */
    long entriesOf(Statement statement, String key);

    /** Whether an entry without an identity has lost its body. No statement lists such an entry. */
    boolean isGoneUnlisted(EntryRef entry);

    /** Whether an entry is known to have its body, in the log or in the archive. */
    boolean hasBody(EntryRef entry);
  }

  /** Some rows, which can be read more than once. */
  @FunctionalInterface
  public interface Chunks {
    void forEach(Consumer<List<ViewRow>> action);
  }

  /**
   * Returns a {@link Billing} that can judge only these rows and their copies. It loads only their
   * identities from the statements, so that memory does not grow with the statements.
   */
  public Billing billing(PeriodRows all, Chunks rows, VersionVector upTo) {
    // The identities are collected on first use, because that costs a pass over the rows.
    AtomicReference<IdentitySet> known = new AtomicReference<>();
    return new Billing(
            view,
            chain,
            upTo,
            lacking,
            statement -> {
              if (known.get() == null) {
                known.set(identitiesOf(rows));
              }
              return source.identitiesAmong(statement, Objects.requireNonNull(known.get()));
            })
        .knowing(this, all);
  }

  /** This history, limited to the first statements of its chain. */
  public History within(Chain first) {
    long last = first.last().map(one -> one.summary().serial()).orElse(0L);
    return new History(
        view,
        first,
        lacking.stream().filter(one -> one.summary().serial() <= last).toList(),
        source);
  }

  private IdentitySet identitiesOf(Chunks rows) {
    IdentitySet identities = new IdentitySet();
    rows.forEach(
        chunk ->
            chunk.stream()
                .filter(row -> row.correction() != null || mayBeListed(row))
                .map(ViewRow::event)
                .forEach(identities::add));
    return identities;
  }

  /**
   * Whether a statement may list a row's identity. This filter keeps the identities of a large open
   * period out of memory.
   */
  private boolean mayBeListed(ViewRow row) {
    return row.identity() != null
        && (row.copied()
            || !chain.of(view.periodAt(row.reading().time())).isEmpty()
            || lacking.stream().anyMatch(one -> Billing.mayHaveLostRival(view, one, row)));
  }

  /** The rows of a period beyond a cursor. */
  public static Chunks after(PeriodRows rows, Period period, VersionVector cursor) {
    return cursor.size() == 0
        ? action -> rows.forEach(period, null, action)
        : action -> rows.forEachAfter(period, cursor, action);
  }

  /** The rows of a key that a statement has billed, the newest first. */
  public void forEachBilled(
      PeriodRows rows, Statement statement, String key, Consumer<ViewRow> action) {
    forEachBilled(
        rows,
        statement,
        each -> rows.forEach(statement.period(), key, each),
        row -> key.equals(row.reading().key()),
        action);
  }

  /** Those of the wanted rows that a statement has billed, whatever their keys. */
  public void forEachBilledAmong(
      PeriodRows rows, Statement statement, Predicate<ViewRow> wanted, Consumer<ViewRow> action) {
    Chunks all = after(rows, statement.period(), chain.cursorBefore(statement));
    forEachBilled(rows, statement, all, wanted, action);
  }

  private void forEachBilled(
      PeriodRows rows,
      Statement statement,
      Chunks all,
      Predicate<ViewRow> wanted,
      Consumer<ViewRow> action) {
    Chunks chunks =
        each -> all.forEach(chunk -> each.accept(chunk.stream().filter(wanted).toList()));
    // Once the view has applied a sealed statement to its rows ("settled" it), the status of a row
    // without copies or corrections can be trusted. That saves reading the statement's lists.
    boolean settled = statement.isSealed() && rows.state().serial() >= statement.summary().serial();
    Predicate<ViewRow> known =
        row -> settled && row.status() == Status.COUNTED && !row.copied() && row.revision() == null;
    Chunks doubtful =
        each ->
            chunks.forEach(chunk -> each.accept(chunk.stream().filter(known.negate()).toList()));
    // A row that a statement has read counts only if it lists the row, whatever others have lost.
    Billing billing =
        // No statement is passed as lacking: only this statement's own list decides what it billed.
        new History(view, chain, List.of(), source)
            .billing(rows, doubtful, statement.summary().cursor());
    chunks.forEach(
        chunk -> {
          Map<Key, List<ViewRow>> copies = rows.copies(chunk);
          Predicate<ViewRow> counts =
              row ->
                  billing.judge(row, copies.getOrDefault(row.identity(), List.of())).status()
                      == Status.COUNTED;
          chunk.stream()
              .filter(row -> billing.isReadBy(statement, row))
              .filter(known.or(counts))
              .forEach(action);
        });
  }

  /** Those of the wanted rows that a statement has credited. */
  public void forEachCredited(
      PeriodRows rows, Statement statement, Predicate<ViewRow> wanted, Consumer<ViewRow> action) {
    if (statement.summary().figures().credited() > 0) {
      new History(view, chain.before(statement), lacking, source)
          .forEachVoided(
              rows,
              statement.period(),
              statement.summary().cursor(),
              (row, before) -> {
                if (before == Status.COUNTED && wanted.test(row)) {
                  action.accept(row);
                }
              });
    }
  }

  /**
   * Reads the rows that the period's statements have read, and that corrections have voided since.
   *
   * @param action also gets what a statement has made of the row
   */
  void forEachVoided(
      PeriodRows rows, Period period, VersionVector upTo, BiConsumer<ViewRow, Status> action) {
    if (chain.of(period).isEmpty() || chain.cursor(period).covers(rows.corrections(period))) {
      return;
    }
    Chunks chunks = each -> rows.forEachRevised(period, each);
    Billing billing = billing(rows, chunks, upTo);
    chunks.forEach(
        chunk -> {
          Map<Key, List<ViewRow>> copies = rows.copies(chunk);
          for (ViewRow row : chunk) {
            if (row.status() != Status.CORRECTION && billing.isNewlyVoided(row)) {
              action.accept(
                  row, billing.statusWhenRead(row, copies.getOrDefault(row.identity(), List.of())));
            }
          }
        });
  }
}
