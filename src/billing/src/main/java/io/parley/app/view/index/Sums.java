package io.parley.app.view.index;

import io.parley.app.view.Measure;
import io.parley.app.view.aggregate.Aggregate;
import io.parley.app.view.query.Subtotal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates each of a view's values over some entries, except the {@code unique} values. The
 * result does not depend on the order in which entries are added.
 */
public final class Sums {
  private final Aggregate[] values;
  private long count;

  public Sums(List<Measure> measures) {
    this.values = new Aggregate[measures.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = measures.get(i).kind().aggregate();
    }
  }

  private Sums(Aggregate[] values, long count) {
    this.values = values;
    this.count = count;
  }

  public long count() {
    return count;
  }

  public void add(ViewRow row) {
    count++;
    for (int i = 0; i < values.length; i++) {
      List<String> texts = row.reading().values().get(i);
      if (!texts.isEmpty()) {
        values[i].add(texts, row::position);
      }
    }
  }

  void add(Subtotal subtotal) {
    count += subtotal.count();
    for (Subtotal.Figure figure : subtotal.figures()) {
      values[figure.index()].combine(figure.aggregate());
    }
  }

  /** Adds other sums, which may be of an earlier definition with fewer values. */
  public void add(Sums other) {
    count += other.count;
    for (int i = 0; i < other.values.length; i++) {
      values[i].combine(other.values[i]);
    }
  }

  /**
   * What cancels these entries in a count, a sum and an average. The other values cannot be taken
   * back.
   */
  public Sums negated() {
    Aggregate[] all = new Aggregate[values.length];
    Arrays.setAll(all, i -> values[i].negated());
    return new Sums(all, -count);
  }

  /**
   * The values that a statement shows. Counts and sums are less the credits, and the others are
   * those of the billed entries.
   */
  public static List<@Nullable String> net(List<Measure> measures, Sums billed, Sums credited) {
    Sums net = credited.negated();
    net.add(billed);
    List<@Nullable String> texts = new ArrayList<>();
    for (int i = 0; i < measures.size(); i++) {
      texts.add(measures.get(i).kind() == Measure.Kind.AVG ? billed.text(i) : net.text(i));
    }
    return texts;
  }

  /** One of the view's values; null if no entry has it. */
  public @Nullable String text(int index) {
    return values[index].result(count);
  }

  /** See {@link Aggregate#parts}. */
  public @Nullable String parts(int index) {
    return values[index].parts();
  }

  /** Restores sums from each value's {@link #text} and {@link #parts}, as a statement has them. */
  public static Sums of(
      List<Measure> measures,
      long count,
      List<@Nullable String> texts,
      List<@Nullable String> parts) {
    Sums sums = new Sums(measures);
    sums.count = count;
    for (int i = 0; i < measures.size(); i++) {
      String text = texts.get(i);
      if (text != null) {
        sums.values[i].restore(text, parts.get(i));
      }
    }
    return sums;
  }
}
