package io.parley.view.query;

import io.parley.view.rows.Key;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The figures of one cell in one segment. */
public record Subtotal(Label label, long count, List<Figure> figures) {
  /** One of the view's values, by its position in the definition. */
  public sealed interface Figure {}

  /** A sum, minimum or maximum. */
  public record Amount(int index, BigDecimal number) implements Figure {}

  /** The text of the row with the first {@link io.parley.view.rows.Position}. */
  public record Latest(int index, Key position, String text) implements Figure {}

  /** About what it takes of the heap. */
  public long bytes() {
    long bytes = 120 + 8L * label.fields().size() + weight(label.key());
    for (List<String> texts : label.fields()) {
      for (String text : texts) {
        bytes += weight(text);
      }
    }
    for (Figure figure : figures) {
      bytes += figure instanceof Latest latest ? 96 + weight(latest.text()) : 64;
    }
    return bytes;
  }

  private static int weight(@Nullable String text) {
    return text == null ? 0 : 40 + text.length();
  }
}
