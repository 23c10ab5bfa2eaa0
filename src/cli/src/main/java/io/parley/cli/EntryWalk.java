package io.parley.cli;

import io.parley.cli.support.ProgressBar;
import io.parley.merkle.Hash;
import io.parley.merkle.TreeHasher;
import io.parley.tlog.Leaf;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks that a range of a log's entries has the hashes of its {@link CheckedTree}. Entries come in
 * <b>bundles</b> of 256, of which a few are fetched in parallel, so memory does not grow with the
 * log. Entries that retention has <b>cut</b> from the log's start are skipped and counted.
 */
final class EntryWalk {
  /** These threads and the caller's use as many connections as the JDK keeps alive. */
  private static final int THREADS = 4;

  /** The most bundles that are fetched ahead of the one that the caller handles. */
  private static final int QUEUED = 16 * THREADS;

  /** Checks more than the headers. */
  interface Visitor {
    /**
     * Gets a verified bundle on any thread. The result runs on the caller's, in the log's order.
     */
    Runnable visit(List<byte[]> leaves);
  }

  /**
   * A verified bundle: the index after its last entry, and the visitor's step for the caller's
   * thread.
   */
  private record Checked(long end, Runnable rest) {}

  private final LogSource source;
  private final String name;
  private final CheckedTree tree;
  private final long from;
  private final long to;
  private final Visitor visitor;

  /** The starts of the ranges that were cut, by their ends. */
  private final Map<Long, Long> cut = new TreeMap<>();

  /** The index of the first entry that is neither checked nor skipped yet. */
  private long done;

  private BiFunction<Tile, Supplier<List<byte[]>>, List<byte[]>> cache = (tile, read) -> read.get();

  /** For the entries from index {@code from} on. */
  EntryWalk(LogSource source, TreeHead head, CheckedTree tree, long from, Visitor visitor) {
    this(source, head.name(), tree, from, head.size(), visitor);
  }

  /** Stops after the bundle that has the entry before index {@code to}. */
  EntryWalk(LogSource source, String name, CheckedTree tree, long from, long to, Visitor visitor) {
    this.source = source;
    this.name = name;
    this.tree = tree;
    this.from = from;
    this.to = to;
    this.visitor = visitor;
    this.done = from;
  }

  /** Lets several walks share their verified bundles. Any thread calls the cache. */
  void cacheIn(BiFunction<Tile, Supplier<List<byte[]>>, List<byte[]>> shared) {
    cache = shared;
  }

  /**
   * Checks the range, and throws the first fault in the log's order. It also skips entries that are
   * cut while it runs.
   */
  void check(ProgressBar progress) {
    while (done < to) {
      try {
        checkRest(progress);
      } catch (GoneException gone) {
        source.requireCut(gone, done);
        long first = source.firstAfter(done, to);
        // If an earlier cut range ends where this one begins, the two are joined.
        cut.put(first, Objects.requireNonNullElse(cut.remove(done), done));
        done = first;
      }
    }
  }

  long checked() {
    return done - from - skipped();
  }

  /** Where the last cut ends, or 0. */
  long firstKept() {
    return cut.keySet().stream().reduce(0L, Math::max);
  }

  long skipped() {
    return cut.entrySet().stream().mapToLong(range -> range.getKey() - range.getValue()).sum();
  }

  /** Such as {@code 0 to 511, 768 to 1023}. */
  String skippedRanges() {
    return cut.entrySet().stream()
        .map(range -> range.getValue() + " to " + (range.getKey() - 1))
        .collect(Collectors.joining(", "));
  }

  private void checkRest(ProgressBar progress) {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    Deque<CompletableFuture<Checked>> running = new ArrayDeque<>();
    try {
      for (long next = done; done < to; ) {
        // Start bundles while there is room, and otherwise finish the oldest. After a failure
        // nothing more is started, and join() throws it once the earlier bundles are done.
        boolean failed = !running.isEmpty() && running.getLast().isCompletedExceptionally();
        if (next < to && running.size() < QUEUED && !failed) {
          Tile tile = tree.tile(0, next / Tile.WIDTH);
          next = tile.index() * Tile.WIDTH + tile.width();
          running.add(start(tile, next, threads));
        } else {
          Checked bundle = running.remove().join();
          bundle.rest().run();
          done = bundle.end();
          progress.show(done - from);
        }
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      threads.shutdownNow();
    }
  }

  private CompletableFuture<Checked> start(Tile tile, long end, ExecutorService threads) {
    try {
      Supplier<List<Hash>> hashes = tree.reader(tile);
      Supplier<List<byte[]>> verified =
          () -> {
            List<Hash> signed = hashes.get();
            List<byte[]> leaves = source.entries(tile);
            checkBundle(name, tile, signed, leaves);
            return leaves;
          };
      return CompletableFuture.supplyAsync(
          () -> new Checked(end, visitor.visit(cache.apply(tile, verified))), threads);
    } catch (GoneException e) {
      // Fail in this bundle's turn, so that the earlier bundles are checked first.
      return CompletableFuture.failedFuture(e);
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
