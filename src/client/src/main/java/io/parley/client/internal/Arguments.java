package io.parley.client.internal;

import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Checks the application's arguments before they are sent. A node would refuse them too, but only
 * after an outbox's transaction has committed, or together with the other calls that share the
 * request. Each method returns the valid value, or throws an {@link IllegalArgumentException}.
 */
public final class Arguments {
  private static final int MAX_STREAM = 128;
  private static final int MAX_ATTRIBUTE = 512;
  private static final int MAX_ELEMENT = 200;
  private static final Pattern NAME = Pattern.compile("([\\w-]+\\.)*[\\w-]+");
  private static final Pattern PATTERN = Pattern.compile("(([\\w-]+|\\*)\\.)*([\\w-]+|\\*\\*?)");
  private static final Pattern GROUP_NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,127}");
  private static final Pattern SERIES = Pattern.compile("[A-Za-z0-9][\\w.:/-]{0,127}");
  private static final Pattern PERIOD = Pattern.compile("\\d{4}-(\\d\\d(-\\d\\d)?|W\\d\\d|Q\\d)");

  private Arguments() {}

  /** The name of a group, a member or a state. */
  public static String name(String field, String name) {
    if (!GROUP_NAME.matcher(Objects.requireNonNull(name, field)).matches()) {
      throw new IllegalArgumentException(
          "%s: got \"%s\", want up to 128 of A-Z a-z 0-9 . _ -, the first a letter or digit"
              .formatted(field, name));
    }
    return name;
  }

  public static <T extends Comparable<T>> T range(String field, T value, T min, T max) {
    if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
      throw new IllegalArgumentException(
          "%s: got %s, want %s to %s".formatted(field, value, min, max));
    }
    return value;
  }

  /** The name of a day, week, month or quarter. A node checks the calendar. */
  public static String period(String name) {
    if (!PERIOD.matcher(Objects.requireNonNull(name, "period")).matches()) {
      throw new IllegalArgumentException(
          "period: got \"%s\", want a name such as 2027-01-05, 2027-W01, 2027-01 or 2027-Q1"
              .formatted(name));
    }
    return name;
  }

  /**
   * Checks the name of a set or a map, a member or a key. It must not be empty, because the URL
   * would then lack a segment and name another resource.
   */
  public static String element(String field, String text) {
    return text(field, text, 1, MAX_ELEMENT);
  }

  /** Whether {@link #element} would pass. */
  public static boolean isElement(String text) {
    return isText(text, 1, MAX_ELEMENT);
  }

  private static boolean isText(String text, int min, int max) {
    int length = text.codePointCount(0, text.length());
    return length >= min
        && length <= max
        && text.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  /** Refuses half of a surrogate pair, which would be sent as "?" and so name something else. */
  public static String wellFormed(String name) {
    for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
      if (Character.getType(name.codePointAt(i)) == Character.SURROGATE) {
        throw new IllegalArgumentException(
            "name: got \"%s\", want one without unpaired surrogates".formatted(name));
      }
    }
    return name;
  }

  public static String witnesses(int count) {
    if (count < 0) {
      throw new IllegalArgumentException("witnesses: got " + count + ", want 0 or more");
    }
    return Integer.toString(count);
  }

  public static String stream(String name) {
    return matching(name, NAME, "");
  }

  public static String pattern(String pattern) {
    return matching(pattern, PATTERN, "; * for one token, or a final ** for the rest");
  }

  private static String matching(String text, Pattern form, String hint) {
    if (text.length() > MAX_STREAM || !form.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "stream: got \"%s\", want up to %d characters: tokens of A-Z a-z 0-9 _ - between dots%s"
              .formatted(text, MAX_STREAM, hint));
    }
    return text;
  }

  /** A key, an id or a source. */
  public static String attribute(String field, String text) {
    return text(field, text, 1, MAX_ATTRIBUTE);
  }

  public static String text(String field, String text, int min, int max) {
    if (!isText(Objects.requireNonNull(text, field), min, max)) {
      throw new IllegalArgumentException(
          "%s: got \"%s\", want %d to %d characters, without control characters or unpaired surrogates"
              .formatted(field, text, min, max));
    }
    return text;
  }

  /**
   * Checks the name of a series of checkpoints. The form excludes {@code *}, which a node takes for
   * all series when it lists checkpoints.
   */
  public static String series(String name) {
    if (!SERIES.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "series: got \"%s\", want 1 to 128 letters, digits, '.', '_', ':', '/' or '-', beginning with a letter or digit"
              .formatted(name));
    }
    return name;
  }

  /** Checks the timeout of a call. */
  public static Duration timeout(Duration max) {
    if (max.compareTo(Duration.ofMillis(1)) < 0 || max.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("timeout: got " + max + ", want PT0.001S to PT1H");
    }
    return max;
  }
}
