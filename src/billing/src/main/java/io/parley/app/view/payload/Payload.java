package io.parley.app.view.payload;

import io.parley.json.JsonTree;
import io.parley.json.Numeral;
import io.parley.json.Pointer;
import io.parley.json.Selection;
import io.parley.json.UnreadableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds values in the {@link JsonTree} of one entry. For one thread.
 *
 * <p>A <b>lenient</b> payload also looks into JSON that a string holds, follows {@link
 * Pointer#EACH} through arrays, and takes the text {@code NULL} for an absent value. Signed
 * statements depend on both ways of reading.
 */
public final class Payload {
  /** An array index without leading zeros. It has at most nine digits, so that it fits an int. */
  private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

  private final @Nullable Object tree;
  private final boolean lenient;
  private final boolean canonical;

  /** The string that was last decoded as JSON. Several paths often lead into the same one. */
  private @Nullable String lastText;

  private @Nullable Object lastDecoded;

  /**
   * @param canonical whether equal numbers such as 42.0 and 42 give equal texts
   */
  private Payload(@Nullable Object tree, boolean lenient, boolean canonical) {
    this.tree = tree;
    this.lenient = lenient;
    this.canonical = canonical;
  }

  /** One without content, which only lends its way of reading. */
  public static Payload empty(boolean lenient) {
    return new Payload(null, lenient, false);
  }

  public static Payload parse(String json, Selection selection, boolean lenient, boolean canonical)
      throws UnreadableException {
    return new Payload(
        JsonTree.parse(json, selection, written -> number(written, canonical)), lenient, canonical);
  }

  /**
   * The value of a JSON number in a tree: its text, or a {@link Numeral} if that is not canonical.
   */
  public Object number(String written) {
    return number(written, canonical);
  }

  private static Object number(String written, boolean canonical) {
    return !canonical || isCanonical(written)
        ? written
        : new Numeral(written, () -> Decimals.canonical(written));
  }

  private static boolean isCanonical(String number) {
    return number.indexOf('e') < 0
        && number.indexOf('E') < 0
        && !(number.endsWith("0") && (number.contains(".") || number.equals("-0")));
  }

  public boolean isLenient() {
    return lenient;
  }

  /** The value at the tokens of a JSON Pointer; null if nothing is there. */
  public @Nullable Object at(List<String> tokens) {
    return in(tree, tokens);
  }

  /** As {@link #at}, but it begins at this value. */
  public @Nullable Object in(@Nullable Object start, List<String> tokens) {
    Object value = start;
    for (int i = 0; i < tokens.size() && value != null; i++) {
      String token = tokens.get(i);
      if (lenient && value instanceof String) {
        value = decoded(value);
      }
      if (value instanceof Map<?, ?> members) {
        value = members.get(token);
      } else if (!(value instanceof List<?> items)) {
        return null;
      } else if (token.equals(Pointer.EACH)) {
        return lenient ? inEach(items, tokens.subList(i + 1, tokens.size())) : null;
      } else {
        boolean exists = INDEX.matcher(token).matches() && Integer.parseInt(token) < items.size();
        value = exists ? items.get(Integer.parseInt(token)) : null;
      }
    }
    return value;
  }

  private List<@Nullable Object> inEach(List<?> items, List<String> tokens) {
    List<@Nullable Object> found = new ArrayList<>();
    for (Object item : items) {
      Object value = in(item, tokens);
      if (value instanceof List<?> several) {
        found.addAll(several);
      } else if (!isAbsent(value)) {
        found.add(value);
      }
    }
    return found;
  }

  /** The object or array that a string holds as JSON; otherwise the value itself. */
  public @Nullable Object decoded(@Nullable Object value) {
    if (!(value instanceof String text)) {
      return value;
    }
    if (!text.equals(lastText)) {
      lastText = text;
      lastDecoded = text;
      String json = text.stripLeading();
      try {
        if (json.startsWith("{") || json.startsWith("[")) {
          lastDecoded = JsonTree.parse(text, Selection.ALL, this::number);
        }
      } catch (UnreadableException e) {
        // It is an ordinary text that begins with a bracket.
      }
    }
    return lastDecoded;
  }

  /** An empty cell of a CSV file arrives as the empty string, and databases export NULL. */
  public boolean isAbsent(@Nullable Object value) {
    return value == null || "".equals(value) || ("NULL".equals(value) && lenient);
  }

  /** The value with null in place of what is absent, also among an array's elements. */
  public @Nullable Object withNulls(@Nullable Object value) {
    if (!(value instanceof List<?> items)) {
      return isAbsent(value) ? null : value;
    }
    List<@Nullable Object> all = new ArrayList<>(items.size());
    for (Object item : items) {
      all.add(isAbsent(item) ? null : item);
    }
    return all;
  }
}
