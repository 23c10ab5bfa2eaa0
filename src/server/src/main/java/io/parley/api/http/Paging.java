package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * How lists are cut into pages: {@code limit} and {@code after} in, {@code items} and {@code next}
 * out.
 */
public final class Paging {
  static final int DEFAULT_LIMIT = 100;

  /** Keeps one answer's memory and time small; another page is cheap. */
  public static final int MAX = 1000;

  private static final byte[] ITEMS = "{\"items\":[".getBytes(StandardCharsets.US_ASCII);

  private Paging() {}

  /** The limit in a query; null: {@link #DEFAULT_LIMIT}. */
  public static int limit(@Nullable String text) {
    return limit(text, DEFAULT_LIMIT, MAX);
  }

  /** The limit of a list that has its own default and maximum. */
  public static int limit(@Nullable String text, int byDefault, int max) {
    if (text == null) {
      return byDefault;
    }
    int limit = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
    if (limit < 1 || limit > max) {
      throw RequestException.invalid(
          "limit: got %s, want a whole number from 1 to %d".formatted(Quoted.of(text), max));
    }
    return limit;
  }

  /** Parses the order in a query; null: ascending. */
  public static boolean isDescending(@Nullable String order) {
    if (order != null && !order.equals("asc") && !order.equals("desc")) {
      throw RequestException.invalid("order: got %s, want asc or desc".formatted(Quoted.of(order)));
    }
    return "desc".equals(order);
  }

  /** Reads numbered items, newest first. */
  @FunctionalInterface
  public interface Numbered<T> {
    /** Reads at most {@code max} items with a number below {@code before}. */
    List<T> read(long before, int max);
  }

  /**
   * A page of numbered items, the newest first, as a query asks for it.
   *
   * @param letter tells the cursors of this list from those of others
   */
  public static <T> JsonObjectBuilder newest(
      char letter,
      @Nullable String limitText,
      @Nullable String after,
      Numbered<T> items,
      Function<T, JsonObjectBuilder> json,
      ToLongFunction<T> number) {
    int limit = limit(limitText);
    // One item more than the limit shows whether there is a next page.
    List<T> read = items.read(Cursor.number(letter, after, Long.MAX_VALUE), limit + 1);
    return first(
        limit, read, json, item -> Cursor.encode(letter, Long.toString(number.applyAsLong(item))));
  }

  /** A page of the first {@code limit} items. */
  public static <T> JsonObjectBuilder first(
      int limit, List<T> items, Function<T, JsonObjectBuilder> json, Function<T, String> next) {
    return page(items.subList(0, Math.min(limit, items.size())), items.size() > limit, json, next);
  }

  /**
   * A page of these items.
   *
   * @param next the cursor after an item
   * @param more whether there are more after the last of them
   */
  public static <T> JsonObjectBuilder page(
      List<T> shown, boolean more, Function<T, JsonObjectBuilder> json, Function<T, String> next) {
    return page(
        shown,
        more ? Optional.of(next.apply(shown.get(shown.size() - 1))) : Optional.empty(),
        json);
  }

  /**
   * A page of these items.
   *
   * @param next the cursor of the next page; empty on the last page
   */
  public static <T> JsonObjectBuilder page(
      List<T> shown, Optional<String> next, Function<T, JsonObjectBuilder> json) {
    JsonObjectBuilder page = Json.object().add("items", Json.array(shown, json));
    next.ifPresent(cursor -> page.add("next", cursor));
    return page;
  }

  /** The array of these items, each already in JSON, and the fields after it. */
  public static <T> byte[] bytes(
      List<T> entries, Function<T, byte[]> item, JsonObjectBuilder behind) {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    page.writeBytes(ITEMS);
    for (int i = 0; i < entries.size(); i++) {
      if (i > 0) {
        page.write(',');
      }
      page.writeBytes(item.apply(entries.get(i)));
    }
    page.write(']');
    // Append the other fields without their opening brace. Two bytes are the empty object.
    byte[] fields = Json.bytes(behind);
    if (fields.length > 2) {
      page.write(',');
    }
    page.write(fields, 1, fields.length - 1);
    return page.toByteArray();
  }
}
