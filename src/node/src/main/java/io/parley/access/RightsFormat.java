package io.parley.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.Limits;
import io.parley.replica.StreamPattern;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes {@link Rights}: as named lists for JSON, and as text such as {@code
 * readStreams=orders.*,audit readNames=berlin/}. A list that is left out allows nothing. Invalid
 * input causes an {@link InvalidInputException}.
 */
public final class RightsFormat {
  private static final String READ_STREAMS = "readStreams";
  private static final String APPEND_STREAMS = "appendStreams";
  private static final String READ_NAMES = "readNames";
  private static final String WRITE_NAMES = "writeNames";

  public static final List<String> LISTS =
      List.of(READ_STREAMS, APPEND_STREAMS, READ_NAMES, WRITE_NAMES);

  /** The most items in one list. Listing names may cost one database query for each prefix. */
  private static final int MAX_ITEMS = 64;

  private static final int MAX_CHARS = 4000;

  /** Stands for the empty prefix, which text cannot show. */
  private static final String ALL_NAMES = "*";

  /** Separators, and what a person could mean as a separator, a quote or a comment. */
  private static final Pattern RESERVED = Pattern.compile("[\\p{Z},;=#\"'“”‘’]");

  private static final Pattern ESCAPED = Pattern.compile("%|" + RESERVED.pattern());

  private RightsFormat() {}

  /** Reads lists of strings under the names in {@link #LISTS}. */
  public static Rights of(Map<?, ?> lists) {
    for (Object name : lists.keySet()) {
      if (!LISTS.contains(name)) {
        throw new InvalidInputException("rights: got \"%s\", want only %s".formatted(name, LISTS));
      }
    }
    Rights rights =
        new Rights(
            list(lists, READ_STREAMS, StreamPattern::new),
            list(lists, APPEND_STREAMS, StreamPattern::new),
            list(lists, READ_NAMES, RightsFormat::prefix),
            list(lists, WRITE_NAMES, RightsFormat::prefix));
    int chars = text(rights).length();
    if (chars > MAX_CHARS) {
      throw new InvalidInputException(
          "rights: got %d characters, want at most %d".formatted(chars, MAX_CHARS));
    }
    return rights.isRestricted() ? rights : Rights.ALL;
  }

  private static <T> List<T> list(Map<?, ?> lists, String name, Function<String, T> parser) {
    if (!lists.containsKey(name)) {
      return List.of();
    }
    if (!(lists.get(name) instanceof List<?> items)
        || !items.stream().allMatch(String.class::isInstance)) {
      throw new InvalidInputException(name + ": got another JSON type, want an array of strings");
    }
    if (items.size() > MAX_ITEMS) {
      throw new InvalidInputException(
          "%s: got %d items, want at most %d".formatted(name, items.size(), MAX_ITEMS));
    }
    try {
      return items.stream().map(String.class::cast).map(parser).distinct().toList();
    } catch (InvalidInputException e) {
      throw new InvalidInputException(name + ": " + e.getMessage());
    }
  }

  private static String prefix(String text) {
    if (text.equals(ALL_NAMES)) {
      return "";
    }
    if (text.codePointCount(0, text.length()) > Limits.MAX_NAME_CHARS
        || text.codePoints().anyMatch(c -> Character.isISOControl(c) || c == '\ufffd')
        || !UTF_8.newEncoder().canEncode(text)) {
      throw new InvalidInputException(
          "want prefixes of at most %d characters, in well-formed UTF-8 without control characters"
              .formatted(Limits.MAX_NAME_CHARS));
    }
    if (text.contains("*")) {
      throw new InvalidInputException(
          "got \"%s\", want a prefix without wildcards, or * alone for all names".formatted(text));
    }
    return text;
  }

  /** All four lists, as {@link #of} reads them. */
  public static Map<String, List<String>> lists(Rights rights) {
    Map<String, List<String>> lists = new LinkedHashMap<>();
    lists.put(READ_STREAMS, rights.readStreams().stream().map(StreamPattern::text).toList());
    lists.put(APPEND_STREAMS, rights.appendStreams().stream().map(StreamPattern::text).toList());
    lists.put(READ_NAMES, shown(rights.readNames()));
    lists.put(WRITE_NAMES, shown(rights.writeNames()));
    return lists;
  }

  private static List<String> shown(List<String> prefixes) {
    return prefixes.stream().map(prefix -> prefix.isEmpty() ? ALL_NAMES : prefix).toList();
  }

  /** Reads the text form. Null stands for no restriction. */
  public static Rights parse(@Nullable String text) {
    if (text == null) {
      return Rights.ALL;
    }
    Map<String, List<String>> lists = new LinkedHashMap<>();
    for (String word : text.strip().replaceAll(",\\s+", ",").split("\\s+", -1)) {
      String[] parts = word.split("=", 2);
      if (parts.length < 2 || !LISTS.contains(parts[0])) {
        // The word is not quoted, because it could be a misplaced password or hash.
        throw new InvalidInputException(
            "rights: word %d is no list, want one of %s, then = and items with commas between"
                .formatted(lists.size() + 1, LISTS));
      }
      if (lists.put(parts[0], items(parts[0], parts[1])) != null) {
        throw new InvalidInputException(parts[0] + ": got it twice, want it once");
      }
    }
    return of(lists);
  }

  private static List<String> items(String list, String text) {
    List<String> items = new ArrayList<>();
    for (String item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      // A stray comma must not become the empty prefix, which allows every name.
      if (item.isEmpty() || RESERVED.matcher(item).find()) {
        throw malformed(list, text);
      }
      try {
        // URLDecoder would turn a plus sign into a space, so it is escaped first.
        items.add(URLDecoder.decode(item.replace("+", "%2B"), UTF_8));
      } catch (IllegalArgumentException e) {
        throw malformed(list, text);
      }
    }
    return items;
  }

  private static InvalidInputException malformed(String list, String text) {
    return new InvalidInputException(
        "%s: got \"%s\", want items with one comma between; percent-encode spaces, quotes and , ; = # %%"
            .formatted(list, text));
  }

  /** The text form. It is stored and replicated, so it must stay readable. */
  public static String text(Rights rights) {
    return lists(rights).entrySet().stream()
        .map(
            list ->
                list.getValue().stream()
                    .map(RightsFormat::escaped)
                    .collect(Collectors.joining(",", list.getKey() + "=", "")))
        .collect(Collectors.joining(" "));
  }

  /** The text form, or null if there is no restriction. */
  public static @Nullable String stored(Rights rights) {
    return rights.isRestricted() ? text(rights) : null;
  }

  private static String escaped(String item) {
    return ESCAPED
        .matcher(item)
        .replaceAll(match -> URLEncoder.encode(match.group(), UTF_8).replace("+", "%20"));
  }
}
