package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.CounterExpiry;
import io.parley.replica.internal.history.StartMarks;
import io.parley.replica.internal.retention.Policies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory view of the committed cells that say why entries lose their bodies: retention
 * policies, expiries, archivings and erasures. It also has the marks of starts. It is loaded when
 * first needed, and follows each commit. Only the writer may use it, and a reload of the replica
 * replaces it.
 */
public final class Removals {

  private final Store store;
  private final PolicyTable policies = new PolicyTable();
  private final SortedMap<Origin, SortedMap<String, ExpiryCell>> expiries = new TreeMap<>();
  private final SortedMap<Origin, SortedMap<String, ArchiveCell>> archived = new TreeMap<>();

  /** See {@link #pendingErasures}. */
  private final Map<Stamp, ErasureCell> pending = new LinkedHashMap<>();

  /** By partition, the time of the latest erasure of a key. Later entries need no lookup. */
  private final Map<Integer, Long> erased = new HashMap<>();

  private final StartMarks starts = new StartMarks();
  private boolean loaded;

  /** Null until they are needed, and again after one has changed. */
  private @Nullable List<CounterExpiry> counterExpiries;

  Removals(Store store) {
    this.store = store;
  }

  private void load() {
    if (!loaded) {
      for (KindBehavior<?> behavior : CellKinds.BEHAVIORS) {
        if (behavior instanceof RetentionBehavior<?> retention) {
          load(retention);
        }
      }
      loaded = true;
    }
  }

  private <C extends NamedCell> void load(RetentionBehavior<C> behavior) {
    try {
      store.all(behavior.kind()).forEach(cell -> behavior.committed(cell, this));
    } catch (DamagedException e) {
      e.intact().forEach(cell -> behavior.committed(behavior.kind().type().cast(cell), this));
      if (behavior instanceof PolicyBehavior) {
        policies.markIncomplete();
      }
    }
  }

