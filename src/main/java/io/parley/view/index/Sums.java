package io.parley.view.index;

import io.parley.view.Measure;
import io.parley.view.Measure.Kind;
import io.parley.view.query.Subtotal;
import io.parley.view.rows.Key;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of some entries, except those that are {@code unique}. The result depends only on
 * which entries it has, and not on their order.
 */
public final class Sums {
  private static final class Value {
    @Nullable BigDecimal number;

    @Nullable Key position;
    @Nullable String latest;
  }

  private final List<Measure> measures;
  private final Value[] values;
  private long count;

  public Sums(List<Measure> measures) {
    this.measures = measures;
    this.values = new Value[measures.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = new Value();
    }
  }

  public long count() {
    return count;
  }

  public void add(ViewRow row) {
    count++;
    for (int i = 0; i < values.length; i++) {
      Kind kind = measures.get(i).kind();
      for (String text : row.reading().values().get(i)) {
        if (kind == Kind.LATEST) {
          offerLatest(values[i], row.position(), text);
        } else if (kind.readsNumbers()) {
          offer(kind, values[i], new BigDecimal(text));
        }
      }
    }
  }

  void add(Subtotal subtotal) {
    count += subtotal.count();
    for (Subtotal.Figure figure : subtotal.figures()) {
      if (figure instanceof Subtotal.Amount amount) {
        offer(measures.get(amount.index()).kind(), values[amount.index()], amount.number());
      } else if (figure instanceof Subtotal.Latest latest) {
        offerLatest(values[latest.index()], latest.position(), latest.text());
      }
    }
  }

  public void add(Sums other) {
    count += other.count;
    for (int i = 0; i < values.length; i++) {
      Value value = values[i];
      Value more = other.values[i];
      if (more.number != null) {
        offer(measures.get(i).kind(), value, more.number);
      }
      if (more.position != null) {
        offerLatest(value, more.position, more.latest);
      }
    }
  }

  private static void offer(Kind kind, Value value, BigDecimal number) {
    value.number = value.number == null ? number : kind.combine(value.number, number);
  }

  private static void offerLatest(Value value, Key position, @Nullable String text) {
    if (value.position == null || position.compareTo(value.position) < 0) {
      value.position = position;
      value.latest = text;
    }
  }

  /** One of the view's values; null if no entry has it. */
  public @Nullable String text(int index) {
    Value value = values[index];
    if (measures.get(index).kind() == Kind.COUNT) {
      return Long.toString(count);
    }
    return value.number == null ? value.latest : value.number.toPlainString();
  }

  /** Where the entry with a latest value is in the order of events; otherwise null. */
  public @Nullable Key position(int index) {
    return values[index].position;
  }

  /** From each value's {@link #text} and {@link #position}. */
  public static Sums of(
      List<Measure> measures,
      long count,
      List<@Nullable String> texts,
      List<@Nullable Key> positions) {
    Sums sums = new Sums(measures);
    sums.count = count;
    for (int i = 0; i < measures.size(); i++) {
      String text = texts.get(i);
      if (text != null && measures.get(i).kind().readsNumbers()) {
        sums.values[i].number = new BigDecimal(text);
      } else if (measures.get(i).kind() == Kind.LATEST) {
        sums.values[i].latest = text;
        sums.values[i].position = positions.get(i);
      }
    }
    return sums;
  }
}
