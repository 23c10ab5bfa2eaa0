package io.parley.concurrent;

import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that is made of all cells of one kind. It is read when needed, and is the same object
 * until they change. Thread-safe.
 */
public final class CachedCells<C extends NamedCell, T> {
  private record Loaded<T>(long changes, long generation, T value) {}

  private final Store store;
  private final LongSupplier generation;
  private final CellKind<C> kind;
  private final Function<List<C>, T> form;
  private final AtomicLong changes = new AtomicLong();
  private volatile @Nullable Loaded<T> loaded;

  /**
   * @param generation changes when the store may have changed without a commit
   */
  public CachedCells(
      Store store, LongSupplier generation, CellKind<C> kind, Function<List<C>, T> form) {
    this.store = store;
    this.generation = generation;
    this.kind = kind;
    this.form = form;
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes commit) {
    if (hasKind(commit.put()) || hasKind(commit.removed())) {
      changes.incrementAndGet();
    }
  }

  private boolean hasKind(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (cell.kind().tag() == kind.tag()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the value, and first reads the store if the cells may have changed. */
  public T get() {
    // Both counts are taken before the store is read. If a commit comes in between, the value is
    // kept under the old count, and the next call reads again.
    long changed = changes.get();
    long reloaded = generation.getAsLong();
    Loaded<T> known = loaded;
    if (known == null || known.changes() != changed || known.generation() != reloaded) {
      known = new Loaded<>(changed, reloaded, form.apply(store.all(kind)));
      loaded = known;
    }
    return known.value();
  }
}
