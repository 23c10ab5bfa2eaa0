package io.parley.api.session;

import io.parley.access.Caller;
import io.parley.api.problem.RequestException;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Quoted;
import io.parley.node.state.IdempotencyKeys;
import io.parley.persistence.IdempotentAnswer;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and validates idempotency keys. */
@NullMarked
public final class IdempotencyKey {
  static final String HEADER = "Idempotency-Key";
  private static final Pattern KEY =
      Pattern.compile("[!-~]{1," + IdempotentAnswer.MAX_KEY_CHARS + "}");

  private IdempotencyKey() {}

  /** The caller's idempotency key, or null if there is none. */
  public static @Nullable String of(HttpServletRequest request) {
    List<String> keys = Collections.list(request.getHeaders(HEADER));
    if (keys.isEmpty()) {
      return null;
    }
    if (keys.size() > 1) {
      throw RequestException.invalid("%s: got %d of them, want one".formatted(HEADER, keys.size()));
    }
    return of(keys.get(0), RequestContext.of(request).caller());
  }

  /** Validates a key, and keeps a restricted caller's apart from all others. */
  public static String of(String key, Caller caller) {
    return IdempotencyKeys.scoped(require(key), caller.tenant());
  }

  public static String require(String key) {
    if (!KEY.matcher(key).matches()) {
      throw RequestException.invalid(
          "%s: got %s, want one key of 1 to %d printable ASCII characters without spaces"
              .formatted(HEADER, Quoted.of(key), IdempotentAnswer.MAX_KEY_CHARS));
    }
    return key;
  }
}
