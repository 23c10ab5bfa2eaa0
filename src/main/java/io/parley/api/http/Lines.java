package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.JsonText;
import io.parley.api.text.StrictText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Splits newline-delimited JSON, with one JSON text per line. Lines end with LF or CR LF; the last
 * ending is optional. Empty lines and invalid JSON are errors. Messages number lines from 1.
 */
public final class Lines {
  private Lines() {}

  /**
   * The lines without their endings.
   *
   * @param maxLines the maximum number of lines
   * @param maxBytes the maximum length of a line
   */
  public static List<byte[]> split(byte[] body, int maxLines, int maxBytes) {
    List<byte[]> lines = new ArrayList<>();
    int from = 0;
    while (from < body.length) {
      int end = from;
      while (end < body.length && body[end] != '\n') {
        end++;
      }
      int to = end > from && body[end - 1] == '\r' ? end - 1 : end;
      if (lines.size() == maxLines) {
        throw RequestException.tooLarge(
            "body: got more than %d lines, want at most that (parley.max-lines)"
                .formatted(maxLines));
      }
      lines.add(line(body, from, to, lines.size() + 1, maxBytes));
      from = end + 1;
    }
    if (lines.isEmpty()) {
      throw RequestException.serialisation("body: got no line, want one JSON text a line");
    }
    return lines;
  }

  private static byte[] line(byte[] body, int from, int to, int number, int maxBytes) {
    if (to == from) {
      throw RequestException.serialisation("line %d: empty, want a JSON value".formatted(number));
    }
    if (to - from > maxBytes) {
      throw RequestException.tooLarge(
          "line %d: got %d bytes, want at most %d (parley.max-value)"
              .formatted(number, to - from, maxBytes));
    }
    String text =
        StrictText.decode(body, from, to - from, StandardCharsets.UTF_8)
            .orElseThrow(
                () ->
                    RequestException.serialisation(
                        "line %d: got bytes that are not UTF-8".formatted(number)));
    JsonText.fault(text)
        .ifPresent(
            fault -> {
              throw RequestException.serialisation("line %d: %s".formatted(number, fault));
            });
    return Arrays.copyOfRange(body, from, to);
  }
}
