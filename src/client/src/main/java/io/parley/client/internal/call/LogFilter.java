package io.parley.client.internal.call;

import io.parley.client.LogView;
import io.parley.client.internal.Arguments;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which entries a {@link LogView} has. No pattern means all streams. */
public record LogFilter(
    List<String> patterns, @Nullable String key, @Nullable Instant from, @Nullable Instant to) {
  public static final LogFilter ALL = of();

  public static LogFilter of(String... patterns) {
    return new LogFilter(Stream.of(patterns).map(Arguments::pattern).toList(), null, null, null);
  }

  /** Adds the query parameters. */
  public String addTo(String path) {
    String result = path;
    for (String pattern : patterns) {
      result = Nodes.withParameter(result, "stream", pattern);
    }
    result = Nodes.withParameter(result, "key", Objects.toString(key, ""));
    result = Nodes.withParameter(result, "from", Objects.toString(from, ""));
    return Nodes.withParameter(result, "to", Objects.toString(to, ""));
  }
}
