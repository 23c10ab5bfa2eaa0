package io.parley.replica;

import static io.parley.replica.PatternPolicyCell.PATTERNS;
import static io.parley.replica.RetentionLimits.NONE;

import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.stream.Patterns;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves which retention limits and erasure locks apply to a stream, from the cells that define
 * them. {@link Policies} has the rules of precedence.
 *
 * <p>A stream may have limits of its own, or be <b>exempt</b> from all patterns. Otherwise it
 * inherits from the most specific pattern. Deleted policies are kept too, because one that was
 * deleted concurrently with another change counts as a policy without limits ({@link
 * PolicyConflicts}).
 */
final class PolicyTable implements Policies<RetentionCell, RetentionLimits> {
  private final SortedMap<String, RetentionCell> streams = new TreeMap<>();
  private final Set<String> exempt = new HashSet<>();
  private final SortedMap<String, PatternPolicyCell> patterns =
      new TreeMap<>(Patterns.BY_SPECIFICITY);
  private final SortedMap<String, PatternPolicyCell> deletions = new TreeMap<>();
  private final SortedSet<String> lockedStreams = new TreeSet<>();
  private final SortedSet<String> lockedPatterns = new TreeSet<>(Patterns.BY_SPECIFICITY);

  /** The results of {@link #cell} that {@link #cells} has needed since the last change. */
  private final Map<String, @Nullable RetentionCell> resolved = new HashMap<>();

  /** The results of {@link #conflicts} since the last change. */
  private final Map<String, Set<String>> conflicts = new HashMap<>();

  /**
   * Reads the locks on demand, because most callers need none; null if there are none left to read.
   */
  private @Nullable Supplier<Stream<? extends NamedCell>> unreadLocks;

  private boolean complete = true;

  /** All policies in a store, and in the cells that are about to be committed to it. */
  static PolicyTable of(Store store, List<NamedCell> staged) {
    PolicyTable table = new PolicyTable();
    store.all(RetentionCell.KIND).forEach(table::add);
    store.all(PatternPolicyCell.KIND).forEach(table::add);
    staged.forEach(table::addAny);
    table.unreadLocks = () -> storedLocks(store);
    return table;
  }

  /**
   * A table for questions about locks. It reads no limits, so damage among them does not matter.
   */
  static PolicyTable ofLocks(Store store, List<NamedCell> staged) {
    PolicyTable table = of(staged);
    table.unreadLocks = () -> storedLocks(store);
    return table;
  }

  /** The same for one stream. */
  static PolicyTable ofLocks(WriteBatch batch, String stream) {
    return of(
        (kind, name) ->
            kind.equals(ErasureLockCell.KIND) || kind.equals(PatternLockCell.KIND)
                ? batch.named(kind, name)
                : List.of(),
        stream);
  }

  private static Stream<NamedCell> storedLocks(Store store) {
    return Stream.concat(
        store.all(ErasureLockCell.KIND).stream(), store.all(PatternLockCell.KIND).stream());
  }

  static PolicyTable of(List<NamedCell> cells) {
    PolicyTable table = new PolicyTable();
    cells.forEach(table::addAny);
    return table;
  }

  /** The policies of all patterns, and of one stream unless {@code name} is a pattern. */
  static PolicyTable of(
      BiFunction<CellKind<?>, String, List<? extends NamedCell>> cells, String name) {
    PolicyTable table = new PolicyTable();
    List<String> stream = Patterns.hasWildcard(name) ? List.of() : List.of(name);
    cells.apply(PatternPolicyCell.KIND, PATTERNS).forEach(table::addAny);
    for (String one : stream) {
      cells.apply(RetentionCell.KIND, one).forEach(table::addAny);
      cells.apply(PatternPolicyCell.KIND, one).forEach(table::addAny);
    }
    table.unreadLocks =
        () ->
            Stream.concat(
                stream.stream().flatMap(one -> cells.apply(ErasureLockCell.KIND, one).stream()),
                cells.apply(PatternLockCell.KIND, PATTERNS).stream());
    return table;
  }

