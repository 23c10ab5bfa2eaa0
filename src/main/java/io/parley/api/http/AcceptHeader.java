package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import java.text.ParseException;
import java.util.ArrayList;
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
    HeaderScanner header = new HeaderScanner(String.join(",", lines));
    List<MediaRange> ranges = new ArrayList<>();
    try {
      for (header.listSpace(); !header.atEnd(); header.listSpace()) {
        ranges.add(MediaRange.read(header));
      }
    } catch (ParseException e) {
      return Optional.empty();
    }
    return Optional.of(new AcceptHeader(List.copyOf(ranges)));
  }

  /** Whether an answer may be of this media type. */
  boolean allows(String mediaType) {
    // Generated clients accept only a route's first JSON type, which may be that of its errors.
    if (ranges.isEmpty() || ranges.equals(ONLY_PROBLEMS)) {
      return true;
    }
    MediaRange offered = MediaTypes.parsed(mediaType);
    int best = -1;
    boolean allowed = false;
    for (MediaRange range : ranges) {
      int precision = range.precision(offered);
      if (precision > best) {
        best = precision;
        allowed = !range.refused();
      } else if (precision == best && precision >= 0) {
        allowed |= !range.refused();
      }
    }
    return allowed;
  }

  /** Refuses the call if none of these is allowed. */
  public void require(List<String> mediaTypes) {
    if (mediaTypes.stream().noneMatch(this::allows)) {
      throw new RequestException(
          ProblemKind.NOT_ACCEPTABLE,
          "Accept: allows no %s, want it among what is accepted, or no such header"
              .formatted(String.join(", ", mediaTypes)));
    }
  }
}
