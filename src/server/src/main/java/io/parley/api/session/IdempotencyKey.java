package io.parley.api.session;

import io.parley.access.Caller;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Quoted;
import io.parley.node.state.IdempotencyKeys;
import io.parley.node.state.LaneRequest;
import io.parley.persistence.IdempotentAnswer;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and validates idempotency keys, and the numbers in lanes that stand in for them. */
@NullMarked
public final class IdempotencyKey {
  static final String HEADER = "Idempotency-Key";
  private static final Pattern KEY =
      Pattern.compile("[!-~]{1," + IdempotentAnswer.MAX_KEY_CHARS + "}");

  private static final Pattern LANE = Pattern.compile("([\\w-]{1,64})/([1-9][0-9]{0,17})");

  private IdempotencyKey() {}

  /** The request's key, or its place in a lane in the form of one. Null if it has neither. */
  public static @Nullable String of(HttpServletRequest request) {
    String key = single(request, HEADER);
    String lane = single(request, ParleyHeader.LANE.label());
    return key == null && lane == null ? null : of(key, lane, RequestContext.of(request).caller());
  }

  /** As {@link #of(HttpServletRequest)}, for the values of the two headers. */
  public static @Nullable String of(@Nullable String key, @Nullable String lane, Caller caller) {
    if (lane == null) {
      return key == null ? null : of(key, caller);
    }
    String header = ParleyHeader.LANE.label();
    if (key != null) {
      throw RequestException.invalid(
          "%s: got it with an %s, want only one of the two".formatted(header, HEADER));
    }
    Matcher parts = LANE.matcher(lane);
    if (!parts.matches()) {
      throw RequestException.invalid(
          "%s: got %s, want an id of 1 to 64 letters, digits, hyphens or underscores, a slash, and a number from 1 with at most 18 digits"
              .formatted(header, Quoted.of(lane)));
    }
    return LaneRequest.of(parts.group(1), Long.parseLong(parts.group(2)), caller.name()).key();
  }

  /** A header that may occur once; null if it is absent. */
  public static @Nullable String single(HttpServletRequest request, String header) {
    List<String> values = Collections.list(request.getHeaders(header));
    if (values.size() > 1) {
      throw RequestException.invalid(
          "%s: got %d of them, want one".formatted(header, values.size()));
    }
    return values.isEmpty() ? null : values.getFirst();
  }

  /** Validates a key, and keeps a restricted caller's apart from all others. */
  public static String of(String key, Caller caller) {
    return IdempotencyKeys.scoped(require(key), caller.tenant());
  }

  private static String require(String key) {
    if (!KEY.matcher(key).matches()) {
      throw RequestException.invalid(
          "%s: got %s, want one key of 1 to %d printable ASCII characters without spaces"
              .formatted(HEADER, Quoted.of(key), IdempotentAnswer.MAX_KEY_CHARS));
    }
    return key;
  }
}
