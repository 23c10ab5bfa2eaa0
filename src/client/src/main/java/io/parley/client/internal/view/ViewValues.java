package io.parley.client.internal.view;

import io.parley.client.internal.json.JsonObject;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the {@code fields} and {@code values} of totals, statements and their lines. */
public final class ViewValues {
  private ViewValues() {}

  /** The members that are not null. */
  public static Map<String, String> present(JsonObject members) {
    Map<String, String> all = new LinkedHashMap<>();
    members.names().forEach(name -> members.texts(name).forEach(text -> all.put(name, text)));
    return Collections.unmodifiableMap(all);
  }

  /** Empty if the value is null. Refuses an unknown name, and a text that is no number. */
  public static Optional<BigDecimal> number(JsonObject values, String name) {
    if (!values.has(name)) {
      throw new IllegalArgumentException(
          "value: got \"%s\", want one of %s".formatted(name, values.names()));
    }
    List<String> text = values.texts(name);
    try {
      return text.stream().findFirst().map(BigDecimal::new);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "%s: got \"%s\", want a number".formatted(name, text.get(0)), e);
    }
  }
}
