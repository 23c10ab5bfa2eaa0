package io.parley.api.stream;

/** Which events a watcher has asked for. */
public enum WatchFormat {
  /** An event for each item. {@code synced} has no data, so a browser does not report it. */
  PLAIN,
  /** The same, but {@code synced} has data. */
  SYNCED_DATA,
  /** Items come in pages, which mark the consistent points; see {@link PagedEvents}. */
  PAGES
}
