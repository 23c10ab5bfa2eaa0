package io.parley.client.internal.group;

import io.parley.client.CursorExpiredException;
import io.parley.client.RefusedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The refusals with which a node stops a consumer or a processor whose results would be wrong. A
 * node names the remedy for HTTP, so this words them for Java.
 */
public final class ConsumerStops {
  private static final String CORRECTION = "urn:parley:problem:unhandled-correction";

  private static final String SKIP_EXPIRED =
      " To go on anyway, call skipExpired(), or add @SkipExpired to the bean's method";

  private static final String EXPIRED =
      "Entries have expired or were lost before they were read, so results would lack them."
          + SKIP_EXPIRED;

  private ConsumerStops() {}

  public static boolean includes(@Nullable Throwable failure) {
    return failure instanceof RefusedException refusal
        && (refusal.type().equals(CORRECTION) || refusal.type().equals(Calls.CURSOR_EXPIRED));
  }

  public static RefusedException expired() {
    return new RefusedException(Calls.GONE, Calls.CURSOR_EXPIRED, EXPIRED);
  }

  /** Stops at a correction whose old value is gone, because a sum would keep that value. */
  public static void requireOldValue(JsonObject item) {
    if (item.isTrue("incomplete")) {
      throw new RefusedException(
          Calls.GONE,
          Calls.CURSOR_EXPIRED,
          "Entry %s/%s of stream %s replaces a value that has expired or was lost, so results would keep that value.%s"
              .formatted(
                  item.text("origin"), item.number("sequence"), item.text("stream"), SKIP_EXPIRED));
    }
  }

  /** Returns any other refusal as it is. */
  public static RefusedException reworded(RefusedException refusal) {
    if (refusal.type().equals(Calls.CURSOR_EXPIRED)) {
      return refusal instanceof CursorExpiredException cursor
          ? new CursorExpiredException(EXPIRED, cursor.first())
          : refusal.detail().endsWith(SKIP_EXPIRED) ? refusal : expired();
    }
    if (!refusal.type().equals(CORRECTION)) {
      return refusal;
    }
    // The node's first sentence names the entry.
    return new RefusedException(
        refusal.status(),
        CORRECTION,
        refusal.detail().split("\\. ", 2)[0]
            + ". To follow corrections, take EventChange in place of Entry, with changeConsumer() or"
            + " withCorrections(). To leave them out, call skipCorrections(), or add"
            + " @SkipCorrections to the bean's method");
  }
}
