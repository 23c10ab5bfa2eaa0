package io.parley.archive;

import io.parley.archive.erased.ErasedCounter;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.retention.ArchiveProgress;
import io.parley.tlog.Tile;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes erased bodies from the archive, by rewriting the objects that hold them.
 *
 * <p>An erasure by key can match an entry anywhere, so it needs a <b>pass</b> over all archived
 * headers. One pass serves all erasures that are waiting when it begins, and may take many runs. If
 * all of them name single entries, only those entries are visited. Later uploads need no pass,
 * because each node applies its erasures when it uploads or verifies a body. {@link ErasureRecheck}
 * finds the bodies that come back in another way.
 */
final class ErasureSweep {
  /** The most blocks of headers that one run examines. */
  private static final int BLOCKS = 128;

  /** How soon a pass that has met damage is repeated. */
  private static final Duration RETRY = Duration.ofMinutes(10);

  private record Range(Origin origin, long after, long upTo) {}

  private final Uploads uploads;
  private final ArchiveReader node;
  private final HeaderUpload heads;
  private final ErasedCounter counter;

  /** The versions that the current pass has yet to examine; empty between passes. */
  private final Deque<Range> ranges = new ArrayDeque<>();

  /** The erasures of the current pass. */
  private Set<Stamp> applying = Set.of();

  /** How many erasures this node had not yet applied to the archive at the last run. */
  private int pending;

  /** Tests whether an erasure was complete at the last run. Any thread may read it. */
  private volatile Predicate<ErasureCell> applied = erasure -> false;

  /** Whether erased bodies were found again, and are not all removed yet. For any thread. */
  private volatile boolean returned;

  /** When the current or last pass began, in microseconds. */
  private long began;

  /**
   * The last damage that the pass has met, or null. The pass goes on, so that all other bodies are
   * erased. But its erasures are not recorded as applied, and it is repeated later.
   */
  private @Nullable ArchiveException damage;

  ErasureSweep(Uploads uploads, ArchiveReader node, HeaderUpload heads, ErasedCounter counter) {
    this.heads = heads;
    this.counter = counter;
    this.uploads = uploads;
    this.node = node;
  }

  int pending() {
    return pending;
  }

  boolean hasApplied(ErasureCell erasure) {
    return applied.test(erasure);
  }

  boolean hasReturnedBodies() {
    return returned;
  }

  /**
   * Updates {@link #hasApplied}. An erasure is complete only once every peer has it, because a peer
   * that lacks it may still upload its bodies.
   */
  private void publish(Run run, List<ErasureCell> waiting) {
    VersionVector stable = run.input.stable();
    Set<Stamp> open = waiting.stream().map(ErasureCell::stamp).collect(Collectors.toSet());
    applied = one -> one.version() <= stable.get(one.origin()) && !open.contains(one.stamp());
    if (open.isEmpty()) {
      returned = false;
    }
  }

  void run(Run run) {
    SortedSet<Origin> logs = run.logs();
    if (logs.isEmpty()) {
      publish(run, List.of());
      return;
    }
    List<ErasureCell> waiting =
        node.records
            .erasures()
            .filter(one -> one.version() > run.progress.erasures(one.origin()))
            .toList();
    pending = waiting.size();
    publish(run, waiting);
    List<ErasureCell> stable = waiting.stream().filter(run::isStable).toList();
    // Begin the next pass. After damage, that waits for RETRY, unless the erasures have changed.
    if (ranges.isEmpty()
        && (damage == null || stable.size() != applying.size() || run.hasPassed(RETRY, began))) {
      begin(run, logs, stable);
    }
    // The single item only serves to have Run.each collect a failure.
    run.each(
        List.of(ranges),
        rest -> {
          for (int blocks = 0; blocks < BLOCKS && !rest.isEmpty(); blocks++) {
            step(run);
          }
          run.more |= !rest.isEmpty();
        });
    if (damage != null) {
      run.failures.add(damage);
    } else if (ranges.isEmpty() && !applying.isEmpty() && tryDeleteSpares(run, logs)) {
      // The pass is complete. Its progress is one version for each origin that wrote erasures.
      applying.stream()
          .collect(Collectors.toMap(Stamp::origin, Stamp::version, Math::max, TreeMap::new))
          .forEach((writer, version) -> run.record(ArchiveProgress.ofErasures(writer, version)));
    }
  }

  /** Makes all erasures pending again, so that the next run begins a pass for them. */
  void repeatAll(Run run) {
    // A pass that is under way would record its progress, which includes the earlier erasures.
    ranges.clear();
    applied = erasure -> false;
    returned = true;
    applying = Set.of();
    damage = null;
    node.records
        .erasures()
        .map(ErasureCell::origin)
        .distinct()
        .forEach(writer -> run.record(ArchiveProgress.ofErasures(writer, 0)));
    run.more = true;
  }

