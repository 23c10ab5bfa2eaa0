package io.parley.json;

import jakarta.json.spi.JsonProvider;

/** The implementation of JSON-P. */
public final class JsonLibrary {
  /** Cached, because looking up the provider scans the class path. */
  public static final JsonProvider PROVIDER = find();

  private JsonLibrary() {}

  /** The first caller may be a pooled thread whose context is another application's. */
  private static JsonProvider find() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(JsonLibrary.class.getClassLoader());
    try {
      return JsonProvider.provider();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
