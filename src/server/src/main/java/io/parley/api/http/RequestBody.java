package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a request's body, and refuses it as soon as it exceeds a limit. */
public final class RequestBody {
  private static final System.Logger LOG = System.getLogger(RequestBody.class.getName());

  /** A body of a few fields needs no more. */
  private static final int MAX_FIELDS_BYTES = 64 * 1024;

  private static final String FIELDS_LIMIT = "the fixed limit for this route's JSON body";

  private static final int CHUNK = 16 * 1024;

  /** More than a server buffers before the application reads the body. */
  private static final int MAX_BUFFERED_BYTES = 256 * 1024;

  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

  private static final String DECODER = Decoder.class.getName();

  /** Undoes a body's content coding. */
  @FunctionalInterface
  public interface Decoder {
    /** Refuses a result of more than {@code limit} bytes, and names the setting. */
    byte[] decode(byte[] body, int limit, String setting);
  }

  private RequestBody() {}

  /**
   * Makes {@link #read(InputStream, HttpServletRequest, int, String)} decode this request's body.
   */
  public static void decodeWith(HttpServletRequest request, Decoder decoder) {
    request.setAttribute(DECODER, decoder);
  }

  /**
   * Reads the whole body.
   *
   * @param setting the limit's name, for the message
   */
  public static byte[] read(InputStream body, HttpHeaders headers, int limit, String setting) {
    return read(body, headers.getHeaderString(HttpHeaders.CONTENT_LENGTH), limit, setting);
  }

  /**
   * As {@link #read(InputStream, HttpHeaders, int, String)}, also outside JAX-RS. It decompresses
   * the body on a route that takes gzip, and the limit then applies to the result.
   */
  public static byte[] read(
      InputStream body, HttpServletRequest request, int limit, String setting) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    if (request.getAttribute(DECODER) instanceof Decoder decoder) {
      // Gzip makes incompressible bytes slightly longer, so allow 1/64 and 1 KiB more.
      int compressed = (int) Math.min(Integer.MAX_VALUE, limit + limit / 64L + 1024);
      return decoder.decode(
          read(body, length, compressed, setting + " and gzip's overhead"), limit, setting);
    }
    return read(body, length, limit, setting);
  }

  private static byte[] read(InputStream body, @Nullable String length, int limit, String setting) {
    int expected = Math.min(announced(length, limit, setting), CHUNK);
    InputStream limited = limited(body, limit, setting);
    try {
      // readAllBytes allocates 8 KiB, and most bodies are far shorter. So first read the announced
      // length, and one byte more, which shows whether the body goes on.
      byte[] start = limited.readNBytes(expected + 1);
      return start.length <= expected
          ? start
          : new SequenceInputStream(new ByteArrayInputStream(start), limited).readAllBytes();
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
    announced(headers.getHeaderString(HttpHeaders.CONTENT_LENGTH), limit, setting);
    return limited(body, limit, setting);
  }

  private static InputStream limited(InputStream body, int limit, String setting) {
    return new LimitedBody(
        body == null ? InputStream.nullInputStream() : body, limit, setting, System::nanoTime);
  }

  /** Checks the announced length and returns it; 0 if there is none. */
  private static int announced(@Nullable String length, int limit, String setting) {
    long bytes = length != null && LENGTH.matcher(length).matches() ? Long.parseLong(length) : 0;
    if (bytes > limit) {
      throw LimitedBody.tooLarge(length + " bytes", limit, setting);
    }
    return (int) bytes;
  }

  /** Reads the fields of a JSON object; an empty body has none. */
  public static JsonFields fields(InputStream body, HttpHeaders headers, List<String> known) {
    return fields(body, headers, known, MAX_FIELDS_BYTES);
  }

  public static JsonFields fields(
      InputStream body, HttpHeaders headers, List<String> known, int max) {
    return JsonFields.parse(json(body, headers, max), known);
  }

  /** As {@link #fields(InputStream, HttpHeaders, List)}, also outside JAX-RS. */
  public static JsonFields fields(
      InputStream body, HttpServletRequest request, List<String> known) {
    byte[] bytes = read(body, request, MAX_FIELDS_BYTES, FIELDS_LIMIT);
    return JsonFields.parse(requireJson(bytes, request.getHeader(HttpHeaders.CONTENT_TYPE)), known);
  }

  /** Reads a body that must have a media type of JSON, without parsing it. */
  public static byte[] json(InputStream body, HttpHeaders headers) {
    return json(body, headers, MAX_FIELDS_BYTES);
  }

  private static byte[] json(InputStream body, HttpHeaders headers, int max) {
    return requireJson(
        read(body, headers, max, FIELDS_LIMIT), headers.getHeaderString(HttpHeaders.CONTENT_TYPE));
  }

  private static byte[] requireJson(byte[] bytes, @Nullable String contentType) {
    if (bytes.length > 0) {
      String mediaType = MediaTypes.ofBody(contentType);
      String essence = MediaTypes.essence(mediaType);
      if (!essence.equals(MediaTypes.JSON) && !essence.equals(MediaTypes.MERGE_PATCH)) {
        throw new RequestException(
            ProblemKind.UNSUPPORTED_MEDIA_TYPE,
            "Content-Type: got %s, want %s".formatted(Quoted.of(mediaType), MediaTypes.JSON));
      }
    }
    return bytes;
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

  /**
   * Discards a refused body, unless the client waits for 100 Continue. That client gets the
   * response at once.
   */
  public static void refused(HttpServletRequest request) {
    if (request.getHeader("Expect") != null) {
      return;
    }
    try {
      passOver(request.getInputStream());
    } catch (IOException | RequestException e) {
      LOG.log(System.Logger.Level.DEBUG, "A body that is refused cannot be read either", e);
    }
  }

  /** Reads the fields of a PATCH, which needs at least one. */
  public static JsonFields patch(InputStream body, HttpHeaders headers, List<String> known) {
    JsonFields fields = fields(body, headers, known);
    if (fields.isEmpty()) {
      throw RequestException.invalid("body: got no field, want one or more of " + known);
    }
    return fields;
  }

  /** Checks that the body is empty or {@code {}}. */
  public static void none(InputStream body, HttpHeaders headers) {
    fields(body, headers, List.of());
  }
}
