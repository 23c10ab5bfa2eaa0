package io.parley.replica.internal.scan;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.OriginPages;
import io.parley.replica.Store;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Streams an origin's cells, or all cells, page by page. The default methods of {@link Store} use
 * these full scans where a store has no query of its own.
 */
public final class Scans {

  private Scans() {}

  /**
   * Streams an origin's cells with versions in ({@code after}, {@code upTo}]. {@link OriginPages}
   * always begins at version 0, so the read is wrapped to begin at {@code after} instead.
   */
  public static <C extends Cell> Stream<C> of(
      OriginPages.Read<C> read, Origin origin, long after, long upTo) {
    OriginPages<C> pages =
        new OriginPages<>(
            (same, from, to, max, bytes) -> read.page(same, Math.max(after, from), to, max, bytes),
            origin,
            upTo);
    return StreamSupport.stream(pages.spliterator(), false).flatMap(List::stream);
  }

  public static <C extends Cell> Stream<C> all(OriginPages.Read<C> read, Store store) {
    return store.load().origins().stream()
        .flatMap(state -> of(read, state.origin(), 0, state.version()));
  }
}
