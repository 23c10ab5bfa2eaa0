package io.parley.persistence.h2;

import io.parley.persistence.h2.StoreSnapshot.Tree;
import io.parley.replica.StoreException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;

/**
 * Writes a {@link StoreSnapshot} to a new H2 file with the same passwords and cipher. It copies
 * rows, so the file gets none of the {@link DeadBytes}, which H2's own BACKUP would include.
 */
final class StoreCopy {
  /** The size of the copy's chunks. {@link Compaction} could not move much larger ones. */
  private static final int STEP_BYTES = 1 << 20;

  private final H2Internals h2;
  private final List<Tree> trees;
  private final Path file;
  private final IntConsumer progress;
  private final Map<String, Long> checksums = new HashMap<>();

  /** Each row is visited twice: to write it, and to check it. */
  private final long visits;

  private long visited;

  private interface Work {
    void on(Object store) throws ReflectiveOperationException;
  }

  /**
   * Prepares the copy.
   *
   * @param progress takes a percentage after each step, and may throw to end the work
   */
  StoreCopy(StoreSnapshot snapshot, Path file, IntConsumer progress) {
    this.h2 = snapshot.h2();
    this.trees = snapshot.trees();
    this.file = file;
    this.progress = progress;
    this.visits = 2 * trees.stream().mapToLong(Tree::rows).sum();
  }

  /** Needs the snapshot to be open. */
  void write(Instant taken) throws ReflectiveOperationException {
    withStore(
        false,
        store -> {
          // H2 then only appends, and the first commit holds just the mark "incomplete". So a
          // truncated copy opens at an earlier commit that has this mark.
          H2Internals.method(store, "setReuseSpace", boolean.class).invoke(store, false);
          BackupMark.begin(store);
          H2Internals.call(store, "commit");
          for (Tree tree : trees) {
            Map<Object, Object> map = open(store, tree);
            checksums.put(
                tree.name(),
                scan(
                    tree,
                    tree.cursor(),
                    map::put,
                    store,
                    same -> H2Internals.call(same, "commit")));
            // Copy the map's line of the catalogue, where H2 finds the rows' types after a crash.
            H2Internals.catalogue(store)
                .put(
                    "map." + Integer.toHexString((int) H2Internals.call(map, "getId")),
                    tree.description());
          }
          BackupMark.complete(store, taken);
          H2Internals.call(store, "commit");
        });
  }

  /** Opens the file again, and compares all rows with what was written. */
  void check() throws ReflectiveOperationException {
    withStore(
        true,
        store -> {
          for (Tree tree : trees) {
            long found =
                scan(
                    tree,
                    StoreSnapshot.cursor(open(store, tree)),
                    (key, value) -> {},
                    store,
                    same -> {});
            if (!Objects.equals(checksums.get(tree.name()), found)) {
              throw new StoreException(
                  file + " differs from what was written to it; check its disk", null);
            }
          }
        });
  }

  /** Passes on each row, and returns the checksum of all. */
  private long scan(
      Tree tree, Iterator<?> cursor, BiConsumer<Object, Object> rows, Object store, Work afterStep)
      throws ReflectiveOperationException {
    Object keyType = H2Internals.call(tree.map(), "getKeyType");
    Object valueType = H2Internals.call(tree.map(), "getValueType");
    Object buffer = h2.type("WriteBuffer").getConstructor().newInstance();
    Method encode = h2.type("type.DataType").getMethod("write", buffer.getClass(), Object.class);
    Method getBuffer = H2Internals.method(buffer, "getBuffer");
    Method getValue = H2Internals.method(cursor, "getValue");
    CRC32C checksum = new CRC32C();
    while (cursor.hasNext()) {
      Object key = cursor.next();
      Object value = getValue.invoke(cursor);
      rows.accept(key, value);
      visited++;
      encode.invoke(keyType, buffer, key);
      encode.invoke(valueType, buffer, value);
      ByteBuffer bytes = (ByteBuffer) getBuffer.invoke(buffer);
      if (bytes.position() >= STEP_BYTES || !cursor.hasNext()) {
        checksum.update(bytes.flip());
        bytes.clear();
        afterStep.on(store);
        progress.accept((int) (100 * visited / visits));
      }
    }
    return checksum.getValue();
  }

  @SuppressWarnings("unchecked")
  private Map<Object, Object> open(Object store, Tree tree) throws ReflectiveOperationException {
    Object builder = h2.type("MVMap$Builder").getConstructor().newInstance();
    for (String part : List.of("KeyType", "ValueType")) {
      H2Internals.method(builder, "set" + part, h2.type("type.DataType"))
          .invoke(builder, H2Internals.call(tree.map(), "get" + part));
    }
    return (Map<Object, Object>)
        H2Internals.method(store, "openMap", String.class, h2.type("MVMap$MapBuilder"))
            .invoke(store, tree.name(), builder);
  }

  private void withStore(boolean readOnly, Work work) throws ReflectiveOperationException {
    Object builder = h2.type("MVStore$Builder").getConstructor().newInstance();
    H2Internals.call(builder, "autoCommitDisabled");
    Object fileStore =
        h2.ofFile("open", String.class, boolean.class)
            .invoke(h2.file(), file.toAbsolutePath().toString(), readOnly);
    try {
      H2Internals.method(builder, "fileStore", h2.type("FileStore")).invoke(builder, fileStore);
      Object store = H2Internals.call(builder, "open");
      work.on(store);
      H2Internals.call(store, "close");
    } finally {
      H2Internals.call(fileStore, "close");
    }
  }
}
