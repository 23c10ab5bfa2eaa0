package io.parley.api.stream;

/** Which events a watcher has asked for. Each format came later than the one before it. */
public enum WatchFormat {
  /** An event for each item. {@code synced} has no data, which a client could take for an item. */
  PLAIN,
  /** The same, but {@code synced} has data. */
  SYNCED_DATA,
  /** Items come in pages, which mark the consistent points; see {@link PagedEvents}. */
  PAGES
}
