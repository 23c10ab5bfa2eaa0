package io.parley.client.internal.collection;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A view whose size costs a count at a node, and may change during an iteration. */
abstract class PagedSet<T> extends AbstractSet<T> {
  static int saturated(long size) {
    return (int) Math.min(size, Integer.MAX_VALUE);
  }

  /** Converts the elements of an iterator, and lets them be removed. */
  static <S, T> Iterator<T> removing(
      Iterator<S> source, Function<S, T> convert, Consumer<S> remove) {
    return new Iterator<>() {
      private @Nullable S last;

      @Override
      public boolean hasNext() {
        return source.hasNext();
      }

      @Override
      public T next() {
        S next = source.next();
        last = next;
        return convert.apply(next);
      }

      @Override
      public void remove() {
        if (last == null) {
          throw new IllegalStateException("Call next() before each remove()");
        }
        remove.accept(last);
        last = null;
      }
    };
  }

  @Override
  public boolean isEmpty() {
    return !iterator().hasNext();
  }

  /** A stream that had asked for the size first would fail if another process changed it. */
  @Override
  public Spliterator<T> spliterator() {
    return Spliterators.spliteratorUnknownSize(
        iterator(), Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL);
  }
}
