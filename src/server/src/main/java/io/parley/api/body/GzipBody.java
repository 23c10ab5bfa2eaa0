package io.parley.api.body;

import io.parley.api.http.LimitedBody;
import io.parley.api.problem.RequestException;
import io.parley.text.internal.GzipInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** Decompresses a request's body within its limit. */
@NullMarked
final class GzipBody {
  private GzipBody() {}

  /**
   * Returns the whole content, or throws a {@link RequestException}.
   *
   * @param setting the limit's name, for the message
   * @param memory is told of bytes before they are kept, and may throw to refuse them
   */
  static byte[] decompress(byte[] compressed, int limit, String setting, IntConsumer memory) {
    try (GzipInput in = GzipInput.of(new ByteArrayInputStream(compressed))) {
      if (in == null) {
        throw wrong("got bytes that are not gzip, want gzip or no Content-Encoding");
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      byte[] piece = new byte[BufferedBody.PIECE];
      for (int n = in.read(piece); n >= 0; n = in.read(piece)) {
        if (n > limit - out.size()) {
          throw LimitedBody.tooLarge(
              "more than " + limit + " bytes after decompression", limit, setting);
        }
        memory.accept(n);
        out.write(piece, 0, n);
      }
      GzipInput.Fault fault = in.fault();
      if (fault != null) {
        throw wrong(fault.reason);
      }
      return out.toByteArray();
    } catch (IOException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  private static RequestException wrong(String cause) {
    return RequestException.serialisation("body: " + cause);
  }
}
