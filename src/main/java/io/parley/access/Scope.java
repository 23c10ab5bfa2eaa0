package io.parley.access;

import java.time.Instant;
import java.util.List;

/**
 * What a link opens: the entries of some views that have one of its keys and one of its sites.
 *
 * @param keys as the views read them; empty for all keys
 * @param sites empty for all sites and for headquarters
 */
public record Scope(List<String> views, List<String> keys, List<String> sites, Instant expires) {
  /** Copies the lists. */
  public Scope {
    views = List.copyOf(views);
    keys = List.copyOf(keys);
    sites = List.copyOf(sites);
  }
}
