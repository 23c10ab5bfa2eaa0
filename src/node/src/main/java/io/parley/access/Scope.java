package io.parley.access;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a customer link, which is a read-only token in a URL, gives access to: the entries of some
 * views that have one of its keys and one of its sites.
 *
 * @param keys as the views read them; empty for all keys
 * @param sites empty for all sites and for headquarters
 */
public record Scope(
    List<String> views, List<String> keys, List<String> sites, Instant expires, Display display) {
  /**
   * What the link's page shows. The two names are only in the token, so no node has any to erase.
   *
   * @param columns for each view, the names of the values and fields that the issuer has chosen.
   *     Null in a link that was issued before there was such a choice, which shows them all
   * @param sellerName empty for the node's setting
   * @param customerName empty for the keys and sites
   */
  public record Display(
      Disclosure shows,
      @Nullable Map<String, Set<String>> columns,
      String sellerName,
      String customerName) {
    /** The display of a link whose token has none of these members. */
    public static final Display UNLIMITED = new Display(Disclosure.EVERYTHING, null, "", "");

    /** The {@link #columns} of one view; null for all. */
    public @Nullable Set<String> columnsOf(String view) {
      return columns == null ? null : columns.getOrDefault(view, Set.of());
    }
  }

  public Scope(List<String> views, List<String> keys, List<String> sites, Instant expires) {
    this(views, keys, sites, expires, Display.UNLIMITED);
  }

  /** Copies the lists. */
  public Scope {
    views = List.copyOf(views);
    keys = List.copyOf(keys);
    sites = List.copyOf(sites);
  }
}
