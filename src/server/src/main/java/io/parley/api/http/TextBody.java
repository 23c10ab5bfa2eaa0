package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.JsonFault;
import io.parley.api.text.JsonText;
import io.parley.api.text.ParseLimit;
import io.parley.text.EncodingException;
import io.parley.text.Utf8;
import java.util.Arrays;
import java.util.Optional;

/** Reads the bodies that Parley interprets: UTF-8, with or without a byte order mark. */
public final class TextBody {
  private static final byte[] BOM = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private TextBody() {}

  /** The body's text. Other encodings cause a {@link RequestException} that names them. */
  public static String text(byte[] body) {
    return ParseLimit.parse(body, () -> decode(body));
  }

  private static String decode(byte[] body) {
    try {
      return Utf8.decode(body);
    } catch (EncodingException e) {
      boolean gzip = body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b;
      throw RequestException.serialisation(
          "body: " + (gzip ? "got gzip, want UTF-8 or Content-Encoding: gzip" : e.getMessage()));
    }
  }

  /**
   * The bytes to store for a payload. JSON is validated and loses its byte order mark; any other
   * media type is opaque and stays as it is.
   */
  public static byte[] payload(String mediaType, byte[] body) {
    if (!MediaTypes.isJson(mediaType)) {
      return body;
    }
    reject(ParseLimit.parse(body, () -> JsonText.fault(text(body))));
    return withoutBom(body);
  }

  /** The body without the byte order marks at its start. */
  public static byte[] withoutBom(byte[] body) {
    int start = afterBom(body, 0);
    return start == 0 ? body : Arrays.copyOfRange(body, start, body.length);
  }

  /** Refuses a body whose JSON has this fault. */
  public static void reject(Optional<JsonFault> fault) {
    if (fault.isPresent()) {
      throw RequestException.serialisation("body: " + fault.get());
    }
  }

  /** The first index from {@code from} that is not part of a byte order mark. */
  static int afterBom(byte[] body, int from) {
    int at = from;
    while (at + BOM.length <= body.length
        && Arrays.equals(body, at, at + BOM.length, BOM, 0, BOM.length)) {
      at += BOM.length;
    }
    return at;
  }
}
