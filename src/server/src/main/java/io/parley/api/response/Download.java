package io.parley.api.response;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A response of any length, which is sent while it is made.
 *
 * @param fileName needs no escapes. Null if a browser should show the response
 * @param incomplete text that is appended if the body fails halfway, so that a partly saved file
 *     shows that it is incomplete
 */
@NullMarked
public record Download(String mediaType, @Nullable String fileName, Body body, String incomplete) {
  /** Writes the body. */
  @FunctionalInterface
  public interface Body {
    void writeTo(OutputStream out) throws IOException;

    /** Further headers of the response. They are asked for when the body is first flushed. */
    default Map<String, String> headers() {
      return Map.of();
    }
  }
}
