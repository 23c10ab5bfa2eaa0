package io.parley.api.cloudevents;

import io.parley.api.http.MediaTypes;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import org.jspecify.annotations.Nullable;

/** How a request carries its events. */
public enum ContentMode {
  BINARY,
  STRUCTURED,
  BATCHED;

  /** Refuses event formats other than JSON with a 415. */
  public static ContentMode of(@Nullable String contentType) {
    String type = contentType == null ? "" : MediaTypes.essence(MediaTypes.ofBody(contentType));
    if (!type.startsWith("application/cloudevents")) {
      return BINARY;
    }
    return switch (type) {
      case StructuredEvent.MEDIA_TYPE -> STRUCTURED;
      case CloudEventFeed.MEDIA_TYPE -> BATCHED;
      default ->
          throw new RequestException(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              "Content-Type: got the event format %s, want %s or %s"
                  .formatted(
                      Quoted.of(type), StructuredEvent.MEDIA_TYPE, CloudEventFeed.MEDIA_TYPE));
    };
  }
}
