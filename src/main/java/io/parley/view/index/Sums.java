package io.parley.view.index;

import io.parley.view.Measure;
import io.parley.view.Measure.Kind;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values of some entries, except those that are {@code unique}. The result depends only on
 * which entries it has, and not on what was added and removed before.
 */
public final class Sums {
  /** Of equal numbers, such as 1.0 and 1.00, the one with fewer places is the lesser. */
  private static final Comparator<BigDecimal> ORDER =
      Comparator.<BigDecimal>naturalOrder().thenComparingInt(BigDecimal::scale);

  private static final class Value {
    @Nullable BigDecimal number;

    /** For a sum: how many numbers have each count of decimal places. It shows the greatest. */
    final TreeMap<Integer, Long> scales = new TreeMap<>();

    @Nullable Key position;
    @Nullable String latest;
  }

  private final List<Measure> measures;
  private final Value[] values;
  private long count;
  private boolean stale;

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

  /** Whether a minimum, maximum or latest value was removed. Only the rows tell the next one. */
  boolean isStale() {
    return stale;
  }

  public void add(ViewRow row) {
    count++;
    for (int i = 0; i < values.length; i++) {
      Kind kind = measures.get(i).kind();
      for (String text : row.reading().values().get(i)) {
        if (kind == Kind.LATEST) {
          offerLatest(values[i], row.position(), text);
        } else if (kind.readsNumbers()) {
          BigDecimal number = new BigDecimal(text);
          offer(kind, values[i], number);
          if (kind == Kind.SUM) {
            values[i].scales.merge(number.scale(), 1L, Long::sum);
          }
        }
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
      more.scales.forEach((scale, numbers) -> value.scales.merge(scale, numbers, Long::sum));
    }
  }

  private void offer(Kind kind, Value value, BigDecimal number) {
    BigDecimal present = value.number;
    if (kind == Kind.SUM) {
      value.number = present == null ? number : present.add(number);
    } else if (!stale
        && (present == null || (ORDER.compare(number, present) < 0) == (kind == Kind.MIN))) {
      value.number = number;
    }
  }

  private void offerLatest(Value value, Key position, @Nullable String text) {
    if (!stale && (value.position == null || position.compareTo(value.position) < 0)) {
      value.position = position;
      value.latest = text;
    }
  }

  /** Removes a row that was added. */
  void remove(ViewRow row) {
    count--;
    for (int i = 0; i < values.length; i++) {
      Kind kind = measures.get(i).kind();
      for (String text : row.reading().values().get(i)) {
        if (kind == Kind.SUM) {
          subtract(values[i], new BigDecimal(text));
        } else if (kind == Kind.LATEST) {
          stale |= row.position().equals(values[i].position);
        } else if (kind.readsNumbers()) {
          @SuppressWarnings("BigDecimalEquals") // A result keeps its scale, so 1.0 is not 1.00.
          boolean isExtreme = new BigDecimal(text).equals(values[i].number);
          stale |= isExtreme;
        }
      }
    }
    for (int i = 0; stale && i < values.length; i++) {
      if (measures.get(i).kind() != Kind.SUM) {
        // They may be what was erased.
        values[i] = new Value();
      }
    }
    stale &= count > 0;
  }

  private static void subtract(Value value, BigDecimal number) {
    value.scales.compute(number.scale(), (scale, numbers) -> numbers == 1 ? null : numbers - 1);
    value.number =
        value.scales.isEmpty()
            ? null
            : Objects.requireNonNull(value.number)
                .subtract(number)
                .setScale(value.scales.lastKey());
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

  /** From each value's {@link #text} and {@link #position}. No row can be removed from it. */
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

  Bytes.Writer write(Bytes.Writer out) {
    out.natural(count).natural(stale ? 1 : 0);
    for (Value value : values) {
      BigDecimal number = value.number;
      out.bytes(number == null ? null : number.unscaledValue().toByteArray());
      if (number != null) {
        out.natural(number.scale()).natural(value.scales.size());
        value.scales.forEach((scale, numbers) -> out.natural(scale).natural(numbers));
      }
      out.text(value.latest);
      if (value.position != null) {
        out.bytes(value.position.bytes());
      }
    }
    return out;
  }

  static Sums read(Bytes.Reader in, List<Measure> measures) {
    Sums sums = new Sums(measures);
    sums.count = in.natural();
    sums.stale = in.natural() == 1;
    for (Value value : sums.values) {
      byte[] unscaled = in.bytes();
      if (unscaled != null) {
        value.number = new BigDecimal(new BigInteger(unscaled), in.count());
        for (int left = in.count(); left > 0; left--) {
          value.scales.put(in.count(), in.natural());
        }
      }
      value.latest = in.text();
      if (value.latest != null) {
        value.position = in.key();
      }
    }
    return sums;
  }
}
