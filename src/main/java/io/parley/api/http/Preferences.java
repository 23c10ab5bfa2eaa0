package io.parley.api.http;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the {@code Prefer} header of RFC 7240. */
public final class Preferences {
  public static final String HEADER = "Prefer";

  private static final Pattern MINIMAL =
      Pattern.compile("(?:^|[,;\\s])return=minimal(?=$|[,;\\s])", Pattern.CASE_INSENSITIVE);

  private Preferences() {}

  /** Whether one of the header's values asks for a minimal response. */
  public static boolean minimal(List<String> values) {
    return values.stream().anyMatch(value -> MINIMAL.matcher(value).find());
  }
}