  void committed(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (CellKinds.behavior(cell).definesCounterExpiry(cell)) {
        counterExpiries = null;
      }
    }
    if (!loaded) {
      return;
    }
    for (NamedCell cell : cells) {
      if (CellKinds.behavior(cell) instanceof RetentionBehavior<NamedCell> behavior) {
        behavior.committed(cell, this);
      }
    }
  }

  /**
   * The table to which committed policies are added. Unlike {@link #loadedTable}, it does not start
   * a load, so the load itself can use it.
   */
  PolicyTable table() {
    return policies;
  }

  void add(ExpiryCell expiry) {
    expiries
        .computeIfAbsent(expiry.upTo().origin(), origin -> new TreeMap<>())
        .put(expiry.name(), expiry);
  }

  void add(ArchiveCell moved) {
    archived
        .computeIfAbsent(moved.upTo().origin(), origin -> new TreeMap<>())
        .put(moved.name(), moved);
  }

  void add(ErasureCell erasure) {
    // A narrowed erasure spares more streams than the one that it replaces, which must stop at
    // once.
    if (erasure.narrowed()) {
      pending.values().removeIf(erasure::replaces);
    }
    pending.put(erasure.stamp(), erasure);
    if (erasure.entry() == null) {
      erased.merge(erasure.partition(), erasure.timestamp(), Math::max);
    }
  }

  void add(StartCell start) {
    starts.add(start.origin(), start.mark());
  }

  /** For Parley's other packages. Programs cannot use the result's type. */
  public StartMarks starts() {
    load();
    return starts;
  }

  /**
   * For Parley's other packages. Programs cannot use the result's type.
   *
   * @throws DamagedException while a definition is damaged, because it may be a rule that keeps
   *     counters for longer
   */
  public List<CounterExpiry> counterExpiries() {
    if (counterExpiries == null) {
      counterExpiries =
          store.all(DefinitionCell.KIND).stream()
              .flatMap(cell -> Stream.ofNullable(DefinitionCell.ACCESS.read(cell)))
              .flatMap(definition -> CounterExpiry.of(definition).stream())
              .toList();
    }
    return counterExpiries;
  }

  /** The streams' own policies, by stream. It lacks those that they inherit from a pattern. */
  public SortedMap<String, RetentionCell> policies() {
    load();
    return policies.streams();
  }

  /** For Parley's other packages. Programs cannot use the result's type. */
  public Policies<RetentionCell, RetentionLimits> resolver() {
    return loadedTable();
  }

  PolicyTable loadedTable() {
    load();
    return policies;
  }

  /** The origins that have expired entries, ascending. */
  public Set<Origin> expiring() {
    load();
    return Collections.unmodifiableSet(expiries.keySet());
  }

  /** An origin's expiries, by stream. */
  public SortedMap<String, ExpiryCell> expiries(Origin origin) {
    load();
    return Collections.unmodifiableSortedMap(
        expiries.getOrDefault(origin, Collections.emptySortedMap()));
  }

  /** The origins that have archived entries, ascending. */
  public Set<Origin> archiving() {
    load();
    return Collections.unmodifiableSet(archived.keySet());
  }

  /** What the archive has of an origin, by stream. */
  public SortedMap<String, ArchiveCell> archived(Origin origin) {
    load();
    return Collections.unmodifiableSortedMap(
        archived.getOrDefault(origin, Collections.emptySortedMap()));
  }

  /**
   * Whether entries that this node has or had after a version are in the archive, so that it cannot
   * write them again.
   */
  public boolean hasArchivedAfter(OriginState log, long version) {
    return store
            .start(log.origin())
            .filter(cut -> cut.archived() != null && cut.version() > version)
            .isPresent()
        || archived(log.origin()).values().stream()
            .anyMatch(
                cell -> {
                  long last = cell.upTo().version();
                  // The record's last entry must be unexpired, and be the one that is stored here.
                  // After a fork, the same version can name an entry with another timestamp.
                  return last > Math.max(version, expiredUpTo(log.origin(), cell.name()))
                      && last <= log.version()
                      && store.summaries(log.origin(), null, last - 1, last, 1).stream()
                          .anyMatch(entry -> entry.stamp().timestamp() == cell.latest());
                });
  }

  /** The version up to which an origin's entries of a stream have expired. */
  public long expiredUpTo(Origin origin, String stream) {
    ExpiryCell expiry = expiries(origin).get(stream);
    return expiry == null ? 0 : expiry.upTo().version();
  }

  /**
   * The erasures that may still cover stored bodies, which after a load are all of them. The caller
   * removes each from the result once it is finished.
   */
  public Collection<ErasureCell> pendingErasures() {
    load();
    return pending.values();
  }

  boolean hasErasedKeys() {
    load();
    return !erased.isEmpty();
  }

  /** The erasure that covers an entry, whether or not it has dropped the body yet. */
  Optional<Absence> erasure(Entry entry) {
    return absence(entry).filter(one -> one.cause() == Absence.Cause.ERASED);
  }

  boolean mayHaveErasedKey(Entry entry) {
    load();
    return entry.timestamp() < erased.getOrDefault(entry.header().partition(), 0L);
  }

  /** Why an entry must have no body; empty if no record covers it. Its own absence is preferred. */
  public Optional<Absence> absence(Entry entry) {
    ArchiveCell moved = entry.isArchived() ? archived(entry.origin()).get(entry.stream()) : null;
    if (moved != null && moved.covers(entry.stamp())) {
      return Optional.of(Absence.ARCHIVED);
    }
    return absence(
        entry,
        expiries(entry.origin()).get(entry.stream()),
        () -> {
          List<ErasureCell> found = new ArrayList<>(erasures(EntryRef.of(entry).toString()));
          if (mayHaveErasedKey(entry)) {
            found.addAll(erasures(ErasureCell.nameOf(entry.header().partition())));
          }
          return found;
        });
  }

  /**
   * Why an entry must have no body anywhere, given its stream's expiry and the erasures that may
   * cover it.
   */
  public static Optional<Absence> absence(
      Entry entry, @Nullable ExpiryCell expired, Supplier<List<ErasureCell>> candidates) {
    Absence own = entry.absence();
    Optional<ExpiryCell> expiry =
        Optional.ofNullable(expired).filter(one -> one.covers(entry.stamp()));
    if (own != null && own.cause() == Absence.Cause.EXPIRED && expiry.isPresent()) {
      return Optional.of(own);
    }
    // An erasure comes before an expiry. Of several erasures, the one that the entry already names
    // comes first, and then the earliest.
    return candidates.get().stream()
        .filter(one -> one.covers(entry))
        .map(ErasureCell::absence)
        .min(
            Comparator.comparing((Absence one) -> !one.equals(own))
                .thenComparingLong(Absence::time))
        .or(() -> expiry.map(ExpiryCell::absence));
  }

  List<ErasureCell> erasures(String name) {
    return DamagedException.skipping(ErasureCell.KIND, () -> store.named(ErasureCell.KIND, name));
  }
}
