package io.parley.api.http;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.text.Quoted;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.hc.core5.http.HeaderElement;
import org.apache.hc.core5.http.NameValuePair;
import org.apache.hc.core5.http.message.BasicHeaderValueParser;
import org.apache.hc.core5.http.message.ParserCursor;

/** The content codings of a body (RFC 9110, section 8.4). */
public final class ContentCodings {
  public static final String HEADER = "Content-Encoding";

  private static final String NONE = "identity";

  private ContentCodings() {}

  /**
   * What is wrong with all lines of the header, taken as one list.
   *
   * @param takesGzip whether the route decompresses its body
   */
  public static Optional<Problem> problem(List<String> lines, boolean takesGzip) {
    if (codings(lines).isEmpty() || (takesGzip && isGzip(lines))) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
                ProblemKind.UNSUPPORTED_MEDIA_TYPE,
                "%s: got %s, want %s"
                    .formatted(
                        HEADER,
                        Quoted.of(String.join(", ", lines)),
                        takesGzip ? "gzip or none" : "none: bytes are kept as they come"))
            .with("Accept-Encoding", takesGzip ? "gzip, " + NONE : NONE));
  }

  /** Whether the lines of the header say that the body was compressed once, with gzip. */
  public static boolean isGzip(List<String> lines) {
    List<String> codings = codings(lines);
    return codings.equals(List.of("gzip")) || codings.equals(List.of("x-gzip"));
  }

  private static List<String> codings(List<String> lines) {
    return lines.stream()
        .flatMap(line -> Arrays.stream(line.split(",", -1)))
        .map(coding -> coding.strip().toLowerCase(Locale.ROOT))
        .filter(coding -> !coding.isEmpty() && !coding.equals(NONE))
        .toList();
  }

  /** Whether the lines of {@code Accept-Encoding} allow gzip. */
  public static boolean acceptsGzip(List<String> lines) {
    Map<String, Boolean> accepted = new HashMap<>();
    for (HeaderElement coding : elements(lines)) {
      // A weight of zero, such as q=0 or q=0.0, refuses the coding.
      NameValuePair weight = coding.getParameterByName("q");
      accepted.put(
          coding.getName().toLowerCase(Locale.ROOT),
          weight == null || !Objects.toString(weight.getValue(), "").matches("[0.]*"));
    }
    return accepted.getOrDefault("gzip", accepted.getOrDefault("*", false));
  }

  /** The elements of all lines of a header. HttpCore reads them alike on every server. */
  static HeaderElement[] elements(List<String> lines) {
    String list = String.join(",", lines);
    return BasicHeaderValueParser.INSTANCE.parseElements(list, new ParserCursor(0, list.length()));
  }

  public static byte[] gzip(byte[] body) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = gzip(compressed)) {
      out.write(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  /**
   * Compresses at the fastest level, because these bodies consist largely of hashes, which no level
   * shrinks.
   */
  public static GZIPOutputStream gzip(OutputStream target) throws IOException {
    return new GZIPOutputStream(target, 1 << 14, true) {
      {
        def.setLevel(Deflater.BEST_SPEED);
      }
    };
  }
}
