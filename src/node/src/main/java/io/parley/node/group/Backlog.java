package io.parley.node.group;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.GroupDefinition;
import io.parley.replica.LogIndex;
import io.parley.replica.Partitions;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.stream.Corrections;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the entries that each partition of a consumer group has yet to read. Thread-safe.
 *
 * <p>The log's index knows no partitions, so counting means reading headers. The counts are cached
 * for each <b>block</b> of 1,024 entries. A later count reads only the new entries, and the blocks
 * that have a cursor inside. An instance serves one group until that is rewound or replaced.
 */
final class Backlog {
  static final int BLOCK_ENTRIES = 1024;

  /** Limits the cache to about a megabyte for 16 partitions. */
  private static final int MAX_BLOCKS = 4096;

  /** How many more blocks one request may read. */
  static final class Budget {
    private int blocks;

    Budget(int blocks) {
      this.blocks = blocks;
    }

    private boolean take() {
      return blocks-- > 0;
    }
  }

  /** For each partition, a number of entries and their least timestamp. */
  record Counts(int[] entries, long[] oldest) {
    private Counts(int partitions) {
      this(new int[partitions], new long[partitions]);
      Arrays.fill(oldest, Long.MAX_VALUE);
    }

    private void add(int partition, int count, long timestamp) {
      entries[partition] += count;
      oldest[partition] = Math.min(oldest[partition], timestamp);
    }
  }

  /**
   * @param exact otherwise the counts are lower limits
   */
  record Result(Counts counts, boolean exact) {}

  /** The group's entries among an origin's versions in ({@code after}, {@code upTo}]. */
  private record Block(long after, long upTo, Counts counts) {}

  /** All that a result depends on. While these stay equal, an exact result is reused. */
  private record Inputs(Origin current, long entries, List<VersionVector> cursors) {}

  private final LogIndex index;
  private final EntryFilter filter;
  private final int partitions;

  /** The cache. Each origin has full blocks in the order of versions, without gaps between them. */
  private final Map<Origin, Deque<Block>> blocks = new HashMap<>();

  private @Nullable Inputs inputs;
  private @Nullable Result result;

  Backlog(LogIndex index, GroupDefinition definition) {
    this.index = index;
    this.filter = definition.filter();
    this.partitions = definition.partitions();
  }

  /**
   * @param cursors of all partitions, in order
   */
  synchronized Result count(ReplicaState state, List<VersionVector> cursors, Budget budget) {
    Inputs now = new Inputs(state.current(), state.entries(), cursors);
    if (result == null || !result.exact() || !now.equals(inputs)) {
      result = new Pass(cursors, budget).over(state);
      inputs = now;
    }
    return result;
  }

  /** Corrections do not count, because most consumers never receive them. */
  private static boolean isEvent(Entry header) {
    return !Corrections.isCorrection(header.mediaType(), header.attributes().writer());
  }

  /** Drops the blocks that all cursors have passed, and those that no longer fit the range. */
  private static void trim(Deque<Block> known, long after, long upTo) {
    known.removeIf(block -> block.upTo() <= after || block.upTo() > upTo);
    if (!known.isEmpty() && known.getFirst().after() > after) {
      // An older checkpoint has taken a cursor back.
      known.clear();
    }
  }

  /** One count over all origins. */
  private final class Pass {
    private final List<VersionVector> cursors;
    private final Budget budget;
    private final Counts counts = new Counts(partitions);
    private boolean exact = true;

    /** How many more blocks the cache may take. */
    private int room;

    Pass(List<VersionVector> cursors, Budget budget) {
      this.cursors = cursors;
      this.budget = budget;
    }

    Result over(ReplicaState state) {
      VersionVector least = cursors.stream().reduce(VersionVector::minimum).orElseThrow();
      blocks.forEach((origin, known) -> trim(known, least.get(origin), state.version(origin)));
      room = MAX_BLOCKS - blocks.values().stream().mapToInt(Deque::size).sum();
      for (Origin origin : state.version().above(least).keySet()) {
        try {
          addOrigin(origin, least.get(origin), state.version(origin));
        } catch (DamagedException e) {
          // The read has reported the row. The group must stay visible until it is repaired.
          exact = false;
        }
      }
      blocks.values().removeIf(Deque::isEmpty);
      return new Result(counts, exact);
    }

    /** Reads the first block whatever the budget, because it has the group's oldest entry. */
    private void addOrigin(Origin origin, long after, long upTo) {
      // For each partition, the last version of this origin that it has read.
      long[] passed = cursors.stream().mapToLong(cursor -> cursor.get(origin)).toArray();
      Deque<Block> known = blocks.computeIfAbsent(origin, _ -> new ArrayDeque<>());
      for (Block block : known) {
        if (!hasCursorInside(block, passed)) {
          addWhole(block, passed);
        } else if (block.after() <= after || budget.take()) {
          // A cursor lies inside the block, so the cached counts include entries that it has read.
          // The headers are read again, which is free of charge for the first block.

          addEach(read(origin, block.after(), block.upTo()), passed);
        } else {
          // The budget is spent, so the partitions with a cursor inside get too low a count.
          addWhole(block, passed);
          exact = false;
        }
      }
      // Read on after the cached blocks. A block that is not full ends the log, and is not cached.
      long from = known.isEmpty() ? after : known.getLast().upTo();
      do {
        List<Entry> headers = read(origin, from, upTo);
        addEach(headers, passed);
        if (headers.size() < BLOCK_ENTRIES) {
          return;
        }
        if (room-- <= 0) {
          break;
        }
        known.add(block(from, headers));
        from = known.getLast().upTo();
      } while (budget.take());
      exact = false;
    }

    private List<Entry> read(Origin origin, long after, long upTo) {
      return index.headers(filter, origin, after, upTo, BLOCK_ENTRIES);
    }

    private Block block(long after, List<Entry> headers) {
      Counts all = new Counts(partitions);
      headers.stream()
          .filter(Backlog::isEvent)
          .forEach(entry -> all.add(Partitions.of(entry, partitions), 1, entry.timestamp()));
      return new Block(after, headers.get(headers.size() - 1).version(), all);
    }

    private boolean hasCursorInside(Block block, long[] passed) {
      return IntStream.range(0, partitions)
          .anyMatch(
              p ->
                  passed[p] > block.after()
                      && passed[p] < block.upTo()
                      && block.counts().entries()[p] > 0);
    }

    /** Adds a block's cached counts for the partitions whose cursors have not entered it. */
    private void addWhole(Block block, long[] passed) {
      for (int partition = 0; partition < partitions; partition++) {
        if (passed[partition] <= block.after()) {
          counts.add(
              partition, block.counts().entries()[partition], block.counts().oldest()[partition]);
        }
      }
    }

    private void addEach(List<Entry> headers, long[] passed) {
      for (Entry entry : headers) {
        int partition = Partitions.of(entry, partitions);
        if (entry.version() > passed[partition] && isEvent(entry)) {
          counts.add(partition, 1, entry.timestamp());
        }
      }
    }
  }
}
