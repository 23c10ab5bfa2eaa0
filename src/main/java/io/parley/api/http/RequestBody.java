package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a request's body, and refuses it as soon as it exceeds a limit. */
public final class RequestBody {
  /** A body of a few fields needs no more. */
  private static final int MAX_FIELDS_BYTES = 64 * 1024;

  private static final int CHUNK = 16 * 1024;

  /** More than a server buffers before the application reads the body. */
  private static final int MAX_BUFFERED_BYTES = 256 * 1024;

  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

  private RequestBody() {}

  /**
   * Reads the whole body.
   *
   * @param setting the limit's name, for the message
   */
  public static byte[] read(InputStream body, HttpHeaders headers, int limit, String setting) {
    InputStream limited = limited(body, headers, limit, setting);
    try {
      return limited.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The body as a stream. Reads report errors as a {@link RequestException}.
   *
   * @param setting the limit's name, for the message
   */
  public static InputStream limited(
      InputStream body, HttpHeaders headers, int limit, String setting) {
    String announced = headers.getHeaderString(HttpHeaders.CONTENT_LENGTH);
    if (announced != null
        && LENGTH.matcher(announced).matches()
        && Long.parseLong(announced) > limit) {
      throw LimitedBody.tooLarge(announced + " bytes", limit, setting);
    }
    return new LimitedBody(
        body == null ? InputStream.nullInputStream() : body, limit, setting, System::nanoTime);
  }

  /** Reads the fields of a JSON object; an empty body has none. */
  public static JsonFields fields(InputStream body, HttpHeaders headers, List<String> known) {
    return fields(body, headers, known, MAX_FIELDS_BYTES);
  }

  public static JsonFields fields(
      InputStream body, HttpHeaders headers, List<String> known, int max) {
    byte[] bytes = read(body, headers, max, "the bound of a JSON object");
    if (bytes.length > 0) {
      String mediaType = MediaTypes.ofBody(headers.getHeaderString(HttpHeaders.CONTENT_TYPE));
      String essence = MediaTypes.essence(mediaType);
      if (!essence.equals(MediaTypes.JSON) && !essence.equals(MediaTypes.MERGE_PATCH)) {
        throw new RequestException(
            ProblemKind.UNSUPPORTED_MEDIA_TYPE,
            "Content-Type: got %s, want %s".formatted(Quoted.of(mediaType), MediaTypes.JSON));
      }
    }
    return JsonFields.parse(bytes, known);
  }

  /**
   * Discards the buffered part of a body, because Undertow fails on unread buffered bytes. The
   * server drops the rest itself. Never blocks, so a slow client with a refused body holds no
   * thread.
   */
  public static void passOver(InputStream body) throws IOException {
    byte[] chunk = new byte[CHUNK];
    int left = MAX_BUFFERED_BYTES;
    for (int n = 0; n >= 0 && left > 0 && body.available() > 0; left -= n) {
      n = body.read(chunk, 0, Math.min(left, chunk.length));
    }
  }

  /** Checks that the body is empty or {@code {}}. */
  public static void none(InputStream body, HttpHeaders headers) {
    fields(body, headers, List.of());
  }
}
