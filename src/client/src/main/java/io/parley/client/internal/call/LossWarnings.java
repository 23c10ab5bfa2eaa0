package io.parley.client.internal.call;

import io.parley.client.LogView;
import io.parley.client.internal.json.JsonObject;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Logs a warning when the feed reports that the reader's cursor covers writes that no node has any
 * more, as after a restore from a backup. Thread-safe.
 */
public final class LossWarnings {
  private static final System.Logger LOG = System.getLogger(LogView.class.getName());

  /**
   * The greatest number of lost writes that was logged. Every later page reports the loss again, so
   * only a greater number is logged.
   */
  private final AtomicLong reported = new AtomicLong();

  /** Looks at a page of the feed, and returns it. */
  public JsonObject check(JsonObject page) {
    if (page.has("lost")) {
      long writes = page.object("lost").number("writes");
      if (writes > reported.getAndAccumulate(writes, Math::max)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "The log has lost {0} writes that a cursor had passed, as after a restore. Entries that were read before may be gone. No later entry is skipped",
            writes);
      }
    }
    return page;
  }
}
