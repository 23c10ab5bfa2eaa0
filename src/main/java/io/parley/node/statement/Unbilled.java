package io.parley.node.statement;

import io.parley.statement.Billing;
import io.parley.statement.IdentitySet;
import io.parley.statement.Line;
import io.parley.statement.Statement;
import io.parley.statement.Tally;
import io.parley.view.Measure;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.Key;
import io.parley.view.index.PeriodRows;
import io.parley.view.index.ViewRow;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a period that its next statement bills. For one thread.
 *
 * @param earlier the period's statements so far
 * @param elsewhere statements of other periods that may have billed a copy which has expired since
 */
record Unbilled(
    ViewDefinition view,
    Period period,
    List<Statement> earlier,
    List<Statement> elsewhere,
    Billing billing,
    PeriodRows rows,
    StatementReader reader) {

  /** Returns the number of rows that it left out because another period has billed them. */
  long forEach(Consumer<ViewRow> action) {
    return scan(this::forEachChunk, action);
  }

  private void forEachChunk(Consumer<List<ViewRow>> action) {
    if (earlier.isEmpty()) {
      rows.forEach(period, null, action);
    } else {
      rows.spans(period)
          .forEach(span -> rows.forEachAfter(span, billing.base().get(span.origin()), action));
    }
  }

  void forEachOf(String key, Consumer<ViewRow> action) {
    scan(
        chunks -> rows.forEach(period, key, chunks),
        row -> {
          if (key.equals(row.reading().key())) {
            action.accept(row);
          }
        });
  }

  private long scan(Consumer<Consumer<List<ViewRow>>> chunks, Consumer<ViewRow> action) {
    IdentitySet billedElsewhere = billedElsewhere(chunks);
    // If a copy is erased after it was passed, the next one looks like the first.
    IdentitySet passed = new IdentitySet();
    long[] repeats = {0};
    chunks.accept(
        chunk -> {
          Map<Key, List<ViewRow>> copies = rows.copies(chunk);
          for (ViewRow row : chunk) {
            Key identity = row.identity();
            if (!billing.bills(row, copies.getOrDefault(identity, List.of()))) {
              continue;
            }
            if (identity != null && billedElsewhere.has(identity)) {
              repeats[0]++;
            } else if (identity == null || !passed.has(identity)) {
              if (identity != null && row.copied()) {
                passed.add(identity);
              }
              action.accept(row);
            }
          }
        });
    return repeats[0];
  }

  private IdentitySet billedElsewhere(Consumer<Consumer<List<ViewRow>>> chunks) {
    IdentitySet candidates = new IdentitySet();
    if (!elsewhere.isEmpty()) {
      chunks.accept(
          chunk ->
              chunk.stream()
                  .flatMap(row -> Stream.ofNullable(row.identity()))
                  .forEach(candidates::add));
    }
    return reader.identitiesAmong(candidates, elsewhere);
  }

  /**
   * Makes one pass.
   *
   * @param observer gets every row, whatever its key
   */
  Pass tally(@Nullable String after, int maxKeys, Consumer<ViewRow> observer) {
    Tally tally = new Tally(view, after, maxKeys);
    long repeats = forEach(observer.andThen(tally::add));
    if (earlier.isEmpty()
        || view.values().stream().noneMatch(value -> value.kind() == Measure.Kind.UNIQUE)) {
      return new Pass(tally, tally.lines(key -> 0), repeats);
    }
    long[] present = {0};
    rows.forEach(
        period,
        null,
        chunk ->
            chunk.stream()
                .filter(billing::wasBilled)
                .forEach(
                    row -> {
                      present[0]++;
                      tally.addEarlier(row);
                    }));
    boolean whole =
        present[0] == earlier.stream().mapToLong(one -> one.summary().figures().entries()).sum();
    return new Pass(tally, tally.lines(key -> whole ? 0 : billedEntries(key)), repeats);
  }

  /** The lines are made as they are consumed. */
  record Pass(Tally tally, Stream<Line> lines, long repeats) {}

  private long billedEntries(String key) {
    return earlier.stream()
        .flatMap(one -> reader.line(one, key).stream())
        .mapToLong(one -> one.line().entries())
        .sum();
  }
}
