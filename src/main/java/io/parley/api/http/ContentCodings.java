package io.parley.api.http;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.text.Quoted;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.ParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * The content codings of a body (RFC 9110, section 8.4). A request's bytes are kept as they come.
 */
public final class ContentCodings {
  public static final String HEADER = "Content-Encoding";

  private static final String NONE = "identity";

  private ContentCodings() {}

  /** What is wrong with all lines of the header, taken as one list. */
  public static Optional<Problem> problem(List<String> lines) {
    String list = String.join(", ", lines);
    boolean none =
        Arrays.stream(list.split(",", -1))
            .map(String::strip)
            .allMatch(coding -> coding.isEmpty() || coding.equalsIgnoreCase(NONE));
    return none
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                    ProblemKind.UNSUPPORTED_MEDIA_TYPE,
                    HEADER
                        + ": got "
                        + Quoted.of(list)
                        + ", want none: bytes are kept as they come")
                .with("Accept-Encoding", NONE));
  }

  /** Whether the lines of {@code Accept-Encoding} allow gzip. A malformed list does not. */
  public static boolean acceptsGzip(List<String> lines) {
    HeaderScanner header = new HeaderScanner(String.join(",", lines));
    Map<String, Boolean> accepted = new HashMap<>();
    try {
      for (header.listSpace(); !header.atEnd(); header.listSpace()) {
        String coding = header.token().toLowerCase(Locale.ROOT);
        accepted.put(coding, !header.parameters().getOrDefault("q", "1").matches("[0.]*"));
        header.endOfElement();
      }
    } catch (ParseException e) {
      return false;
    }
    return accepted.getOrDefault("gzip", accepted.getOrDefault("*", false));
  }

  public static byte[] gzip(byte[] body) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }
}
