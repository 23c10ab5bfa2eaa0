package io.parley.cli.support;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps JSON to records and back. Bad input causes an {@link IllegalArgumentException}. */
public final class Json {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  private record Problem(@Nullable String detail) {}

  private Json() {}

  public static <T> T read(String text, Class<T> type) {
    try {
      return required(GSON.fromJson(text, type), "the JSON object");
    } catch (JsonParseException e) {
      // Gson adds a class name before its reason, and a link after it.
      throw new IllegalArgumentException(
          e.getMessage().replaceAll("^[\\w.]+Exception: |\n.*", ""), e);
    }
  }

  public static <T> T required(@Nullable T value, String name) {
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }

  /** The message of an error response (RFC 9457), if the text is one. */
  public static Optional<String> problemDetail(String text) {
    try {
      return Optional.ofNullable(read(text, Problem.class).detail());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public static String write(Object value) {
    return GSON.toJson(value) + "\n";
  }
}
