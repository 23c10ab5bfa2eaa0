package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * An origin's cells, read page by page in version order. Only one page is in memory at a time. It
 * holds a few large cells or many small ones. Each iteration reads the store again.
 *
 * @param read such as {@code store::entries}
 * @param through the last version
 */
public record OriginPages<C extends Cell>(Read<C> read, Origin origin, long through)
    implements Iterable<List<C>> {
  private static final int MAX_CELLS = 512;
  private static final long MAX_BYTES = 1L << 20;

  /** One of a {@link Store}'s ways to read a page. */
  @FunctionalInterface
  public interface Read<C> {
    /** The next cells after {@code after}; empty if there are none. */
    List<C> page(Origin origin, long after, long through, int maxCells, long maxBytes);
  }

  /** Pages over all cells up to this state's version. */
  public static <C extends Cell> OriginPages<C> of(Read<C> read, OriginState state) {
    return new OriginPages<>(read, state.origin(), state.version());
  }

  @Override
  public Iterator<List<C>> iterator() {
    return new Iterator<>() {
      private long after;
      private List<C> next = List.of();

      @Override
      public boolean hasNext() {
        if (next.isEmpty() && after < through) {
          next = read.page(origin, after, through, MAX_CELLS, MAX_BYTES);
          after = next.isEmpty() ? through : next.get(next.size() - 1).version();
        }
        return !next.isEmpty();
      }

      @Override
      public List<C> next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        List<C> page = next;
        next = List.of();
        return page;
      }
    };
  }
}
