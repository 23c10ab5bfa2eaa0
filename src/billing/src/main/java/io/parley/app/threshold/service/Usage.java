package io.parley.app.threshold.service;

import io.parley.app.view.Omissions;

/**
 * A key's total for a period beside a threshold.
 *
 * @param omissions what the total lacks
 */
public record Usage(Threshold threshold, String key, String total, Omissions omissions) {
  public boolean isCrossed() {
    return threshold.isReachedBy(total);
  }
}
