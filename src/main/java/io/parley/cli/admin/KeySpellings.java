package io.parley.cli.admin;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the other ways in which exports write a numeric key, such as 501.0 for 501. */
final class KeySpellings {
  private static final Pattern WHOLE = Pattern.compile("(-?[0-9]{1,100})(\\.0+)?");

  private KeySpellings() {}

  /** A warning for each other spelling that an entry has. The stream is null for all. */
  static List<String> warnings(Api api, String key, @Nullable String stream) {
    Matcher number = WHOLE.matcher(key);
    if (!number.matches()) {
      return List.of();
    }
    return Stream.of("", ".0", ".00")
        .map(fraction -> number.group(1) + fraction)
        .filter(other -> !other.equals(key) && isUsed(api, other, stream))
        .map(
            other ->
                "warning: entries with the key %s are not erased. If it means the same, repeat this with --key %s"
                    .formatted(other, other))
        .toList();
  }

  private static boolean isUsed(Api api, String key, @Nullable String stream) {
    String query = "&key=" + key + (stream == null ? "" : "&stream=" + Api.encode(stream));
    try {
      return !api.get("/log/entries?limit=1" + query).objects("items").isEmpty();
    } catch (ApiException e) {
      // The erasure has happened, and a missing hint must not make it look failed.
      return false;
    }
  }
}
