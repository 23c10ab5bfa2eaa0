package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Keeps the file of an H2 database near the size of what it holds.
 *
 * <p>Each <b>store</b>, which is H2's write of its changed pages, adds a <b>chunk</b> to the file.
 * H2 reuses a chunk only when all its pages are replaced. Suppose that each chunk has a few log
 * entries and a register's value of 200 kB. The value is soon replaced, but the entries never are,
 * so 200 stores would keep 40 MB for one value.
 *
 * <p>H2's own compaction runs in its background thread, which {@link SynchronousStores} has to
 * stop. So {@link H2Transactions#storeCompacted} compacts instead, while nobody writes:
 *
 * <ol>
 *   <li>{@link #step} marks the live pages of sparse chunks as changed.
 *   <li>A store writes them into a new chunk, and forces it to disk.
 *   <li>{@link #RELEASE} frees the old chunks, which are now dead.
 * </ol>
 */
final class Compaction {
  /** Chunks that use at most this share, in percent, are emptied. */
  private static final int SPARSE = 75;

  /**
   * The least and the most bytes that one step may move, while writes wait. A chunk that holds more
   * than the step may move stays as it is.
   */
  private static final int MIN_BYTES = 2 << 20;

  private static final int MAX_BYTES = 48 << 20;

  /**
   * Hashes of keys and ids land on random pages of their indexes, and so leave every chunk sparse.
   * To keep up, a step must move all new rows, which take more room here than in the redo log.
   */
  private static final int MOVED_PER_WRITTEN = 4;

  /**
   * Chunks that use at most this share, in percent, are emptied at any age. Retention leaves such
   * chunks behind: it deletes the entries, but their tiles stay and fill about an eighth of the
   * chunk. So this share must be above an eighth.
   */
  private static final int NEARLY_EMPTY = 20;

  /** Divides a step's budget to give the additional one for the nearly empty chunks. */
  private static final int NEARLY_EMPTY_DIVISOR = 8;

  /**
   * Frees the dead chunks that no query reads; nobody may write meanwhile. H2 would keep them for
   * 45 s, in the hope that their replacements reach the disk by then.
   */
  static final H2Workaround RELEASE =
      new H2Workaround(
          "the space of deleted rows is reused late", h2 -> h2.locked(Compaction::release));

  private Compaction() {}

  private static void release(H2Internals h2) throws ReflectiveOperationException {
    // A restart finds the last store by way of earlier chunks. Those that are freed here may be
    // overwritten, so the file's header must first point at the last store itself.
    h2.anchor();
    atAnyAge(h2, same -> H2Internals.call(h2.file(), "dropUnusedChunks"));
  }

  /**
   * Runs work with H2's retention time switched off. That is the 45 s for which H2 leaves a new
   * chunk alone, and has nothing to do with the retention of streams.
   */
  private static void atAnyAge(H2Internals h2, H2Workaround.Work work)
      throws ReflectiveOperationException {
    Object before = H2Internals.call(h2.file(), "getRetentionTime");
    Method set = h2.ofFile("setRetentionTime", int.class);
    set.invoke(h2.file(), -1);
    try {
      work.on(h2);
    } finally {
      set.invoke(h2.file(), before);
    }
  }

  /**
   * Takes one step. Nobody may write meanwhile.
   *
   * @param written the bytes of the redo log since the last step
   */
  static void step(Connection connection, DatabaseHealth health, long written) throws SQLException {
    // The database may just have been reopened, and its threads would wait for the lock below.
    SynchronousStores.require(connection, health);
    rewriting((int) Math.min(MAX_BYTES, MIN_BYTES + MOVED_PER_WRITTEN * written))
        .apply(connection, health);
  }

  /** Whether the last step failed. An idle node must then try again, or it would stay not ready. */
  static boolean hasFailed(DatabaseHealth health) {
    return rewriting(MIN_BYTES).hasFailed(health) || RELEASE.hasFailed(health);
  }

  private static H2Workaround rewriting(int bytes) {
    return new H2Workaround("the database's file is not compacted", h2 -> rewrite(h2, bytes));
  }

  /**
   * Marks the live pages of sparse chunks as changed, in two passes. The first takes the nearly
   * empty chunks of any age, with a small budget. The second takes the sparse chunks that are older
   * than H2's retention time.
   */
  private static void rewrite(H2Internals h2, int bytes) throws ReflectiveOperationException {
    // H2's public method of compaction would also move full chunks, again and again. This
    // internal one takes the most bytes to move, and the highest share in use of a chunk that
    // it may empty.
    Method rewriteChunks = h2.ofFile("rewriteChunks", int.class, int.class);
    Method setVersionsToKeep = H2Internals.method(h2.store(), "setVersionsToKeep", int.class);
    int nearlyEmptyBytes = Math.max(MIN_BYTES, bytes / NEARLY_EMPTY_DIVISOR);
    Runnable rewriting =
        () -> {
          try {
            // H2 may store by itself during the passes, without forcing the file. It must not free
            // an emptied chunk then: after a power cut, that chunk may be the only place that has
            // the moved pages. So H2 keeps the pages of all earlier stores (its "versions") until
            // the passes end. No finally is needed, because H2 closes itself if this task throws.
            setVersionsToKeep.invoke(h2.store(), Integer.MAX_VALUE);
            atAnyAge(h2, same -> rewriteChunks.invoke(h2.file(), nearlyEmptyBytes, NEARLY_EMPTY));
            rewriteChunks.invoke(h2.file(), bytes, SPARSE);
            setVersionsToKeep.invoke(h2.store(), 0);
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
          }
        };
    h2.store()
        .getClass()
        .getMethod("executeFilestoreOperation", Runnable.class)
        .invoke(h2.store(), rewriting);
  }
}
