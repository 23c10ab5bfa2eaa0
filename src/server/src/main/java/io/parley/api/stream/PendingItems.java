package io.parley.api.stream;

import io.parley.persistence.query.NamedPage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The queue of items whose values a {@link CellEvents} stream has yet to read from the store and
 * send. An item is queued at most once, which coalesces its changes.
 *
 * <p>A watched prefix may match any number of items, so it is queued as a <b>listing</b>, which
 * {@link #listMore} turns into items a page at a time.
 */
final class PendingItems {
  /** An item whose current value is to be sent. */
  record Item(Watchable kind, String name) {}

  /** The names that begin with {@code prefix} and sort after {@code after}. */
  private record Listing(Watchable kind, String prefix, String after) {}

  private final Set<Item> items = new LinkedHashSet<>();
  private final Deque<Listing> listings = new ArrayDeque<>();

  /** Queues everything that the filters cover. Unfinished listings begin again. */
  void addAllWatched(Collection<WatchFilter> filters) {
    listings.clear();
    for (WatchFilter filter : filters) {
      filter.names().forEach(name -> items.add(new Item(filter.kind(), name)));
      filter.prefixes().forEach(prefix -> listings.add(new Listing(filter.kind(), prefix, "")));
    }
  }

  void addIfWatched(WatchFilter filter, String name) {
    if (filter.covers(name)) {
      items.add(new Item(filter.kind(), name));
    }
  }

  /**
   * Continues the listings until a page of items is queued, with at most {@link CellScan#MAX_READS}
   * reads.
   *
   * @return whether the store was read
   */
  boolean listMore(int pageItems) {
    int reads = 0;
    while (reads < CellScan.MAX_READS && hasListings() && items.size() < pageItems) {
      reads++;
      Listing listing = listings.remove();
      Watchable kind = listing.kind();
      NamedPage<String> names = kind.names(listing.prefix(), listing.after(), pageItems);
      names.items().forEach(name -> items.add(new Item(kind, name)));
      names.next().ifPresent(name -> listings.addFirst(new Listing(kind, listing.prefix(), name)));
    }
    return reads > 0;
  }

  /**
   * Whether an item may be sent. The last item is held back while a listing is unfinished: the
   * final event must carry the stream's position, and the listing may yield no further item to
   * carry it.
   */
  boolean hasNext() {
    return items.size() > (hasListings() ? 1 : 0);
  }

  /** Removes and returns the item that was queued first. */
  Item next() {
    Item next = items.iterator().next();
    items.remove(next);
    return next;
  }

  /** The number of queued items, without those that the listings have yet to find. */
  int size() {
    return items.size();
  }

  boolean hasListings() {
    return !listings.isEmpty();
  }

  boolean isEmpty() {
    return items.isEmpty() && listings.isEmpty();
  }
}
