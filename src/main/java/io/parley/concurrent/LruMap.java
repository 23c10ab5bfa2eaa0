package io.parley.concurrent;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map of bounded size that drops the entry that was used least recently. Not thread-safe. */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
  private final int max;

  public LruMap(int max) {
    super(64, 0.75f, true);
    this.max = max;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > max;
  }
}
