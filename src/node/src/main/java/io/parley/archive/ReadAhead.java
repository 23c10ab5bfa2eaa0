package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Fetches the next blocks into the cache while a consumer works on one. Thread-safe. */
final class ReadAhead {
  /** How many blocks are fetched ahead of the consumer. */
  private static final int BLOCKS = 6;

  /** The most fetches that may be queued or running, over all logs. Further ones are skipped. */
  private static final int MAX_PENDING = 16;

  /** Larger blocks would push each other out of the cache. */
  private static final int MAX_BLOCK_BYTES = 400_000;

  private final CheckedObjects checked;
  private final Executor executor;
  private final Semaphore room = new Semaphore(MAX_PENDING);

  /** By log, the index of the block that was requested last. */
  private final Map<Origin, Long> requested = new ConcurrentHashMap<>();

  ReadAhead(CheckedObjects checked, Executor executor) {
    this.checked = checked;
    this.executor = executor;
  }

  /**
   * Starts fetching the blocks that follow this one, unless they were requested already.
   *
   * @param wanted the entries whose bodies are needed
   */
  void after(LogStart cut, long block, Predicate<Entry> wanted) {
    long end = Math.min(block + BLOCKS, cut.size() / Tile.WIDTH - 1);
    long earlier = requested.getOrDefault(cut.origin(), 0L);
    // Go on after the last requested block if that is a little ahead, which is normal, because a
    // page begins a little before the place to which the last one had read. Otherwise the reader is
    // elsewhere in the log, so begin after its block.
    long next = earlier > block && earlier <= end + BLOCKS ? earlier + 1 : block + 1;
    for (; next <= end && room.tryAcquire(); next++) {
      long index = next;
      try {
        executor.execute(() -> fetch(cut, index, wanted));
      } catch (RejectedExecutionException e) {
        room.release();
        return;
      }
      requested.put(cut.origin(), index);
    }
  }

  private void fetch(LogStart cut, long index, Predicate<Entry> wanted) {
    try {
      List<Entry> block = checked.block(cut, index);
      if (block.stream().mapToLong(one -> one.header().size()).sum() <= MAX_BLOCK_BYTES) {
        // Resolving the first wanted entry of each stream is enough, because a stream's small
        // bodies in one block share an object.
        Set<String> streams = new HashSet<>();
        block.stream()
            .filter(
                one ->
                    !streams.contains(one.stream())
                        && wanted.test(one)
                        && streams.add(one.stream()))
            .forEach(checked::resolve);
      }
    } catch (ArchiveException | StoreException e) {
      // The consumer meets the same failure if it gets that far.
    } finally {
      room.release();
    }
  }
}