  private void addAny(NamedCell cell) {
    if (CellKinds.behavior(cell) instanceof PolicyBehavior<NamedCell> behavior) {
      behavior.addTo(this, cell);
    }
  }

  void add(RetentionCell cell) {
    resolved.clear();
    streams.put(cell.name(), cell);
  }

  void add(PatternPolicyCell cell) {
    resolved.clear();
    conflicts.clear();
    String name = cell.pattern();
    deletions.remove(name);
    if (cell.deleted()) {
      deletions.put(name, cell);
      patterns.remove(name);
      exempt.remove(name);
    } else if (Patterns.hasWildcard(name)) {
      patterns.put(name, cell);
    } else {
      exempt.add(name);
    }
  }

  void addLock(String name) {
    (Patterns.hasWildcard(name) ? lockedPatterns : lockedStreams).add(name);
  }

  void markIncomplete() {
    complete = false;
  }

  @Override
  public boolean isComplete() {
    return complete;
  }

  /** The streams' own cells, also those without limits. */
  SortedMap<String, RetentionCell> streams() {
    return Collections.unmodifiableSortedMap(streams);
  }

  boolean isExempt(String stream) {
    return exempt.contains(stream);
  }

  boolean isEmpty() {
    return streams.isEmpty() && patterns.isEmpty();
  }

  /** False if no limits apply to the stream. It costs one lookup. */
  boolean mayLimit(String stream) {
    return !patterns.isEmpty() || streams.containsKey(stream);
  }

  static PolicyRule<RetentionLimits> none(String name) {
    return new PolicyRule<>(name, NONE, NONE, NONE);
  }

  /** Null if the stream's cell is absent or has no limits. */
  @Nullable PolicyRule<RetentionLimits> limits(String stream) {
    RetentionCell cell = streams.get(stream);
    return cell == null
            || (cell.retention().equals(NONE)
                && cell.hardLimit().equals(NONE)
                && cell.archive().equals(NONE))
        ? null
        : new PolicyRule<>(stream, cell.retention(), cell.hardLimit(), cell.archive());
  }

  /**
   * The names whose deletions are {@link PolicyConflicts}.
   *
   * @param changed a name that is taken to be written again, which ends its conflicts. Here and
   *     below, the empty string matches no name, and so asks for the present state
   */
  private Set<String> conflicts(String changed) {
    if (deletions.isEmpty() || patterns.isEmpty()) {
      return Set.of();
    }
    return conflicts.computeIfAbsent(
        changed,
        name ->
            deletions.values().stream()
                .filter(new PolicyConflicts(patterns.values(), deletions.values(), name)::includes)
                .map(PatternPolicyCell::pattern)
                .collect(Collectors.toSet()));
  }

  @Override
  public boolean isConflict(String name) {
    return conflicts("").contains(name) && limits(name) == null;
  }

  /**
   * The rule of the stream itself, or null if it inherits. An exemption or a conflict gives a rule
   * without limits, which keeps the patterns from applying.
   */
  private @Nullable PolicyRule<RetentionLimits> ofStream(String stream, String changed) {
    PolicyRule<RetentionLimits> limits = limits(stream);
    return limits == null && (exempt.contains(stream) || conflicts(changed).contains(stream))
        ? none(stream)
        : limits;
  }

  /**
   * The most specific pattern other than {@code ignored} that covers a name, or null. A deletion
   * that is in conflict counts as a pattern without limits.
   */
  private @Nullable PatternPolicyCell pattern(String name, String ignored) {
    Predicate<String> applies = other -> Patterns.covers(other, name) && !other.equals(ignored);
    PatternPolicyCell first = null;
    for (PatternPolicyCell cell : patterns.values()) {
      if (applies.test(cell.pattern())) {
        first = cell;
        break;
      }
    }
    for (String deleted : conflicts(ignored)) {
      if (applies.test(deleted)
          && (first == null || Patterns.BY_SPECIFICITY.compare(deleted, first.pattern()) < 0)) {
        first = deletions.get(deleted);
      }
    }
    return first;
  }

