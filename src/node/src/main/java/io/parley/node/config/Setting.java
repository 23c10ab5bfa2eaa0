package io.parley.node.config;

import io.parley.crdt.InvalidInputException;
import io.parley.text.internal.DurationText;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * One setting: its name, its default, what is allowed, and what it is for.
 *
 * @param name under {@code parley.}
 * @param defaultValue the default, as text; empty: none
 * @param allowed unit and bounds, for people
 * @param purpose what it does and what a greater value costs
 * @param secret whether no message may show its value
 */
public record Setting<T>(
    String name,
    String defaultValue,
    String allowed,
    String purpose,
    Parser<T> parser,
    boolean secret) {

  /** Reads a value, or throws an {@link IllegalArgumentException} for one that is not allowed. */
  @FunctionalInterface
  public interface Parser<T> {
    /** The value of this text. */
    T parse(String text);
  }

  /** Rejects an invalid default, which is a programming error. */
  public Setting {
    Objects.requireNonNull(parser, "parser");
    parser.parse(defaultValue);
  }

  /** Creates a setting that is not secret. */
  public Setting(
      String name, String defaultValue, String allowed, String purpose, Parser<T> parser) {
    this(name, defaultValue, allowed, purpose, parser, false);
  }

  /**
   * The value of {@code text}.
   *
   * @throws IllegalArgumentException naming the setting, the value and what is allowed
   */
  public T value(String text) {
    try {
      return parser.parse(text.strip());
    } catch (IllegalArgumentException | DateTimeParseException | ArithmeticException e) {
      if (secret) {
        throw new InvalidInputException(name + ": got another text, want " + allowed);
      }
      throw new InvalidInputException(
          name + ": got \"" + text + "\", want " + DurationText.want(e, allowed), e);
    }
  }

  static Setting<Integer> number(
      String name, int defaultValue, int min, int max, String unit, String purpose) {
    return range(name, defaultValue, min, max, between(min, max, unit), purpose, Integer::valueOf);
  }

  /** Like {@link #number}, for values that may not fit in an int. */
  static Setting<Long> amount(
      String name, long defaultValue, long min, long max, String unit, String purpose) {
    return range(name, defaultValue, min, max, between(min, max, unit), purpose, Long::valueOf);
  }

  private static String between(long min, long max, String unit) {
    return String.format(Locale.ROOT, "%,d to %,d %s", min, max, unit).strip();
  }

  public static Setting<Duration> duration(
      String name, Duration defaultValue, Duration min, Duration max, String purpose) {
    String allowed = "a duration such as 30s or PT30S, from " + min + " to " + max;
    return new Setting<>(
        name,
        defaultValue.toString(),
        allowed,
        purpose,
        text -> {
          // A text such as P1M has no fixed length. Its mean is checked, and its longest form is
          // used.
          DurationText value = DurationText.parse(text, max);
          require(value.mean().compareTo(min) >= 0 && value.mean().compareTo(max) <= 0, allowed);
          return value.longest();
        });
  }

  private static <T extends Comparable<T>> Setting<T> range(
      String name, T defaultValue, T min, T max, String allowed, String purpose, Parser<T> parser) {
    return new Setting<>(
        name,
        defaultValue.toString(),
        allowed,
        purpose,
        text -> {
          T value = parser.parse(text);
          require(value.compareTo(min) >= 0 && value.compareTo(max) <= 0, allowed);
          return value;
        });
  }

  /** A setting that is on or off. */
  static Setting<Boolean> flag(String name, boolean defaultValue, String purpose) {
    String allowed = "true or false";
    return new Setting<>(
        name,
        Boolean.toString(defaultValue),
        allowed,
        purpose,
        text -> {
          require(text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"), allowed);
          return text.equalsIgnoreCase("true");
        });
  }

  /** The path of a file; empty: none. */
  public static Setting<Optional<Path>> file(String name, String purpose) {
    return new Setting<>(
        name,
        "",
        "the path of a file",
        purpose,
        text -> text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));
  }

  static Setting<Optional<Path>> folder(String name, String purpose) {
    return new Setting<>(name, "", "the path of a folder", purpose, file(name, purpose).parser());
  }

  public static void require(boolean holds, String allowed) {
    if (!holds) {
      throw new IllegalArgumentException("want " + allowed);
    }
  }

  /** Parses the URL of a server. */
  public static URI httpUrl(String text) {
    require(text.matches("(?i)https?://[^?#]+"), "an http or https URL without a query");
    URI url = URI.create(text);
    require(url.getHost() != null && url.getUserInfo() == null, "a host without a login");
    require(url.getPort() != 0 && url.getPort() <= 65_535, "a port");
    return url;
  }
}
