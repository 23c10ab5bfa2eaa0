package io.parley.app.threshold.service;

/**
 * A key's total for a period beside a threshold.
 *
 * @param partial whether the total lacks expired entries
 */
public record Usage(Threshold threshold, String key, String total, boolean partial) {
  public boolean isCrossed() {
    return threshold.isReachedBy(total);
  }
}