  private static @Nullable PolicyRule<RetentionLimits> ruleOf(@Nullable PatternPolicyCell cell) {
    return cell == null
        ? null
        : new PolicyRule<>(cell.pattern(), cell.retention(), cell.hardLimit(), cell.archive());
  }

  @Override
  public @Nullable PolicyRule<RetentionLimits> rule(String name) {
    return isEmpty() && exempt.isEmpty() ? null : ruleIf(name, "", null);
  }

  @Override
  public @Nullable PolicyRule<RetentionLimits> ruleIf(
      String name, String changed, @Nullable PolicyRule<RetentionLimits> own) {
    // Find the rule that applies without the changed one. The new rule wins if it is more specific.
    PolicyRule<RetentionLimits> other = name.equals(changed) ? null : ofStream(name, changed);
    if (other == null && !patterns.isEmpty()) {
      other = ruleOf(pattern(name, changed));
    }
    return own != null
            && Patterns.covers(changed, name)
            && (other == null || Patterns.BY_SPECIFICITY.compare(changed, other.name()) < 0)
        ? own
        : other;
  }

  @Override
  public @Nullable RetentionCell cell(String stream) {
    RetentionCell own = streams.get(stream);
    PatternPolicyCell from = ofStream(stream, "") == null ? pattern(stream, "") : null;
    // A stream whose pattern was deleted still gets a cell, which has no limits. The cleaner and
    // the archive visit only streams with a cell, and must finish what the deleted policy began.
    if (from == null && own == null) {
      from =
          deletions.values().stream()
              .filter(deletion -> Patterns.covers(deletion.pattern(), stream))
              .findFirst()
              .orElse(null);
    }
    return from == null
        ? own
        : new RetentionCell(
            from.stamp(), stream, from.retention(), from.hardLimit(), from.archive());
  }

  @Override
  public List<RetentionCell> cells(Stream<String> known) {
    if (patterns.isEmpty() && deletions.isEmpty()) {
      return List.copyOf(streams.values());
    }
    SortedMap<String, RetentionCell> all = new TreeMap<>(streams);
    known.forEach(
        stream -> {
          if (!resolved.containsKey(stream)) {
            resolved.put(stream, cell(stream));
          }
          RetentionCell cell = resolved.get(stream);
          if (cell != null) {
            all.put(stream, cell);
          }
        });
    return List.copyOf(all.values());
  }

  @Override
  public boolean anyRule(Predicate<PolicyRule<RetentionLimits>> test) {
    return ruleNames().flatMap(name -> Stream.ofNullable(own(name))).anyMatch(test);
  }

  @Override
  public long lastChange() {
    return Stream.of(streams, patterns, deletions)
        .flatMap(cells -> cells.values().stream())
        .mapToLong(NamedCell::timestamp)
        .max()
        .orElse(0);
  }

  @Override
  public boolean concerns(String name) {
    return Stream.of(streams.keySet(), exempt, patterns.keySet(), deletions.keySet())
        .flatMap(Set::stream)
        .anyMatch(other -> Patterns.intersection(name, other).isPresent());
  }

  private Stream<String> ruleNames() {
    return Stream.of(
            streams.keySet().stream().filter(stream -> limits(stream) != null),
            exempt.stream(),
            conflicts("").stream(),
            patterns.keySet().stream())
        .flatMap(names -> names);
  }

  @Override
  public SortedSet<String> names() {
    SortedSet<String> names = locks();
    ruleNames().forEach(names::add);
    return names;
  }

  private void readLocks() {
    if (unreadLocks != null) {
      unreadLocks.get().forEach(this::addAny);
      unreadLocks = null;
    }
  }

  @Override
  public SortedSet<String> locks() {
    readLocks();
    SortedSet<String> locks = new TreeSet<>(lockedStreams);
    locks.addAll(lockedPatterns);
    return locks;
  }

  @Override
  public @Nullable String lock(String name) {
    readLocks();
    return lockedStreams.contains(name)
        ? name
        : lockedPatterns.stream()
            .filter(pattern -> Patterns.covers(pattern, name))
            .findFirst()
            .orElse(null);
  }
}