  /**
   * Deletes the spare copies that interrupted {@link Uploads#rewrite rewrites} have left, because
   * they may hold erased bodies. Returns whether that succeeded.
   */
  private boolean tryDeleteSpares(Run run, SortedSet<Origin> logs) {
    int failures = run.failures.size();
    run.each(logs, uploads::recover);
    return run.failures.size() == failures;
  }

  private void begin(Run run, SortedSet<Origin> logs, List<ErasureCell> waiting) {
    began = run.input.now();
    damage = null;
    applying = waiting.stream().map(ErasureCell::stamp).collect(Collectors.toSet());
    // An erasure that names no entry is by key, and needs all headers. One with a scope covers no
    // entry of the log.
    if (waiting.stream().anyMatch(one -> one.entry() == null && one.scope() == null)) {
      for (Origin origin : logs) {
        // The archive has the log as far as this node has verified its headers, or as far as any
        // node's totals count its bodies. This node can examine only the entries that it has.
        long end =
            RemovalRecords.of(run.tallies, origin).stream()
                .mapToLong(Tally::upTo)
                .reduce(run.progress.headers(origin).verified().version(), Math::max);
        ranges.add(new Range(origin, 0, Math.min(end, run.input.state().version(origin))));
      }
    } else {
      // A range excludes its lower bound, so each of these holds exactly the erased entry.
      waiting.stream()
          .flatMap(one -> Stream.ofNullable(one.entry()))
          .filter(
              entry ->
                  logs.contains(entry.origin()) && entry.isCoveredBy(run.input.state().version()))
          .sorted()
          .forEach(
              entry -> ranges.add(new Range(entry.origin(), entry.version() - 1, entry.version())));
    }
  }

  /** Erases the bodies in the next block of the first range. */
  private void step(Run run) {
    Range range = ranges.element();
    List<Entry> page = new ArrayList<>();
    boolean read =
        unlessDamaged(
            () -> page.addAll(node.logs.headers(range.origin(), range.after(), range.upTo())));
    page.stream()
        .filter(entry -> erasures(entry).findAny().isPresent())
        .collect(Collectors.groupingBy(Layout::body, TreeMap::new, Collectors.toList()))
        .forEach((key, headers) -> unlessDamaged(() -> erase(run, key, headers)));
    ranges.remove();
    // The range ends with an empty page. Damaged headers are skipped by 256 versions, which cannot
    // pass more than one block's worth of entries.
    if (!read || !page.isEmpty()) {
      long after = read ? WholeLogs.last(page).version() : range.after() + Tile.WIDTH;
      ranges.addFirst(new Range(range.origin(), after, range.upTo()));
    }
  }

  private boolean unlessDamaged(Runnable work) {
    try {
      work.run();
      return true;
    } catch (ArchiveException e) {
      if (e.kind() != ArchiveException.Kind.DAMAGED) {
        throw e;
      }
      damage = e;
      return false;
    }
  }

  /**
   * Removes the erased bodies from one object, and reports its erased entries to the counter,
   * including those that a peer has removed before.
   */
  private void erase(Run run, String key, List<Entry> headers) {
    Origin origin = headers.get(0).origin();
    List<Entry> gone = new ArrayList<>();
    AtomicBoolean missing = new AtomicBoolean();
    uploads.rewrite(
        origin,
        key,
        present -> {
          // A rewrite may call this several times, and only the last call counts.
          gone.clear();
          missing.set(present == null);
          if (present == null) {
            return null;
          }
          SortedMap<Long, BodyObject.Item> items =
              CheckedObjects.items(uploads.objects, key, present);
          List<Entry> erased =
              headers.stream()
                  .flatMap(
                      header ->
                          Optional.ofNullable(items.get(header.sequence()))
                              .flatMap(item -> item.complete(header))
                              .filter(Entry::hasBody)
                              .flatMap(
                                  entry ->
                                      erasures(entry)
                                          .filter(one -> one.covers(entry))
                                          .findFirst()
                                          .map(one -> entry.without(one.absence())))
                              .stream())
                  .toList();
          erased.forEach(entry -> items.put(entry.sequence(), BodyObject.Item.of(entry)));
          headers.stream()
              .filter(header -> isErased(items.get(header.sequence())))
              .forEach(gone::add);
          return erased.isEmpty() ? null : BodyObject.encode(items.values());
        });
    if (missing.get()) {
      // The object may have expired, or not be uploaded yet. But a bare mount point or a wrong URL
      // has no objects either, while the real archive keeps the bodies. The check throws for those.
      heads.check(run, origin);
    }
    gone.forEach(counter::report);
  }

  private static boolean isErased(BodyObject.@Nullable Item item) {
    Absence absence = item == null ? null : item.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED;
  }

  private Stream<ErasureCell> erasures(Entry entry) {
    return node.records.erasures(entry).stream().filter(one -> applying.contains(one.stamp()));
  }
}
