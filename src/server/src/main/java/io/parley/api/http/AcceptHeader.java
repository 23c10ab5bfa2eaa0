package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The media types that a client accepts (RFC 9110, section 12.5.1).
 *
 * @param ranges empty if the client accepts anything
 */
public record AcceptHeader(List<MediaRange> ranges) {
  private static final List<MediaRange> ONLY_PROBLEMS =
      parse(List.of("application/problem+json")).orElseThrow().ranges();

  /** Parses all header lines as one list; empty if the list is malformed. */
  public static Optional<AcceptHeader> parse(List<String> lines) {
    return MediaRange.list(String.join(",", lines))
        .map(ranges -> ranges.stream().map(MediaRange::weighted).toList())
        .filter(ranges -> ranges.stream().allMatch(Optional::isPresent))
        .map(ranges -> new AcceptHeader(ranges.stream().map(Optional::orElseThrow).toList()));
  }

  /** How much the client wants a media type, by its closest range. */
  private record Rank(double weight, int precision) {}

  /** Whether an answer may be of this media type. */
  boolean allows(String mediaType) {
    return rank(mediaType).weight() > 0;
  }

  /** Whether the client gives a type more weight than the default, or names it more exactly. */
  public boolean prefers(String mediaType, String byDefault) {
    return Comparator.comparingDouble(Rank::weight)
            .thenComparingInt(Rank::precision)
            .compare(rank(mediaType), rank(byDefault))
        > 0;
  }

  private Rank rank(String mediaType) {
    // Generated clients ask only for the first JSON type that a route declares, which may be the
    // type of its errors. So a client that accepts only problems is treated as accepting anything.
    if (ranges.isEmpty() || ranges.equals(ONLY_PROBLEMS)) {
      return new Rank(1, 0);
    }
    MediaRange offered = MediaTypes.parsed(mediaType);
    return ranges.stream()
        .map(range -> new Rank(range.weight(), range.precision(offered)))
        .filter(rank -> rank.precision() >= 0)
        .max(Comparator.comparingInt(Rank::precision).thenComparingDouble(Rank::weight))
        .orElse(new Rank(0, 0));
  }

  /** Refuses the call if none of these is allowed. */
  public void require(List<String> mediaTypes) {
    if (mediaTypes.stream().noneMatch(this::allows)) {
      throw new RequestException(
          ProblemKind.NOT_ACCEPTABLE,
          "Accept: allows no %s, which is what this route returns; accept that, or leave the header out"
              .formatted(String.join(", ", mediaTypes)));
    }
  }
}
