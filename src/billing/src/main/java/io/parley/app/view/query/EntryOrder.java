package io.parley.app.view.query;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.parley.app.view.rows.Key;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The order of a search, either newest first or by one of the view's values, and the page tokens
 * for it. Rows without the value come last, and rows with equal values newest first.
 *
 * @param value the position of a value that reads numbers; negative for none
 */
public record EntryOrder(int value, boolean descending) {
  public static final EntryOrder NEWEST = new EntryOrder(-1, false);

  /**
   * A token of an order by value, as in {@code -2:19.90:POSITION}. It has the direction and index
   * of the value, the row's number if it has one, and the position's bytes as Latin-1. A token of
   * {@link #NEWEST} is only the position.
   */
  private static final Pattern TOKEN =
      Pattern.compile("(?s)([+-]\\d+):(-?\\d{1,99}(?:\\.\\d{1,99})?)?:(.+)");

  /** A place in this order: a row's value, and its {@link io.parley.app.view.rows.Position}. */
  public record Place(@Nullable BigDecimal number, Key position) {}

  public boolean isByValue() {
    return value >= 0;
  }

  public int compareNumbers(@Nullable BigDecimal one, @Nullable BigDecimal other) {
    if (one == null || other == null) {
      return Boolean.compare(one == null, other == null);
    }
    return descending ? other.compareTo(one) : one.compareTo(other);
  }

  public int compare(Place one, Place other) {
    int order = compareNumbers(one.number, other.number);
    return order == 0 ? one.position.compareTo(other.position) : order;
  }

  /** The token that continues after the row with these values and this position. */
  public String after(List<List<String>> values, Key position) {
    String head =
        isByValue() ? label() + ":" + values.get(value).stream().findFirst().orElse("") + ":" : "";
    return PageToken.of(new Key(head.getBytes(ISO_8859_1)).plus(position.next()).bytes());
  }

  public Place placeOf(String token) {
    byte[] bytes = PageToken.bytesOf(token);
    Matcher parts = TOKEN.matcher(new String(bytes, ISO_8859_1));
    if (!label().equals(parts.matches() ? parts.group(1) : "")) {
      throw PageToken.wrong();
    }
    return isByValue()
        ? new Place(
            parts.group(2) == null ? null : new BigDecimal(parts.group(2)),
            new Key(parts.group(3).getBytes(ISO_8859_1)))
        : new Place(null, new Key(bytes));
  }

  private String label() {
    return isByValue() ? (descending ? "-" : "+") + value : "";
  }
}
