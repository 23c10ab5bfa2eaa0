package io.parley.app.view.query;

import io.parley.app.view.aggregate.Aggregate;
import io.parley.app.view.aggregate.Latest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The count and the aggregates of one {@linkplain Label cell} in one segment of the index. */
public record Subtotal(Label label, long count, List<Figure> figures) {
  /**
   * One of the view's values, by its position in the definition. Nothing may change the aggregate.
   */
  public record Figure(int index, Aggregate aggregate) {}

  /**
   * Estimates its bytes on the heap. The constants are allowances for the objects of the subtotal
   * (120), of an aggregate (96, or 120 and the text for a latest value) and of a string (40).
   */
  public long bytes() {
    long bytes = 120 + 8L * label.fields().size() + weight(label.key());
    for (List<String> texts : label.fields()) {
      for (String text : texts) {
        bytes += weight(text);
      }
    }
    for (Figure figure : figures) {
      bytes +=
          figure.aggregate() instanceof Latest latest ? 120 + weight(latest.result(count)) : 96;
    }
    return bytes;
  }

  private static int weight(@Nullable String text) {
    return text == null ? 0 : 40 + text.length();
  }
}
