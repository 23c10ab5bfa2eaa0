package io.parley.cli;

import io.parley.merkle.Hash;
import io.parley.merkle.TreeHasher;
import io.parley.tlog.Leaf;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Checks a log's bundles against its tiles, a few at a time, so memory does not grow with the log.
 */
final class EntryWalk {
  /** With the caller's, as many connections as the JDK keeps alive. */
  private static final int THREADS = 4;

  private static final int QUEUED = 16 * THREADS;

  private EntryWalk() {}

  /**
   * Checks the entries from index {@code from} on, and reports the first fault in the log's order.
   */
  static void check(
      LogSource source, TreeHead head, CheckedTree tree, long from, ProgressBar progress) {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    Deque<CompletableFuture<Long>> running = new ArrayDeque<>();
    try {
      for (long next = from; next < head.size() || !running.isEmpty(); ) {
        if (next < head.size() && running.size() < QUEUED) {
          Tile tile = tree.tile(0, next / Tile.WIDTH);
          Supplier<List<Hash>> hashes = tree.reader(tile);
          long end = tile.index() * Tile.WIDTH + tile.width();
          running.add(
              CompletableFuture.supplyAsync(
                  () -> {
                    checkBundle(head.name(), tile, hashes.get(), source.entries(tile));
                    return end;
                  },
                  threads));
          next = end;
        } else {
          progress.show(running.remove().join() - from);
        }
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      threads.shutdownNow();
    }
  }

  private static void checkBundle(String log, Tile tile, List<Hash> hashes, List<byte[]> entries) {
    TreeHasher hasher = new TreeHasher();
    boolean parleys = AuditTarget.isParleys(log);
    for (int i = 0; i < tile.width(); i++) {
      long index = tile.index() * Tile.WIDTH + i;
      if (!hasher.leaf(entries.get(i)).equals(hashes.get(i))) {
        throw new VerificationException(
            "entry %s in %s does not match the signed root".formatted(index, tile.bundlePath()));
      }
      if (parleys) {
        try {
          Leaf.decode(entries.get(i)).requireAt(log, index);
        } catch (IllegalArgumentException | VerificationException e) {
          throw new VerificationException(
              "entry %s is signed but invalid: %s".formatted(index, e.getMessage()));
        }
      }
    }
  }
}
