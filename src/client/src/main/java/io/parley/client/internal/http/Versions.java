package io.parley.client.internal.http;

import java.net.http.HttpHeaders;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A version vector, which names the highest version of each origin (a node's incarnation). The most
 * important origin comes first. Immutable.
 *
 * <p>It has two texts. Nodes use the {@linkplain #header header}, and applications pass on the
 * short {@linkplain #cursor cursor}.
 */
public record Versions(SequencedMap<String, Long> byOrigin) {
  public static final Versions NONE = new Versions(new LinkedHashMap<>());

  static final String HEADER = "Parley-Cursor";

  private static final int MAX_CURSOR = 200;

  /** The room for the number of origins, with which a cursor ends. */
  private static final int COUNT_CHARS = 2;

  /** A node refuses higher versions as malformed. */
  private static final long MAX_VERSION = 999_999_999_999_999_999L;

  private static final int RADIX = 36;

  /** A node id, an incarnation and a version. */
  private static final Pattern ITEM =
      Pattern.compile("\\G([A-Za-z0-9][A-Za-z0-9._-]{0,63})~([0-9a-z]{1,13})~([0-9a-z]{1,12})~");

  /** The versions in the headers of a request or a response. */
  public static Versions of(HttpHeaders headers) {
    SequencedMap<String, Long> versions = new LinkedHashMap<>();
    for (String value : headers.allValues(HEADER)) {
      for (String item : value.split(" ", -1)) {
        int equals = item.indexOf('=');
        if (equals > 0) {
          versions.merge(
              item.substring(0, equals), Long.parseLong(item.substring(equals + 1)), Math::max);
        }
      }
    }
    return new Versions(versions);
  }

  /**
   * Reads what {@link #cursor} writes, and nothing else.
   *
   * @throws IllegalArgumentException if the text is no cursor
   */
  public static Versions parse(String cursor) {
    if (cursor.length() > MAX_CURSOR) {
      throw malformed(cursor);
    }
    SequencedMap<String, Long> versions = new LinkedHashMap<>();
    for (Matcher item = ITEM.matcher(cursor); item.find(); ) {
      long incarnation;
      try {
        incarnation = Long.parseUnsignedLong(item.group(2), RADIX);
      } catch (NumberFormatException tooLarge) {
        throw malformed(cursor);
      }
      long version = Long.parseLong(item.group(3), RADIX);
      if (version < 1 || version > MAX_VERSION) {
        throw malformed(cursor);
      }
      versions.put(item.group(1) + "~" + HexFormat.of().toHexDigits(incarnation), version);
    }
    Versions parsed = new Versions(versions);
    if (!parsed.cursor().equals(cursor)) {
      throw malformed(cursor);
    }
    return parsed;
  }

  /** The text is not quoted, because it may come from anyone, and would end up in a log. */
  private static IllegalArgumentException malformed(String cursor) {
    return new IllegalArgumentException(
        "cursor: got %d characters that are no cursor, want what Parley.cursor() has returned"
            .formatted(cursor.length()));
  }

  /**
   * The first origins that fit into 200 characters, which need no escaping in a cookie or a URL. It
   * ends with their number, so that {@link #parse} notices if it was cut off.
   */
  public String cursor() {
    StringBuilder cursor = new StringBuilder();
    int count = 0;
    for (Map.Entry<String, Long> one : byOrigin.entrySet()) {
      String node = Route.nodeOf(one.getKey());
      long incarnation = Long.parseUnsignedLong(one.getKey().substring(node.length() + 1), 16);
      String item =
          (node + "~" + Long.toUnsignedString(incarnation, RADIX))
              + ("~" + Long.toString(one.getValue(), RADIX) + "~");
      if (cursor.length() + item.length() + COUNT_CHARS <= MAX_CURSOR) {
        cursor.append(item);
        count++;
      }
    }
    return cursor.append(count).toString();
  }

  /** The value of {@link #HEADER}. */
  String header() {
    return byOrigin.entrySet().stream()
        .map(one -> one.getKey() + "=" + one.getValue())
        .collect(Collectors.joining(" "));
  }

  public boolean isEmpty() {
    return byOrigin.isEmpty();
  }

  /** The version of an origin; 0 if it has none. */
  long get(String origin) {
    return byOrigin.getOrDefault(origin, 0L);
  }

  public boolean covers(Versions other) {
    return other.byOrigin.entrySet().stream().allMatch(one -> get(one.getKey()) >= one.getValue());
  }

  /** The higher version of each origin. This one's origins come first. */
  public Versions merge(Versions other) {
    if (other.isEmpty()) {
      return this;
    }
    SequencedMap<String, Long> both = new LinkedHashMap<>(byOrigin);
    other.byOrigin.forEach((origin, version) -> both.merge(origin, version, Math::max));
    return new Versions(both);
  }
}
