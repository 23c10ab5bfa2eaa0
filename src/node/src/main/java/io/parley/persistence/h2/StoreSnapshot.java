package io.parley.persistence.h2;

import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * All rows of an H2 database at one moment. H2 never changes a page, so the roots of its B-trees
 * are enough. Until it is closed, the snapshot counts as a running query, whose pages {@link
 * Compaction} and {@link FileWipe} leave alone.
 */
final class StoreSnapshot implements AutoCloseable {
  /**
   * A table or an index.
   *
   * @param map H2's {@code MVMap}
   * @param description its line in H2's catalogue
   * @param cursor returns the keys; its {@code getValue} returns the last key's value
   */
  record Tree(String name, Object map, String description, long rows, Iterator<?> cursor) {}

  private final H2Internals h2;
  private final Object usage;
  private final List<Tree> trees = new ArrayList<>();

  private final AtomicBoolean open = new AtomicBoolean(true);

  /** Nobody may write meanwhile. */
  StoreSnapshot(H2Internals h2) throws ReflectiveOperationException {
    this.h2 = h2;
    this.usage = H2Internals.call(h2.store(), "registerVersionUsage");
    try {
      for (Object name : (Set<?>) H2Internals.call(h2.store(), "getMapNames")) {
        add((String) name);
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Adds one of H2's maps as a tree, unless it is temporary, unused or an undo log. An undo log
   * with rows means an open transaction, which cannot be this node's, because its writes are
   * waiting.
   */
  private void add(String name) throws ReflectiveOperationException {
    Map<Object, Object> catalogue = H2Internals.catalogue(h2.store());
    String id = (String) catalogue.get("name." + name);
    if (id == null || name.startsWith("temp.")) {
      return;
    }
    Object map =
        H2Internals.method(h2.store(), "getMap", int.class)
            .invoke(h2.store(), Integer.parseInt(id, 16));
    if (map == null) {
      if ((boolean)
          H2Internals.method(h2.store(), "hasData", String.class).invoke(h2.store(), name)) {
        throw new StoreException("H2 has rows in " + name + ", which belongs to no table", null);
      }
      return;
    }
    long rows = (long) H2Internals.call(map, "sizeAsLong");
    if (!name.startsWith("undoLog")) {
      String description = (String) Objects.requireNonNull(catalogue.get("map." + id));
      trees.add(new Tree(name, map, description, rows, cursor(map)));
    } else if (rows > 0) {
      throw new StoreException(
          "Something other than this node is writing to the database. Close other connections to it, and back up again",
          null);
    }
  }

  /** Reads a map as it is now, whatever is written later. */
  static Iterator<?> cursor(Object map) throws ReflectiveOperationException {
    return (Iterator<?>) H2Internals.method(map, "cursor", Object.class).invoke(map, (Object) null);
  }

  H2Internals h2() {
    return h2;
  }

  List<Tree> trees() {
    return trees;
  }

  void requireOpen() {
    if (!open.get()) {
      throw new StoreException(
          "The copy had stalled, and was abandoned. Check the backup's disk", null);
    }
  }

  /** Any thread may call it, also twice. */
  @Override
  public void close() throws ReflectiveOperationException {
    if (!open.getAndSet(false)) {
      return;
    }
    H2Internals.method(h2.store(), "deregisterVersionUsage", usage.getClass())
        .invoke(h2.store(), usage);
  }
}
