package io.parley.app.view;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Says in everyday words why an entry is rejected. The text of a {@link Reading} cannot change,
 * because stored rows have it, and {@link EntryReader#isUndated} depends on it.
 */
@NullMarked
public final class Rejections {
  /** A formula names the input that is at fault after its own place. */
  private static final Pattern STORED =
      Pattern.compile(
          "(?s)(?:filter|\\S+ at (?<path>/.*?(?=: got )|[\\w-]+))(?:: (?<input>\"(?:[^\"]|\"\")*\"|[\\w.]+))?: got (?<got>.*), want (?<want>.*)");

  private static final Pattern ABSENT = Pattern.compile("a value(?: in (.*))?, or \"optional\".*");

  /** A view that the page has proposed rejects a new status or currency with such a text. */
  private static final Pattern UNLISTED = Pattern.compile("got \"(the unlisted .*)\", want ");

  private Rejections() {}

  /** A text of another form stays as it is. */
  public static String plain(String stored) {
    Matcher unlisted = UNLISTED.matcher(stored);
    if (unlisted.find()) {
      return "the entry has %s. Change the view to count it or to skip it"
          .formatted(unlisted.group(1));
    }
    Matcher parts = STORED.matcher(stored);
    if (!parts.matches() || (parts.group("input") == null && parts.group("path") == null)) {
      return stored;
    }
    String name = parts.group(parts.group("input") == null ? "path" : "input");
    Matcher absent = ABSENT.matcher(parts.group("want"));
    if (absent.matches()) {
      return column(absent.group(1) == null ? name : absent.group(1))
          + " is empty. Fill it in, or make the value optional in the view";
    }
    String got = parts.group("got");
    return "%s is %s, but needs %s"
        .formatted(column(name), got.equals("nothing") ? "empty" : got, parts.group("want"));
  }

  /** A path or a quoted name, as the heading of a file's column. */
  private static String column(String name) {
    return name.startsWith("/")
        ? name.substring(1).replace("~1", "/").replace("~0", "~")
        : name.replaceAll("^\"|\"$", "").replace("\"\"", "\"");
  }
}
