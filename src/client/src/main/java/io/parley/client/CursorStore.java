package io.parley.client;

import org.jspecify.annotations.Nullable;

/**
 * Stores a consumer's position. If the store shares a transaction with the application's work, each
 * entry takes effect exactly once, even after a crash. {@link DatabaseCursors} does this for
 * applications on a server.
 *
 * @since 1.0.0
 */
public interface CursorStore {
  /** The cursor that was stored last; empty at first. */
  String load();

  /**
   * Does the work and stores the cursor atomically. Exceptions from the work propagate.
   *
   * @param cursor up to a few thousand characters if very many nodes have written
   * @throws OvertakenException if another consumer has advanced the cursor; the caller then loads
   *     the cursor again
   */
  void advance(String cursor, Runnable work);

  /** A store for one consumer whose position need not outlive the process. */
  static CursorStore inMemory() {
    return new CursorStore() {
      private volatile String reached = "";

      @Override
      public String load() {
        return reached;
      }

      @Override
      public void advance(String cursor, Runnable work) {
        work.run();
        reached = cursor;
      }
    };
  }

  /**
   * Another consumer advanced the cursor first. This consumer did nothing.
   *
   * @since 1.0.0
   */
  final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Takes a message that names the overtaken consumer, and an optional cause. */
    public OvertakenException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
