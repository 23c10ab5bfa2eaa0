package io.parley.text.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Writes any name as one segment of a path.
 *
 * <p>Percent-encoding is not always enough. Browsers, proxies and servers decode a path, and then
 * resolve its dot segments or refuse its backslashes. Such a name is <b>escaped</b>: it gets the
 * character ESC in front, which no name may have, and its separators are encoded twice. The page's
 * {@code client.js} does the same.
 */
@NullMarked
public final class PathNames {
  private static final String ESC = "\033";
  private static final Pattern UNSAFE =
      Pattern.compile("\\A\\z|(\\A|/)\\.\\.?(/|\\z)|[\\\\\\x00\\e]");
  private static final Pattern TWICE = Pattern.compile("[%/\\\\\\x00]");
  private static final Pattern ENCODED = Pattern.compile("(?i)%(25|2F|5C|00|3A)");
  private static final Pattern COLON = Pattern.compile("(?i):|%3A");

  private PathNames() {}

  /** Whether the name must be escaped. Invalid ones are too, so that a node can refuse them. */
  public static boolean needsEscape(String name) {
    return UNSAFE.matcher(name).find();
  }

  /** The segment for a name, percent-encoded. */
  public static String segment(String name) {
    return encoded(
        needsEscape(name)
            ? ESC + TWICE.matcher(name).replaceAll(sign -> encoded(sign.group()))
            : name);
  }

  /** A segment for the same name as this percent-encoded one, which decodes without a colon. */
  public static String withoutColons(String segment) {
    if (!COLON.matcher(segment).find()) {
      return segment;
    }
    String mark = encoded(ESC);
    String escaped =
        segment.regionMatches(true, 0, mark, 0, mark.length())
            ? segment
            : mark + segment.replace("%25", "%2525");
    return COLON.matcher(escaped).replaceAll("%253A");
  }

  /** The name in a segment that has been percent-decoded. */
  public static String name(String decoded) {
    if (!decoded.startsWith(ESC)) {
      return decoded;
    }
    return ENCODED
        .matcher(decoded.substring(ESC.length()))
        .replaceAll(
            sign ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(sign.group(1), 16))));
  }

  /** Percent-encodes a text, such as a value in a query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
