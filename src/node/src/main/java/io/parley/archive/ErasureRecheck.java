package io.parley.archive;

import io.parley.archive.erased.ErasedCounter;
import io.parley.archive.erased.ErasedSet;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.replica.Entry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices erased bodies that are back in the archive, and then has all erasures applied again.
 *
 * <p>That happens if the archive, or a single damaged object, is restored from a copy that is older
 * than an erasure. Nothing but the object itself shows that. So a slow <b>round</b> reads the
 * objects that have erased entries, a few at a time. It writes none.
 */
final class ErasureRecheck {
  /** The least time from the beginning of a round to that of the next. */
  private static final Duration REPEAT = Duration.ofHours(1);

  /** The pause between two portions of a round. */
  private static final Duration PAUSE = Duration.ofSeconds(30);

  /** The most blocks in one portion. */
  private static final int BLOCKS = 16;

  /** The most searches for the next erased entry in one portion. They read only the database. */
  private static final int SEARCHES = 256;

  private final ObjectStore objects;
  private final ArchiveReader node;
  private final ErasedCounter counter;
  private final ErasureSweep sweep;

  /** The parts that the round has yet to finish. */
  private final Deque<Part> parts = new ArrayDeque<>();

  /** The version up to which the first of those is done. */
  private long after;

  // When the last round and the last portion began, in microseconds.
  private long roundBegan;
  private long portionBegan;

  ErasureRecheck(
      ObjectStore objects, ArchiveReader node, ErasedCounter counter, ErasureSweep sweep) {
    this.objects = objects;
    this.node = node;
    this.counter = counter;
    this.sweep = sweep;
  }

  void run(Run run) {
    if (parts.isEmpty() && run.hasPassed(REPEAT, roundBegan)) {
      roundBegan = run.input.now();
      parts.addAll(run.tallies.keySet());
    }
    if (!parts.isEmpty() && run.hasPassed(PAUSE, portionBegan)) {
      portionBegan = run.input.now();
      // The single item only serves to have Run.each collect a failure.
      run.each(List.of(run), this::readPortion);
    }
  }

  private void readPortion(Run run) {
    int blocks = 0;
    int searches = 0;
    while (!parts.isEmpty() && blocks < BLOCKS && searches < SEARCHES) {
      Part part = parts.element();
      ErasedSet erased = counter.of(part.origin(), part.stream());
      if (erased.totals().entries() == 0 || after >= erased.totals().searched()) {
        parts.remove();
        after = 0;
        continue;
      }
      searches++;
      after = erased.skipFrom(after);
      if (erased.contains(after + 1)) {
        blocks++;
        if (hasErasedBodyInNextBlock(run, part, erased)) {
          sweep.repeatAll(run);
          // The sweep covers the whole archive, which makes the rest of the round needless.
          parts.clear();
          after = 0;
        }
      }
    }
  }

  /** Reads the objects of the erased entries in the next block, and moves past it. */
  private boolean hasErasedBodyInNextBlock(Run run, Part part, ErasedSet erased) {
    List<Entry> page =
        unlessDamaged(() -> node.logs.headers(part.origin(), after, erased.totals().searched()));
    Map<String, List<Entry>> byObject =
        page.stream()
            .filter(header -> erased.contains(header.version()))
            .collect(Collectors.groupingBy(Layout::body, TreeMap::new, Collectors.toList()));
    boolean found =
        byObject.entrySet().stream()
            .flatMap(one -> unlessDamaged(() -> withBodies(one.getKey(), one.getValue())).stream())
            .anyMatch(entry -> wasErased(run, entry));
    after = page.isEmpty() ? after + 1 : WholeLogs.last(page).version();
    return found;
  }

  /** Those of the entries whose bodies the object has. */
  private List<Entry> withBodies(String key, List<Entry> headers) {
    Map<Long, BodyObject.Item> items =
        objects
            .get(key)
            .<Map<Long, BodyObject.Item>>map(
                stored -> CheckedObjects.items(objects, key, stored.bytes()))
            .orElse(Map.of());
    return headers.stream()
        .flatMap(
            header ->
                Stream.ofNullable(items.get(header.sequence())).map(item -> item.complete(header)))
        .flatMap(Optional::stream)
        .filter(Entry::hasBody)
        .toList();
  }

  /** Whether an erasure covers the entry, and this node has recorded it as applied. */
  private boolean wasErased(Run run, Entry entry) {
    return node.records.erasures(entry).stream()
        .anyMatch(one -> one.version() <= run.progress.erasures(one.origin()) && one.covers(entry));
  }

  /** Damage must not stop the round. The next round looks at what was restored for it. */
  private static List<Entry> unlessDamaged(Supplier<List<Entry>> read) {
    try {
      return read.get();
    } catch (ArchiveException e) {
      if (e.kind() != ArchiveException.Kind.DAMAGED) {
        throw e;
      }
      return List.of();
    }
  }
}
