package io.parley.api.http;

import io.parley.api.problem.Confirmation;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A query parameter that is true or false, and false if it is left out. */
@NullMarked
public final class QueryFlag {
  private QueryFlag() {}

  /** Reads the parameter {@value Confirmation#PARAMETER}. */
  public static Confirmation confirmation(@Nullable String text) {
    return new Confirmation(of(Confirmation.PARAMETER, text));
  }

  public static boolean of(String name, @Nullable String text) {
    if (text != null && !text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
      throw RequestException.invalid(
          "%s: got %s, want true or false".formatted(name, Quoted.of(text)));
    }
    return "true".equalsIgnoreCase(text);
  }
}
